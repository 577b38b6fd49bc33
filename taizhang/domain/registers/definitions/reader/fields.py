"""Read the formulas, checks, logs and rate tables of a register's definition file."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.duties.packfile.sections import read_day
from taizhang.domain.registers.definitions.articles import read_article
from taizhang.domain.registers.definitions.dependencies import Dependencies
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import OF_FORMULAS, REFERENCES, FieldDefinition
from taizhang.domain.registers.definitions.fillers import read_filler
from taizhang.domain.registers.definitions.reader.parts import (
    list_entries,
    read_decimal,
    read_flag,
    read_label,
    read_optional_label,
)
from taizhang.domain.registers.definitions.reader.values import read_fields
from taizhang.domain.registers.definitions.register import DURATION, TODAY, Check, LogDefinition, Presence, Rates
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.kernel.errors import N_
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.rules.formulas import DAY, FLAG, NUMBER, SEVERAL, TEXT, Formula, Function, Variable

EVERY = {kind.value: kind for kind in PeriodKind if kind is not PeriodKind.WEEK}
LISTS = (FieldType.PEOPLE, FieldType.CHOICES)
TEXTS = (FieldType.TEXT, FieldType.LONG_TEXT, FieldType.MONTH, FieldType.TIME, *REFERENCES)
# The type that each kind of field has in a formula.
KINDS = {**dict.fromkeys(TEXTS, TEXT), **dict.fromkeys(LISTS, SEVERAL), **OF_FORMULAS}


@dataclass(frozen=True)
class FormulaNames:
    """The variables and functions that the formulas of a register may use."""

    names: Mapping[str, Variable]
    functions: Mapping[str, Function]

    @classmethod
    def of(
        cls,
        fields: Mapping[str, FieldDefinition],
        steps: Mapping[str, StepDefinition],
        logs: Mapping[str, LogDefinition],
        rates: Mapping[str, Rates],
    ) -> FormulaNames:
        """Collect the variables and functions that a register's fields, steps, logs and rate tables provide."""
        day_fields = [code for code, field in fields.items() if OF_FORMULAS.get(field.type) is DAY]
        dated = [*steps, *day_fields, *logs]
        functions = _list_field_functions(fields, logs)
        if dated:
            functions["day"] = Function(DAY, dated)
        functions[TODAY] = Function(DAY, ())
        for code in rates:
            functions[code] = Function(NUMBER)
        if dated:
            functions["days_since"] = Function(NUMBER, dated)
        if steps:
            functions["done"] = Function(FLAG, tuple(steps))
            functions["late"] = Function(FLAG, (), ("days",))
        if logs:
            functions |= _list_log_functions(logs)
        return cls(_name_fields(fields), functions)

    def read(self, place: Cursor, wanted: type, codes: Collection[str] = ()) -> Formula | None:
        """Parse the formula at `place`, which must have the type `wanted`.

        On failure, log a problem and return None.
        """
        text = place.text(500)
        return place.by(lambda: Formula.parse(text, self.names, self.functions, wanted, codes)) if text else None


def _list_field_functions(fields: Mapping[str, FieldDefinition], logs: Collection[str] = ()) -> dict[str, Function]:
    countable = [*logs, *(code for code, field in fields.items() if field.type in LISTS)]
    return {"empty": Function(FLAG, tuple(fields))} | ({"count": Function(NUMBER, countable)} if countable else {})


def _list_log_functions(logs: Mapping[str, LogDefinition]) -> dict[str, Function]:
    """Return the formula functions that read the rows of a register's logs, keyed by name."""
    numbers = []
    for log in logs.values():
        for code, field in log.fields.items():
            if OF_FORMULAS.get(field.type) is NUMBER:
                numbers.append(f"{log.code}.{code}")
    choices = _name_logged_choices(logs)
    functions = {
        "total": Function(NUMBER, numbers),
        "year_total": Function(NUMBER, numbers),
        "latest": Function(NUMBER, [*numbers, *choices], results=choices),
    }
    planned = [code for code, log in logs.items() if {"planned", "actual"} <= log.fields.keys()]
    if planned:
        functions["lag"] = Function(NUMBER, planned)
    return functions


def _name_logged_choices(logs: Mapping[str, LogDefinition]) -> dict[str, Variable]:
    return {
        f"{log.code}.{code}": Variable(TEXT, tuple(field.options))
        for log in logs.values()
        for code, field in log.fields.items()
        if field.type is FieldType.CHOICE
    }


