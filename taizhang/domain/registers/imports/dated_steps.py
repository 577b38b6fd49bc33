"""Find the steps in a file that its entries have not taken yet."""

from collections.abc import Mapping, Sequence
from datetime import date
from uuid import UUID

from taizhang.core.import_questions import Fault
from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import REVIEWING
from taizhang.domain.registers.actions.steps.takeover import not_importable
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import NEAREST, StepDefinition
from taizhang.domain.registers.imports.rows import STEP, Matches, TypedRow
from taizhang.domain.registers.models import StepTaken
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import ShownMonth


class Reach:
    """The organisations and the confirming offices that an importer reaches."""

    def __init__(self, where: ImportScope, today: date) -> None:
        places = Placement.objects.on(today)
        self._where = where
        self._paths: dict[UUID, str] = dict(places.values_list("organization_id", "path"))
        self._offices = dict(places.filter(kind__in=REVIEWING).values_list("path", "kind"))

    def covers(self, organization: UUID | None) -> bool:
        """Check whether an organisation exists, and the importer may change it."""
        return organization in self._paths and self._where.covers(self._paths[organization])

    def reviews(self, step: StepDefinition, keeper: UUID) -> bool:
        """Check whether the importer reaches the office that confirms a step, if one does."""
        if not step.review:
            return True
        path = self._paths[keeper]
        above = (office for office in reversed(trees.above(path)) if office in self._offices)
        return self._where.covers(next((at for at in above if step.review in (NEAREST, self._offices[at])), path))


def find_new_steps(
    definition: RegisterDefinition, rows: Sequence[TypedRow], matches: Matches, where: ImportScope, today: date
) -> tuple[Mapping[TypedRow, Mapping[str, date]], list[Fault]]:
    """Return the days of the steps that the entries lack; without such columns nothing is queried."""
    dated = [typed for typed in rows if typed.steps or typed.undated]
    if not dated:
        return {}, []
    reach = Reach(where, today)
    steps = StepTaken.objects.standing().filter(entry__in=[matches[typed].pk for typed in dated if typed in matches])
    steps = steps.filter(day_unknown=False)
    taken = {(entry, step): on for entry, step, on in steps.values_list("entry_id", "step", "on")}
    new: dict[TypedRow, dict[str, date]] = {typed: {} for typed in dated}
    faults = []
    for typed in dated:
        entry = matches.get(typed)
        keeper = entry.organization_id if entry else typed.place.organization.pk
        unvouched = (definition.steps[code] for code in {*typed.steps, *typed.undated} - typed.vouched)
        barred = {step.code for step in unvouched if _changes_roster(step) or not reach.reviews(step, keeper)}
        faults += [
            typed.row.refuse(definition.key, not_importable(definition.steps[code]))
            for code in sorted(barred & typed.undated)
        ]
        for code, day in typed.steps.items():
            before = taken.get((entry.pk, code)) if entry else None
            if before is None and code not in barred:
                new[typed][code] = date(day.year, day.month, day.day)
            elif before is None or not _agree(day, before):
                refused = (
                    _taken_before(definition.steps[code], before) if before else not_importable(definition.steps[code])
                )
                faults.append(typed.row.refuse(f"{STEP}{code}", refused))
    return new, faults


def _changes_roster(step: StepDefinition) -> bool:
    return step.membership is not None and not step.membership.change.is_floating


def _agree(said: date, taken: date) -> bool:
    """Return whether a cell says the day on which a step was taken, or its month only."""
    return said == taken or (isinstance(said, ShownMonth) and (said.year, said.month) == (taken.year, taken.month))


def _taken_before(step: StepDefinition, day: date) -> Refused:
    return Refused(
        N_("This step was taken on {day}."),
        N_("If it was taken once more, record that on the page of the entry. Otherwise correct the day.")
        if step.again
        else N_("Undo it on the page of the entry first, or correct the day."),
        code="registers.taken",
        day=day,
    )
