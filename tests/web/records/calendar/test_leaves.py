"""Leave reaches those who keep the roll: on the plan, on the to-do list and on the printed sheet."""

from datetime import date

import pytest

from taizhang.domain.leaves.actions import ask_for_leave, withdraw_leave
from taizhang.domain.records.actions.planning import plan_gathering
from taizhang.domain.records.planning import PlanEntry
from tests.support.scenarios.district import actor

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 25)
SHEET = f"/paper/sheets/?organization=HJ1&day={DAY}&institutions="


def plan(cast, institution: str, theme: str = "") -> str:
    entry = PlanEntry(institutions=(institution,), day=DAY, theme=theme)
    return f"/calendar/plans/{plan_gathering(organization=cast.first, entry=entry, by=actor(cast.secretary)).pk}/"


def test_who_keeps_the_roll_reads_name_and_reason_and_others_only_the_number(signed_in, cast):
    theme_day = plan(cast, "L05")
    committee = plan(cast, "L02")
    member = cast.member.person
    ask_for_leave(person=member, day=DAY, reason="1")
    secretary = signed_in("secretary")
    sentence = f"已请假1人：{member.name}（病假）"
    pages = (theme_day, "/inbox/", SHEET + "L05")
    assert [secretary.get(page).text.count(sentence) for page in pages] == [1, 1, 1]
    assert not any("已请假" in secretary.get(page).text for page in (committee, SHEET + "L02"))
    above = signed_in("leader").get(theme_day).text
    assert "已请假1人" in above
    assert member.name not in above
    assert "病假" not in above
    withdraw_leave(person=member, day=DAY)
    assert not any("已请假" in secretary.get(page).text for page in pages)


def test_the_sheet_of_a_planned_theme_day_has_its_theme(signed_in, cast):
    plan(cast, "L05", "重温入党誓词")
    assert '活动主题</th><td colspan="5">重温入党誓词<' in signed_in("secretary").get(SHEET + "L05").text
