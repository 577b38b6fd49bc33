"""Say what a column of a file became in a register, and what it can be instead."""

from collections.abc import Iterable

from django.utils.translation import gettext, pgettext_lazy

from taizhang.core.import_questions import LEAVE_EMPTY
from taizhang.domain.imports.table_views import Choice, ColumnView, Options, Protection
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PROTECTED
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.amounts import USUAL_UNITS
from taizhang.domain.registers.imports.columns import list_columns
from taizhang.domain.registers.imports.months import MONTH, list_month_columns, split_key
from taizhang.domain.registers.imports.plan import EntryPlan
from taizhang.domain.registers.imports.revising import OFFERED_TYPES
from taizhang.domain.registers.imports.rows import NUMBER, ORGANIZATION, STEP, ColumnRule, EntryReading
from taizhang.domain.registers.imports.rules import find_import_rules
from taizhang.domain.registers.values.units import holds_percent

TYPE_LABELS = {
    FieldType.TEXT: pgettext_lazy("type of a column", "text"),
    FieldType.LONG_TEXT: pgettext_lazy("type of a column", "long text"),
    FieldType.WHOLE: pgettext_lazy("type of a column", "whole number"),
    FieldType.DECIMAL: pgettext_lazy("type of a column", "number"),
    FieldType.MONEY: pgettext_lazy("type of a column", "amount"),
    FieldType.PERCENT: pgettext_lazy("type of a column", "percentage"),
    FieldType.DAY: pgettext_lazy("type of a column", "day"),
    FieldType.MONTH: pgettext_lazy("type of a column", "month"),
    FieldType.TIME: pgettext_lazy("type of a column", "time"),
    FieldType.MOMENT: pgettext_lazy("type of a column", "day and time"),
    FieldType.DURATION: pgettext_lazy("type of a column", "duration"),
    FieldType.CHOICE: pgettext_lazy("type of a column", "choice"),
    FieldType.CHOICES: pgettext_lazy("type of a column", "several choices"),
    FieldType.FLAG: pgettext_lazy("type of a column", "yes or no"),
    FieldType.ORGANIZATION: pgettext_lazy("type of a column", "organisation"),
    FieldType.PERSON: pgettext_lazy("type of a column", "person"),
    FieldType.PEOPLE: pgettext_lazy("type of a column", "people"),
    FieldType.ENTRY: pgettext_lazy("type of a column", "entry of a register"),
    FieldType.PHONE: pgettext_lazy("type of a column", "telephone number, stored encrypted"),
    FieldType.IDENTITY: pgettext_lazy("type of a column", "identity number, stored encrypted"),
}


def list_meanings(reading: EntryReading, present: Iterable[str] = ()) -> Options:
    """Return what a column can mean: a field, the day of a step, the owner, or a month of this year."""
    if reading.definition is None:
        return ()
    own = find_import_rules(reading.definition).list_own_columns()
    meanings = {item.key: item.title for item in (*list_columns(reading.definition), *own)}
    months = {item.key: item.title for item in list_month_columns(reading.definition, reading.today)}
    meanings |= {key: title for key, title in months.items() if "-" not in key.rpartition(":")[2]}
    for key in (key for key in present if key.startswith(MONTH)):
        log, code = split_key(key)
        meanings[key] = months.get(key) or reading.definition.logs[log].fields[code].label.zh
    return (*meanings.items(), (NUMBER, gettext("running number")))


def show_column(plan: EntryPlan, definition: RegisterDefinition, part: int, column: int, key: str) -> ColumnView:
    """Return a column that is stored or used; its type and key can be chosen by those who may change the register."""
    rule = plan.rules[part].get(key)
    if rule is None:
        words = {item.key: text for item, text in find_import_rules(definition).list_own_columns().items()}
        words |= {NUMBER: gettext("running number"), ORGANIZATION: gettext("whose entry it is")}
        return ColumnView(key, described=words.get(key) or gettext("unit of the amounts"))
    field = rule.field
    is_open = plan.may_publish and key in definition.fields
    types = tuple((kind.value, str(TYPE_LABELS[kind])) for kind in dict.fromkeys((*OFFERED_TYPES, field.type)))
    return ColumnView(
        key,
        type=Choice(field.type.value, types) if is_open else None,
        unit=_show_unit(rule),
        key=key in definition.keys if is_open and not definition.of_person else None,
        protection=Protection.NUMBERS if field.type in PROTECTED else Protection.USUAL,
        described=_describe(definition, key, rule),
        asked=rule.asked,
    )


def _show_unit(rule: ColumnRule) -> Choice | None:
    if rule.field.type is not FieldType.MONEY:
        return Choice("%") if holds_percent(rule.field) else None
    options = {unit: unit for unit in (*USUAL_UNITS, rule.unit) if unit not in ("", LEAVE_EMPTY)}
    options |= {} if rule.field.strict else {LEAVE_EMPTY: gettext("Keep it as written")}
    return Choice(rule.unit, tuple(options.items()))


def _describe(definition: RegisterDefinition, key: str, rule: ColumnRule) -> str:
    """Return what a column became, as programs are told."""
    if key in definition.keys:
        return gettext("entries are recognised by it")
    if key.startswith(STEP):
        return gettext("step")
    unit = f"，{rule.unit}" if rule.unit and rule.field.type is FieldType.MONEY else ""
    if key.startswith(MONTH):
        return gettext("%(log)s, row of the month") % {"log": definition.logs[split_key(key)[0]].label.zh} + unit
    return f"{TYPE_LABELS[FieldType.PERCENT if holds_percent(rule.field) else rule.field.type]}{unit}"
