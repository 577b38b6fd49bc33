"""The conditions of a pack are said as an office would say them."""

import pytest

from taizhang.domain.duties.packfile.definitions import FACTS
from taizhang.kernel.rules.conditions import Condition


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ('level in ("W", "Z")', "适用于党委、党工委、党总支"),
        ('level == "S" and year >= 2026', "适用于党支部，2026年起"),
        ('kind != "temporary_branch"', "临时党支部除外"),
        ("year < 2026", "2025年及以前"),
        ("group_count > 0", "设有党小组"),
        ("group_count > 1", "党小组数不少于2"),
        ("not has_committee or not members >= 7", "未设支委会，或党员数不超过6"),
    ],
)
def test_a_condition_is_said_without_signs(text, expected):
    assert Condition.parse(text, FACTS).words("zh") == expected


def test_a_rule_of_later_years_says_when_it_begins():
    assert Condition.parse("year > 2025", FACTS).why({"year": 2018}, "zh") == "年份：2018（2026年起适用）"
