"""Compare the rows of a workbook with the entries of a register."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from taizhang.core.actor import Actor
from taizhang.domain.orgs.imports.cells import ImportScope, word_key
from taizhang.domain.orgs.imports.directory import Directory
from taizhang.domain.registers.actions.entries import EntryInput
from taizhang.domain.registers.actions.takeover import EntryHistory, Rows
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.admission import admit_values
from taizhang.domain.registers.imports.amounts import Units
from taizhang.domain.registers.imports.column_questions import ask_required_columns
from taizhang.domain.registers.imports.columns import COLUMN
from taizhang.domain.registers.imports.continuation import Continuation
from taizhang.domain.registers.imports.dated_steps import DatedSteps
from taizhang.domain.registers.imports.interpretation import Interpreter
from taizhang.domain.registers.imports.matching import Matter, StoredEntries, match_entries, normalize_key
from taizhang.domain.registers.imports.month_rows import MonthRows
from taizhang.domain.registers.imports.month_years import name_years
from taizhang.domain.registers.imports.notes import describe_cells
from taizhang.domain.registers.imports.reading import EntryReading, EntryRow, Look
from taizhang.domain.registers.imports.sheets import choose_sheet
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values import missing
from taizhang.kernel.errors import N_, Refused


@dataclass(frozen=True, slots=True)
class EntryChange:
    """What a row changes in an entry: some values, None for an emptied one, and steps and months that came since."""

    entry: Entry
    values: Mapping[str, Any]
    steps: Mapping[str, date]
    rows: Rows = field(default_factory=dict)


@dataclass
class EntryPlan:
    """What an import would do."""

    reading: EntryReading
    on: date
    added: list[tuple[EntryRow, EntryHistory]] = field(default_factory=list)
    changed: list[tuple[EntryRow, EntryChange]] = field(default_factory=list)
    unchanged: list[tuple[EntryRow, Entry]] = field(default_factory=list)
    gone: Sequence[Entry] = ()  # that the last file had, and this one lacks
    units: Units | None = None
    months: MonthRows | None = None
    by_column: bool = False  # whether a column says whose entry a row is


def plan_entries(reading: EntryReading, where: ImportScope, by: Actor, _lock: bool) -> EntryPlan:
    """Compare the rows with the entries of the register, by what these are recognised by."""
    plan = EntryPlan(reading, by.on)
    if reading.register is None or not reading.tables:
        return plan
    definition = reading.register.definition
    rows = Interpreter(reading, definition, Directory(by.on, where), by)
    plan.units, plan.by_column = rows.units, rows.keepers.by_column
    matters = choose_sheet(rows.matters, reading, by.on)
    cleared = _continue_last_file(plan, matters, Continuation(reading, definition, rows.stored))
    matters = list(_refuse_doubles(matters, rows.stored, reading))
    if any(matter.entry is None for matter in matters):
        reading.ask(ask_required_columns(reading.tables[0], definition, reading.answers))
    steps = DatedSteps(reading, rows.stored, where, by.on, matters)
    months = plan.months = MonthRows(reading, definition, rows.units, by.on, matters)
    for matter in matters:
        _compare(plan, matter, steps.find_new(matter), months.find_new(matter), cleared.get(id(matter), ()))
    said = (note for table in reading.tables for note in describe_cells(table, by_column=plan.by_column))
    reading.notes = tuple(dict.fromkeys([*reading.notes, *said]))
    reading.look = Look.of(reading.tables[0], rows.units.list_factors(reading.tables[0]), plan.by_column)
    if month := reading.months.get(id(reading.tables[0])):
        reading.look = replace(reading.look, above=name_years(reading.look.above, month))
    return plan


def _continue_last_file(
    plan: EntryPlan, matters: Sequence[Matter], continuation: Continuation
) -> dict[int, Iterable[str]]:
    """Settle which entries the rows mean and which are gone; return the fields that rows empty."""
    continuation.settle_finished(match_entries(matters, continuation.stored))
    plan.gone = continuation.match_renamed(matters, continuation.find_gone(matters))
    continuation.ask_gone(plan.gone)
    emptied = [(matter, values) for matter in matters if (values := continuation.find_emptied(matter))]
    return {id(matter): values for matter, values in emptied} if continuation.settle_emptied(emptied) else {}


def _compare(plan: EntryPlan, matter: Matter, steps: Mapping[str, date], rows: Rows, cleared: Iterable[str]) -> None:
    """Enter a row into the plan: as a new entry, as a change, or as neither."""
    definition = plan.reading.register.definition if plan.reading.register else None
    if definition is None:
        return
    changed = _find_changed(matter, definition)
    if not admit_values(plan.reading, definition.typed_fields, matter, changed):
        return
    if matter.entry is None:
        history = EntryHistory(EntryInput(matter.place.organization, matter.values), steps, rows)
        if not _refuse_incomplete(plan.reading, matter, definition):
            plan.added.append((matter.row, history))
        return
    values = {**changed, **dict.fromkeys(cleared)}
    if values or steps or rows:
        plan.changed.append((matter.row, EntryChange(matter.entry, values, steps, rows)))
    else:
        plan.unchanged.append((matter.row, matter.entry))


def _refuse_incomplete(reading: EntryReading, matter: Matter, definition: RegisterDefinition) -> bool:
    """Refuse a new entry that lacks a required value, unless a question is open about it."""
    asked = [question.key for question in reading.questions]
    lacking = [
        field_definition
        for code, field_definition in definition.typed_fields.items()
        if field_definition.required and code not in matter.values
    ]
    for each in lacking:
        if not any(key.startswith((f"{COLUMN}{each.code}", word_key(each.code, ""))) for key in asked):
            reading.refuse(matter.row, each.code, missing(each))
    return bool(lacking)


def _find_changed(matter: Matter, definition: RegisterDefinition) -> dict[str, Any]:
    """Return the values that differ; another spelling of its key is no change."""
    stored = matter.entry.values if matter.entry else {}
    changed = {code: value for code, value in matter.values.items() if stored.get(code) != value}
    key = definition.key
    if matter.entry and key in changed and normalize_key(str(changed[key])) == normalize_key(str(stored.get(key))):
        del changed[key]
    return changed


def _refuse_doubles(matters: Sequence[Matter], stored: StoredEntries, reading: EntryReading) -> Iterator[Matter]:
    """Yield the rows of which the file has one; of several with the same name all but one must be finished."""
    opened: defaultdict[tuple[Any, str], int] = defaultdict(int)
    for matter in matters:
        finished = not stored.closing.isdisjoint(matter.steps) or (matter.entry and stored.is_finished(matter.entry))
        if not finished:
            if first := opened.get(matter.identity):
                reading.refuse(matter.row, stored.definition.key, _double(matter.name, first))
                continue
            opened[matter.identity] = matter.row.number
        yield matter


def _double(name: str, row: int) -> Refused:
    return Refused(
        N_("“{name}” appears twice in this file, in row {row} too."),
        N_("Keep one of the rows."),
        code="registers.twice",
        name=name,
        row=row,
    )
