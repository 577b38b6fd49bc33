"""A member asks for leave with one tap, and the recorder finds it on the roll."""

import re
from datetime import UTC, date, datetime

import pytest

from taizhang.domain.leaves.models import Leave
from taizhang.domain.leaves.retention import delete_past_leaves

pytestmark = pytest.mark.slow


def test_leave_stands_on_the_roll_of_its_day_until_it_is_withdrawn(signed_in, cast, settings):
    settings.TODAY = date(2018, 5, 16)
    member = signed_in("member")
    recorder = signed_in("recorder")
    person = cast.member.person_id

    def list_away() -> list[str]:
        form = recorder.get("/records/new/?organization=HJ1", follow=True).content.decode()
        return re.findall(r'name="absent" value="([^"]+)"[^>]* checked', form)

    for refused in ({"day": "2018-04-16", "reason": "1"}, {"day": "2018-05-16", "reason": "9"}):
        member.post("/me/leave/", refused)
    assert list_away() == []
    assert "事假" in member.get("/me/leave/").content.decode()
    for reason in "12":
        member.post("/me/leave/", {"day": "2018-05-16", "reason": reason})
    assert list_away() == [str(person)]
    assert Leave.objects.get().reason == "2"
    assert "已请假" in member.get("/me/").content.decode()
    member.post("/me/leave/", {"day": "2018-05-16"})
    assert list_away() == []

    member.post("/me/leave/", {"day": "2018-05-16", "reason": "1"})
    assert [delete_past_leaves(datetime(2018, 7, day, tzinfo=UTC)) for day in (15, 16)] == [0, 1]
