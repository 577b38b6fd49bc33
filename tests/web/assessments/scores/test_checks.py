"""What an office is told before it closes a period and publishes it, and what the results say of their parts."""

from datetime import UTC, date, datetime

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from taizhang.domain.assessments.actions.assessments import close_period, publish_results, publish_second_preview
from taizhang.domain.assessments.actions.review_meetings import close_voting
from taizhang.domain.assessments.actions.schemes import publish_scheme
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.duties.actions.waivers import waive_duty, withdraw_waiver
from taizhang.domain.duties.models import Duty
from taizhang.domain.oddities.actions import judge_anomaly
from taizhang.domain.oddities.models import Says
from taizhang.domain.orgs.models import Person
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.models import Claim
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


def find_line(client, period, words):
    checks = read_checks(client, reverse("scores:mine", query={"period": str(period)}))
    return next(((text, url) for text, url in checks.items() if words in text), None)


def count_rows(client, address):
    return len(html.fromstring(client.get(address).text).xpath("//main//tbody/tr"))


def in_january(town, day):
    return actor(town.district_officer, datetime(2019, 1, day, 2, tzinfo=UTC))


def publish(town, assessment):
    publish_second_preview(assessment=assessment, by=in_january(town, 18))
    return publish_results(assessment=assessment, by=in_january(town, 18))


@pytest.mark.parametrize(("folder", "is_weighted"), [(FIRST_VERSIONS, True), (SCHEMES, False)])
def test_a_part_says_how_many_have_it_and_opens_those_that_lack_it(town, open_office, folder, is_weighted):
    mark(town.first, period="2018-Q2")
    office = open_office(folder)
    text, url = find_line(office, SECOND_QUARTER, "实地督查")
    assert "：7个党组织中1个有数据，6个没有" in text
    assert ("得分构成不同" in text) is is_weighted
    names = html.fromstring(office.get(url).text).xpath("//main//tbody/tr/*[1]")
    lacking = {name.text_content().strip() for name in names}
    assert len(lacking) == 6
    assert town.second.placements.get().name in lacking
    assert town.first.placements.get().name not in lacking
    assert office.get(url + "x").status_code == 404


def test_a_year_names_its_parts_but_no_bonus_veto_or_deduction_for_events(open_office):
    checks = read_checks(open_office(SCHEMES), reverse("scores:mine", query={"period": "2018"}))
    parts = [text.partition("：")[0] for text in checks if "均无数据" in text]
    assert parts == ["实地督查评分", "述职评议", "党员测评", "群众测评", "重点任务"]


def test_an_office_is_named_until_the_votes_of_its_meeting_are_counted(town, open_office):
    review = reviewed.voting(town)
    for seat in "甲乙丙":
        review.vote(seat, reviewed.G.GOOD, reviewed.G.FAIRLY)
    office = open_office(SCHEMES)
    street = town.street.placements.get().short_name
    text, url = find_line(office, 2018, "未召开述职评议会")
    assert street in text
    assert count_rows(office, url) == 2
    assert find_line(office, SECOND_QUARTER, "未召开述职评议会") is None
    close_voting(meeting=review.meeting, by=reviewed.OFFICER)
    assert street not in find_line(office, 2018, "未召开述职评议会")[0]
    assert "2个有数据" in find_line(office, 2018, "述职评议：")[0]


def test_a_year_names_the_quarters_with_scores_until_they_are_published(town, open_office):
    office = open_office(SCHEMES)
    assert find_line(office, 2018, "第1季度") is None  # No duties were issued for it.
    assert "period=2018-Q2" in find_line(office, 2018, "第2季度")[1]
    quarter = close_period(office=town.district, period=SECOND_QUARTER, by=in_january(town, 2))
    assert find_line(office, 2018, "第2季度")[1] == reverse("scores:assessment", args=[quarter.pk])
    publish(town, quarter)
    assert find_line(office, 2018, "第2季度") is None


def test_a_year_asks_for_no_quarter_that_no_scheme_judges(open_office):
    assert find_line(open_office(SCHEMES, ["year"]), 2018, "第2季度") is None


