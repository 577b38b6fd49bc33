"""Add, correct and remove entries."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.bulk import insert_many, lock_series, next_serial, update_many
from taizhang.core.row_log import watch
from taizhang.domain.orgs.models import Organization, Person, Placement
from taizhang.domain.registers.actions.checks import require_checks
from taizhang.domain.registers.actions.deadlines import end_deadlines, follow_deadlines
from taizhang.domain.registers.actions.presence import recount_people
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.definitions import RegisterDefinition
from taizhang.domain.registers.models import Correction, Entry, Participation, Register
from taizhang.domain.registers.refusals import EntriesRefused
from taizhang.domain.registers.values import Place, read_values
from taizhang.kernel.errors import Refused, _
from taizhang.kernel.ids import uuid7

LONGEST_REASON = 300


@dataclass(frozen=True, slots=True)
class EntryInput:
    """What somebody entered: values as written, and of which organisation; the sender creates `id`."""

    organization: Organization
    values: Mapping[str, Any]
    opened_on: date | None = None
    id: UUID = field(default_factory=uuid7)


@action
def add_entry(*, register: Register, entry: EntryInput, by: Actor) -> Entry:
    """Add one entry; sending it twice is harmless."""
    existing = Entry.objects.filter(pk=entry.id).first()
    return existing or add_entries(register=register, entries=[entry], by=by)[0]


@action
def add_entries(*, register: Register, entries: Sequence[EntryInput], by: Actor) -> list[Entry]:
    """Add entries, all or none."""
    fields = register.definition.typed_fields
    read = [replace(each, values=read_values(fields, each.values, Place(each.organization, by.on))) for each in entries]
    return insert_entries(register=register, entries=read, by=by)


@action
def insert_entries(*, register: Register, entries: Sequence[EntryInput], by: Actor) -> list[Entry]:
    """Add entries with values that `read_values` returned, all or none."""
    rows = build_entries(register, entries, by)
    refuse_doubles(register, rows)
    insert_many(Entry, rows)
    require_checks(register, rows, by)
    note_entries(rows, by)
    return rows


def build_entries(register: Register, entries: Sequence[EntryInput], by: Actor) -> list[Entry]:
    """Return new rows with their numbers; others who add entries wait until this action ends."""
    _require_open(register, by.on)
    _require_keepers(register.definition, entries, by.on)
    lock_series(f"register {register.code}")
    year = by.on.year
    first = next_serial(Entry.objects.of(register.code).filter(year=year))
    names = _find_names(register.definition, entries)
    return [
        _build_entry(register, each, by, (year, number), name)
        for number, (each, name) in enumerate(zip(entries, names, strict=True), start=first)
    ]


def note_entries(rows: Sequence[Entry], by: Actor) -> None:
    """Record that entries were added."""
    if rows:
        first, others = rows[0], [each.pk for each in rows[1:]]
        details = {"count": len(rows)}
        note(Note("registers.add", first, by, first.organization_id, details=details, subjects=others))


def _find_names(definition: RegisterDefinition, entries: Sequence[EntryInput | Entry]) -> list[str]:
    """Return the names of entries: the value of the key, and of a person the name."""
    keys = [each.values[definition.key] for each in entries]
    if not definition.of_person:
        return keys
    names = {str(key): name for key, name in Person.objects.filter(pk__in=keys).values_list("pk", "name")}
    return [names[key] for key in keys]


def _build_entry(register: Register, given: EntryInput, by: Actor, number: tuple[int, int], name: str) -> Entry:
    return Entry(
        id=given.id,
        register=register,
        register_code=register.code,
        organization=given.organization,
        person_id=given.values[register.definition.key] if register.definition.of_person else None,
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
    """Refuse new entries in a register that was withdrawn, and outside its days: every list ends."""
    if register.withdrawn_at is not None:
        raise Refused(
            _("“{register}” was withdrawn."),
            _("The list of registers shows which are kept."),
            code="registers.withdrawn",
            register=register.definition.title,
        )
    if not register.starts_on <= on <= register.ends_on:
        raise Refused(
            _("“{register}” is kept from {first} to {last}."),
            _("Publish a new version with later dates if it is still needed."),
            code="registers.ended",
            register=register.definition.title,
            first=register.starts_on,
            last=register.ends_on,
        )


def _require_keepers(definition: RegisterDefinition, entries: Sequence[EntryInput], on: date) -> None:
    """Refuse organisations of a kind that does not keep this register."""
    organizations = {each.organization.pk for each in entries}
    places = Placement.objects.on(on).filter(organization__in=organizations).exclude(kind__in=definition.kept_by)
    names = dict(places.values_list("organization_id", "short_name"))
    refuse_entries({each.id: _no_keeper(names[key]) for each in entries if (key := each.organization.pk) in names})


def _no_keeper(name: str) -> Refused:
    return Refused(
        _("{organization} does not keep this register."),
        _("Choose an organisation that does."),
        code="registers.keeper",
        organization=name,
    )


def refuse_entries(faults: Mapping[UUID, Refused]) -> None:
    """Refuse the entries that have a fault, if any has."""
    if faults:
        raise EntriesRefused(faults)


def refuse_doubles(register: Register, rows: Sequence[Entry]) -> None:
    """Refuse an open entry where the same organisation has another open one of that name: files update by it."""
    definition = register.definition
    closing = [step.code for step in definition.steps.values() if step.closes]
    named = [row for row in rows if row.step not in closing]
    existing = Entry.objects.of(register.code).standing().filter(name__in={each.name for each in named})
    others = existing.exclude(pk__in=[row.pk for row in rows]).exclude(step__in=closing)
    known = {_identify(each, definition) for each in others}
    faults = {}
    for row in named:
        if (key := _identify(row, definition)) in known:
            faults[row.pk] = Refused(
                _("“{name}” is already in this register."),
                _("Open that entry, or use another name."),
                code="registers.double",
                name=row.name,
            )
        known.add(key)
    refuse_entries(faults)


def _identify(entry: Entry, definition: RegisterDefinition) -> tuple[UUID, str]:
    """Return by what an entry is recognised: its organisation, and its person or its name."""
    return entry.organization_id, str(entry.person_id) if definition.of_person else entry.name


@action
def change_entry(*, entry: Entry, values: Mapping[str, Any], by: Actor) -> Entry:
    """Correct some values, given as written."""
    found = lock_entry(entry)
    sent = {code: field for code, field in found.register.definition.typed_fields.items() if code in values}
    read = read_values(sent, values, Place(found.organization, by.on))
    change_entries(changes={found.pk: {code: read.get(code) for code in sent}}, by=by)
    found.refresh_from_db()
    return found


@action
def change_entries(*, changes: Mapping[UUID, Mapping[str, Any]], by: Actor) -> None:
    """Correct values that `read_values` returned, None for an emptied one; all or none.

    The history of each entry names the fields and keeps their earlier values, personal ones excepted.
    """
    changed, corrections = [], []
    for row in lock_entries(changes):
        before, row.values = row.values, drop_empty({**row.values, **changes[row.pk]})
        if fields := [
            code for code in row.register.definition.typed_fields if before.get(code) != row.values.get(code)
        ]:
            changed.append(row)
            corrections.append(
                Correction(
                    entry=row, before=before, fields=fields, at=by.at, by_person_id=by.person_id, by_name=by.name
                )
            )
            earlier = {} if row.register.definition.sensitive else {code: before.get(code) for code in fields}
            details = {"fields": fields, "before": earlier}
            note(Note("registers.change", row, by, row.organization_id, details=details))
    insert_many(Correction, corrections)
    for register, rows in group_by_register(changed):
        _rename(register.definition, rows)
        refuse_doubles(register, rows)
        update_many(Entry, rows, ("values", "name", "person"))
        require_checks(register, rows, by)


def drop_empty(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that are there."""
    return {code: value for code, value in values.items() if value is not None}


