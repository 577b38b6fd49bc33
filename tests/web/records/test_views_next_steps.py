"""After handing in: to whom the record went, what is left this month, and a message for the branch's chat group."""

import re
from datetime import time

import pytest

from taizhang.domain.duties.models import Duty
from tests.support.scenarios.district import gathering
from tests.web.records.helpers import NEW, typed

pytestmark = pytest.mark.slow
WENT = "已送五里堡街道审核"


def message(page: str) -> list[str]:
    """The lines to copy."""
    return re.search(r'<textarea[^>]* id="brief"[^>]*>([^<]*)</textarea>', page)[1].splitlines()


def test_at_the_end_of_the_month_it_is_said_that_all_is_done(signed_in, cast):
    Duty.objects.filter(organization=cast.first).exclude(institution="L05", occurrence="2018-M05").delete()
    page = signed_in("secretary").post(NEW, typed(), follow=True).content.decode()
    assert "目前没有其他到期的待办任务。" in page.split(WENT)[1]


def test_the_message_says_what_a_notice_would_and_names_nobody(signed_in, cast):
    absent = cast.first.memberships.exclude(person=cast.secretary.person).first().person
    theme_day = gathering(
        cast,
        title=f"主题党日（{absent.name}讲党课）",
        starts_at=time(15),
        ends_at=time(16, 30),
        place="党群活动室",
        topics=("学习党的十九大报告。", f"讨论{absent.name}的困难", "研究楼道灯"),
        absences={absent.pk: ("leave", "住院")},
    )
    page = signed_in("secretary").get(f"/records/{theme_day.pk}/").content.decode()
    assert message(page) == [
        "汇金社区第一支部：主题党日",
        "5月16日 15:00–16:30，党群活动室",
        "学习党的十九大报告；研究楼道灯。8人参加。",
    ]

    # Neither somebody else nor a committee meeting gets the message.
    assert WENT in page and WENT not in signed_in("recorder").get(f"/records/{theme_day.pk}/").text
    committee = signed_in("secretary").get(f"/records/{gathering(cast, 'L02').pk}/").text
    assert WENT in committee and 'id="brief"' not in committee
