"""An office acts in its own name only, leaves the decisions of a higher one alone, and lists the people it reaches."""

from datetime import timedelta

import pytest

from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.access.visibility import Visibility
from taizhang.domain.orgs.models import Membership
from tests.domain.access.helpers import (
    YESTERDAY,
    add_audit_entry,
    add_closed_branch,
    add_grant,
    add_membership,
    add_person,
)
from tests.support.factories.access import actor
from tests.support.factories.orgs import DAY

pytestmark = pytest.mark.slow


def test_an_officer_speaks_only_for_the_existing_offices_of_their_own_grants(cast):
    closed = add_closed_branch(cast.unit)
    add_grant(cast.street_officer.person, Role.OFFICE, closed)
    authority = Authority(actor(cast.street_officer), Permission.DUTIES_WAIVE)
    assert [authority.speaks_for(office.pk) for office in (cast.street, cast.district, closed)] == [True, False, False]


def test_a_row_is_decided_above_if_the_last_decision_about_it_was_that_of_a_higher_office(cast):
    district = actor(cast.district_officer)
    street = actor(cast.street_officer)
    decided_above, decided_again, only_commented, not_asked_for = cast.first, cast.second, cast.joint, cast.community
    for row in (decided_above, decided_again, not_asked_for):
        add_audit_entry("tests.decide", row, district)
    add_audit_entry("tests.decide", decided_again, street)
    add_audit_entry("tests.comment", only_commented, district)

    rows = {row.pk: row.pk for row in (decided_above, decided_again, only_commented)}
    refusals = Authority(street, Permission.DUTIES_WAIVE).find_audited_decisions(rows, "tests.decide")
    assert {key: refusal.code for key, refusal in refusals.items()} == {decided_above.pk: "access.decided-above"}


def test_a_roster_keeps_a_member_who_moved_away_unless_it_is_searched_by_present_details(cast):
    moved = add_membership(add_person("moved away"), cast.second, ends_on=YESTERDAY)
    add_membership(moved, cast.first, DAY)
    visibility = Visibility.of(cast.other_secretary, DAY)
    last_week = Membership.objects.on(DAY - timedelta(days=7))

    def list_names(**search):
        return {row.person.name for row in visibility.filter_roster(last_week, **search)}

    staying = {"陈玉梅", "HJ2党员1", "HJ2党员2", "HJ2党员3"}
    assert list_names() == staying | {"moved away"}
    assert list_names(by_present_details=True) == staying
