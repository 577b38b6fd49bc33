"""A result opens the rows it was computed from, as they were known when it was closed, whatever was done since."""

import re
from datetime import UTC, date, datetime

import pytest

from taizhang.domain.assessments.actions.assessments import close_period
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from taizhang.kernel.periods import Period
from tests.support.factories.duties import actor
from tests.support.scenarios.district import actor as officer
from tests.support.scenarios.district import browser_of
from tests.web.assessments.scores.helpers import read
from tests.web.assessments.scores.quarter import CLOSED

pytestmark = pytest.mark.slow
DUTY = re.compile(r"/duties/([0-9a-f-]{36})/")
LATER = datetime(2018, 6, 1, 1, tzinfo=UTC)


@pytest.fixture
def secretary(schemed, settings):
    """April was closed at the end of May, two weeks ago."""
    close_period(office=schemed.district, period=Period.parse("2018-M04"), by=officer(schemed.district_officer, CLOSED))
    settings.TODAY = date(2018, 6, 12)
    return browser_of(schemed.secretary)


def test_a_leaf_opens_as_many_duties_as_it_says_though_one_was_waived_since(secretary):
    page = read(secretary, "/scores/HJ1/2018-M04/")
    leaf = "/ledger/?view=duties&amp;organization=HJ1&amp;period=2018-M04&amp;institution=L05"
    address = next(part.split('"')[0] for part in page.split('href="') if part.startswith(leaf))
    assert address.endswith("&amp;on=2018-05-29")
    before = set(DUTY.findall(read(secretary, address.replace("&amp;", "&"))))
    assert len(before) == 1 and "应完成1项，已完成0项" in page
    waive_duty(duty=Duty.objects.get(pk=min(before)), because="支部全体参加抢险", by=actor(at=LATER))
    assert set(DUTY.findall(read(secretary, address.replace("&amp;", "&")))) == before
    today = read(secretary, leaf.replace("&amp;", "&"))
    assert set(DUTY.findall(today)) == before - {min(before)}


def test_a_live_score_opens_the_rows_of_today_and_of_the_day_it_is_looked_at(secretary):
    assert "&amp;on=" not in read(secretary, "/scores/HJ1/2018-Q2/").split("得分构成")[1].split("</section>")[0]
    assert "institution=L05&amp;counted=day&amp;on=2018-05-20" in read(secretary, "/scores/HJ1/2018-Q2/?on=2018-05-20")
