"""Add, correct, remove and restore the entries of registers.

Adding: `add_entries` parses the typed values, and `insert_entries` stores them. `build_entries` validates and numbers
the rows before the insert, and `complete_entries` applies the consequences after it. Imports with a history call these
two themselves (`steps/takeover.py`).

Correcting: `change_entry` parses the typed values, and `change_entries` splits the changes by the locks that confirmed
steps put on fields (closures, see `effects/closures.py`). Open fields go to `apply_corrections` at once. Fields that
need a second person become a proposal, which is a `StepTaken` row with `proposes` set. One request can do both.

A value may have the text of its imported cell stored beside it. Use the helpers of `values/written_texts.py`, such as
`is_given` and `drop_cells`, to keep the two together. `EntryRules` holds the hooks of a register with its own code
(`procedure.py`). A keeper is an organisation that owns entries, and a filler is who may fill in a field.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial
from itertools import chain
from typing import Any
from uuid import UUID

from django.utils.timezone import localdate

from taizhang.core.actions import Note, action, attempt, note
from taizhang.core.actor import Actor
from taizhang.core.database.bulk import insert_many, update_many
from taizhang.core.reasons import REGISTER_REASON, require_reason
from taizhang.core.safeguards.doubts import report_doubts
from taizhang.core.safeguards.repetition import require_same
from taizhang.core.undo.row_log import log_rows, watch
from taizhang.domain.notices.actions.notifications import withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.orgs.models import Organization, Person, Placement
from taizhang.domain.registers.actions.effects.checks import require_checks
from taizhang.domain.registers.actions.effects.closures import protect_entries, protect_values, require_unpaid
from taizhang.domain.registers.actions.effects.deadlines import end_deadlines, issue_first_deadlines, update_deadlines
from taizhang.domain.registers.actions.effects.efforts import count_effort
from taizhang.domain.registers.actions.effects.presence import restore_participations
from taizhang.domain.registers.actions.effects.progress import defer_states, load_stored_states
from taizhang.domain.registers.actions.effects.proposals import (
    find_own_corrections,
    has_second_person,
    propose,
    propose_values,
    read_changes,
    withdraw_request,
)
from taizhang.domain.registers.actions.effects.revocations import reopen_invalidated_steps
from taizhang.domain.registers.actions.effects.submissions import withdraw_waiting_steps
from taizhang.domain.registers.actions.effects.yearly_plans import renew_plans
from taizhang.domain.registers.actions.entries.numbering import reserve_serials
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.catalogue.year_end import refuse_ended
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.doubts import find_finished_doubts, find_law_doubts
from taizhang.domain.registers.entries.duplicates import find_doubles
from taizhang.domain.registers.entries.issuers import find_area_path
from taizhang.domain.registers.entries.magnitudes import find_entry_doubts
from taizhang.domain.registers.entries.rights import Rights, refuse_not_filler, require_keeper
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Correction, Entry, Participation, Register, StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.signals import entries_changed, entries_corrected, entry_restored
from taizhang.domain.registers.steps.rules import refuse_while_proposed
from taizhang.domain.registers.steps.unapproved import hide_unreadable_decisions
from taizhang.domain.registers.turns.notifications import notify_proposed, notify_recorded, notify_removed
from taizhang.domain.registers.values.keys import name_entries
from taizhang.domain.registers.values.memberships import find_step_days
from taizhang.domain.registers.values.names import NameLookup
from taizhang.domain.registers.values.paired_texts import complete_pairs
from taizhang.domain.registers.values.refusals import EntriesRefused
from taizhang.domain.registers.values.validation import InputContext, read_values, refuse_missing_value
from taizhang.domain.registers.values.written_texts import (
    apply_changes,
    drop_cells,
    field_code,
    is_given,
    is_same,
    list_written,
    mask_values_for_output,
    restore_cells,
)
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7


@dataclass(frozen=True, slots=True)
class EntryInput:
    """The input for a new register entry: its organisation, and its values as they were typed.

    The sender generates `id`, so that a repeated request can be recognised.
    """

    organization: Organization
    values: Mapping[str, Any]
    opened_on: date | None = None
    id: UUID = field(default_factory=uuid7)
    person: Person | None = None  # The stored person whom the values describe. The caller checks the rights.
    # The user has confirmed that this is a different person from any stored namesake whom no identity number tells
    # apart.
    is_another: bool = False


@action
def add_entry(*, register: Register, entry: EntryInput, by: Actor) -> Entry:
    """Add one entry to a register. Repeating the same request returns the existing entry."""
    existing = Entry.objects.filter(pk=entry.id).first()
    if existing is None:
        added = add_entries(register=register, entries=[entry], by=by)[0]
        _warn_about_values(added, {}, by)
        return added
    values = read_values(
        register.definition.typed_fields, entry.values, InputContext(entry.organization, by.on, day=entry.opened_on)
    )
    values = complete_pairs(register.definition.typed_fields, values, {}, entry.organization.pk, NameLookup(by.on))
    # The request is a repetition. Values that the register's rules filled in were not sent, so they are taken from the
    # stored entry before the comparison.
    completed = _find_rules(register).list_completed_fields(register.definition)
    values = {key: value for key, value in existing.values.items() if field_code(key) in completed} | values
    sent = {"organization": entry.organization, "values": values, "opened_on": entry.opened_on or existing.opened_on}
    return require_same(existing, sent, values=hide_unreadable_decisions([existing], by)[0].values)


def _find_rules(register: Register) -> EntryRules:
    return find_part(register.definition, EntryRules)


def _warn_about_values(entry: Entry, before: Mapping[str, Any], by: Actor) -> None:
    of_procedure = _find_rules(entry.register).find_doubts(entry, before, by.on)
    report_doubts(chain(find_entry_doubts(entry, before, by.on), of_procedure))


@action
def add_entries(*, register: Register, entries: Sequence[EntryInput], by: Actor) -> list[Entry]:
    """Parse the typed values of `entries` and add them to a register, either all or none."""
    fields = register.definition.typed_fields
    read = [
        replace(
            entry,
            values=read_values(fields, entry.values, InputContext(entry.organization, by.on, day=entry.opened_on)),
        )
        for entry in entries
    ]
    return insert_entries(register=register, entries=read, by=by)


@action
def insert_entries(*, register: Register, entries: Sequence[EntryInput], by: Actor) -> list[Entry]:
    """Add entries whose values are already parsed (by `read_values` or `store_cell`), either all or none."""
    rows = build_entries(register, entries, by)
    refuse_duplicate_entries(register, rows, by.on)
    insert_many(Entry, rows)
    complete_entries(register, rows, by)
    return rows


def build_entries(register: Register, entries: Sequence[EntryInput], by: Actor) -> list[Entry]:
    """Validate new entries and return them as unsaved `Entry` rows with serial numbers.

    This locks the register's numbering until the current action ends.
    """
    _require_open(register, by.on)
    _require_keepers(register.definition, entries, by.on)
    _require_fillers(register.definition, entries, by)
    complete = partial(complete_pairs, register.definition.typed_fields, names=NameLookup(by.on))
    entries = [replace(entry, values=complete(entry.values, {}, entry.organization.pk)) for entry in entries]
    year = by.on.year
    first = reserve_serials(register, year)
    names = name_entries(register.definition, [entry.values for entry in entries], by.on)
    rows = [
        _build_entry(register, entry_input, by, (year, number), name)
        for number, (entry_input, name) in enumerate(zip(entries, names, strict=True), start=first)
    ]
    _find_rules(register).prepare(rows, by, {entry.id for entry in entries if entry.is_another})
    return rows


def complete_entries(register: Register, rows: Sequence[Entry], by: Actor, *, is_strict: bool = True) -> None:
    """Finish adding register entries after their rows are inserted.

    This enforces the register's checks, creates the deadlines, runs any code that is specific to the register, writes
    the audit entry and sends the notices.
    """
    require_checks(register, rows, by, is_strict=is_strict)
    report_doubts(find_law_doubts(register.definition, rows, by.on))
    issue_first_deadlines(rows, by)
    rules = _find_rules(register)
    rules.apply(register.definition, defer_states(rows, by), by)
    if rows:
        first = rows[0]
        others = [entry.pk for entry in rows[1:]]
        details = {"count": len(rows)}
        note(Note("registers.add", first, by, details=details, subjects=others))
    count_effort(((row, len(row.values)) for row in rows), by)
    notify_recorded(rows, by)
    rules.announce(defer_states(rows, by), by)
    entries_changed.send(sender=Entry, entries=rows, by=by)


def _build_entry(register: Register, given: EntryInput, by: Actor, number: tuple[int, int], name: str) -> Entry:
    known_id = given.person.pk if given.person else None
    return Entry(
        id=given.id,
        register=register,
        register_code=register.code,
        organization=given.organization,
        person_id=UUID(given.values[register.definition.key]) if register.definition.of_person else known_id,
        year=number[0],
        serial=number[1],
        name=name,
        values=given.values,
        opened_on=given.opened_on or by.on,
        added_at=by.at,
        added_by_person_id=by.person_id,
        added_by_name=by.name,
    )


def _require_open(register: Register, on: date) -> None:
    """Refuse new entries if the register was withdrawn, or is not in force on the day `on`."""
    refuse_withdrawn(register)
    if on > register.ends_on:
        raise refuse_ended(register)
    if on < register.starts_on:
        raise Refused(
            N_("“{register}” is in force from {first} to {last}."),
            N_("Add the entry once it has begun."),
            code="registers.ended",
            register=register.definition.title,
            first=register.starts_on,
            last=register.ends_on,
        )


def _require_keepers(definition: RegisterDefinition, entries: Sequence[EntryInput], on: date) -> None:
    """Refuse entries for organisations whose kind is not in the register's `kept_by`, or that lie outside its area."""
    organizations = {entry.organization.pk for entry in entries}
    placements = Placement.objects.on(on).filter(organization__in=organizations)
    placements = placements.exclude(kind__in=definition.kept_by, path__startswith=find_area_path(definition, on))
    names = dict(placements.values_list("organization_id", "short_name"))
    refuse_entries({entry.id: _no_keeper(names[key]) for entry in entries if (key := entry.organization.pk) in names})


