"""A period is compared only with a like one: the same duties, at the same age."""

from datetime import date

import pytest

from taizhang.domain.insights.insight import Section
from taizhang.domain.records.models import Activity
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.domain.insights.offices import APRIL, COMMITTEE, DUES, JUNE, LECTURE, MAY, MONTHLY, THEME_DAY

pytestmark = pytest.mark.slow

CHANGES = Section.CHANGES


def test_last_month_counts_as_it_was_at_the_same_age_and_not_at_all_if_it_was_imported_later(office):
    office.add_streets(A=20)
    office.live("A", APRIL, submitted_on=date(2018, 5, 4), approved_on=date(2018, 5, 4))
    office.live("A", MAY)
    assert list(office.tell(CHANGES, on=date(2018, 6, 3))) == ["risen"]
    assert office.tell(CHANGES, on=date(2018, 6, 4)) == {"level": "任务完成率与上月同期（100.0%）基本持平。"}

    Activity.objects.in_period(APRIL).update(import_id=uuid7(), source="会议台账.xlsx")
    assert office.tell(CHANGES, on=date(2018, 6, 3)) == {}


def test_neither_a_new_requirement_nor_that_of_a_quarter_is_a_fall(office):
    office.add_streets(A=20)
    office.live("A", MAY, codes=(COMMITTEE, THEME_DAY))
    office.live("A", JUNE, {DUES: 20, LECTURE: 20}, (*MONTHLY, LECTURE))
    assert office.tell(CHANGES, JUNE) == {"level": "按可比口径计算，任务完成率与上月同期（100.0%）基本持平。"}
    assert office.tell(CHANGES, MAY) == {}  # The first month of the records is compared with nothing.


def test_a_fall_names_the_reviews_that_cause_it(office):
    office.add_streets(A=5, B=15)
    office.live("AB", APRIL)
    office.live("A", MAY, is_reviewed=False)
    office.live("B", MAY)
    sentence = "任务完成率比上月同期（100.0%）下降25.0个百分点，主要是15项任务已登记、尚未审核。"
    assert office.tell(CHANGES) == {"fallen": sentence}


def test_a_quarter_has_a_trend_only_if_each_month_has_duties(office):
    quarter = Period.parse("2018-Q2")
    office.add_streets(A=10)
    office.live("A", MAY, missing=2)
    office.live("A", JUNE)
    assert office.tell(CHANGES, quarter) == {}
    office.live("A", APRIL)
    sentence = "分月看，4月、5月、6月的任务登记率分别为100.0%、80.0%和100.0%，5月最低。"
    assert office.tell(CHANGES, quarter) == {"trend": sentence}
