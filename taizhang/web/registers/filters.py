"""The filter of a register, built from its definition."""

from collections.abc import Callable
from dataclasses import dataclass, make_dataclass
from datetime import date
from typing import Any

from django.db.models import Q
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.language import in_words
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import CHOICE_TYPES, NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.measures import keep
from taizhang.domain.registers.models import EntryQuerySet
from taizhang.domain.registers.outlook import has_deadlines
from taizhang.domain.registers.past import VALUES_THEN
from taizhang.domain.registers.searching import match_text
from taizhang.domain.registers.stored_forms import cast_readable
from taizhang.kernel.tables.values import read_amount, read_number
from taizhang.web.registers.numbers import NUMBER
from taizhang.web.ui import clock
from taizhang.web.ui.lists.filters import Filter, Options, applied_by_view, condition, match_number

PREFIX = "field_"  # of the parameters that name a field of the register
NOT_BEGUN = "-"  # the state of an entry without any step
COLOURS = (("red", _("Red")), ("yellow", _("Yellow")), ("green", _("Green")))
LATE, SOON = "late", "soon"
DEADLINES = ((LATE, _("Past the deadline")), (SOON, _("Due within a month")))
Narrowing = Callable[[Any, str], Any]


def _search(rows: Any, words: str) -> Any:
    """Search by name or number."""
    return rows.filter(match_number(words) or Q(name_then__icontains=words))


def _at_step(rows: Any, step: str) -> Any:
    return rows.filter(step_then="" if step == NOT_BEGUN else step)


@dataclass(frozen=True)
class EntryFilter(Filter):
    """What every register can be filtered by."""

    q: str = condition(_("Name or number"), _search, default="", type="search")
    organization: str = condition(_("Organisation"), applied_by_view, default="")
    step: str = condition(_("Step"), _at_step, default="", front=True)
    light: str = condition("", applied_by_view, default="", type="carried")
    due: str = condition("", applied_by_view, default="", type="carried")
    view: str = condition("", applied_by_view, default="", type="carried")
    measure: str = condition(_("Counted for"), applied_by_view, default="")


def build_filter(definition: RegisterDefinition, by_light: Narrowing, by_deadline: Narrowing) -> type[EntryFilter]:
    """Build the filter of a register, with one condition for each field that people fill in."""
    fields = (field for code, field in definition.typed_fields.items() if code != definition.key)
    conditions = [(f"{PREFIX}{field.code}", str, _condition(field)) for field in fields]
    if definition.lights:
        label = gettext("Light")
        conditions.append(("light", str, condition(label, by_light, default="", options=COLOURS, front=True)))
    if has_deadlines(definition):
        label = gettext("Next deadline")
        conditions.append(("due", str, condition(label, by_deadline, default="", options=DEADLINES)))
    return make_dataclass("RegisterFilter", conditions, bases=(EntryFilter,), frozen=True)


def _condition(field: FieldDefinition) -> Any:
    """Return the condition for a field, by its type."""
    label, column = in_words(field.label), f"{VALUES_THEN}__{field.code}"
    if field.type in CHOICE_TYPES or field.type is FieldType.FLAG:
        return condition(label, _equals(field), default="", options=_options(field))
    if field.type in NUMBERS:
        at_least = gettext("%(field)s at least") % {"field": label}
        return condition(at_least, _at_least(field), default="", type="text")
    if field.type is FieldType.DAY:
        since = gettext("%(field)s since") % {"field": label}
        return condition(since, f"{column}__gte", default="", type="date")
    return condition(
        label,
        lambda rows, text: rows.filter(match_text(field, text, clock.today(), VALUES_THEN)),
        default="",
        type="text",
    )


def _options(field: FieldDefinition) -> Options:
    if field.type is FieldType.FLAG:
        return [("true", gettext("Yes")), ("false", gettext("No"))]
    return [(code, in_words(label)) for code, label in field.options.items()]


def _equals(field: FieldDefinition) -> Callable[[Any, str], Any]:
    """Return a condition that the index over the values can answer."""

    def apply(rows: Any, text: str) -> Any:
        value = {"true": True, "false": False}.get(text, text) if field.type is FieldType.FLAG else text
        sought = {field.code: [value] if field.type is FieldType.CHOICES else value}
        return rows.filter(values_then__contains=sought)

    return apply


def _at_least(field: FieldDefinition) -> Callable[[Any, str], Any]:
    def apply(rows: Any, text: str) -> Any:
        try:
            least = read_amount(text) if field.type is FieldType.MONEY else read_number(text.removesuffix("%"))
        except (ValueError, ArithmeticError):
            least = None
        if least is None:
            return rows.none()
        return rows.alias(number_sought=cast_readable(field, NUMBER, VALUES_THEN)).filter(number_sought__gte=least)

    return apply


def list_options(definition: RegisterDefinition, keepers: Options) -> dict[str, Options]:
    """Return the choices of the filter; one without any is not drawn."""
    steps = [(code or NOT_BEGUN, label) for code, label in list_stages(definition).items()]
    return {
        "step": steps if definition.steps else [],
        "organization": keepers if len(keepers) > 1 else [],
        "measure": [(code, in_words(measure.label)) for code, measure in definition.measures.items()],
    }


def list_stages(definition: RegisterDefinition) -> dict[str, str]:
    """Return the names of the steps at which an entry can stand; before the first one its code is empty."""
    steps = (step for step in definition.steps.values() if step.closes or not step.between)
    return {"": gettext("Not begun"), **{step.code: in_words(step.label) for step in steps}}


def keep_light(rows: EntryQuerySet, definition: RegisterDefinition, colour: str, on: date) -> EntryQuerySet:
    """Keep the entries with a light: the worse one hides the other."""
    rules = definition.lights
    for worse in rules:
        if worse == colour:
            return keep(rows, definition, rules[worse], on)
        rows = rows.exclude(pk__in=keep(rows, definition, rules[worse], on).values("pk"))
    return rows if colour == "green" else rows.none()
