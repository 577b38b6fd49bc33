"""The district office changes a rule where it reads it."""

import pytest

pytestmark = [pytest.mark.browser, pytest.mark.slow]


def test_the_frequency_of_a_requirement_is_changed(hand):
    hand.become("lijiayan")
    hand.tap("制度清单")
    hand.tap("起草新版本")
    hand.choose("党小组会：频次", "每季度")
    hand.expect_text("每个党支部一年少8次")
    hand.tap("发布")
    hand.tap("已知晓，仍然发布")  # the regulation asks for a meeting each month
    hand.expect_text("第2版已发布")
    hand.took_at_most(clicks=8)
