"""The lists of second looks and the summary of peer reading have the rows of their scope, day and period."""

from datetime import date

import pytest

from taizhang.domain.access.roles import Role
from taizhang.domain.cases.models import QuarterLook
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from taizhang.web.second_looks import lists
from taizhang.web.second_looks.summary import find_waiting_readings, summarize_peer_reading
from tests.domain.second_looks.helpers import store_reading_of, store_sample
from tests.support.factories import access, cases
from tests.support.snapshots import built_once
from tests.web.second_looks.helpers import approve, request_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ANSWERS = {"read_at": cases.AT, "clear": True, "concrete": True, "genuine": True}


@pytest.fixture
@built_once
def records(cast):
    """A doubted record of the first branch, and an ordinary one of the second."""
    return approve(cast, cast.street_officer), approve(cast, cast.street_officer, doubted=False, of=cast.second)


def test_the_list_of_waiting_approvals_is_narrowed_to_the_doubted_ones(cast, records):
    doubted, drawn = records
    store_sample(drawn)
    waiting = lists.find_waiting_approvals(request_of(cast.district_officer), None)
    assert {record.pk for record in waiting} == {doubted.pk, drawn.pk}
    assert [record.pk for record in lists.WaitingFilter(doubted=True).apply(waiting)] == [doubted.pk]


def test_verdicts_and_objections_are_found_by_their_keys_within_scope(cast, records):
    looks = [*map(cases.second_look, records), cases.quarter_look(cast.first), cases.quarter_look(cast.second)]
    objections = [cases.verdict_objection(look) for look in looks]
    district = request_of(cast.district_officer)
    assert [lists.find_look(district, look.pk) for look in looks] == looks
    assert [lists.find_objection(district, objection.pk) for objection in objections] == objections
    with pytest.raises(Refused):
        lists.find_objection(request_of(cast.other_secretary), objections[0].pk)


def test_a_judge_finds_the_quarters_of_their_own_part_of_the_district(cast):
    judge = access.account()
    access.grant(judge, Role.DISTRICT_OFFICE, cast.street)
    for branch in (cast.first, cast.unit_branch):
        cases.enter_quarter(branch)
    request = request_of(judge)
    assert lists.find_quarters(request_of(cast.district_officer)).count() == 2
    assert [row["organization"] for row in lists.find_quarters(request)] == [cast.first.pk]
    assert lists.find_judged_organization(request, cast.second.code) == cast.second.pk
    with pytest.raises(Refused):
        lists.find_judged_organization(request, cast.unit_branch.code)


def test_the_verdicts_on_quarters_are_those_of_the_period_that_were_given_by_the_day(cast):
    of_first_quarter = cases.quarter_look(cast.first)
    QuarterLook.objects.update(first_on=date(2018, 1, 1))
    cases.quarter_look(cast.first)
    asked = lists.VerdictFilter(period=Period.parse("2018-Q1"))
    for day, expected in (("2018-05-16", [of_first_quarter]), ("2018-05-15", [])):
        assert list(lists.find_quarter_verdicts(request_of(cast.district_officer, on=day), asked)) == expected


def test_the_summary_counts_each_draw_by_itself_and_gives_a_branch_only_the_readings_of_its_records(cast, records):
    own, foreign = records
    peer = cast.leader.person
    read = store_reading_of(peer, store_sample(own, "2018-M03"), **ANSWERS)
    store_reading_of(cast.street_officer.person, store_sample(foreign, "2018-M03"), **ANSWERS)
    waiting = store_reading_of(peer, store_sample(own, "2018-M04"))
    summary = summarize_peer_reading(request_of(cast.secretary))
    assert [(draw.month, draw.drawn, draw.read) for draw in summary.draws] == [("2018-M04", 1, 0), ("2018-M03", 2, 2)]
    assert [answers.read for _name, answers in summary.answers] == [1]
    assert list(summary.own) == [read]
    assert not summary.is_asked
    assert list(find_waiting_readings(request_of(cast.leader))) == [waiting]