def _require_fillers(definition: RegisterDefinition, entries: Sequence[EntryInput], by: Actor) -> None:
    """Refuse new entries that have a value in a field which the user may not fill in."""
    fillers = [(field, field.filled_by) for field in definition.typed_fields.values() if field.filled_by]
    given = [
        (entry, field, filler) for entry in entries for field, filler in fillers if is_given(entry.values, field.code)
    ]
    if given:
        rights = Rights.of(by, {entry.organization.pk for entry in entries})
        refuse_entries(
            {
                entry_input.id: refuse_not_filler(field.label, filler)
                for entry_input, field, filler in given
                if not rights.may_fill(filler, entry_input.organization.pk)
            }
        )


def _no_keeper(name: str) -> Refused:
    return Refused(
        N_("{organization} does not maintain this register."),
        N_("Choose an organisation that does."),
        code="registers.keeper",
        organization=name,
    )


def refuse_entries(faults: Mapping[UUID, Refused]) -> None:
    """Raise `EntriesRefused` with the refusals in `faults`, which are keyed by entry id, unless it is empty."""
    if faults:
        raise EntriesRefused(faults)


def refuse_duplicate_entries(register: Register, rows: Sequence[Entry], on: date) -> None:
    """Refuse any of `rows` that would duplicate another open entry of the register."""
    refuse_entries(find_doubles(register, rows, on))


