"""Next month stands on calendar, sheets and card before its duties are issued."""

import re

import pytest

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.kernel.periods import Period
from tests.support.factories import duties
from tests.support.factories.records import gathering_plan
from tests.support.scenarios.district import seen_lately
from tests.web.records.calendar.helpers import cell, read

pytestmark = pytest.mark.slow
JUNE = Period.parse("2018-M06")
CALENDAR = "/calendar/?month=2018-06"
CARD = "/calendar/next-month/"
SHEETS = "/paper/sheets/?organization=HJ1&period=2018-M06"


def issue_june() -> None:
    issue_duties(period=JUNE, on=JUNE.first, by=duties.actor())


def test_a_branch_sees_and_prints_june_in_may_as_it_will_be_issued(signed_in, cast):
    secretary = signed_in("secretary")
    stored = Duty.objects.count()

    def list_sheets() -> list[str]:
        return re.findall(r'class="tz-blank-tick">[^<]*</i><b>([^<]+)', read(secretary, SHEETS))

    assert re.search("tz-due-forecast.*主题党日.*将到期", cell(read(secretary, CALENDAR), "2018-06-16"))
    assert "institution=L05&amp;day=2018-06-16" in read(secretary, CALENDAR + "&view=list")
    assert "tz-due-forecast" not in read(secretary, CALENDAR + "&state=done")
    assert "支委会" not in cell(read(secretary, CALENDAR + "&institution=L05"), "2018-06-30")
    assert f'href="{CARD}?organization=HJ1"' in read(secretary, "/")
    ahead = list_sheets()
    card = read(secretary, CARD)
    [single, *_] = re.findall(
        r'href="(/paper/sheets/[^"]+duty=[^"&]+)"', read(secretary, SHEETS.replace("sheets/", ""))
    )
    assert Duty.objects.count() == stored

    issue_june()
    count = Duty.objects.filter(organization=cast.first).in_period(JUNE).count()
    assert f"6月有{count}项到期" in card
    assert {"主题党日", "支委会"} < set(ahead)
    assert list_sheets() == ahead
    assert "主题党日" in read(secretary, single.replace("&amp;", "&"))
    assert "tz-due-forecast" not in read(secretary, CALENDAR)


def test_an_office_sees_how_many_will_owe_it_and_which_but_not_who_has_planned(
    signed_in, cast, django_assert_max_num_queries
):
    gathering_plan(cast.first)
    officer = seen_lately(signed_in("street_officer"))
    calendar = read(officer, CALENDAR)
    with django_assert_max_num_queries(15):
        read(officer, "/calendar/?month=2018-12")
    names = read(officer, "/calendar/?view=day&day=2018-06-16&institution=L05")
    issue_june()
    owing = Duty.objects.filter(institution="L05", occurrence="2018-M06").placed(JUNE.first)
    count = owing.under(cast.street.placements.get().path).count()
    assert re.search(f"tz-due-forecast.*主题党日.*<b>{count}</b>", cell(calendar, "2018-06-16"))
    assert "汇金社区第二支部" in names and "区教育局机关支部" not in names
    assert "/calendar/plans/" not in calendar + names
