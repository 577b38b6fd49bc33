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


def test_only_a_member_who_joins_the_party_on_arriving_counts_as_admitted(branch):
    for joined_on, month_only in ((MAY, False), (date(2018, 5, 1), True), (date(2018, 5, 19), False)):
        orgs.person(
            branch, standing=Standing.PROBATIONARY, starts_on=MAY, joined_on=joined_on, joined_month_only=month_only
        )
    assert count_arrivals(branch) == [2, 1]

    # One former member is admitted again here, and another one was admitted again elsewhere.
    admit_person(person=leave(branch, Ending.MOVED_OUT), organization=branch, on=MAY, by=orgs.SEED)
    person = leave(branch, Ending.LEFT_PARTY)
    Person.objects.filter(pk=person.pk).update(joined_on=MARCH)
    Membership.objects.create(person=person, organization=branch, standing=Standing.PROBATIONARY, starts_on=MAY)

    # A second admission does not turn an earlier transfer into one.
    person = orgs.person(branch, starts_on=JANUARY, joined_on=date(2001, 7, 1))
    end_membership(person=person, on=MARCH, ground=Ending.LEFT_PARTY, because="据支部报告", by=orgs.SEED)
    admit_person(person=person, organization=branch, on=MAY, by=orgs.SEED)
    assert count_arrivals(branch) == [4, 3]
