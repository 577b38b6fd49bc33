"""Move, close and reopen register entries after any action that changed the roster or the organisation tree."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from uuid import UUID

from django.contrib.postgres.fields import ArrayField
from django.db.models import Exists, OuterRef, Q, TextField, Value
from django.db.models.fields.json import KeyTransform

from taizhang.core.actions import Note
from taizhang.core.actor import Actor
from taizhang.core.statements import bind_keys
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.waiting import find_ended
from taizhang.domain.procedures.changes import ActionChanges
from taizhang.domain.procedures.roster.actions.relocations import Relocation
from taizhang.domain.procedures.roster.disagreements import has_change, list_lost_changes
from taizhang.domain.procedures.roster.itineraries import Whereabouts, plan_endings, plan_itinerary
from taizhang.domain.registers.actions.effects.progress import load_stored_states
from taizhang.domain.registers.actions.effects.turns import update_turns
from taizhang.domain.registers.calculation.operators import build_sql, is_true
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.catalogue.versions import attach_versions, list_all_versions
from taizhang.domain.registers.definitions.people import list_naming_fields, moves_with_person
from taizhang.domain.registers.models import Entry, EntryMove, EntryQuerySet, MoveCause
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.rules.formulas import FLAG

MERGES = ("people.merge", "people.undo-merge")
# After an action with one of these verbs, an entry may have become open, or the only one of its person.
VERBS = ("registers.add", "registers.unstep", "registers.restore", "registers.remove", "registers.resume")


def relocate_changed_entries(changed: ActionChanges) -> None:
    """Move, close or reopen the register entries of the people whom the action `changed` has affected.

    An action that touched neither a membership nor a person's entry costs no query.
    """
    people = {*changed.members, *_list_noted_people(changed.notes)}
    if not people:
        return
    by = changed.by
    states = _lock_states(Entry.objects.filter(person__in=bind_keys(people)), by)
    where = Whereabouts([state.entry.person_id for state in states], by.on, changed.members)
    relocated = _relocate(states, where, by)
    _refuse_lost_changes(states, changed.earlier_memberships, where)
    if changed.members:
        _update_naming_turns(changed.members, relocated, by)


def relocate_entries_of(people: Collection[UUID], by: Actor) -> None:
    """Move, close or reopen the entries about `people` to match the roster. Call this inside an action."""
    _relocate_entries(Entry.objects.filter(person__in=bind_keys(list(people))), by)


def pass_entries_to_successors(by: Actor) -> None:
    """Move the entries of merged organisations to their successors, or back if the merger was undone.

    Call this inside an action.
    """
    ended = find_ended(by.on)
    undone = EntryMove.objects.filter(cause=MoveCause.MERGER).exclude(left__in=ended)
    _relocate_with_siblings(Q(organization__in=ended) | Q(pk__in=undone.values("entry")), by)


def relocate_all_entries(by: Actor) -> None:
    """Move or close all entries that no longer match the roster or the tree. Call this inside an action.

    It catches the changes that were entered ahead of their day, or before an upgrade.
    """
    versions = [
        version for version in list_all_versions() if version.readable and moves_with_person(version.definition)
    ]
    rows = Membership.objects.filter(person=OuterRef("person"))
    is_at_home = Exists(rows.on(by.on).filter(organization=OuterRef("organization")))
    _relocate_with_siblings(Q(Exists(rows), ~is_at_home | ~Q(ending=""), register__in=versions), by)
    pass_entries_to_successors(by)


def _relocate_with_siblings(condition: Q, by: Actor) -> None:
    """Move, close or reopen the register entries that match `condition`, as the roster requires.

    All other entries about the same people are included, because they may be duplicates.
    """
    if people := dict(Entry.objects.active().filter(condition).values_list("pk", "person")):
        is_sibling = Q(person__in=bind_keys(list(filter(None, people.values()))))
        _relocate_entries(Entry.objects.filter(Q(pk__in=bind_keys(list(people))) | is_sibling), by)


def _relocate_entries(entries: EntryQuerySet, by: Actor) -> None:
    states = _lock_states(entries, by)
    _relocate(states, Whereabouts([state.entry.person_id for state in states], by.on), by)


def _lock_states(entries: EntryQuerySet, by: Actor) -> list[EntryState]:
    """Lock `entries`, and return an `EntryState` for each.

    Each state refers to the locked model instance, and not to a reconstruction of the entry on a past day.
    """
    locked = entries.active().select_for_update(no_key=True).order_by("pk")
    rows = [entry for entry in attach_versions(locked) if entry.register.readable]
    if not rows:
        return []
    return load_stored_states(rows, by)


def _relocate(states: Sequence[EntryState], where: Whereabouts, by: Actor) -> list[Entry]:
    """Store the moves and endings that the roster and tree require, and return the changed entries."""
    if not states:
        return []
    moves = defaultdict[UUID, list[EntryMove]](list)
    for move in EntryMove.objects.filter(entry__in=[state.entry.pk for state in states if state.entry.has_moved]):
        moves[move.entry_id].append(move)
    endings = plan_endings(states, where)
    relocation = Relocation(by)
    for state in states:
        entry = state.entry
        relocation.move(entry, moves[entry.pk], plan_itinerary(state, moves[entry.pk], where).legs)
        if entry.pk in endings:
            relocation.end(entry, *endings[entry.pk])
    return relocation.save(states)


def _list_noted_people(notes: Sequence[Note]) -> set[UUID]:
    """Return the IDs of the people who were merged or unmerged, or had an entry opened or removed."""
    people = set[UUID | None]()
    others: list[UUID] = []
    for note in notes:
        subject = note.subject
        if note.verb in MERGES and subject:
            people.update([subject.pk, *note.subjects])
        elif note.verb in VERBS and isinstance(subject, Entry) and moves_with_person(subject.register.definition):
            people.add(subject.person_id)
            others += note.subjects
    if others:  # Every action reaches this line, and building a queryset takes a millisecond even if no query is sent.
        entries = Entry.objects.filter(pk__in=others).exclude(person__memberships=None)
        people.update(entries.values_list("person", flat=True))
    return {key for key in people if key}


def _update_naming_turns(people: Collection[UUID], relocated: Collection[Entry], by: Actor) -> None:
    """Update the to-do items of the register entries that are about `people`, or that name them in a field.

    The `relocated` entries are skipped, because their to-do items are updated later with those of all changed entries.
    """
    versions_by_field = defaultdict[str, list[UUID]](list)
    for version in list_all_versions():
        if not version.readable:
            continue
        for field in list_naming_fields(version.definition):
            versions_by_field[field.code].append(version.pk)
    concerns_people = Q(person__in=bind_keys(list(people)))
    for code, version_ids in versions_by_field.items():
        # The JSON operator `?|` tests whether the field's value contains any of the people's IDs.
        is_named = build_sql(
            "{} ?| {}::text[]",
            FLAG,
            KeyTransform(code, "values"),
            Value([str(key) for key in people], ArrayField(TextField())),
        )
        concerns_people |= Q(is_true(is_named) | Q(successors__has_key=code), register__in=version_ids)
    entry_ids = set(Entry.objects.active().filter(concerns_people).values_list("pk", flat=True))
    if others := entry_ids.difference(entry.pk for entry in relocated):
        update_turns(Entry.objects.filter(pk__in=others), by)


def _refuse_lost_changes(states: Sequence[EntryState], earlier: Sequence[Membership], where: Whereabouts) -> None:
    """Refuse an action that removes from the roster a membership change that a recorded step made."""
    before = defaultdict[UUID | None, list[Membership]](list)
    for row in earlier:
        before[row.person_id].append(row)
    for state in states:
        if state.entry.person_id not in before:
            continue
        for change, step in list_lost_changes(state, where):
            if has_change(before[state.entry.person_id], change):
                raise Refused(
                    N_("The roster would contradict “{step}” in {entry}."),
                    N_("Undo that step first."),
                    code="registers.roster",
                    step=step.label,
                    entry=state.entry.reference,
                )
