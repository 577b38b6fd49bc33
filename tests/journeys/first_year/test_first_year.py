"""A small county lives its first year through the pages, and ends with results that it can sign.

While the year is lived, no page or form that a user is led to may be refused.
"""

import re
from datetime import date

import pytest

from tests.journeys.first_year.county import (
    BRANCHES,
    COUNTY,
    DILIGENT,
    IDLE,
    KEPT_WAITING,
    LATE,
    PROMPT,
    SLOW,
    TICKING,
    WEAK,
)
from tests.journeys.first_year.life import YEAR, FirstYear, live_first_year
from tests.journeys.simulation.life import new_installation
from tests.support.plugins import statements

pytestmark = pytest.mark.slow
# The first day, and the office's answer about the periods that have begun by then. On 1 January it is not asked.
STARTS = {
    "january": (date(YEAR, 1, 1), ""),
    "june": (date(YEAR, 6, 15), "leave_out"),
    "november": (date(YEAR, 11, 16), "leave_out"),
}
CASES = [name if name == "november" else pytest.param(name, marks=pytest.mark.repetition) for name in STARTS]


@pytest.fixture(scope="module", params=CASES)
def year(request, django_db_setup, django_db_blocker) -> FirstYear:
    with django_db_blocker.unblock(), new_installation(), pytest.MonkeyPatch.context() as patch:
        patch.setattr(statements, "COMPARED_CALLS", 0)  # Other tests compare these statements.
        return live_first_year(*STARTS[request.param])


def test_a_branch_that_does_all_that_it_is_asked_has_full_marks_and_the_best_grade(year):
    assert (year.results[DILIGENT].mark, year.results[DILIGENT].grade) == (100, "好")


def test_recording_within_grace_costs_nothing_even_after_the_results_were_compiled(year):
    assert year.results[LATE] == year.results[DILIGENT]


def test_a_branch_does_not_pay_for_its_slow_township(year):
    assert year.results[KEPT_WAITING] == year.results[DILIGENT]


def test_an_idle_branch_has_no_marks_and_the_worst_grade(year):
    assert (year.results[IDLE].mark, year.results[IDLE].grade) == (0, "差")


def test_ticking_everything_on_an_empty_record_is_no_better_than_doing_nothing(year):
    assert year.results[TICKING] == year.results[IDLE]


def test_approving_all_leaves_out_the_empty_records_and_no_others(year):
    assert dict(year.sent_back) == {COUNTY: 0, PROMPT: 0, SLOW: 0, WEAK: len(year.months)}


def test_slow_reviewing_costs_a_township_its_grade_and_idle_branches_cost_more(year):
    prompt, slow, weak = (year.results[township] for township in (PROMPT, SLOW, WEAK))
    assert 100 == prompt.mark > slow.mark > weak.mark
    assert (prompt.grade, weak.grade) == ("好", "差")
    assert slow.grade in ("较好", "一般")


def test_compiling_names_the_last_recording_deadline(year):
    assert "2月4日" in year.pages["compiling"].text
    assert "2月4日" in year.pages["preview"].text


@pytest.mark.parametrize("step", ["review", "assess", "lock", "report", "announce", "return"])
def test_the_year_end_page_shows_the_step_as_done(year, step):
    assert year.pages["year end"].find(f".//li[@id='{step}']").element.get("data-state") == "done"


@pytest.mark.parametrize("document", ["report", "circular", "return"])
def test_a_document_about_a_part_of_the_year_names_its_first_day(year, document):
    day = year.first_day
    text = year.pages[document].text
    if day.month > 1:
        assert f"{day.month}月{day.day}日" in text
    else:
        assert "统计范围" not in text


def test_the_report_speaks_of_the_year_and_compares_it_only_if_it_covers_all_of_it(year):
    text = year.pages["report"].text
    assert ("本年应完成" in text) == ("与上年比较" in text) == (year.first_day.month == 1)


def test_the_report_counts_a_committee_meeting_for_each_branch_and_month(year):
    row = year.pages["report"].find(".//tr", "支部委员会会议")
    owed, met = (int(cell.text) for cell in row.select("./*")[1:3])
    assert (owed, met) == (len(BRANCHES) * len(year.months), 3 * len(year.months))


def test_the_circular_states_the_grades_of_the_townships_and_names_no_branch(year):
    text = year.pages["circular"].text
    assert [name for name in (*BRANCHES, "柏香镇", "紫陵镇", "西向镇") if name in text] == [
        "柏香镇",
        "紫陵镇",
        "西向镇",
    ]


def test_the_circular_names_the_parts_that_had_no_data(year):
    sentence = "实地督查评分、党员测评、群众测评、重点任务未登记数据，本次未计分。"
    assert f"反映。{sentence}" in year.pages["circular"].text


def test_the_report_counts_the_organisations_that_fell_behind(year):
    """Each problem is told once, so the two silent branches are not counted again as overdue."""
    assert re.findall(r"(\d+)个党组织[^。]*任务均?(?:逾期)?未登记", year.pages["report"].text) == ["2"]


def test_the_report_says_how_many_of_the_yearly_accounts_were_given_at_a_meeting(year):
    assert "述职评议已完成的4项任务中，3项已在系统中登记结果" in year.pages["report"].text
    assert "民主评议党员已完成的" not in year.pages["report"].text
