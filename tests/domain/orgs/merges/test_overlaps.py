"""Where the memberships of two merged records share a day, that day is the kept record's."""

from datetime import date

import pytest

from taizhang.domain.orgs.models import Membership, Person
from tests.domain.orgs.merges.merging import merge
from tests.support.factories import orgs

pytestmark = pytest.mark.django_db
NEW_YEAR = date(2018, 1, 1)
END_OF_FEBRUARY = date(2018, 2, 28)
FIRST_OF_MARCH = date(2018, 3, 1)


def create_member(branch, starts_on: date, ends_on: date | None = None) -> Person:
    person = orgs.person(branch, name="徐萍", starts_on=starts_on)
    Membership.objects.filter(person=person).update(ends_on=ends_on)
    return person


def list_spans(person: Person) -> list[tuple[date, date | None]]:
    return list(Membership.objects.filter(person=person).order_by("starts_on").values_list("starts_on", "ends_on"))


@pytest.mark.parametrize("last_day", [END_OF_FEBRUARY, FIRST_OF_MARCH], ids=["adjacent", "one shared day"])
def test_an_earlier_membership_of_the_duplicate_ends_before_the_kept_one_begins(last_day):
    branch = orgs.branch()
    kept = create_member(branch, FIRST_OF_MARCH)
    merge(create_member(branch, NEW_YEAR, last_day), kept)
    assert list_spans(kept) == [(NEW_YEAR, END_OF_FEBRUARY), (FIRST_OF_MARCH, None)]


@pytest.mark.parametrize(
    ("last_day", "added"),
    [(END_OF_FEBRUARY, [(FIRST_OF_MARCH, None)]), (FIRST_OF_MARCH, [])],
    ids=["adjacent", "one shared day"],
)
def test_a_later_membership_of_the_duplicate_is_added_only_if_it_shares_no_day(last_day, added):
    branch = orgs.branch()
    kept = create_member(branch, NEW_YEAR, last_day)
    merge(create_member(branch, FIRST_OF_MARCH), kept)
    assert list_spans(kept) == [(NEW_YEAR, last_day), *added]
