"""Bring entries into line with the roster and the tree, whichever action has changed these."""

import json
from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from uuid import UUID

from django.contrib.postgres.fields import ArrayField
from django.db.models import Exists, OuterRef, Q, TextField, Value
from django.db.models.fields.json import KeyTransform

from taizhang.core.actions import Note
from taizhang.core.actor import Actor
from taizhang.core.statements import bind_keys
from taizhang.core.tracking import Changes, track_changes
from taizhang.domain.orgs.models import Membership
from taizhang.domain.orgs.waiting import find_ended
from taizhang.domain.procedures.roster.actions.relocations import Relocation
from taizhang.domain.procedures.roster.disagreements import has_change, list_lost_changes
from taizhang.domain.procedures.roster.itineraries import Whereabouts, plan_endings, plan_itinerary
from taizhang.domain.registers.actions.effects.turns import follow_turns
from taizhang.domain.registers.calculation.operators import build_sql, is_true
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.catalogue.versions import list_all_versions
from taizhang.domain.registers.definitions.people import follows_person, list_naming_fields
from taizhang.domain.registers.models import Entry, EntryMove, EntryQuerySet, MoveCause
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.rules.formulas import FLAG

MERGES = ("people.merge", "people.undo-merge")
# After these, an entry can be open, or the only one of its person, that was not before.
VERBS = ("registers.add", "registers.unstep", "registers.restore", "registers.remove", "registers.resume")


def follow_roster(changes: Changes, notes: list[Note]) -> None:
    """Follow a finishing action; one that touched neither a membership nor a person's entry costs no query."""
    by = notes[-1].by
    written = changes.get(Membership._meta.db_table)
    earlier = [Membership(**json.loads(row)) for row in written.earlier.values()] if written else []
    members = {UUID(str(row.person_id)) for row in earlier}
    members |= _find_known_people(written.before.keys() - written.earlier.keys()) if written else set()
    count = len(notes)
    with track_changes(changes):
        if people := members | _list_noted_people(notes):
            states = follow_people(people, by)
            _refuse_lost_changes(states, earlier, by.on)
        if members:
            _follow_named(members, by)
    notes[:] = [*notes[count:], *notes[:count]]  # What is undone later must be the last entry of its action.


def follow_people(people: Collection[UUID], by: Actor) -> list[EntryState]:
    """Move, close or reopen the entries about some people, and return them; part of an action."""
    entries = Entry.objects.filter(person__in=bind_keys(list(people)))
    return _follow(entries, by)


def follow_organizations(by: Actor) -> None:
    """Pass the entries of merged organisations to their successors, or back; part of an action."""
    ended = find_ended(by.on)
    undone = EntryMove.objects.filter(cause=MoveCause.MERGER).exclude(left__in=ended)
    _follow_with_siblings(Q(organization__in=ended) | Q(pk__in=undone.values("entry")), by)


def follow_everybody(by: Actor) -> None:
    """Follow the changes that were entered ahead of their day, or before an upgrade; part of an action."""
    versions = [version for version in list_all_versions() if version.readable and follows_person(version.definition)]
    rows = Membership.objects.filter(person=OuterRef("person"))
    is_at_home = Exists(rows.on(by.on).filter(organization=OuterRef("organization")))
    _follow_with_siblings(Q(Exists(rows), ~is_at_home | ~Q(ending=""), register__in=versions), by)
    follow_organizations(by)


def _follow_with_siblings(condition: Q, by: Actor) -> None:
    """Follow some entries and the others of their people, of which they may be duplicates."""
    if people := dict(Entry.objects.standing().filter(condition).values_list("pk", "person")):
        is_sibling = Q(person__in=bind_keys(list(filter(None, people.values()))))
        _follow(Entry.objects.filter(Q(pk__in=bind_keys(list(people))) | is_sibling), by)


def _follow(entries: EntryQuerySet, by: Actor) -> list[EntryState]:
    locked = entries.standing().select_for_update(no_key=True).order_by("pk").prefetch_related("register")
    rows = [entry for entry in locked if entry.register.readable]
    if not rows:
        return []
    states = [replace(state, entry=row) for state, row in zip(load_states(rows, by.on), rows, strict=True)]
    moves = defaultdict[UUID, list[EntryMove]](list)
    for move in EntryMove.objects.filter(entry__in=[row.pk for row in rows if row.has_moved]):
        moves[move.entry_id].append(move)
    where = Whereabouts([row.person_id for row in rows], by.on)
    endings = plan_endings(states, where)
    relocation = Relocation(by)
    for state in states:
        entry = state.entry
        relocation.move(entry, moves[entry.pk], plan_itinerary(state, moves[entry.pk], where).legs)
        if entry.pk in endings:
            relocation.end(entry, *endings[entry.pk])
    relocation.save()
    return states


def _find_known_people(added: Collection[str]) -> set[UUID]:
    """Find the people of new memberships, except newcomers, whom no entry can concern."""
    if not added:
        return set()
    former = Membership.objects.filter(person=OuterRef("person")).exclude(ending="")
    rows = Membership.objects.filter(pk__in=bind_keys([UUID(key) for key in added]))
    is_known = Exists(former) | Exists(Entry.objects.filter(person=OuterRef("person")))
    return set(rows.filter(is_known).values_list("person", flat=True))


def _list_noted_people(notes: Sequence[Note]) -> set[UUID]:
    """List the people whose records were merged or separated, or whose entries were opened or removed."""
    people = set[UUID | None]()
    others: list[UUID] = []
    for note in notes:
        subject = note.subject
        if note.verb in MERGES and subject:
            people.update([subject.pk, *note.subjects])
        elif note.verb in VERBS and isinstance(subject, Entry) and follows_person(subject.register.definition):
            people.add(subject.person_id)
            others += note.subjects
    if others:  # Every action comes here, and even a queryset that sends nothing takes a millisecond to build.
        entries = Entry.objects.filter(pk__in=others).exclude(person__memberships=None)
        people.update(entries.values_list("person", flat=True))
    return {key for key in people if key}


def _follow_named(people: Collection[UUID], by: Actor) -> None:
    """Update the turns of the entries that are about some people, or name them."""
    versions = defaultdict[str, list[UUID]](list)
    for version in list_all_versions():
        for field in list_naming_fields(version.definition) if version.readable else ():
            versions[field.code].append(version.pk)
    names = Q(person__in=bind_keys(list(people)))
    for code, keys in versions.items():
        is_named = build_sql(
            "{} ?| {}::text[]",
            FLAG,
            KeyTransform(code, "values"),
            Value([str(key) for key in people], ArrayField(TextField())),
        )
        names |= Q(is_true(is_named) | Q(successors__has_key=code), register__in=keys)
    if naming := list(Entry.objects.standing().filter(names).values_list("pk", flat=True)):
        follow_turns(Entry.objects.filter(pk__in=naming), by)


def _refuse_lost_changes(states: Sequence[EntryState], earlier: Sequence[Membership], on: date) -> None:
    """Refuse an action that takes from the roster what a step has decided."""
    before = defaultdict[str, list[Membership]](list)
    for row in earlier:
        before[str(row.person_id)].append(row)
    changed = [state for state in states if str(state.entry.person_id) in before]
    where = Whereabouts([state.entry.person_id for state in changed], on)
    for state in changed:
        for change, step in list_lost_changes(state, where):
            if has_change(before[str(state.entry.person_id)], change):
                raise Refused(
                    N_("The roster would contradict “{step}” in {entry}."),
                    N_("Undo that step first."),
                    code="registers.roster",
                    step=step.label,
                    entry=state.entry.reference,
                )
