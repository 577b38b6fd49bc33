"""Find the steps and monthly log rows that an imported file adds to entries or changes in them."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from taizhang.core.import_questions import Fault
from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import REVIEWING
from taizhang.domain.registers.actions.steps.takeover import Rows, not_importable
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import NEAREST, StepDefinition
from taizhang.domain.registers.imports.rows import STEP, Matches, TypedRow, Values
from taizhang.domain.registers.logs.changes import LogInput
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.domain.registers.values.validation import ParsedCell
from taizhang.domain.registers.values.written_texts import apply_changes, field_code, list_written, select_cell
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import ShownMonth
from taizhang.kernel.tables.vocabulary import says_nothing


class Reach:
    """A check of whether organisations and their reviewing offices lie within the importing user's scope."""

    def __init__(self, where: ImportScope, today: date) -> None:
        placements = Placement.objects.on(today)
        self._where = where
        self._paths: dict[UUID, str] = dict(placements.values_list("organization_id", "path"))
        self._offices = dict(placements.filter(kind__in=REVIEWING).values_list("path", "kind"))

    def covers(self, organization: UUID | None) -> bool:
        """Return whether `organization` exists and the importing user may change it."""
        return organization in self._paths and self._where.covers(self._paths[organization])

    def reviews(self, step: StepDefinition, keeper: UUID) -> bool:
        """Return whether the user's scope includes the office that reviews `step` for the organisation `keeper`.

        A step that needs no review always gives True.
        """
        if not step.review:
            return True
        path = self._paths[keeper]
        above = (office for office in reversed(trees.above(path)) if office in self._offices)
        return self._where.covers(next((at for at in above if step.review in (NEAREST, self._offices[at])), path))


def find_new_steps(
    definition: RegisterDefinition, rows: Sequence[TypedRow], matches: Matches, where: ImportScope, today: date
) -> tuple[Mapping[TypedRow, Mapping[str, date]], list[Fault]]:
    """Return the new steps of each imported row with their days, and the faults of steps that cannot be imported.

    No query runs if the file has no steps.
    """
    rows_with_steps = [typed for typed in rows if typed.steps or typed.undated]
    if not rows_with_steps:
        return {}, []
    reach = Reach(where, today)
    stored_days = _load_step_days([matches[typed].pk for typed in rows_with_steps if typed in matches])
    new_steps = {}
    faults = []
    for typed in rows_with_steps:
        entry = matches.get(typed)
        barred = _find_barred_steps(definition, typed, entry, reach)
        for code in sorted(barred & typed.undated):
            faults.append(typed.row.refuse(definition.key, not_importable(definition.steps[code])))
        entry_days = stored_days.get(entry.pk, {}) if entry else {}
        new_steps[typed], day_faults = _compare_step_days(definition, typed, entry_days, barred)
        faults += day_faults
    return new_steps, faults


def _load_step_days(entries: Sequence[UUID]) -> Mapping[UUID, Mapping[str, date]]:
    """Return the known days of the steps that `entries` have taken, keyed by entry id and then by step code."""
    steps = StepTaken.objects.active().filter(entry__in=entries).filter(day_unknown=False)
    days: defaultdict[UUID, dict[str, date]] = defaultdict(dict)
    for entry_id, step, on in steps.values_list("entry_id", "step", "on"):
        days[entry_id][step] = on
    return days


def _find_barred_steps(definition: RegisterDefinition, typed: TypedRow, entry: Entry | None, reach: Reach) -> set[str]:
    """Return the codes of the steps in an imported row that the user may not import.

    These are steps that change the membership roster, or that need review by an office outside the user's scope. Steps
    that the register's procedure has accepted (`typed.vouched`) are exempt.
    """
    keeper = entry.organization_id if entry else typed.place.organization.pk
    unvouched = (definition.steps[code] for code in {*typed.steps, *typed.undated} - typed.vouched)
    return {step.code for step in unvouched if step.changes_roster or not reach.reviews(step, keeper)}


def _compare_step_days(
    definition: RegisterDefinition, typed: TypedRow, stored_days: Mapping[str, date], barred: set[str]
) -> tuple[dict[str, date], list[Fault]]:
    """Return the dated steps that a row adds to its entry, and faults for barred steps and conflicting days."""
    new_steps = {}
    faults = []
    for code, day in typed.steps.items():
        stored_day = None if code in typed.corrected else stored_days.get(code)
        if stored_day is not None:
            if not _agree(day, stored_day):
                faults.append(typed.row.refuse(f"{STEP}{code}", _taken_before(definition.steps[code], stored_day)))
        elif code in barred:
            faults.append(typed.row.refuse(f"{STEP}{code}", not_importable(definition.steps[code])))
        else:
            # The day may be a `ShownMonth`, which is stored as a plain date.
            new_steps[code] = date(day.year, day.month, day.day)
    return new_steps, faults


def _agree(cell_day: date, taken: date) -> bool:
    """Return whether the date in a cell equals the day `taken`, or names only the month of that day."""
    return cell_day == taken or (
        isinstance(cell_day, ShownMonth) and (cell_day.year, cell_day.month) == (taken.year, taken.month)
    )


def _taken_before(step: StepDefinition, day: date) -> Refused:
    return Refused(
        N_("This step was taken on {day}."),
        N_("If it was taken once more, record that on the page of the entry. Otherwise correct the day.")
        if step.again
        else N_("Undo it on the page of the entry first, or correct the day."),
        code="registers.taken",
        day=day,
    )


@dataclass(frozen=True, slots=True)
class MonthChange:
    """A change to one month's row of a log, with its values before and after the import."""

    log: str
    first: date
    before: Values
    values: Values


def find_new_months(rows: Sequence[TypedRow], matches: Matches) -> Mapping[TypedRow, Sequence[MonthChange]]:
    """Return the monthly log rows that each imported row changes.

    An empty cell keeps the stored value, and a month with only dashes creates no row.
    """
    monthly = [typed for typed in rows if typed.months]
    logs = LogRow.objects.active().filter(entry__in=[matches[typed].pk for typed in monthly if typed in matches])
    stored = {
        (entry, log, on): values for entry, log, on, values in logs.values_list("entry_id", "log", "on", "values")
    }
    changes: defaultdict[TypedRow, list[MonthChange]] = defaultdict(list)
    for typed in monthly:
        for (log, first), cell_values in typed.months.items():
            before = stored.get((matches[typed].pk, log, first), {}) if typed in matches else {}
            if not is_blank_month(cell_values) and (values := apply_changes(before, cell_values)) != before:
                changes[typed].append(MonthChange(log, first, before, values))
    return dict(changes)


def is_blank_month(cells: Values) -> bool:
    """Return whether the cells of a month hold only dashes, or words that say nothing."""
    return all(says_nothing(list_written(cells).get(field_code(key), key)) for key in cells)


def list_log_inputs(definition: RegisterDefinition, changes: Sequence[MonthChange]) -> Rows:
    """Convert monthly `changes` into `LogInput` rows, keyed by log code."""
    inputs: dict[str, list[LogInput]] = {}
    for change in changes:
        cells = {code: select_cell(change.values, code) for code in definition.logs[change.log].typed_fields}
        values = {code: ParsedCell(cell) for code, cell in cells.items() if cell}
        inputs.setdefault(change.log, []).append(LogInput(change.first, values))
    return inputs
