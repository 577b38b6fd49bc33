"""What an office is told before it closes a period and publishes it, and what the results say of their parts."""

import re
from datetime import UTC, date, datetime

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from taizhang.domain.anomalies.actions import judge_anomaly
from taizhang.domain.anomalies.models import Says
from taizhang.domain.assessments.actions.assessments import close_period, publish_results, publish_second_preview
from taizhang.domain.assessments.actions.review_meetings import close_voting
from taizhang.domain.assessments.actions.schemes import publish_scheme
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.duties.actions.waivers import waive_duty, withdraw_waiver
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Person
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from taizhang.packs import SCHEMES
from tests.domain.assessments import reviewed
from tests.support.factories import inspections, oddities, orgs
from tests.support.factories.assessments import mark
from tests.support.factories.orgs import SEED
from tests.support.factories.schemes import FIRST_VERSIONS
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow
SECOND_QUARTER = Period.parse("2018-Q2")


@pytest.fixture
def open_office(town, settings):
    """Publishes the default schemes of a folder, and opens the district office's browser in the next January."""

    def open_with(folder, kinds=("quarter", "year")):
        for kind in kinds:
            publish_scheme(scheme_file=load_scheme(folder / f"default-{kind}.yaml"), by=SEED)
        settings.TODAY = date(2019, 1, 20)
        return browser_of(town.district_officer)

    return open_with


def read_checks(client, address):
    """Return the links of the lines by their words."""
    response = client.get(address)
    assert response.status_code == 200
    lines = html.fromstring(response.text).xpath("//ul[@id='checks']/li")
    return {line.text_content(): "".join(line.xpath("a/@href")) for line in lines}


def read_period(client, period):
    return read_checks(client, reverse("scores:mine", query={"period": str(period)}))


def pick_line(checks, words):
    return next(((text, url) for text, url in checks.items() if words in text), None)


def count_rows(client, address):
    return len(html.fromstring(client.get(address).text).xpath("//main//tbody/tr"))


def in_january(town, day):
    return actor(town.district_officer, datetime(2019, 1, day, 2, tzinfo=UTC))


def test_a_year_names_its_empty_parts_open_quarters_overdue_findings_and_missing_votes(town, open_office):
    review = reviewed.voting(town)
    for seat in "甲乙丙":
        review.vote(seat, reviewed.G.GOOD, reviewed.G.FAIRLY)
    for branch, due_on in ((town.first, date(2018, 7, 20)), (town.second, date(2019, 1, 10))):
        visit = inspections.visited(branch)
        inspections.assignment(visit, town.district_officer.person)
        inspections.finding(visit, due_on=due_on)
    office = open_office(SCHEMES)
    checks = read_period(office, 2018)

    # Bonuses, vetoes and deductions for events are not missed.
    parts = {text.partition("：")[0] for text in checks if "均无数据" in text}
    assert parts - {"实地督查评分"} == {"述职评议", "党员测评", "群众测评", "重点任务"}

    assert pick_line(checks, "第1季度") is None  # No duties were issued for it.
    assert "period=2018-Q2" in pick_line(checks, "第2季度")[1]

    text, url = pick_line(checks, "逾期未整改")
    assert "1项" in text and "已自动计入" in text
    assert count_rows(office, url) == 1

    street = town.street.placements.get().short_name
    text, url = pick_line(checks, "未召开述职评议会")
    assert street in text
    assert count_rows(office, url) == 2

    close_voting(meeting=review.meeting, by=reviewed.OFFICER)
    checks = read_period(office, 2018)
    assert street not in pick_line(checks, "未召开述职评议会")[0]
    assert "2个有数据" in pick_line(checks, "述职评议：")[0]


def test_a_quarter_names_waivers_exemptions_doubts_and_anomalies_until_they_are_settled(town, open_office):
    by = actor(town.street_officer)
    for place in ("二楼会议室", "村部会议室"):
        gathering(town, place=place, **oddities.EVENING)
    (anomaly,) = oddities.look()
    doubted = gathering(town, "L02", held_on=date(2018, 5, 17))
    approve_records(submission_ids=[doubted.submission_id], by=by)
    doubted.claims.update(doubted=True)
    owed = Duty.objects.in_period(SECOND_QUARTER)
    essential = owed.get(organization=town.first, institution="L01")
    waived = list(owed.filter(organization=town.second, institution="L05"))
    for duty in (essential, *waived):
        waive_duty(duty=duty, because="洪灾", by=by)
    for person in Person.objects.filter(memberships__organization=town.first, posts=None)[:4]:
        orgs.exemption(person)
    gathering(town, "L04", held_on=date(2018, 5, 10))

    office = open_office(SCHEMES)
    checks = read_period(office, SECOND_QUARTER)
    assert pick_line(checks, "1项免办待审核")
    assert pick_line(checks, f"{town.second.placements.get().short_name}（2项）")
    assert town.first.placements.get().name in pick_line(checks, "可不参加人员尚未审核通过")[0]
    assert pick_line(checks, "未召开述职评议会") is None
    for words, count in (("存疑", "1条"), ("疑点", "（待办）1条")):
        text, url = pick_line(checks, words)
        assert (count in text, count_rows(office, url)) == (True, 1), words
    assert not re.search("存疑|疑点|免办", " ".join(read_period(office, "2018-Q3")))

    judge_anomaly(anomaly=anomaly, says=Says.ALL_RIGHT, words="时间写错了", by=in_january(town, 3))
    doubted.claims.update(confirmed_at=timezone.now())
    withdraw_waiver(duty=waived[0], because="理由不实", by=by)
    settled = " ".join(read_period(office, SECOND_QUARTER))
    assert not re.search("存疑|疑点|（2项）", settled)


def test_the_preview_counts_the_sealed_facts_for_the_office_until_it_publishes(town, open_office):
    mark(town.first, period="2018-Q2")
    office = open_office(FIRST_VERSIONS)
    assessment = close_period(office=town.district, period=SECOND_QUARTER, by=in_january(town, 2))
    mark(town.second, period="2018-Q2")
    address = reverse("scores:assessment", args=[assessment.pk])
    ((text, url),) = read_checks(office, address).items()
    assert "1个有数据，6个没有" in text
    assert count_rows(office, url) == 6
    street = browser_of(town.street_officer)
    assert read_checks(street, address) == {}
    assert "缺少" not in street.get(url).text
    publish_second_preview(assessment=assessment, by=in_january(town, 18))
    assert list(read_checks(office, address + "?confirm=1")) == [text]
    publish_results(assessment=assessment, by=in_january(town, 18))
    assert read_checks(office, address) == {}
    graded = assessment.results.filter(revision=assessment.revision).exclude(grade="").count()
    assert f"实地督查在{graded}个党组织中有" in office.get("/scores/?view=results").text
