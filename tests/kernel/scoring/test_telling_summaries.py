"""A score is told in plain words whose numbers add up, and is compared only in what both periods have."""

from taizhang.kernel.scoring import POINT, Adjusted, ByCount, ByRate, Label, Weighted, evaluate
from taizhang.kernel.scoring.comparing import pair_parts
from taizhang.kernel.scoring.telling import summarize
from tests.kernel.scoring.test_comparing import NAME, Q1, Q2, Table

LEDGER = ByRate("ledger", Label("台账", "Ledger"), "ledger")
VISIT = ByRate("visit", Label("走访", "Visit"), "visit")
QUARTER = Weighted("quarter", NAME, ((50, LEDGER), (50, VISIT)))
AWARD = ByCount("award", NAME, "award", each=3 * POINT, most=9 * POINT)
YEAR = Adjusted("year", NAME, QUARTER, bonuses=(AWARD,), most_bonus=5 * POINT)


def test_the_printed_parts_add_up_to_the_printed_score():
    score = evaluate(QUARTER, Table({"ledger": (2, 3), "visit": (2, 3)}), Q1)
    assert summarize(score, "zh") == "得66.67分：“台账”计33.34分，“走访”计33.33分。"
    assert summarize(score, "en") == "The score is 66.67: 33.34 from “Ledger”, 33.33 from “Visit”."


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
