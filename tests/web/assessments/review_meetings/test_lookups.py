"""Which meetings, reports and seats a user finds, when another office holds a meeting too."""

from dataclasses import dataclass

import pytest

from taizhang.domain.assessments.models import PanelSeat, ReviewMeeting, ReviewReport, ReviewStage
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Post
from taizhang.web.assessments.review_meetings import lookups
from taizhang.web.assessments.review_meetings.lists import list_reports_to_write
from taizhang.web.assessments.review_meetings.views.meetings import count_ballots
from tests.domain.assessments.office import store_meeting
from tests.domain.refusals import refused
from tests.support.factories.orgs import FOUNDED, NOW
from tests.support.scenarios.district import browser_of
from tests.web.assessments.helpers import request_of
from tests.web.assessments.review_meetings.helpers import at, main

pytestmark = pytest.mark.slow
HANDED_IN = {"text": "一年工作。", "handed_in_at": NOW}


@dataclass
class Meetings:
    """The street hears its three branches, and the unit hears its one."""

    of_street: ReviewMeeting
    of_unit: ReviewMeeting


@pytest.fixture
def meetings(town) -> Meetings:
    street = store_meeting(town.street, town.first, town.second, town.joint)
    return Meetings(street, store_meeting(town.unit, town.unit_branch))


def test_an_office_finds_its_own_meeting_with_its_reports_and_seats_and_not_those_of_another(town, meetings):
    request = request_of(town.street_officer)
    own, foreign = meetings.of_street, meetings.of_unit
    own_seats = [PanelSeat.objects.create(meeting=own, number=number, who="党员代表") for number in (1, 2)]
    foreign_seat = PanelSeat.objects.create(meeting=foreign, number=1, who="党员代表")
    for find, own_rows, foreign_row in (
        (lookups.find_meeting, [own], foreign),
        (lookups.find_held_meeting, [own], foreign),
        (lookups.find_report, list(own.reports.all()), foreign.reports.get()),
        (lookups.find_held_report, list(own.reports.all()), foreign.reports.get()),
        (lookups.find_held_seat, own_seats, foreign_seat),
    ):
        assert [find(request, row.pk) for row in own_rows] == own_rows
        with refused("reviewing.unknown"):
            find(request, foreign_row.pk)
    assert (lookups.may_hold(request, own), lookups.may_hold(request, foreign)) == (True, False)
    assert count_ballots(own)["seated"] == 2


def test_a_secretary_has_to_write_the_own_reports_that_are_not_submitted_to_meetings_in_preparation(town, meetings):
    request = request_of(town.secretary)
    to_write = meetings.of_street.reports.get(organization=town.first)
    store_meeting(town.district, town.first).reports.update(**HANDED_IN)
    store_meeting(town.street, town.first, stage=ReviewStage.CALLED_OFF)
    assert list_reports_to_write(request) == [to_write]
    assert lookups.find_own_report(request, to_write.pk) == to_write
    with refused("reviewing.unknown"):
        lookups.find_own_report(request, meetings.of_street.reports.get(organization=town.second).pk)


def test_an_office_writes_its_own_report_and_none_below_it_and_a_committee_member_writes_none(town, meetings):
    store_meeting(town.district, town.street)
    Post.objects.create(
        person=town.leader.person, organization=town.street, kind=PostKind.ORGANIZATION, starts_on=FOUNDED
    )
    assert list(lookups.find_own_reports(request_of(town.leader))) == []
    assert [report.organization for report in lookups.find_own_reports(request_of(town.street_officer))] == [
        town.street
    ]


def test_a_meeting_lists_only_its_own_reports(town, meetings):
    page = main(browser_of(town.district_officer).get(at("meeting", meetings.of_unit.pk)))
    listed = [report for report in ReviewReport.objects.all() if at("report", report.pk) in page]
    assert listed == [meetings.of_unit.reports.get()]


def test_the_results_of_a_meeting_name_only_those_who_reported_at_it(town, meetings):
    closed = store_meeting(town.district, town.second, closed_at=NOW)
    page = main(browser_of(town.district_officer).get(at("results", closed.pk)))
    assert ("汇金社区第二支部" in page, "汇金社区第一支部" in page) == (True, False)


def test_the_next_report_to_comment_on_is_another_that_is_submitted_and_has_no_comment(town):
    meeting = store_meeting(town.district, town.street, town.community, town.first, town.second)
    opened, unsubmitted, commented, waiting = (
        meeting.reports.get(organization=each) for each in (town.street, town.community, town.first, town.second)
    )
    meeting.reports.exclude(pk=unsubmitted.pk).update(**HANDED_IN)
    meeting.reports.filter(pk=commented.pk).update(comment="抓得实。")
    page = main(browser_of(town.district_officer).get(at("report", opened.pk)))
    assert f'href="{at("report", waiting.pk)}"' in page


def test_an_office_that_reports_elsewhere_is_not_offered_to_write_the_report_of_its_branch(town, meetings):
    own = store_meeting(town.district, town.street).reports.get()
    of_branch = meetings.of_street.reports.get(organization=town.first)
    office = browser_of(town.street_officer)
    offered = [at("writing", report.pk) in main(office.get(at("report", report.pk))) for report in (own, of_branch)]
    assert offered == [True, False]