def group_by_register(rows: Iterable[Entry]) -> list[tuple[Register, list[Entry]]]:
    """Return entries by the version of the register to which they belong."""
    found: dict[UUID, list[Entry]] = defaultdict(list)
    for row in rows:
        found[row.register_id].append(row)
    return [(each[0].register, each) for each in found.values()]


def _rename(definition: RegisterDefinition, rows: Sequence[Entry]) -> None:
    """Let entries be called what their key says now."""
    for row, name in zip(rows, _find_names(definition, rows), strict=True):
        row.name = name
        if definition.of_person:
            row.person_id = UUID(row.values[definition.key])


@action
def remove_entry(*, entry: Entry, because: str, by: Actor) -> None:
    """Take an entry out of the register, with the reason; past days keep it."""
    remove_entries(keys=[entry.pk], because=because, by=by)


@action
def remove_entries(*, keys: Iterable[UUID], because: str, by: Actor) -> None:
    """Take entries out of their register, likewise."""
    found, because = lock_entries(keys), clean_reason(because)
    counted = Participation.objects.filter(row__entry__in=found)
    watch(counted)
    counted.delete()
    for row in found:
        row.removed_at, row.removed_because = by.at, because
        note(Note("registers.remove", row, by, row.organization_id, details={"because": because}))
    update_many(Entry, found, ("removed_at", "removed_because"))
    end_deadlines(found, because, by)


@action
def restore_entry(*, entry: Entry, by: Actor) -> None:
    """Put an entry back that was taken out by mistake."""
    found = Entry.objects.select_for_update(of=("self",)).get(pk=entry.pk)
    refuse_doubles(found.register, [found])
    found.removed_at, found.removed_because = None, ""
    found.save(update_fields=["removed_at", "removed_because"])
    recount_people(found)
    follow_deadlines(load_states([found], by.on), by)
    note(Note("registers.restore", found, by, found.organization_id))


def lock_entry(entry: Entry) -> Entry:
    """Lock an entry until the end of the transaction; refuse one that was taken out."""
    return lock_entries([entry.pk])[0]


def lock_entries(keys: Iterable[UUID]) -> list[Entry]:
    """Lock entries until the end of the transaction, always in the same order; refuse those that were taken out."""
    rows = Entry.objects.select_for_update(of=("self",)).select_related("register", "organization")
    found = list(rows.filter(pk__in=list(keys)).order_by("pk"))
    refuse_entries({row.pk: _removed(row.name) for row in found if row.removed_at is not None})
    return found


def _removed(name: str) -> Refused:
    return Refused(
        _("“{name}” was removed from the register."), _("Restore it first."), code="registers.removed", name=name
    )


def clean_reason(because: str) -> str:
    """Return a reason without surrounding blanks; refuse an empty or too long one."""
    because = because.strip()
    if not 1 <= len(because) <= LONGEST_REASON:
        raise Refused(
            _("Give a reason of 1 to {most} characters."),
            _("One sentence is enough."),
            code="registers.reason",
            most=LONGEST_REASON,
        )
    return because
