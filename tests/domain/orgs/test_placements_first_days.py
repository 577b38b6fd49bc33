"""Days before the register began are entered as they were, and wrong days can be corrected."""

from datetime import date, timedelta

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.placements import correct_founding_day, correct_joining_day
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import Refused
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY, FOUNDED, SEED

YESTERDAY = DAY - timedelta(days=1)
LONG_AGO = date(1998, 7, 1)


def first(organization) -> Placement:
    return Placement.objects.filter(organization=organization).earliest("starts_on")


def test_a_branch_founded_before_the_register_stands_in_it_from_its_first_day(db):
    branch = orgs.branch(founded_on=LONG_AGO)
    assert (branch.founded_on, first(branch).starts_on) == (LONG_AGO, FOUNDED)
    assert placement(branch, FOUNDED)


def test_whoever_joined_the_branch_before_the_register_is_a_member_on_its_first_day(db):
    person = orgs.person(orgs.branch(founded_on=LONG_AGO), starts_on=date(2004, 5, 1))
    assert Membership.objects.on(FOUNDED).get(person=person).starts_on == date(2004, 5, 1)


def test_a_founding_entered_as_today_is_corrected_with_the_members_it_had(db):
    street = orgs.street(founded_on=DAY)
    branch = orgs.branch(street, founded_on=DAY)
    person = orgs.person(branch, starts_on=DAY)
    with pytest.raises(Refused, check=lambda error: error.code == "orgs.parent-younger"):
        correct_founding_day(organization=branch, on=LONG_AGO, because="录入有误", by=SEED)
    for organization in (street, branch):
        correct_founding_day(organization=organization, on=LONG_AGO, because="录入有误", by=SEED)
    assert first(branch).starts_on == FOUNDED
    correct_joining_day(person=person, on=date(2012, 3, 1), because="录入有误", by=SEED)
    assert Membership.objects.get(person=person).starts_on == date(2012, 3, 1)
    entry = AuditEntry.objects.get(verb="people.correct-joining")
    assert (entry.details["before"], entry.details["after"]) == (DAY.isoformat(), "2012-03-01")


def test_a_later_founding_takes_its_members_along_unless_something_happened_before(db):
    branch = orgs.branch()
    people = [orgs.person(branch), orgs.person(branch, starts_on=DAY), orgs.person()]
    correct_founding_day(organization=branch, on=YESTERDAY, because="录入有误", by=SEED)
    assert [each.memberships.get().starts_on for each in people] == [YESTERDAY, DAY, FOUNDED]
    assert first(people[2].memberships.get().organization).starts_on == FOUNDED
    street = orgs.street()
    orgs.branch(street)
    with pytest.raises(Refused, check=lambda error: error.code == "orgs.lived-before"):
        correct_founding_day(organization=street, on=YESTERDAY, because="录入有误", by=SEED)


def test_nobody_belongs_to_a_branch_before_its_founding_or_while_he_belonged_elsewhere(db):
    person = orgs.person(orgs.branch(founded_on=YESTERDAY), starts_on=DAY)
    with pytest.raises(Refused, check=lambda error: error.code == "orgs.joined-before-founding"):
        correct_joining_day(person=person, on=LONG_AGO, because="录入有误", by=SEED)
