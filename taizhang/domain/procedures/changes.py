"""Collect what an action has changed about people, memberships and entries, once for all procedures."""

import json
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.db.models import Exists, Model, OuterRef, Q

from taizhang.core.actions import Note
from taizhang.core.actor import Actor
from taizhang.core.statements import bind_keys
from taizhang.core.tracking import Changes, TableChanges
from taizhang.domain.orgs.models import Membership, Person, PersonMerge
from taizhang.domain.registers.models import Entry

IS_FLOATING = Q(person__floating_since__isnull=False)
# Rows as they were before the action, keyed by primary key, with the `remembered` columns of `tracking.py` as JSON
# values.
EarlierRows = Mapping[UUID, Mapping[str, Any]]
Memberships = Mapping[UUID, Sequence[Membership]]  # The memberships of each person, the earliest first.


@dataclass(frozen=True, slots=True)
class ActionChanges:
    """The changes made by one action, to which procedures may have to react.

    Procedures change no memberships while they react, so the memberships held here stay up to date.
    """

    by: Actor
    notes: Sequence[Note]  # The audit notes of the action itself, without those of its consequences.
    added_people: Collection[UUID]
    earlier_people: EarlierRows
    merges: Collection[UUID]  # The merges of people that were made or undone.
    written_memberships: Collection[UUID]
    earlier_memberships: Sequence[Membership]  # Unsaved copies of the rows that were changed or deleted.
    # All current memberships of the people whose memberships were written. Each is annotated with `is_floating`. Newly
    # added people are left out unless they are floating or have an entry, because an import adds thousands.
    members: Memberships
    tables: Changes

    def read_earlier_entries(self) -> EarlierRows:
        """Return the changed entries as they were before the action, including those that procedures have changed
        since.
        """
        return _read_earlier(self.tables, Entry)


def read_changes(changes: Changes, notes: Sequence[Note]) -> ActionChanges:
    """Build the `ActionChanges` of an action from its row changes and its audit `notes`, which must not be empty.

    This costs one query if a membership was written, and otherwise none.
    """
    earlier_people = _read_earlier(changes, Person)
    added_people = _list_written(changes, Person) - earlier_people.keys()
    written = _list_written(changes, Membership)
    earlier = [_build_membership(key, row) for key, row in _read_earlier(changes, Membership).items()]
    return ActionChanges(
        by=notes[-1].by,
        notes=tuple(notes),
        added_people=added_people,
        earlier_people=earlier_people,
        merges=_list_written(changes, PersonMerge),
        written_memberships=written,
        earlier_memberships=earlier,
        members=_load_members(written, {row.person_id for row in earlier}, added_people) if written else {},
        tables=changes,
    )


def load_memberships(people: Collection[UUID], loaded: Memberships) -> Memberships:
    """Return the memberships of each of `people`, querying only for those who are not in `loaded`."""
    memberships = {key: list(loaded.get(key, ())) for key in people}
    if missing := [key for key in people if key not in loaded]:
        for row in Membership.objects.filter(person__in=bind_keys(missing)).order_by("starts_on"):
            memberships[row.person_id].append(row)
    return memberships


def _list_written(changes: Changes, model: type[Model]) -> set[UUID]:
    return {UUID(key) for key in changes.get(model._meta.db_table, TableChanges()).before}


def _read_earlier(changes: Changes, model: type[Model]) -> EarlierRows:
    table = changes.get(model._meta.db_table, TableChanges())
    return {UUID(key): json.loads(row) for key, row in table.earlier.items()}


def _build_membership(key: UUID, row: Mapping[str, Any]) -> Membership:
    """Build a membership from its remembered columns, in which JSON has turned days and identifiers into text."""
    fields = (field for field in Membership._meta.concrete_fields if field.attname in row)
    return Membership(id=key, **{field.attname: field.to_python(row[field.attname]) for field in fields})


def _load_members(written: Collection[UUID], earlier_members: set[UUID], added_people: set[UUID]) -> Memberships:
    """Load, by person ID, all memberships of the people whose membership rows an action has `written`.

    The people in `earlier_members`, to whom those rows belonged before the action, are included.
    """
    rows = Membership.objects.filter(pk__in=bind_keys(written)).order_by()
    if added_people:
        has_entry = Exists(Entry.objects.filter(person=OuterRef("person")))
        rows = rows.filter(~Q(person__in=bind_keys(added_people)) | has_entry | IS_FLOATING)
    earlier = Person.objects.filter(pk__in=bind_keys(earlier_members)).order_by().values("pk")
    members = defaultdict[UUID, list[Membership]](list, {key: [] for key in earlier_members})
    memberships = Membership.objects.filter(person__in=rows.values("person").union(earlier).order_by())
    for row in memberships.annotate(is_floating=IS_FLOATING).order_by("starts_on"):
        members[row.person_id].append(row)
    return dict(members)
