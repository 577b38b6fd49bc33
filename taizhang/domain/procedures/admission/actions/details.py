"""Keep applications and the details of their people in sync, whichever of them an action has changed.

`mirror_details` runs after an action. `find_people` selects the people who may be affected. `update` then refuses
conflicts, updates the branch to which each person applies (`applicant_of`), and copies the changed details into the
application. It copies the other way if the person was just admitted or now applies to another branch. A case is an
application's register entry.

For example, correcting a probationer's phone number on the roster also corrects it in the open application. Only one
application is kept in sync: the open or else the latest one, and only in the person's own branch
(`KnownPerson.is_mirrored_by`). `ActionChanges` (`procedures/changes.py`) holds the rows as they were before the action.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from copy import copy
from itertools import permutations
from typing import Any
from uuid import UUID

from django.db.models import F

from taizhang.core.actor import Actor
from taizhang.core.language import in_site_language
from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.core.statements import bind_keys
from taizhang.domain.orgs.actions.admissions import ADMIT
from taizhang.domain.orgs.actions.amendments import Amendments, store_applicants
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.people.elsewhere import build_elsewhere_refusal
from taizhang.domain.procedures.admission.actions.applicants import lock_known
from taizhang.domain.procedures.admission.applicants import KnownPerson, build_second_case_refusal, is_about_applicants
from taizhang.domain.procedures.admission.person_fields import EMPTY, NUMBER, TYPES, read_details, write_details
from taizhang.domain.procedures.changes import ActionChanges
from taizhang.domain.registers.actions.effects.turns import store_turns
from taizhang.domain.registers.actions.entries.entries import record_corrections
from taizhang.domain.registers.calculation.endings import DUPLICATE, is_open
from taizhang.domain.registers.catalogue.versions import attach_versions
from taizhang.domain.registers.entries.rights import Rights
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.signals import entries_corrected
from taizhang.kernel.errors import N_, Refused

# For each detail, the `Person` column that shows whether it changed. An address is never copied into an entry.
COLUMNS = {name: name for name in TYPES if name != "address"} | {NUMBER: "id_index", "phone": "phone_index"}


def mirror_details(changed: ActionChanges) -> None:
    """Synchronise the applications and people that an action has changed.

    This costs at most one query if no application is concerned.
    """
    mirror = _DetailSynchronizer(changed)
    if people := mirror.find_people():
        # Warnings are discarded, because these changes only copy what has been accepted already.
        with collect_doubts():
            mirror.update(people)


class _DetailSynchronizer:
    """A synchroniser that compares people and their applications with their state before an action."""

    def __init__(self, changed: ActionChanges) -> None:
        self._by = changed.by
        # `_people` and `_entries` hold the changed rows as they were before the action, with IDs as strings. `_members`
        # holds the present memberships of the people whose memberships were written.
        self._people = changed.earlier_people
        self._entries = {key: row for key, row in changed.read_earlier_entries().items() if row["person_id"]}
        self._members = changed.members
        self._earlier_members = {row.person_id for row in changed.earlier_memberships}
        self._admitted = {note.subject.pk for note in changed.notes if note.verb == ADMIT and note.subject}

    def find_people(self) -> set[UUID | None]:
        """Return the IDs of the changed people whose details may now differ from those in their applications."""
        keys = {*self._people, *self._members, *(UUID(row["person_id"]) for row in self._entries.values())}
        if not keys:
            return set()
        # Add the people to whom the changed entries are linked now, who may differ from the earlier ones.
        moved = Entry.objects.filter(pk__in=bind_keys(self._entries.keys())).order_by().values("person")
        people = Person.objects.filter(pk__in=bind_keys(keys)).order_by().values("pk").union(moved).order_by()
        rows = Entry.objects.filter(person__in=people).only("person", "register")
        entries = rows.annotate(applicant_of=F("person__applicant_of"))
        applicants = {entry.person_id for entry in entries if entry.applicant_of}
        cases = [entry for entry in attach_versions(entries) if is_about_applicants(entry.register.readable)]
        return {case.person_id for case in cases if case.person_id in applicants or self._may_differ(case)}

    def _may_differ(self, case: Entry) -> bool:
        """Check whether the application `case` may no longer match its person's details after the action.

        It still matches if the action only changed the membership of an existing member.
        """
        key = case.person_id
        if key is None or not self._members.get(key) or key in self._people or key in self._admitted:
            return True
        return self._has_other_person(case) or self._was_closed(case)

    def _has_other_person(self, case: Entry) -> bool:
        """Check whether the action linked the application `case` to a different person."""
        return case.pk in self._entries and self._entries[case.pk]["person_id"] != str(case.person_id)

    def _was_closed(self, case: Entry) -> bool:
        """Check whether the action changed the application `case`, and a step or a user had closed it beforehand."""
        earlier = self._entries.get(case.pk, {})
        step = case.register.definition.steps.get(earlier.get("step", ""))
        return bool((step and step.closes) or earlier.get("ended_by_hand"))

    def update(self, keys: Collection[UUID | None]) -> None:
        """Synchronise the people with the IDs `keys` with their applications.

        This updates the branch to which each person applies, and copies changed details between person and application.
        """
        people = lock_known(keys, self._by).values()
        for known in people:
            self._refuse_reopened(known)
        self._refuse_taken_away([known for known in people if known.person.pk not in self._admitted])
        amendments = Amendments(self._by, allow_fictional=True)
        changes = {}
        moved = []
        for known in people:
            former_id = known.person.applicant_of_id
            known.person.applicant_of_id = self._find_branch(known)
            if is_moved := known.person.applicant_of_id != former_id:
                moved.append(known.person)
            case = known.last_case
            if case and known.is_mirrored_by(case):
                # On admission, or when an applicant passes to another branch, the application has priority.
                if known.person.pk in self._admitted or (is_moved and former_id and not known.membership):
                    _take_details(known, case, amendments)
                names = self._list_changed(known.person, case)
                changes[case] = write_details(case.register.definition, case.values, known.person, names)
        store_applicants(changed=moved)
        amendments.save()
        _correct_entries({case.pk: values for case, values in changes.items() if values}, self._by)

    def _refuse_reopened(self, known: KnownPerson) -> None:
        """Refuse to reopen an application if the person has another open one in the same register.

        One of the two may just have been closed as a duplicate.
        """
        rivals = [
            case for case in known.cases if is_open(case) or (case.ending == DUPLICATE and case.pk in self._entries)
        ]
        for case, other in permutations(rivals, 2):
            if self._was_closed(case) and case.register_code == other.register_code:
                raise build_second_case_refusal(case, other)

    def _refuse_taken_away(self, people: Collection[KnownPerson]) -> None:
        """Refuse to make another branch's applicant a member, unless the actor may act for that branch too."""
        branches = set()
        for known in people:
            # Becoming a member may have cleared `applicant_of`, so its value before the action is tried first.
            former = self._people.get(known.person.pk, {}).get("applicant_of_id") or known.person.applicant_of_id
            if former and known.membership and str(former) != str(known.home_id):
                branches.add(UUID(str(former)))
        if branches and not all(map(Rights.of(self._by, branches).acts_for, branches)):
            raise build_elsewhere_refusal()

    def _find_branch(self, known: KnownPerson) -> UUID | None:
        """Return the ID of the branch to which the person is applying, or None for a member.

        Staff without a membership also get None, so that they remain with the office that registered them.
        """
        person = known.person
        if known.membership or not (person.applicant_of_id or person.pk in self._earlier_members):
            return None
        return known.last_case.organization_id if known.last_case else person.applicant_of_id

    def _list_changed(self, person: Person, case: Entry) -> Collection[str]:
        """List the details of `person` that the action changed.

        All details count as changed if a merge or its undoing linked the application `case` to another person.
        """
        if self._has_other_person(case):
            return COLUMNS
        if (earlier := self._people.get(person.pk)) is None:
            return ()
        return [name for name, column in COLUMNS.items() if str(earlier[column]) != str(getattr(person, column))]