@action
def change_entry(*, entry: Entry, values: Mapping[str, Any], because: str = "", by: Actor) -> Entry:
    """Correct some values of an entry, given as they were typed, and return the entry.

    An empty value clears the field, including any imported text that did not fit the field's type.
    """
    locked = lock_entry(entry)
    require_keeper([locked], by)
    submitted_fields = {
        code: field for code, field in locked.register.definition.typed_fields.items() if code in values
    }
    parsed = read_values(
        submitted_fields,
        values,
        InputContext(locked.organization, by.on, kept=[locked.values], days=find_step_days(locked)),
    )
    changes = restore_cells(parsed, submitted_fields)
    renew_plans(locked, changes, by)
    change_entries(changes={locked.pk: changes}, because=because, by=by)
    before = locked.values
    # Apply the changes in memory, so that a correction that awaits approval gets its warnings too.
    locked.values = apply_changes(before, changes)
    _warn_about_values(locked, before, by)
    locked.refresh_from_db()
    if not because.strip():
        report_doubts(find_finished_doubts(locked, before))
    return locked


@action
def change_entries(*, changes: Mapping[UUID, Mapping[str, Any]], because: str = "", by: Actor) -> list[StepTaken]:
    """Correct values of many entries, either all or none, and return the proposals that await approval.

    `changes` maps entry ids to parsed values (from `read_values` or `store_cell`), with None to clear a field.

    Lower organisations cannot change the values on which a confirmed step is based. If the confirming office changes
    them, the change becomes a proposal for a second person. So does anybody's change of a value that was voted on. A
    field that is given its stored value is taken out of the user's own waiting proposal.
    """
    because = require_reason(because, REGISTER_REASON) if because.strip() else ""
    rows = lock_entries(changes)
    names = NameLookup(by.on)
    changes = {row.pk: _complete_changes(row, changes[row.pk], names) for row in rows}
    changed = _map_changed(rows, changes, by)
    changing = [row for row in rows if row.pk in changed]
    closures = protect_values(changing, changed, by)
    # Here `closure.basis` holds only the fields that must wait. `direct` is the rest, and `held` is those fields.
    direct = {key: drop_cells(changes[key], closure.basis) for key, closure in closures.items()}
    held = {key: restore_cells(changes[key], sorted(closure.basis)) for key, closure in closures.items()}
    own = find_own_corrections(rows, by)
    for row in rows:
        if earlier := own.get(row.pk):
            # A field that the user has given again leaves the proposal, unless its new value is held too.
            given = _list_given_again(row, earlier, changes[row.pk], names)
            if given or row.pk in held:
                held[row.pk] = drop_cells(read_changes(earlier), given) | held.get(row.pk, {})
    apply_corrections(changing, {**changes, **direct}, by, because=because)
    return _propose_corrections([row for row in rows if row.pk in held], held, own, because, by) if held else []


