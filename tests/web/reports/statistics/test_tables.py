"""The tables of a yearly return: the office itself on every page, those below it some at a time."""

import re
from datetime import date

import pytest
from django.test import Client

from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.names import placement
from taizhang.web.reports.statistics import views
from tests.support.factories import orgs
from tests.web.cast import browser_of, hold, someone

pytestmark = pytest.mark.slow


@pytest.fixture
def officer(sign_in) -> Client:
    return sign_in(Role.DISTRICT_OFFICE)


def rows(client: Client, query: str = "") -> list[str]:
    told = client.get(f"/organizations/D/statistics/{query}").content.decode()
    return re.findall(r'<th scope="row" class="tz-start">(.*?)</th>', told)


def test_those_below_stand_on_pages_and_whoever_is_gone_begins_the_first(officer, monkeypatch):
    assert rows(officer) == ["二七区委", "东街", "西街"]
    monkeypatch.setattr(views, "SIZE", 1)
    assert rows(officer) == ["二七区委", "东街"]
    assert rows(officer, "?after=E") == ["二七区委", "西街"]
    assert rows(officer, "?after=gone") == ["二七区委", "东街"]


def test_pages_lead_to_each_other(officer, monkeypatch):
    monkeypatch.setattr(views, "SIZE", 1)
    first = officer.get("/organizations/D/statistics/").content.decode()
    second = officer.get("/organizations/D/statistics/?after=E").content.decode()
    assert 'rel="next" href="?after=E"' in first and 'rel="prev"' not in first
    assert 'rel="prev" href="?"' in second and 'rel="next"' not in second


def test_unclassified_schooling_is_named_as_such_and_its_rows_open(officer):
    branch = orgs.branch(Organization.objects.get(code="E"))
    orgs.person(branch, name="方守成", education="私塾")
    page = officer.get("/organizations/D/statistics/").content.decode()
    assert "column=schooling_unknown" in page and "应为" not in page
    assert "方守成" in officer.get("/organizations/D/statistics/people/?column=%3Fschooling").content.decode()


def test_a_grant_for_an_office_alone_opens_no_names_below_it(officer):
    east = Organization.objects.get(code="E")
    reader = someone("reader")
    orgs.person(orgs.branch(east), name="方守成")
    hold(reader, Role.OFFICE, placement(east, orgs.DAY), Reach.OWN)
    rows = "/organizations/E/statistics/people/?year=2018&column=total"
    page = browser_of(reader).get(rows).text
    assert "方守成" not in page and "超出您的权限范围" in page
    page = officer.get(rows).text
    assert "方守成" in page and "超出您的权限范围" not in page


def test_the_return_is_found_by_its_names_and_opens_on_the_year_that_has_ended(officer, settings):
    for words in ("年报", "党内统计", "统计年报"):
        assert 'href="/statistics/"' in officer.get("/search/", {"q": words}).text
    for today, year in ((date(2026, 12, 16), 2026), (date(2026, 1, 8), 2025)):
        settings.TODAY = today
        assert f"<h1>{year}年党内统计年报</h1>" in officer.get("/statistics/", follow=True).text
    orgs.street(Organization.objects.get(code="D"), code="NEW", founded_on=date(2018, 2, 1))
    settings.TODAY = date(2018, 5, 31)
    assert "无2017年的数据" in officer.get("/organizations/NEW/statistics/").text


def test_a_saved_return_says_when_the_register_has_changed(officer):
    branch = orgs.branch(Organization.objects.get(code="E"))
    orgs.person(branch)
    page = officer.post("/organizations/E/statistics/keeping/", {"year": 2017}, follow=True).text
    assert "与留存的年报不一致" not in page
    orgs.person(branch)
    assert "与留存的年报不一致" in officer.get("/organizations/E/statistics/?year=2017").text


def test_a_branch_that_moved_away_keeps_its_line_and_its_numbers_open(officer, django_assert_max_num_queries):
    east, west = (Organization.objects.get(code=code) for code in "EW")
    branch = orgs.branch(east, code="GONE", name="迁出支部")
    orgs.person(branch, name="方守成")
    orgs.person(branch, name="钱新进", starts_on=date(2018, 2, 1), joined_on=date(2018, 2, 1))
    move_organization(organization=branch, under=west, on=date(2018, 3, 1), because="区划调整", by=orgs.SEED)
    # The frame takes four: the session, the account, the menu and the district's kind. The catalogue takes seven: its
    # packs, the coded texts and five groups of conditions. The rest are the place, the units and their movements.
    with django_assert_max_num_queries(4 + 7 + 7):
        assert "迁出支部" in officer.get("/organizations/E/statistics/?year=2018").text
    rows = "/organizations/E/statistics/people/?year=2018&unit=GONE&column="
    assert all(word in officer.get(rows + "moved_out").text for word in ("方守成", "2018年3月1日"))
    assert "钱新进" in officer.get(rows + "new_age_unknown").text
    assert "迁出支部</a>" in officer.get(rows + "org_moved_out").text
    assert "方守成" not in officer.get(rows + "total").text
    assert officer.get(rows + "nonsense").status_code == 404