def _take_details(known: KnownPerson, case: Entry, amendments: Amendments) -> None:
    """Copy the personal details from the application `case` to its person, when the two first become synchronised.

    An applicant loses the details that another branch had recorded. If the application's values fail the roster's
    validation, the person is left unchanged.
    """
    person = known.person
    with suppress(Refused):
        details = {} if known.membership else EMPTY | {"name": person.name}
        details |= read_details(case.register.definition, case.values)
        # A copy is changed, so that a refusal leaves the person as it was.
        changed = copy(person)
        amendments.change(changed, details, case.reference.zh, case.organization_id)
        known.person = changed


def _correct_entries(changes: Mapping[UUID, Mapping[str, Any]], by: Actor) -> None:
    """Apply `changes` to entries as corrections, even to confirmed values, because the roster has priority."""
    if changes:
        rows = Entry.objects.select_for_update(no_key=True).filter(pk__in=bind_keys(changes.keys())).order_by("pk")
        because = in_site_language(N_("The details of the person were changed"))
        corrections = record_corrections(list(rows.prefetch_related("register")), changes, by, by, because)
        entries_corrected.send(sender=Entry, corrections=corrections, by=by)
        # The turns and outlooks of the action's entries were stored before these corrections.
        store_turns(Entry.objects.filter(pk__in=bind_keys(changes.keys())), by.on)