def _map_changed(rows: Sequence[Entry], changes: Mapping[UUID, Mapping[str, Any]], by: Actor) -> dict[UUID, list[str]]:
    """Return, by entry ID, the codes of the fields that `changes` change.

    A value for a decision that the user may not see counts as a change, even if it equals the stored one.
    """
    changed = {row.pk: _find_changed(row, changes[row.pk]) for row in rows}
    deciding = [row for row in rows if row.register.definition.decided_codes & set(map(field_code, changes[row.pk]))]
    for seen in hide_unreadable_decisions(deciding, by):
        changed[seen.pk] += [code for code in _find_changed(seen, changes[seen.pk]) if code not in changed[seen.pk]]
    return {key: codes for key, codes in changed.items() if codes}


def _complete_changes(entry: Entry, changes: Mapping[str, Any], names: NameLookup) -> Mapping[str, Any]:
    """Return `changes` together with the values that are derived from the changed fields."""
    definition = entry.register.definition
    changes = complete_pairs(definition.typed_fields, changes, entry.values, entry.organization_id, names)
    return _find_rules(entry.register).complete_changes(entry, changes)


def _list_given_again(entry: Entry, waiting: StepTaken, changes: Mapping[str, Any], names: NameLookup) -> set[str]:
    """Return the fields of the proposal `waiting` that `changes` give again, with the fields derived from those."""
    given = [code for code in waiting.proposed_fields or () if is_given(changes, code)]
    if not given:
        return set()
    return set(map(field_code, _complete_changes(entry, restore_cells(read_changes(waiting), given), names)))


