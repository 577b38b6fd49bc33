"""Load the people of the register whom the rows of a roster may mean."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.db.models.expressions import RawSQL

from taizhang.core.inputs import list_inputs
from taizhang.domain.orgs.inputs import PersonDetails
from taizhang.domain.orgs.merges.likeness import Traits
from taizhang.domain.orgs.merges.survivors import find_current_records
from taizhang.domain.orgs.models import Membership, Person

# A telephone number is compared by its index.
PERSON_FIELDS = (
    "id",
    "applicant_of_id",
    "id_index",
    "phone_index",
    "phone_masked",
    *sorted(list_inputs(PersonDetails).keys() - {"phone"}),
)


@dataclass(eq=False, slots=True)
class KnownPerson:
    """A person of the register: the columns that a roster can change, and every membership in its order."""

    columns: dict[str, Any]
    memberships: list[Membership] = field(default_factory=list)

    def membership(self, today: date) -> Membership | None:
        """Return the membership of the day."""
        return next((row for row in self.memberships if row.holds(today)), None)

    @property
    def key(self) -> UUID:
        """The identifier of the record."""
        key: UUID = self.columns["id"]
        return key

    @property
    def last(self) -> Membership | None:
        """The membership that is or was the last."""
        return self.memberships[-1] if self.memberships else None

    @property
    def home_id(self) -> UUID | None:
        """The organisation of the last membership, or of the application."""
        return self.last.organization_id if self.last else self.columns["applicant_of_id"]

    @property
    def traits(self) -> Traits:
        """What tells the person from namesakes."""
        return Traits(*(self.columns[name] for name in Traits._fields))


def find_numbered_people(indexes: Collection[str], *, lock: bool) -> dict[str, KnownPerson]:
    """Find people by the blind index of their identity number; the rows are locked when they are to be changed."""
    people = _load_people(Person.objects.filter(id_index__in=_select_texts(indexes)), lock=lock)
    return {person.columns["id_index"]: person for person in people}


def find_named_people(names: Collection[str], unnumbered_names: Collection[str], *, lock: bool) -> list[KnownPerson]:
    """Find the people with some names, and those with further names who have no identity number."""
    named = Q(name__in=_select_texts(names)) | Q(id_index=None, name__in=_select_texts(unnumbered_names))
    return _load_people(find_current_records().filter(named), lock=lock)


def _select_texts(texts: Collection[str]) -> RawSQL:
    """Pass any number of texts as one parameter."""
    return RawSQL("SELECT unnest(%s::text[])", [list(texts)])


def _load_people(people: QuerySet[Person], *, lock: bool) -> list[KnownPerson]:
    rows = (people.select_for_update() if lock else people).order_by("pk")
    by_id = {row["id"]: KnownPerson(row) for row in rows.values(*PERSON_FIELDS)}
    person_ids = RawSQL("SELECT unnest(%s::uuid[])", [list(by_id)])
    memberships: Iterable[Membership] = Membership.objects.filter(person__in=person_ids).order_by("starts_on")
    for membership in memberships if by_id else ():
        by_id[membership.person_id].memberships.append(membership)
    return list(by_id.values())
