"""A county of many behaviours lives from July to December, and gets the results that a fair official would give."""

import operator
import re

import pytest

from tests.first_year.behaviours import cast
from tests.first_year.behaviours.expectations import EXPECTED, ORDER, Expected
from tests.first_year.behaviours.life import (
    CIRCULAR,
    FOURTH_QUARTER,
    THIRD_QUARTER,
    YEAR,
    YEARLY_REPORT,
    HalfYear,
    live_half_year,
)
from tests.first_year.year_end import Result
from tests.harness import statements
from tests.years.life import new_installation

pytestmark = pytest.mark.slow
RELATIONS = {">": operator.gt, ">=": operator.ge, "==": operator.eq}
# This one gets more than it deserves: the product cannot tell whether a text is true.
OVERRATED = {cast.ONE_LINE}


@pytest.fixture(scope="module")
def year(django_db_setup, django_db_blocker) -> HalfYear:
    with django_db_blocker.unblock(), new_installation(), pytest.MonkeyPatch.context() as patch:
        patch.setattr(statements, "COMPARED_CALLS", 0)  # Other tests compare these statements.
        return live_half_year()


@pytest.fixture
def results(year) -> dict[str, Result]:
    return year.results[str(YEAR)]


def is_fair(result: Result, expected: Expected) -> bool:
    return result.grade in expected.grades and expected.lowest <= result.mark <= expected.highest


def write_table(year: HalfYear) -> str:
    lines = ["", "| Behaviour | Ledger | Points | Light | Expected | Result | Fair |", "|---" * 7 + "|"]
    for name, expected in EXPECTED.items():
        result = year.results[str(YEAR)][name]
        marks = "–".join(str(mark) for mark in sorted({expected.lowest, expected.highest}))
        cells = (f"{marks} {'/'.join(expected.grades)}", f"{result.mark} {result.grade}")
        fair = "yes" if is_fair(result, expected) else "no"
        lines.append(f"| {' | '.join((expected.behaviour, *describe_standing(year, name), *cells, fair))} |")
    return "\n".join(lines)


def describe_standing(year: HalfYear, name: str) -> tuple[str, str, str]:
    if name not in year.standings:
        return "", "", ""
    standing = year.standings[name]
    ledger = ", ".join(f"{count} {outcome}" for outcome, count in standing.outcomes.most_common())
    return ledger, str(standing.points), standing.light


def read_checks(year: HalfYear, page: str) -> str:
    return year.pages[page].find(".//ul[@id='checks']").text


def test_the_table_of_results_is_as_expected_except_for_the_overrated(year, results):
    print(write_table(year))
    assert {name for name, expected in EXPECTED.items() if not is_fair(results[name], expected)} == OVERRATED


def test_the_order_is_as_expected_except_for_the_overrated(results):
    wrong = [pair for pair in ORDER if not RELATIONS[pair[1]](results[pair[0]].mark, results[pair[2]].mark)]
    assert [pair for pair in wrong if pair[2] not in OVERRATED] == []


def test_a_diligent_branch_does_not_pay_for_its_neighbour_or_its_township(results):
    assert {results[branch] for branch in cast.NEIGHBOURS.values()} == {results[cast.DILIGENT]}


def test_publishing_in_mid_october_would_cost_honest_branches_and_the_page_says_to_wait(year):
    assert {year.results["early"][name].grade for name in (cast.PAPER, cast.KEPT_WAITING)} == {"差"}
    assert {year.results[THIRD_QUARTER][name].mark for name in (cast.PAPER, cast.KEPT_WAITING)} == {100}
    assert "如现在公布，这些任务将按未完成计分" in year.pages["early publishing"].text
    assert "仍在登记期限内，最晚至2026年11月4日" in year.pages["early publishing"].text
    assert "尚有任务未办结" not in year.pages[f"publishing {THIRD_QUARTER}"].text


def test_the_tree_of_the_year_shows_the_quarters_as_they_were_published(year):
    assert year.results[THIRD_QUARTER][cast.BACK_FILLING] == Result(0, "差")
    for period, name in ((THIRD_QUARTER, "第3季度"), (FOURTH_QUARTER, "第4季度")):
        row = year.pages["tree"].find(".//*[@class='tz-score-row']", name)
        assert row.find("./b").text == str(year.results[period][cast.BACK_FILLING].mark)


@pytest.mark.parametrize(("name", "late"), [(cast.BACK_FILLING, 14), (cast.PLACEHOLDING, 14), (cast.PAPER, 0)])
def test_the_api_counts_the_duties_of_july_to_october_as_entered_late(year, name, late):
    measures = year.measures[name]
    assert (measures["met"]["value"], measures["entered_late"]["value"], measures["on_time"]) == (29, late, 29 - late)


def test_the_yearly_report_states_the_late_entries(year):
    assert year.measures["county"]["entered_late"]["value"] == 28
    assert re.search(r"逾期补录28项，占已完成任务的3\.9%", year.documents[YEARLY_REPORT, str(YEAR)])


def test_the_closing_page_names_open_anomalies_and_who_lacks_which_part(year):
    checks = read_checks(year, f"closing {YEAR}")
    assert "待核情况（待查看）2条" in checks  # the third quarter of the two branches that caught up
    assert "实地督查评分：36个党组织中2个有数据，34个没有" in checks
    assert "述职评议：36个党组织中4个有数据，32个没有" in checks
    assert "未召开述职评议会或尚未计票的单位7个 崇义镇" in checks
    assert "逾期未整改的问题1项" in checks


def test_the_closing_page_names_the_branch_whose_duties_were_waived(year):
    assert f"党组织1个 免办的任务不按未完成计。免办较多的有：{cast.EXCUSED}（23项）。" in read_checks(
        year, f"closing {YEAR}"
    )


def test_the_circular_of_a_quarter_counts_as_of_its_publication(year):
    then, now = (year.measures[moment]["met"]["value"] for moment in ("at the publication", "third quarter"))
    assert now == then + 22  # of the two branches that caught up in December
    assert f"已完成{then}项" in year.documents[CIRCULAR, THIRD_QUARTER]
    assert "以上数据截至2026年11月6日" in year.documents[CIRCULAR, THIRD_QUARTER]