def _propose_corrections(
    rows: Sequence[Entry], changes: dict[UUID, dict[str, Any]], own: Mapping[UUID, StepTaken], because: str, by: Actor
) -> list[StepTaken]:
    """Submit corrections of register entries for approval, and return the proposals.

    Each proposal replaces the author's waiting one in `own`. If nothing is left that needs approval, that one is only
    withdrawn. The corrections are first applied and rolled back, so that invalid ones are refused at once.
    """
    closures = protect_values(rows, {row.pk: _find_changed(row, changes[row.pk]) for row in rows}, by)
    for row in rows:
        if row.pk in own and row.pk not in closures:
            withdraw_request(own[row.pk], because, by)
            # A field that waited only because a check compares it with a confirmed one is now free.
            apply_corrections([row], changes, by, because=own[row.pk].note)
    rows = [row for row in rows if row.pk in closures]
    with attempt(), log_rows():
        apply_corrections([copy(row) for row in rows], changes, by)
    proposals = [propose_values(row, closures[row.pk], changes[row.pk], because, by) for row in rows]
    notify_proposed(proposals, by)
    return proposals


def apply_corrections(
    rows: Sequence[Entry],
    changes: Mapping[UUID, Mapping[str, Any]],
    by: Actor,
    proposal: StepTaken | None = None,
    *,
    because: str = "",
) -> None:
    """Apply corrections to register entries, and reopen the steps whose conditions no longer hold.

    The caller must have locked the rows. If the corrections come from an approved `proposal`, they are recorded under
    its author's name, and the warning about reopened steps is not shown again.
    """
    # Each field comes with the earliest day that its change affects, which for an entry's own values is any day.
    touched = {row: dict.fromkeys(fields, date.min) for row in rows if (fields := _find_changed(row, changes[row.pk]))}
    _require_kept(list(touched), changes)
    author = replace(by, person_id=proposal.by_person_id, name=proposal.by_name) if proposal else by
    with reopen_invalidated_steps(touched, by, asks=proposal is None):
        _write_values(list(touched), changes, author, by, proposal.note if proposal else because)


def _find_changed(entry: Entry, values: Mapping[str, Any]) -> list[str]:
    fields = entry.register.definition.typed_fields
    return [code for code in fields if is_given(values, code) and not is_same(entry.values, values, code)]


def _require_kept(rows: Sequence[Entry], changes: Mapping[UUID, Mapping[str, Any]]) -> None:
    """Refuse to clear a field that is required by a step which the entry has already taken."""
    emptied = {
        (row.pk, field.required_from): field
        for row in rows
        for code in _find_changed(row, changes[row.pk])
        if changes[row.pk].get(code) is None and (field := row.register.definition.fields[code]).required_from
    }
    taken = StepTaken.objects.active().filter(entry__in={key for key, _step in emptied}).values_list("entry", "step")
    refuse_entries({key: refuse_missing_value(emptied[key, step]) for key, step in taken if (key, step) in emptied})


