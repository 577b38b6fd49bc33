"""Correct the details of many people within another action, with the checks of a single correction."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.bulk import update_many
from taizhang.core.undo.row_log import watch
from taizhang.domain.orgs.actions.people import build_person, insert_people, set_details
from taizhang.domain.orgs.known_entries import SEALED_ITEMS
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.person_entry import PersonEntry
from taizhang.domain.orgs.secrets import reveal

COLUMNS = tuple(field.name for field in Person._meta.concrete_fields if not field.primary_key)


class Amendments:
    """Corrections of locked people, which are written with one statement."""

    def __init__(self, by: Actor, *, allow_fictional: bool) -> None:
        self._by = by
        self._allow_fictional = allow_fictional
        self._people: dict[UUID, Person] = {}
        self.branches: set[UUID] = set()  # those whose members are changed

    def check(self, entry: PersonEntry) -> None:
        """Refuse details that no person could have."""
        build_person(entry, self._by.on, allow_fictional=self._allow_fictional)

    def change(self, person: Person, changes: Mapping[str, Any], because: str, organization_id: UUID) -> None:
        """Set checked details. The audit trail gets no entry about somebody who has only applied."""
        same = [name for name in SEALED_ITEMS if name in changes and changes[name] == reveal(getattr(person, name))]
        changes = {name: value for name, value in changes.items() if name not in same}
        details = set_details(person, changes, self._by, self._allow_fictional)
        if details or person.applicant_of_id:
            self._people[person.pk] = person
        if details and not person.applicant_of_id:
            self.branches.add(organization_id)
            note(Note("people.amend", person, self._by, organization_id, details={**details, "because": because}))

    def save(self) -> None:
        """Write the people."""
        store_applicants(changed=list(self._people.values()))


@action
def store_applicants(
    *, added: Sequence[Person] = (), changed: Sequence[Person] = (), unused: Sequence[UUID] = ()
) -> None:
    """Write the checked people of applications; the action that calls this leaves the audit entry."""
    if added:
        insert_people(added)
    update_many(Person, changed, COLUMNS)
    if unused:
        watch(Person.objects.filter(pk__in=unused))
        Person.objects.filter(pk__in=unused).delete()
