"""A member's leave reaches the secretary."""

import re

import pytest

pytestmark = pytest.mark.slow


def test_the_secretary_reads_who_has_asked_for_leave(hand):
    hand.become("tianyulin", "/me/leave/")
    hand.tap("病假")
    hand.page.wait_for_url("**/me/")
    hand.start_counting()
    hand.become("liuzhen")
    hand.expect_text("已请假1人：田玉林（病假）")
    hand.tap(re.compile("^查看安排"))
    hand.tap("打印记录表")
    hand.expect_text("已请假1人：田玉林（病假）")
    hand.took_at_most(clicks=2)
