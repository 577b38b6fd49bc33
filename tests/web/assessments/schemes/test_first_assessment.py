"""The first assessment of a county whose rules and duties begin on 1 May."""

import re
from argparse import Namespace
from datetime import UTC, date, datetime

import pytest

from taizhang.config.commands import scheme_publish
from taizhang.domain.assessments.actions.assessments import close_period
from taizhang.domain.assessments.models import Result, SchemeVersion
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from taizhang.packs import SCHEMES
from tests.support.factories import duties, schemes
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.scenarios.people import assemble
from tests.support.snapshots import built_once
from tests.web.assessments.schemes.drafting import read

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 20)
CLOSING = "/scores/?view=closing"


@pytest.fixture
def county(db, settings):
    settings.TODAY = DAY
    return found_county()


@built_once
def found_county():
    cast = assemble()
    duties.pack(valid_from="2018-05-01")
    issue_duties(period=duties.MAY, on=DAY, by=duties.actor())
    return cast


def open_publication(office, kind: str) -> str:
    return office.post("/schemes/drafts/", {"shipped": f"default-{kind}"}).url + "publication/"


def start_days(page: str) -> tuple[list[str], str]:
    """The days that are offered, and the one that is chosen."""
    return re.findall(r'<option value="([\d-]{8}01)"', page), re.search(r'"([\d-]{10})" selected', page)[1]


@pytest.mark.parametrize(("kind", "period"), [("month", "2018-M05"), ("quarter", "2018-Q2"), ("year", "2018")])
def test_the_first_scheme_judges_the_period_that_runs_and_the_second_proposes_the_next(county, kind, period):
    office = browser_of(county.district_officer)
    period = Period.parse(period)
    publication = open_publication(office, kind)
    days, chosen = start_days(read(office, publication))
    assert days[0] == chosen == str(period.first)
    office.post(publication, {"valid_from": chosen})
    days, chosen = start_days(read(office, open_publication(office, kind)))
    assert chosen == str(period.next.first)
    record = gathering(county, "L05", topics=("学习党章",))
    approve_records(submission_ids=[record.submission_id], by=actor(county.street_officer))
    by = actor(county.district_officer, datetime(2019, 1, 3, tzinfo=UTC))
    assessment = close_period(office=county.district, period=period, by=by)
    assert Result.objects.get(assessment=assessment, organization=county.first).units > 0


def test_a_first_scheme_that_comes_late_reaches_back_to_the_beginning_and_no_further(county, settings):
    settings.TODAY = date(2018, 7, 6)
    office = browser_of(county.district_officer)
    days, chosen = start_days(read(office, open_publication(office, "month")))
    assert (days[:4], chosen) == (["2018-05-01", "2018-06-01", "2018-07-01", "2018-08-01"], "2018-07-01")


def test_the_newer_default_is_offered_until_it_is_published(county):
    office = browser_of(county.district_officer)
    assert "通用考核办法有新版本" not in read(office, "/settings/?view=schemes")
    first = schemes.published("default-quarter")
    assert 'value="default-quarter"' in read(office, "/settings/?view=schemes")
    office.post(open_publication(office, "quarter"), {"valid_from": "2018-07-01"})
    assert "通用考核办法有新版本" not in read(office, "/settings/?view=schemes")
    assert [version.version for version in SchemeVersion.objects.order_by("valid_from")] == [first.version, 2]


def test_the_command_publishes_for_a_year_that_began_before_the_rules(county):
    scheme_publish.run(Namespace(file=SCHEMES / "default-year.yaml"))
    assert SchemeVersion.objects.get().valid_from == date(2018, 1, 1)


def test_with_nothing_to_close_the_page_says_why_and_when(county):
    office = browser_of(county.district_officer)
    assert "本期暂无生效的考核办法" in read(office, CLOSING)
    office.post(open_publication(office, "quarter"), {"valid_from": "2018-04-01"})
    assert "2018年第2季度自2018年7月1日起可以汇总" in read(office, CLOSING)
    year = read(office, "/scores/?period=2018").partition("<main")[2]
    assert "本期暂无生效的考核办法" in year and 'href="/settings/?view=schemes"' in year
