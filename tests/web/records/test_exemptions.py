"""The pages of a record, a branch and an assessment speak only of their own exempt or sick members."""

from datetime import date

import pytest

from taizhang.kernel.periods import Period
from taizhang.web.additions import AssessedPeriod
from taizhang.web.records.exemptions import add_to_gathering, add_to_organization, list_unconfirmed_exemptions
from tests.domain.records.helpers import HELD_ON, evening, list_members, store_exemption, store_record
from tests.web.records.helpers import request_of

pytestmark = pytest.mark.slow


def test_a_record_and_an_assessment_name_only_an_unusual_share(cast):
    unusual = store_record(cast.first, "unusual", exempt=3, expected=6)
    usual = store_record(cast.second, "usual", exempt=3, expected=7, present=7)
    request = request_of(cast.street_officer)
    for record, expected in ((unusual, [unusual]), (usual, [])):
        [lookup] = add_to_gathering(request, record)
        assert list(lookup.rows) == expected
    assessed = AssessedPeriod(cast.street.placements.get(), Period.parse("2018-M05"), scheme=None)
    [lookup] = list_unconfirmed_exemptions(request, assessed)
    assert list(lookup.rows) == [unusual]


def test_a_branch_is_shown_its_own_waiting_share_and_its_own_decision(cast):
    for person in list_members(cast.first)[:3]:
        store_exemption(person)
    numbers = {"exempt": 3, "accepted": 3, "ceiling": 4}
    decision = cast.second.exemption_decisions.create(confirmed=True, at=evening(HELD_ON), **numbers)
    request = request_of(cast.street_officer)
    for branch, shares, decisions in ((cast.first, [3], []), (cast.second, [], [decision])):
        waiting, decided = add_to_organization(request, branch.placements.get())
        assert ([share.exempt for share in waiting.rows.fetch()], list(decided.rows)) == (shares, decisions)


def test_an_exemption_is_suggested_for_members_who_were_on_sick_leave_this_time_and_before(cast):
    again, first_time, recovered, *_others = list_members(cast.first)
    now_elsewhere = cast.other_secretary.person
    record = store_record(cast.first, "May", expected=4, present=1)
    april = store_record(cast.first, "April", held_on=date(2018, 4, 16))
    march = store_record(cast.first, "March", held_on=date(2018, 3, 16))
    for gathering, people in (
        (record, (again, first_time, now_elsewhere)),
        (april, (again, recovered, now_elsewhere)),
        (march, (recovered,)),
    ):
        for person in people:
            gathering.attendances.create(person=person, presence="leave", reason="病假")
    [lookup] = add_to_gathering(request_of(cast.secretary), record)
    assert [member.person for member in lookup.rows] == [again]
