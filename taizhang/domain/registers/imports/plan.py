"""Plan an import by comparing the rows of a workbook with the existing entries of a register.

`plan_entries` takes the unparsed rows of an `EntryReading` (`rows.py`) through these stages:

1. It publishes any revision of the register that the file needs.
2. It finds each row's organisation (`cells/owners.py`) and each column's rule (`cells/column_rules.py`).
3. It parses the cells (`cells/typed_rows.py`).
4. It matches the rows with entries. A register with its own code (a procedure) may do that itself. Otherwise
   `_match_rows` matches by key, and then looks for renamed and missing entries (`changes/continuation.py`).
5. `_compare_rows` works out the new values, steps and monthly rows of each entry.

The stages add their faults, questions and notes to `plan.reading`, and planning continues with what is known. The plan
and the reading are immutable, so the result of `add` or `replace` must be passed on. A `part` is the index of a table.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from taizhang.core.actor import Actor, Channel
from taizhang.core.import_questions import Fault
from taizhang.core.safeguards.doubts import report_doubts
from taizhang.domain.imports.cells import ImportScope, describe_reading
from taizhang.domain.imports.finder.directory import Directory
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.cells.amounts import find_unit_column
from taizhang.domain.registers.imports.cells.column_rules import Rules, build_column_rules
from taizhang.domain.registers.imports.cells.keepers import Keepers
from taizhang.domain.registers.imports.cells.owners import RowOwners, find_owners
from taizhang.domain.registers.imports.cells.typed_rows import read_typed_rows
from taizhang.domain.registers.imports.changes import continuation, undated_journals
from taizhang.domain.registers.imports.changes.corrected_cells import CorrectedCells, recognize_entries
from taizhang.domain.registers.imports.changes.earlier_lists import place_late_rows
from taizhang.domain.registers.imports.changes.emptied_cells import CLEAR, EMPTIED, find_emptied
from taizhang.domain.registers.imports.changes.list_kinds import (
    EARLIER,
    LIST,
    ask_about_periods,
    ask_list_kind,
)
from taizhang.domain.registers.imports.changes.matches import StoredEntries, load_entries, match_entries
from taizhang.domain.registers.imports.changes.namesakes import ask_about_namesakes
from taizhang.domain.registers.imports.changes.progress import MonthChange, Reach, find_new_months, find_new_steps
from taizhang.domain.registers.imports.changes.repetitions import choose_sheet, find_doubles
from taizhang.domain.registers.imports.changes.values import find_changes, list_checked_fields
from taizhang.domain.registers.imports.known_columns import refuse_awaited_reasons
from taizhang.domain.registers.imports.revisions import may_publish, publish_revision
from taizhang.domain.registers.imports.rows import (
    COLUMN,
    NUMBER,
    ORGANIZATION,
    EntryReading,
    EntryRow,
    Matches,
    TypedRow,
    Values,
)
from taizhang.domain.registers.imports.rules import RowPlan, find_import_rules
from taizhang.domain.registers.imports.tables.last_file import ask_renamed_columns, find_layout
from taizhang.domain.registers.imports.tables.periods import PERIOD
from taizhang.domain.registers.models import Entry, Layout
from taizhang.domain.registers.steps.unapproved import hide_unreadable_decisions
from taizhang.domain.registers.values.validation import refuse_missing_value
from taizhang.domain.registers.values.written_texts import is_given, restore_cells
from taizhang.kernel.tables.sheets import Table


@dataclass(frozen=True, slots=True, eq=False)
class EntryChange:
    """The changes that one imported row makes to an entry: its values, new steps and monthly log rows.

    In `values`, None clears a field.
    """

    typed: TypedRow
    entry: Entry | None  # None if the row creates a new entry.
    values: Values
    steps: Mapping[str, date]
    months: Sequence[MonthChange]
    keeps_correction: bool = False  # True if a cell of the row is ignored in favour of an edit made in the register.
    brought: Values = field(default_factory=dict)  # What the file says, for the next import's comparison.


@dataclass(frozen=True)
class EntryPlan:
    """The changes that importing a workbook would make to a register.

    `reading` collects the faults, questions and notes of all stages of the planning.
    """

    reading: EntryReading
    may_publish: bool = False
    owners: RowOwners = field(default_factory=lambda: RowOwners({}, frozenset(), {}))
    rules: Rules = ()
    added: Sequence[EntryChange] = ()
    changed: Sequence[EntryChange] = ()
    unchanged: Sequence[EntryChange] = ()
    gone: Sequence[Entry] = ()  # The entries that the previous file had and this one lacks.
    # The opening day of each new entry that belongs to an earlier year's list.
    opened_on: Mapping[TypedRow, date] = field(default_factory=dict)
    by_procedure: RowPlan = field(default_factory=RowPlan)  # This is empty if the rows were matched by their key.

    def list_used_columns(self, part: int) -> dict[int, str]:
        """Map the index of each column that the import uses in table number `part` to the column's key.

        A column that only holds units has the key "".
        """
        table = self.reading.tables[part]
        rules = self.rules[part]
        procedure_columns = find_import_rules(self.reading.definition).list_own_columns()
        keys = {NUMBER, *rules, *(item.key for item in procedure_columns)}
        used = {position: key for key, columns in table.head.columns.items() for position in columns if key in keys}
        if any(rule.row_units for rule in rules.values()) and (column := find_unit_column(table)[0]) is not None:
            used.setdefault(column, "")
        if part in self.owners.columns:  # The column that names the owners may fill a field too.
            used.setdefault(self.owners.columns[part], ORGANIZATION)
        return used

    def mark_unused_columns(self, part: int) -> Table:
        """Return table number `part` with `unread` set to the headings of the columns that the import does not use."""
        table = self.reading.tables[part]
        used = self.list_used_columns(part)
        unread = {*table.unread, *(table.head.titles[at] for at in table.head.columns.get(ORGANIZATION, ()))}
        unread -= {table.head.titles[column] for column in used}
        return replace(table, unread=tuple(title for title in dict.fromkeys(table.head.titles) if title in unread))


def plan_entries(reading: EntryReading, where: ImportScope, by: Actor, _lock: bool) -> EntryPlan:
    """Work out which entries an import would add, change or find missing.

    It must run in the import's transaction, because any revision of the register is published first, which changes
    stored values.
    """
    definition = reading.definition
    is_publisher = may_publish(by)
    if definition is None or not reading.tables:
        return EntryPlan(reading, is_publisher)
    if by.channel is not Channel.WEB:
        reading = refuse_awaited_reasons(reading)
    publish_revision(reading, by)
    keepers = Keepers(Directory(by.on, where), definition.kept_by, reading.office)
    owners, about_owners = find_owners(reading, keepers, definition.key)
    rules, about_columns = build_column_rules(reading, definition, may_publish=is_publisher)
    rows, faults = read_typed_rows(reading, definition, owners, rules)
    plan = EntryPlan(reading.add([*about_owners, *about_columns, *faults]), is_publisher, owners, rules)
    import_rules = find_import_rules(definition)
    if by_procedure := import_rules.match_rows(definition, plan.reading, rows, owners.assumed, where):
        plan, rows, matches = _adopt_matches(plan, definition, by_procedure, where)
    else:
        plan, rows, matches = _match_rows(plan, definition, rows, keepers)
    plan = _compare_rows(plan, definition, rows, matches, where, by=by)
    if not by_procedure:
        changes = [(change.typed, change.entry, change.values) for change in plan.changed if change.entry]
        about_codes = ask_about_namesakes(definition, changes, may_publish=is_publisher)
        plan = replace(plan, reading=plan.reading.add(about_codes))
    report_doubts(import_rules.find_doubts(definition, _list_new_values(plan), reading.today))
    notes = describe_reading([plan.mark_unused_columns(part) for part in range(len(rules))], reading.sheets)
    opened_on, about_years = place_late_rows(plan.reading, definition, (change.typed for change in plan.added))
    return replace(plan, reading=plan.reading.add([*about_years, *notes]), opened_on=opened_on)


def _list_new_values(plan: EntryPlan) -> Iterator[tuple[EntryRow, Values]]:
    """Yield each row that changes values, with all the values that its entry will have afterwards."""
    for change in (*plan.added, *plan.changed):
        if change.values:
            stored = change.entry.values if change.entry else {}
            yield change.typed.row, {**stored, **change.values}


def _adopt_matches(
    plan: EntryPlan, definition: RegisterDefinition, by_procedure: RowPlan, where: ImportScope
) -> tuple[EntryPlan, list[TypedRow], Matches]:
    """Use the matches of rows to entries that the register's procedure made, and find the missing entries.

    Return the updated plan, the rows to import, and the entry for each matched row.
    """
    reading = plan.reading
    layout = find_layout(definition.code, reading.office)
    if layout:
        renamed = ask_renamed_columns(layout, reading.tables[0], definition, reading.answers, reading.today)
        reading = reading.add(renamed)
    gone = continuation.find_missing_entries(reading, definition, layout, by_procedure.matches)
    if gone:
        # An entry may have moved with its person to an organisation that the user does not manage.
        reach = Reach(where, reading.today)
        gone = [entry for entry in gone if reach.covers(entry.organization_id) and entry not in by_procedure.settled]
    reading = reading.add([*by_procedure.findings, *continuation.ask_gone(reading.answers, definition, gone)])
    plan = replace(plan, reading=reading, by_procedure=by_procedure, gone=gone)
    return plan, list(by_procedure.rows), by_procedure.matches


def _match_rows(
    plan: EntryPlan, definition: RegisterDefinition, rows: Sequence[TypedRow], keepers: Keepers
) -> tuple[EntryPlan, list[TypedRow], Matches]:
    """Match the imported rows to existing entries by the register's key.

    Return the plan updated with questions and missing entries, the rows to import, and the entry for each matched row.
    """
    reading = plan.reading
    layout = find_layout(definition.code, plan.reading.office)
    if layout:
        renamed = ask_renamed_columns(layout, reading.tables[0], definition, reading.answers, reading.today)
        reading = reading.add(renamed)
    stored = load_entries(definition, _filter_rows_with_key(rows, definition), reading.today)
    skipped, about_sheets = choose_sheet(reading, definition, stored, plan.owners.assumed)
    identities = {typed: identity for typed, identity in stored.identities.items() if typed not in skipped}
    stored = replace(stored, identities=identities)
    is_other_period = undated_journals.changes_period(reading, definition, layout, rows)
    of_period = undated_journals.find_entries_of_period(reading, definition, stored) if is_other_period else set()
    matches, unclear = match_entries(definition, stored, of_period or set(layout.entries if layout else ()))
    matches |= recognize_entries(definition, list(identities), matches, reading.today)
    doubles = find_doubles(definition, stored, matches)
    rows = [typed for typed in identities if typed not in doubles]
    repeats = bool(skipped or doubles)
    about_kind = ask_list_kind(reading, definition, layout, matches, repeats=repeats, may_publish=plan.may_publish)
    about_periods = ask_about_periods(reading, definition, rows, matches, may_publish=plan.may_publish)
    reading = reading.add([*about_kind, *about_periods])
    # Everything else depends on the answers about the kind of list and its period.
    if any(question.key.startswith((LIST, PERIOD, EARLIER)) for question in reading.questions):
        return replace(plan, reading=reading), rows, matches
    if is_other_period and matches and reading.answers.get(continuation.AGAIN) != continuation.SAME:
        # Unless the user says otherwise, the file continues only an earlier one of its own period.
        repeated = [typed for typed in rows if typed in matches and matches[typed].pk not in of_period]
        plan = replace(plan, reading=reading.add(undated_journals.ask_repeated(reading, definition, repeated)))
        matches = {typed: entry for typed, entry in matches.items() if entry.pk in of_period}
        return _continue_last_file(plan, definition, layout, rows, matches) if matches else (plan, rows, matches)
    # A row that may be a stored entry or a new one counts as new, unless the user says it is the same.
    if reading.answers.get(continuation.AGAIN) != continuation.SAME:
        matches = {typed: matches[typed] for typed in matches.keys() - set(unclear)}
    unowned = _filter_new_unowned_rows(rows, stored, plan.owners)
    elsewhere, about_others = continuation.match_elsewhere(reading, definition, unowned, keepers)
    about_unclear = continuation.ask_unclear(reading.answers, definition, unclear)
    plan = replace(plan, reading=reading.add([*about_sheets, *doubles.values(), *about_others, *about_unclear]))
    return _continue_last_file(plan, definition, layout, rows, matches | elsewhere)


def _filter_rows_with_key(rows: Sequence[TypedRow], definition: RegisterDefinition) -> list[TypedRow]:
    """Return the imported rows whose key is known, because none of its cells awaits an answer."""
    return [typed for typed in rows if set(typed.waiting).isdisjoint(definition.keys)]


def _filter_new_unowned_rows(rows: Sequence[TypedRow], stored: StoredEntries, owners: RowOwners) -> list[TypedRow]:
    """Return the imported rows that name no organisation, and match no entry of the importing office."""
    return [typed for typed in rows if typed.row in owners.assumed and stored.identities[typed] not in stored.found]


def _continue_last_file(
    plan: EntryPlan,
    definition: RegisterDefinition,
    layout: Layout | None,
    rows: list[TypedRow],
    matches: Matches,
) -> tuple[EntryPlan, list[TypedRow], Matches]:
    """Match the unmatched imported rows to entries of the previous file whose name or one value has changed.

    Entries that still have no row count as missing. Return the updated plan, the rows, and all matches.
    """
    answers = plan.reading.answers
    unmatched = [row for row in rows if row not in matches]
    updated = continuation.match_updated(plan.reading, definition, layout, unmatched, matches)
    matches = matches | updated
    lacking = continuation.find_missing_entries(plan.reading, definition, layout, matches)
    pairs, about_renamed = continuation.match_renamed(
        answers, definition, [row for row in rows if row not in matches], lacking
    )
    renamed = set(pairs.values())
    gone = [entry for entry in lacking if entry not in renamed]
    new = [row for row in rows if row not in matches and row not in pairs]
    edited = continuation.match_edited(answers, definition, new, gone)
    about_edited = continuation.ask_edited(answers, definition, updated | edited)
    gone = [entry for entry in gone if entry not in edited.values()]
    reading = plan.reading.add([*about_renamed, *about_edited, *continuation.ask_gone(answers, definition, gone)])
    return replace(plan, reading=reading, gone=gone), rows, matches | pairs | edited


def _compare_rows(
    plan: EntryPlan,
    definition: RegisterDefinition,
    rows: Sequence[TypedRow],
    matches: Matches,
    where: ImportScope,
    *,
    by: Actor,
) -> EntryPlan:
    """Return the plan with each row classified as an added, changed or unchanged entry."""
    reading = plan.reading
    matches = _hide_decisions(matches, by)
    checked = list_checked_fields(definition)
    open_questions = {question.key for question in reading.questions}
    # Until the kind of list is known, the rows may turn out to be new, so nothing is asked about overwriting entries.
    matched = {} if LIST in open_questions else _filter_matches(matches, rows)
    corrected = CorrectedCells(definition, matched, reading.answers)
    emptied, findings = find_emptied(reading, definition, matched, corrected, by)
    clears = reading.answers.get(EMPTIED) == CLEAR
    titled = undated_journals.note_period(reading, definition)
    corrected.protect_steps()
    removed = corrected.find_removed([typed for typed in rows if typed not in matches], reading.today)
    removed = _hide_decisions(removed, by)
    steps, faults = find_new_steps(definition, rows, matches, where, reading.today)
    months = find_new_months(rows, matches)
    required = _list_required_fields(definition, open_questions)
    changes = []
    for typed in rows:
        entry = matches.get(typed)
        stored_values = entry.values if entry else {}
        values, value_faults = find_changes(typed, stored_values, definition, checked, is_export=reading.is_export)
        faults += value_faults
        changed_months = months.get(typed, ())
        brought = corrected.list_brought(typed, values, emptied.get(typed, ())) | titled
        was_removed = typed in removed and not plan.by_procedure.changes_more(typed)
        if was_removed and corrected.keeps_removed(typed, removed[typed], brought):
            changes.append(EntryChange(typed, removed[typed], {}, {}, (), keeps_correction=True, brought=brought))
            continue
        if entry:
            empty_fields = []
            # A value that somebody corrected in the register is not simply overwritten by the file.
            values = corrected.protect_values(typed, entry, values)
            changed_months = list(corrected.protect_months(entry, changed_months))
        else:
            empty_fields = [field for field in required if not is_given(values, field.code)]
            faults += _refuse_empty_fields(typed, empty_fields)
        if clears and typed in emptied:
            # This adds None for each field that the user agreed to clear.
            values = {**values, **restore_cells({}, emptied[typed])}
        if not value_faults and not empty_fields:
            is_kept = entry in corrected.kept
            changes.append(EntryChange(typed, entry, values, steps.get(typed, {}), changed_months, is_kept, brought))
    added, changed, unchanged = _classify_changes(changes, plan.by_procedure)
    reading = reading.add([*findings, *corrected.ask(), *faults])
    gone = hide_unreadable_decisions(plan.gone, by)
    return replace(plan, reading=reading, added=added, changed=changed, unchanged=unchanged, gone=gone)


def _hide_decisions(matches: Matches, by: Actor) -> Matches:
    """Return `matches` with the values that the user may see, because the preview prints them."""
    return dict(zip(matches, hide_unreadable_decisions(list(matches.values()), by), strict=True))


def _filter_matches(matches: Matches, rows: Sequence[TypedRow]) -> Matches:
    """Return the items of `matches` (imported row to entry) that belong to `rows`, in the order of `rows`."""
    return {typed: matches[typed] for typed in rows if typed in matches}


def _list_required_fields(definition: RegisterDefinition, open_questions: Collection[str]) -> list[FieldDefinition]:
    """Return the fields that a new entry must have, except those whose column the user is still asked about."""
    fields = definition.typed_fields.values()
    return [field for field in fields if field.required and f"{COLUMN}{field.code}" not in open_questions]


def _refuse_empty_fields(typed: TypedRow, fields: Sequence[FieldDefinition]) -> list[Fault]:
    """Return a fault for each of the required but empty `fields` of a row, unless its cell awaits an answer."""
    return [
        typed.row.refuse(field.code, refuse_missing_value(field)) for field in fields if field.code not in typed.waiting
    ]


def _classify_changes(
    changes: Sequence[EntryChange], by_procedure: RowPlan
) -> tuple[list[EntryChange], list[EntryChange], list[EntryChange]]:
    """Split `changes` into those that add an entry, change an entry, or leave it unchanged."""
    added = []
    changed = []
    unchanged = []
    for change in changes:
        if change.entry is None:
            added.append(change)
        elif _is_change(change, by_procedure):
            changed.append(change)
        else:
            unchanged.append(change)
    return added, changed, unchanged


def _is_change(change: EntryChange, by_procedure: RowPlan) -> bool:
    typed = change.typed
    return bool(change.values or change.steps or change.months or typed.undated or by_procedure.changes_more(typed))