def record_corrections(
    rows: Sequence[Entry], changes: Mapping[UUID, Mapping[str, Any]], author: Actor, by: Actor, because: str
) -> list[Correction]:
    """Save changed values of entries, and return the `Correction` rows that hold the earlier values.

    The audit trail gets the earlier values too, unless the register is sensitive.
    """
    corrections = []
    for row in rows:
        before = row.values
        fields = _find_changed(row, changes[row.pk])
        row.values = apply_changes(before, changes[row.pk])
        authorship = {"at": by.at, "by_person_id": author.person_id, "by_name": author.name}
        corrections.append(Correction(entry=row, before=before, fields=fields, reason=because, **authorship))
        earlier = {} if row.register.definition.sensitive else _describe_earlier(before, fields)
        note(Note("registers.change", row, by, details={"fields": fields, "before": earlier}))
    insert_many(Correction, corrections)
    count_effort(((correction.entry, len(correction.fields)) for correction in corrections), author)
    for register, entries in group_by_register(rows):
        _rename(register.definition, entries, by.on)
        if not _find_rules(register).identifies_entries:
            refuse_duplicate_entries(register, entries, by.on)
        update_many(Entry, entries, ("values", "name", "person"))
    return corrections


def _write_values(
    rows: Sequence[Entry], changes: Mapping[UUID, Mapping[str, Any]], author: Actor, by: Actor, because: str
) -> None:
    """Save corrections of entries, then enforce the checks, update the deadlines and run register-specific code."""
    corrections = record_corrections(rows, changes, author, by, because)
    touched = {code for correction in corrections for code in correction.fields}
    for register, entries in group_by_register(rows):
        rules = _find_rules(register)
        rules.correct([row for row in corrections if row.entry.register_id == register.pk], by)
        require_checks(register, entries, by, touched)
        if any(step.within or step.due for step in register.definition.steps.values()):
            update_deadlines(load_states(entries, by.on), by)
        rules.apply(register.definition, defer_states(entries, by), by)
        rules.announce(defer_states(entries, by), by)
    entries_corrected.send(sender=Entry, corrections=corrections, by=by)


def _describe_earlier(values: Mapping[str, Any], codes: Collection[str]) -> dict[str, Any]:
    """Return the values of the fields `codes` for the audit trail, with protected numbers masked.

    Ciphertext must stay out of the trail, where it could never be encrypted again with new keys.
    """
    shown = list_written(values) | mask_values_for_output(values)
    return {code: shown.get(code) for code in codes}


def group_by_register(rows: Iterable[Entry]) -> list[tuple[Register, list[Entry]]]:
    """Group entries by the register version to which they belong."""
    entries: dict[UUID, list[Entry]] = defaultdict(list)
    for row in rows:
        entries[row.register_id].append(row)
    return [(group[0].register, group) for group in entries.values()]


def _rename(definition: RegisterDefinition, rows: Sequence[Entry], on: date) -> None:
    """Recalculate each entry's name, and its person if it has one, from its current values, without saving."""
    for row, name in zip(rows, name_entries(definition, [row.values for row in rows], on), strict=True):
        row.name = name
        if definition.of_person:
            row.person_id = UUID(row.values[definition.key])


@action
def remove_entry(*, entry: Entry, because: str, by: Actor) -> StepTaken | None:
    """Remove an entry from its register, which requires a reason. Views of past days still show it.

    Return the proposal if a second person must approve the removal, and otherwise None.
    """
    return next(iter(remove_entries(keys=[entry.pk], because=because, by=by)), None)


@action
def remove_entries(*, keys: Iterable[UUID], because: str, by: Actor) -> list[StepTaken]:
    """Remove the entries with the ids `keys` from their registers, which requires a reason.

    Return a proposal for each removal that a second person must approve first.
    """
    entries = lock_entries(keys)
    because = require_reason(because, REGISTER_REASON)
    # If the office has no other reviewer, the user decides alone and the entry is removed at once.
    closures = {key: closure for key, closure in protect_entries(entries, by).items() if has_second_person(closure, by)}
    require_unpaid(entries, by)
    mark_entries_removed([entry for entry in entries if entry.pk not in closures], because, by)
    waiting = (entry for entry in entries if entry.pk in closures)
    return [propose(entry, closures[entry.pk], Proposal.REMOVAL, by, note=because) for entry in waiting]


