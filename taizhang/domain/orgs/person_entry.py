"""What is entered to register a person."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from taizhang.domain.orgs.inputs import PersonDetails
from taizhang.domain.orgs.models import Group, Organization, Person
from taizhang.domain.orgs.models.person import Standing


@dataclass(frozen=True, slots=True)
class PersonEntry(PersonDetails):
    """The personal items of the national record, and the organisation the person belongs to.

    Without an organisation the person is known but no member, as an administrator may be.
    """

    organization: Organization | None = None
    standing: Standing = Standing.FORMAL
    starts_on: date | None = None  # by default the day of entry
    group: Group | None = None
    id: UUID | None = None
    same_as: Person | None = None  # the record that the register already has of this person
    other_than: Sequence[Person] = ()  # records that are alike, but of other people
    chosen: Collection[str] = ()  # items that the user chose although they equal the default
    replace_known: bool = False  # The items replace those of a record that the identity number finds.
