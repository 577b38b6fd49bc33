"""Read the fields of entries and logs with their formulas, the logs, and the dated tables of a definition file."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from taizhang.domain.duties.packfile.cursor import Cursor
from taizhang.domain.duties.packfile.sections import read_day
from taizhang.domain.registers.definition_parts import read_decimal, read_flag, read_label
from taizhang.domain.registers.definition_values import read_fields
from taizhang.domain.registers.definitions import DURATION, TODAY, LogDefinition, Presence, Rates
from taizhang.domain.registers.field_definitions import OF_FORMULAS, FieldDefinition, FieldType
from taizhang.domain.registers.fillers import read_filler
from taizhang.domain.registers.step_definitions import StepDefinition
from taizhang.kernel.errors import _
from taizhang.kernel.formulas import DAY, FLAG, NUMBER, TEXT, Formula, Function, Variable
from taizhang.kernel.periods import Kind

EVERY = {kind.value: kind for kind in Kind if kind is not Kind.WEEK}
LISTS = (FieldType.PEOPLE, FieldType.CHOICES)


@dataclass(frozen=True)
class FormulaNames:
    """What the formulas of a register may name and call."""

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
        """Collect them."""
        numbers = [
            f"{log.code}.{code}"
            for log in logs.values()
            for code, each in log.fields.items()
            if OF_FORMULAS.get(each.type) is NUMBER
        ]
        dated = [*steps, *(code for code, each in fields.items() if each.type is FieldType.DAY), *logs]
        functions = _list_field_functions(fields, logs) | ({"day": Function(DAY, dated)} if dated else {})
        functions |= {code: Function(NUMBER) for code in rates}
        if dated:
            functions |= {"days_since": Function(NUMBER, dated)}
        if steps:
            functions |= {"done": Function(FLAG, tuple(steps)), "late": Function(FLAG, (), ("days",))}
        if logs:
            functions |= {"total": Function(NUMBER, numbers), "latest": Function(NUMBER, numbers)}
        if planned := [code for code, log in logs.items() if {"planned", "actual"} <= log.fields.keys()]:
            functions |= {"lag": Function(NUMBER, planned)}
        return cls(_name_fields(fields), functions)

    def read(self, place: Cursor, wanted: type) -> Formula | None:
        """Read a formula; note why it cannot be used."""
        text = place.text(500)
        return place.by(lambda: Formula.parse(text, self.names, self.functions, wanted)) if text else None


def _list_field_functions(fields: Mapping[str, FieldDefinition], logs: Collection[str] = ()) -> dict[str, Function]:
    countable = [*logs, *(code for code, field in fields.items() if field.type in LISTS)]
    return {"empty": Function(FLAG, tuple(fields))} | ({"count": Function(NUMBER, countable)} if countable else {})


def _name_fields(fields: Mapping[str, FieldDefinition]) -> dict[str, Variable]:
    typed = {code: each for code, each in fields.items() if each.type in OF_FORMULAS}
    return {code: Variable(OF_FORMULAS[each.type], tuple(each.options)) for code, each in typed.items()}


def read_formulas(place: Cursor, fields: dict[str, FieldDefinition], known: FormulaNames) -> dict[str, FieldDefinition]:
    """Read the formulas of fields, which may name each other but not in a circle."""
    found = dict(fields)
    for code, each in fields.items():
        formula = place.at(code).at("formula")
        if formula.given:
            wanted = OF_FORMULAS.get(each.type, TEXT)
            found[code] = replace(each, formula=known.read(formula, wanted))
    for code in found:
        if _leads_to(code, code, found, frozenset()):
            rule = _("The formula of “{name}” needs its own result.")
            place.at(code).at("formula").problem(rule, _("Break the circle."), code="circle", name=code)
    return found


def _find_fields_read(formula: Formula) -> frozenset[str]:
    return frozenset(name.removeprefix("empty:") for name in formula.names)


def _leads_to(code: str, target: str, fields: Mapping[str, FieldDefinition], seen: frozenset[str]) -> bool:
    """Whether the formula of a field names another, directly or through further formulas."""
    formula = fields[code].formula
    named = (_find_fields_read(formula) & fields.keys()) - seen if formula else frozenset()
    return target in named or any(_leads_to(each, target, fields, seen | named) for each in named)


def read_log(place: Cursor) -> LogDefinition:
    """Read a log; its formulas know the numbers of the same row."""
    place.keys("label", "fields", optional=("every", "presence", "filled_by", "review"))
    every, fields = place.at("every"), read_fields(place.at("fields"))
    presence = _read_presence(place.at("presence"), fields)
    if presence is not None:
        fields |= {code: replace(fields[code], required=True) for code in (presence.begins, presence.ends)}
    names = _name_fields(fields) | ({DURATION: Variable(NUMBER)} if presence else {})
    return LogDefinition(
        code=place.path.rpartition(".")[2],
        label=read_label(place.at("label"), 60),
        fields=read_formulas(place.at("fields"), fields, FormulaNames(names, _list_field_functions(fields))),
        every=EVERY.get(every.choice(EVERY)) if every.given else None,
        presence=presence,
        filled_by=read_filler(place.at("filled_by")),
        review=read_flag(place.at("review")),
    )


def _read_presence(place: Cursor, fields: Mapping[str, FieldDefinition]) -> Presence | None:
    """Read which fields of a log say who was there, and from when to when."""
    if not place.given:
        return None
    place.keys("people", "begins", "ends")
    people, times = (
        [code for code, each in fields.items() if each.type is wanted] for wanted in (FieldType.PEOPLE, FieldType.TIME)
    )
    found = Presence(
        place.at("people").choice(people), place.at("begins").choice(times), place.at("ends").choice(times)
    )
    return found if {found.people, found.begins, found.ends} <= fields.keys() else None


def read_rates(place: Cursor, dated: Collection[str]) -> Rates:
    """Read a dated table of numbers, and as of what it is read; a day has the rates of the latest day before it."""
    rows, named = [], isinstance(place.plain(), dict) and place.at("on").given
    on = place.at("on").choice([*dated, TODAY]) if named else TODAY
    table = place.keys("since", optional=("on",)).at("since") if isinstance(place.plain(), dict) else place
    for each in table.items(1):
        each.keys("from", "rates")
        numbers = {code: read_decimal(number) for code, number in each.at("rates").entries().items()}
        rows.append((read_day(each.at("from")), numbers))
    since = tuple(sorted(rows, key=lambda row: row[0]))
    return Rates(place.path.rpartition(".")[2], since, (on,) if on in dated else (), named)