def mark_entries_removed(entries: Sequence[Entry], because: str, by: Actor) -> None:
    """Mark locked entries as removed, and end their waiting steps, participations and deadlines."""
    withdraw_waiting_steps(entries, because, by)
    counted = Participation.objects.filter(row__entry__in=entries)
    watch(counted)
    counted.delete()
    for row in entries:
        row.removed_at = by.at
        row.removed_because = because
        note(Note("registers.remove", row, by, details={"because": because}))
    update_many(Entry, entries, ("removed_at", "removed_because"))
    end_deadlines(entries, because, by)
    notify_removed(entries, by)
    for register, removed in group_by_register(entries):
        rules = _find_rules(register)
        rules.apply(register.definition, defer_states(removed, by), by)
        rules.remove(removed)


@action
def restore_entry(*, entry: Entry, by: Actor) -> None:
    """Restore an entry that was removed from its register by mistake."""
    locked = Entry.objects.select_for_update(of=("self",)).get(pk=entry.pk)
    _require_writable([locked])
    protect_entries([locked], by)
    if locked.removed_at is None and (waiting := locked.steps_taken.proposals().first()):
        raise refuse_while_proposed(waiting)
    rules = _find_rules(locked.register)
    if locked.person_id is None:
        rules.prepare([locked], by)
    refuse_duplicate_entries(locked.register, [locked], by.on)
    removed_at = locked.removed_at
    locked.removed_at = None
    locked.removed_because = ""
    locked.save(update_fields=["removed_at", "removed_because", "person", "values", "name"])
    restore_participations(locked)
    withdraw_notices(kind=Kind.ENTRY_REMOVED, about_ids=[locked.pk])
    states = load_stored_states([locked], by)
    update_deadlines(states, by)
    rules.apply(locked.register.definition, states, by)
    note(Note("registers.restore", locked, by))
    entry_restored.send(sender=Entry, entry=locked, removed_at=removed_at, by=by)


def lock_entry(entry: Entry) -> Entry:
    """Lock an entry until the transaction ends, and return it freshly read. Refuse a removed or read-only entry."""
    return lock_entries([entry.pk])[0]


def lock_entries(keys: Iterable[UUID]) -> list[Entry]:
    """Lock entries until the transaction ends, and return them. Refuse removed or read-only entries.

    The rows are always locked in the order of their ids.
    """
    # Prefetching lets the entries share a register object, so each definition is loaded once.
    rows = Entry.objects.select_for_update().prefetch_related("register", "organization")
    entries: list[Entry] = list(rows.filter(pk__in=list(keys)).order_by("pk"))
    _require_writable(entries)
    refuse_entries({row.pk: _removed(row.name) for row in entries if row.removed_at is not None})
    return entries


def refuse_withdrawn(register: Register) -> None:
    """Refuse to write to a register that was withdrawn."""
    if register.withdrawn_at is not None:
        raise Refused(
            N_("“{register}” was withdrawn on {day}: {because}"),
            N_("Its entries can only be read."),
            code="registers.withdrawn",
            register=register.title,
            day=localdate(register.withdrawn_at),
            because=register.withdrawn_because,
        )


def _require_writable(entries: Sequence[Entry]) -> None:
    """Refuse to change register entries that are read-only.

    An entry is read-only if it is an application whose personal details have expired, or if its register was withdrawn
    and has not been published again.
    """
    if cleared := [entry.pk for entry in entries if entry.cleared_on]:
        rule = N_("The details of this applicant have expired, so the entry can no longer be changed.")
        refuse_entries(dict.fromkeys(cleared, Refused(rule, N_("Record a new application."), code="registers.cleared")))
    # The entry's own version was withdrawn, but the latest version decides whether the register still is.
    for code in {entry.register_code for entry in entries if entry.register.withdrawn_at}:
        refuse_withdrawn(Register.objects.filter(code=code).latest("version"))


def _removed(name: str) -> Refused:
    return Refused(
        N_("“{name}” was removed from the register."), N_("Restore it first."), code="registers.removed", name=name
    )
