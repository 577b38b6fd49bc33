"""How a membership began is inferred from the day of joining the Party, and from the membership before it."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.admissions import admit_person
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Ending, Standing
from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.statistics.returns import load_annual_return
from tests.modules.indicator_steps import count
from tests.support.factories import orgs

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JANUARY = date(2018, 1, 10)
MARCH = date(2018, 3, 1)
MAY = date(2018, 5, 20)


@pytest.fixture
def branch():
    """A branch whose roster is older than the year."""
    branch = orgs.branch()
    orgs.person(branch)
    return branch


def count_arrivals(branch):
    """Return the admissions and the transfers, once the yearly return is found to balance."""
    assert not load_annual_return(placement(branch, orgs.DAY), 2018, orgs.DAY).faults
    return list(map(int, count("members", "recruited moved_in", branch)))


def leave(branch, ground):
    person = orgs.person(branch)
    end_membership(person=person, on=JANUARY, ground=ground, because="据支部报告", by=orgs.SEED)
    return person


@pytest.mark.parametrize(
    ("joined_on", "month_only", "expected"),
    [
        (JANUARY, False, [0, 1]),
        (date(2018, 5, 19), False, [0, 1]),
        (MAY, False, [1, 0]),
        (date(2018, 5, 1), True, [1, 0]),
        (date(2018, 4, 1), True, [0, 1]),
    ],
)
def test_a_member_who_joined_the_party_before_arriving_is_transferred_in(branch, joined_on, month_only, expected):
    orgs.person(
        branch, standing=Standing.PROBATIONARY, starts_on=MAY, joined_on=joined_on, joined_month_only=month_only
    )
    assert count_arrivals(branch) == expected


@pytest.mark.parametrize("ground", [Ending.LEFT_PARTY, Ending.MOVED_OUT, Ending.SUSPENDED, Ending.UNSTATED])
def test_a_former_member_who_is_admitted_again_counts_as_admitted(branch, ground):
    admit_person(person=leave(branch, ground), organization=branch, on=MAY, by=orgs.SEED)
    assert count_arrivals(branch) == [1, 0]


def test_a_former_member_who_was_admitted_again_elsewhere_is_transferred_in(branch):
    person = leave(branch, Ending.LEFT_PARTY)
    Person.objects.filter(pk=person.pk).update(joined_on=MARCH)
    Membership.objects.create(person=person, organization=branch, standing=Standing.PROBATIONARY, starts_on=MAY)
    assert count_arrivals(branch) == [0, 1]


def test_a_second_admission_does_not_turn_an_earlier_transfer_into_one(branch):
    person = orgs.person(branch, starts_on=JANUARY, joined_on=date(2001, 7, 1))
    end_membership(person=person, on=MARCH, ground=Ending.LEFT_PARTY, because="据支部报告", by=orgs.SEED)
    admit_person(person=person, organization=branch, on=MAY, by=orgs.SEED)
    assert count_arrivals(branch) == [1, 1]
