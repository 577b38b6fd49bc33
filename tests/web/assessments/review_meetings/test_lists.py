"""The review meetings in rows: filtered, taken along, and what lacks before the voting opens."""

from datetime import timedelta

import pytest

from taizhang.domain.orgs.actions.placements import merge_organizations, rename_organization
from tests.domain.assessments.reviewed import called, prepared
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of
from tests.web.assessments.review_meetings.helpers import at, main, said

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_meetings_are_filtered_by_office_year_and_stage(town):
    street = prepared(town).meeting
    office = browser_of(town.district_officer)
    other = called(town.district)

    def listed(query: dict[str, str]) -> list[bool]:
        page = main(office.get(at("meetings"), query))
        return [at("meeting", each.pk) in page for each in (street, other)]

    assert listed({}) == [True, True]
    assert listed({"q": "五里堡"}) == [True, False]
    assert listed({"year": "2017"}) == [False, False]
    assert listed({"stage": "preparing", "year": "2018"}) == [True, True]
    assert listed({"stage": "closed"}) == [False, False]


def test_meetings_are_taken_along_as_a_workbook_and_on_paper(town):
    prepared(town)
    office = browser_of(town.street_officer)
    assert office.get(at("meetings"), {"format": "xlsx"}).headers["Content-Type"].endswith("sheet")
    assert "五里堡街道" in said(office.get(at("meetings"), {"format": "print"}))


def test_an_empty_list_says_so(town):
    assert "尚未召集述职评议会" in said(browser_of(town.street_officer).get(at("meetings")))


def test_before_the_voting_it_is_said_what_is_there(town):
    meeting = called(town.street)
    page = main(browser_of(town.street_officer).get(at("meeting", meeting.pk)))
    assert "已提交报告" in page
    assert "已有评议码的评议人" in page
    assert "0/" in page


def test_a_past_meeting_keeps_the_organisations_and_names_of_its_day(town, settings):
    review = prepared(town)
    settings.TODAY = later = review.meeting.held_on + timedelta(days=1)
    merge_organizations(organization=town.first, into=town.second, on=later, because="合并", by=SEED)
    names = {"name": "中共新城街道工委", "short_name": "新城街道"}
    rename_organization(organization=town.street, **names, on=later, because="更名", by=SEED)
    office = browser_of(town.street_officer)
    for address in (at("meeting", review.meeting.pk), at("report", review.first.pk)):
        page = main(office.get(address))
        assert ("汇金社区第一支部" in page, "五里堡街道" in page, "新城街道" in page) == (True, True, False)
