"""Check the days of an imported case against each other."""

from collections.abc import Iterator
from datetime import date

from taizhang.core.doubts import Doubt
from taizhang.domain.procedures.admission.imports.cases import Case
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.steps.rules import cite
from taizhang.kernel.errors import N_
from taizhang.kernel.tables.cells import ShownMonth
from taizhang.kernel.workdays import Calendar


def order_months(definition: RegisterDefinition, case: Case) -> None:
    """Move a step of which only the month is known behind an earlier step of the same month."""
    before = date.min
    for code, step in definition.steps.items():
        day = case.taken.get(code) or case.steps.get(code)
        if isinstance(day, ShownMonth) and (day.year, day.month) == (before.year, before.month):
            case.steps[code] = ShownMonth(before.year, before.month, before.day)
        elif day and step.holds_up and not step.between:
            before = day


def find_short_waits(definition: RegisterDefinition, case: Case, calendar: Calendar) -> Iterator[Doubt]:
    """Doubt a day before the end of a prescribed wait. It may be what really happened, so it is not refused."""
    known = {code: day for code in definition.steps if (day := case.taken.get(code) or case.steps.get(code))}
    line = [step for step in definition.steps.values() if not step.between]
    for place, step in enumerate(line):
        start = known.get(step.earliest.after) if step.earliest else None
        if step.earliest is None or start is None or start < step.earliest.since:
            continue
        dated = next((later for later in line[place:] if later.code in known), None)
        if dated is None or (case.taken.get(dated.code) and case.taken.get(step.earliest.after)):
            continue
        day = known[dated.code]
        first = step.earliest.end(date(start.year, start.month, start.day), calendar, 0)
        if day < (first.replace(day=1) if isinstance(day, ShownMonth) else first):
            doubt = Doubt(
                N_("{name}: “{step}” on {day} is too soon after “{after}”."),
                N_("The first possible day is {first}."),
                code="registers.early",
                name=case.name,
                step=dated.label,
                day=day,
                after=definition.steps[step.earliest.after].label,
                first=first,
                citation=cite(definition, step),
            )
            doubt.row = (case.typed.row.table, case.typed.row.number)
            yield doubt
