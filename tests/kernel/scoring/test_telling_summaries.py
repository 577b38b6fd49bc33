"""A score is told in plain words whose numbers add up, and is compared only in what both periods have."""

import re

import pytest
from hypothesis import given

from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import POINT, Adjusted, ByCount, ByRate, ByVotes, Label, Weighted, evaluate, shown, walk
from taizhang.kernel.scoring.comparing import pair_parts
from taizhang.kernel.scoring.telling import summarize
from taizhang.kernel.scoring.telling.summaries import list_contributions
from tests.kernel.scoring import strategies
from tests.kernel.scoring.helpers import NAME, Q1, Q2, Table

LEDGER = ByRate("ledger", Label("台账", "Ledger"), "ledger")
VISIT = ByRate("visit", Label("走访", "Visit"), "visit")
QUARTER = Weighted("quarter", NAME, ((50, LEDGER), (50, VISIT)))
AWARD = ByCount("award", NAME, "award", each=3 * POINT, most=9 * POINT)
ATTENDED = ByCount("a", NAME, "attended", base=50 * POINT, each=2 * POINT)
MISSED = ByCount("a", NAME, "duty:L01", 4 * POINT, base=4 * POINT, per_miss=POINT // 2, most=4 * POINT)
YEAR = Adjusted("year", NAME, QUARTER, bonuses=(AWARD,), most_bonus=5 * POINT)


def test_the_printed_parts_add_up_to_the_printed_score():
    score = evaluate(QUARTER, Table({"ledger": (2, 3), "visit": (2, 3)}), Q1)
    assert summarize(score, "zh") == "得66.67分：“台账”计33.34分，“走访”计33.33分。"
    assert summarize(score, "en") == "The score is 66.67: 33.34 from “Ledger”, 33.33 from “Visit”."
    assert [shown(points) for _part, points in list_contributions(score)] == ["33.34", "33.33"]


def test_a_part_without_data_is_named_and_brings_no_number():
    score = evaluate(YEAR, Table({"ledger": (9, 10)}), Q1)
    assert summarize(score, "zh") == "得90.00分，全部来自“台账”。“走访”尚无数据，不按零分计。"


def test_what_a_limit_cuts_off_is_said():
    score = evaluate(YEAR, Table({"ledger": (9, 10), "award": (2, 2)}), Q1)
    assert summarize(score, "zh") == "得95.00分：“指标”计90.00分，加6.00分，超出上限的1.00分不计。"


def test_parts_are_compared_by_their_own_marks_so_a_missing_visit_does_not_raise_the_ledger():
    before = evaluate(YEAR, Table({"ledger": (97, 100), "visit": (90, 100), "award": (1, 1)}), Q1)
    now = evaluate(YEAR, Table({"ledger": (92, 100)}), Q2)
    assert {pair.node.code: (pair.before, pair.now) for pair in pair_parts(now, before)} == {
        "ledger": (97 * POINT, 92 * POINT),
        "visit": (90 * POINT, None),
        "award": (3 * POINT, 0),
    }


@pytest.mark.parametrize(
    ("node", "read", "expected"),
    [
        (ByRate("a", NAME, "duty:L01"), (3, 4), "得75.00分：应完成4项，已完成3项。"),
        (ByRate("a", NAME, "duty:L01:on_time"), (1, 4), "得25.00分：应完成4项，宽限期内开展1项。"),
        (ByRate("a", NAME, "mark:visit"), (8800, 10000), "得88.00分：评定的得分率为88.0%。"),
        (ByRate("a", NAME, "attendance", 80), (9, 10), "得100.00分：应到10人次，实到9人次；达到80%即得满分。"),
        (ATTENDED, (14, 1), "得78.00分：基础分50分；共14次，每次2分，计28分。"),
        (ATTENDED, (0, 1), "得50.00分：基础分50分；暂无计分事项。"),
        (ATTENDED, (30, 1), "得100.00分：基础分50分；共30次，每次2分，计60分；按上限100分计。"),
        (MISSED, (1, 4), "得62.50分：基础分4分；应完成4项，已完成1项；缺3项，扣1.5分；本项满分4分，折算为百分制。"),
        (ByVotes("a", NAME, (("good", 80 * POINT),)), (3, 3), "得80.00分：共3票，其中80分3票，取平均分。"),
    ],
)
def test_an_item_says_what_was_counted(node, read, expected):
    assert summarize(evaluate(node, Table({node.measures[0]: read}), Q1), "zh") == expected


@given(strategies.trees(), strategies.facts())
def test_no_part_of_any_score_is_told_as_arithmetic(tree, facts):
    for score in walk(evaluate(tree, facts, Period.of_year(strategies.YEAR))):
        assert not re.search("[=≈×÷+{]", summarize(score, "zh") + summarize(score, "en"))