def _name_fields(fields: Mapping[str, FieldDefinition]) -> dict[str, Variable]:
    named = ((code, field) for code, field in fields.items() if field.type in KINDS)
    return {code: Variable(KINDS[field.type], tuple(field.options), field.label.zh) for code, field in named}


def read_formulas(place: Cursor, fields: dict[str, FieldDefinition], known: FormulaNames) -> dict[str, FieldDefinition]:
    """Return `fields` with their formulas parsed from the definition file. The formulas may refer to each other."""
    completed = dict(fields)
    for code, field in fields.items():
        formula = place.at(code).at("formula")
        if formula.given:
            wanted = OF_FORMULAS.get(field.type, TEXT)
            completed[code] = replace(field, formula=known.read(formula, wanted, tuple(field.options)))
    return completed


def check_circles(place: Cursor, dependencies: Dependencies) -> None:
    """Log a problem for each field whose formula depends on its own result."""
    for code in dependencies.circular:
        rule = N_("The formula of “{name}” needs its own result.")
        place.at(code).at("formula").problem(rule, N_("Remove the circular reference."), code="circle", name=code)


def read_checks(place: Cursor, known: FormulaNames, *, of_entry: bool = False) -> tuple[Check, ...]:
    """Read the validation rules (`checks`) of an entry or of a log's row from a definition file."""
    checks = []
    for cursor in list_entries(place):
        cursor.keys("label", "refuse_if", optional=("article", "blocks") if of_entry else ())
        label = read_label(cursor.at("label"), 200)
        formula = known.read(cursor.at("refuse_if"), FLAG)
        if formula:
            code = cursor.path.removeprefix(f"{place.path}.")
            blocks = not cursor.at("blocks").given or cursor.at("blocks").flag()
            checks.append(Check(code, label, formula, read_article(cursor.at("article")), blocks))
    return tuple(checks)


def read_log(place: Cursor) -> LogDefinition:
    """Read the definition of a log. Its formulas can use only the values of the same row."""
    place.keys("label", "fields", optional=("every", "presence", "filled_by", "review", "checks", "add_label"))
    every = place.at("every")
    fields = read_fields(place.at("fields"))
    presence = _read_presence(place.at("presence"), fields)
    if presence is not None:
        fields |= {code: replace(fields[code], required=True) for code in (presence.begins, presence.ends)}
    names = _name_fields(fields) | ({DURATION: Variable(NUMBER)} if presence else {})
    known = FormulaNames(names, _list_field_functions(fields))
    log = LogDefinition(
        code=place.path.rpartition(".")[2],
        label=read_label(place.at("label"), 60),
        fields=read_formulas(place.at("fields"), fields, known),
        every=EVERY.get(every.choice(EVERY)) if every.given else None,
        presence=presence,
        filled_by=read_filler(place.at("filled_by")),
        review=read_flag(place.at("review")),
        checks=read_checks(place.at("checks"), known),
        add_label=read_optional_label(place.at("add_label"), 40),
    )
    check_circles(place.at("fields"), log.dependencies)
    return log


def _read_presence(place: Cursor, fields: Mapping[str, FieldDefinition]) -> Presence | None:
    """Read which fields of a log record who was present, and from when to when. Return None if it has none."""
    if not place.given:
        return None
    place.keys("people", "begins", "ends")
    people, times = (
        [code for code, definition in fields.items() if definition.type is wanted]
        for wanted in (FieldType.PEOPLE, FieldType.TIME)
    )
    presence = Presence(
        place.at("people").choice(people), place.at("begins").choice(times), place.at("ends").choice(times)
    )
    return presence if {presence.people, presence.begins, presence.ends} <= fields.keys() else None


def read_rates(place: Cursor, dated: Collection[str]) -> Rates:
    """Read a table of rates that change over time, and the step, log or field whose date selects the rates.

    `dated` holds the codes that may supply that date.
    """
    rows = []
    named = isinstance(place.plain(), dict) and place.at("on").given
    on = place.at("on").choice([*dated, TODAY]) if named else TODAY
    table = place.keys("since", optional=("on",)).at("since") if isinstance(place.plain(), dict) else place
    for cursor in table.items(1):
        cursor.keys("from", "rates")
        numbers = {code: read_decimal(number) for code, number in cursor.at("rates").entries().items()}
        rows.append((read_day(cursor.at("from")), numbers))
    since = tuple(sorted(rows, key=lambda row: row[0]))
    return Rates(place.path.rpartition(".")[2], since, (on,) if on in dated else (), named)