@pytest.mark.parametrize(("folder", "effect"), [(FIRST_VERSIONS, "须有人录入“整改逾期”评分"), (SCHEMES, "已自动计入")])
def test_overdue_findings_are_named_with_their_way_into_the_score(town, open_office, folder, effect):
    inspections.finding(inspections.visited(town.first), due_on=date(2018, 7, 20))
    inspections.finding(inspections.visited(town.second), due_on=date(2019, 1, 10))
    office = open_office(folder)
    text, url = find_line(office, 2018, "逾期未整改")
    assert "1项" in text and effect in text
    assert count_rows(office, url) == 1
    assert find_line(office, SECOND_QUARTER, "逾期未整改") is None


@pytest.mark.parametrize(("folder", "effect"), [(FIRST_VERSIONS, "不得分"), (SCHEMES, "不得分")])
def test_a_doubted_record_is_named_until_it_is_confirmed(town, open_office, folder, effect):
    records = [gathering(town), gathering(town, "L02", held_on=date(2018, 5, 17))]
    approve_records(submission_ids=[record.submission_id for record in records], by=actor(town.street_officer))
    Claim.objects.update(doubted=False)
    records[0].claims.update(doubted=True)
    office = open_office(folder)
    text, url = find_line(office, SECOND_QUARTER, "存疑")
    assert "1条" in text and effect in text
    assert count_rows(office, url) == 1
    assert find_line(office, "2018-Q3", "存疑") is None
    records[0].claims.update(confirmed_at=timezone.now())
    assert find_line(office, SECOND_QUARTER, "存疑") is None


def test_unconfirmed_waivers_and_exemptions_are_listed(town, open_office):
    essential = Duty.objects.get(organization=town.first, institution="L01")
    waive_duty(duty=essential, because="洪灾", by=actor(town.street_officer))
    for person in Person.objects.filter(memberships__organization=town.first, posts=None)[:4]:
        orgs.exemption(person)
    gathering(town, "L05")
    office = open_office(SCHEMES)
    assert find_line(office, SECOND_QUARTER, "1项免办待确认")
    assert town.first.placements.get().name in find_line(office, SECOND_QUARTER, "可不参加人员未获确认")[0]


def test_waivers_are_named_by_organisation_until_they_are_withdrawn(town, open_office):
    by = actor(town.street_officer)
    duties = Duty.objects.in_period(SECOND_QUARTER)
    waived = [*duties.filter(organization=town.first)[:1], *duties.filter(organization=town.second)[:2]]
    for duty in waived:
        waive_duty(duty=duty, because="防汛值守", by=by)
    office = open_office(SCHEMES)
    first, second = (branch.placements.get().short_name for branch in (town.first, town.second))
    text, url = find_line(office, SECOND_QUARTER, "免办")
    assert "党组织2个" in text and f"{second}（2项）、{first}（1项）。" in text
    assert count_rows(office, url) == 3
    assert find_line(office, "2018-Q3", "免办") is None
    withdraw_waiver(duty=waived[0], because="理由不实", by=by)
    assert "党组织1个" in find_line(office, SECOND_QUARTER, "免办")[0]


def test_an_anomaly_is_named_until_it_is_found_all_right(town, open_office):
    for place in ("二楼会议室", "村部会议室"):
        gathering(town, place=place, **oddities.EVENING)
    (anomaly,) = oddities.look()
    office = open_office(SCHEMES)
    text, url = find_line(office, SECOND_QUARTER, "待核情况")
    assert "（待查看）1条" in text
    assert count_rows(office, url) == 1
    assert find_line(office, "2018-Q3", "待核情况") is None
    judge_anomaly(anomaly=anomaly, says=Says.UNCLEAR, words="两处时间相同", by=in_january(town, 2))
    assert "（需要核实）1条" in find_line(office, SECOND_QUARTER, "待核情况")[0]
    judge_anomaly(anomaly=anomaly, says=Says.ALL_RIGHT, words="时间写错了", by=in_january(town, 3))
    assert find_line(office, SECOND_QUARTER, "待核情况") is None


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


@pytest.mark.parametrize(("folder", "is_told"), [(FIRST_VERSIONS, True), (SCHEMES, False)])
def test_the_results_say_where_a_weighted_part_counts_for_some_only(town, open_office, folder, is_told):
    mark(town.first, period="2018-Q2")
    office = open_office(folder)
    assessment = publish(town, close_period(office=town.district, period=SECOND_QUARTER, by=in_january(town, 2)))
    graded = assessment.results.exclude(grade="").count()
    assert (f"实地督查在{graded}个党组织中有1个计分" in office.get("/scores/?view=results").text) is is_told
