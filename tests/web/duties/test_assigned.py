"""The person responsible finds a decision and closes it, with or without a post."""

from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.decisions import close_decision
from tests.support.factories import duties
from tests.support.scenarios.district import actor

pytestmark = pytest.mark.slow
DECIDED = date(2018, 5, 16)


def test_a_plain_member_closes_what_was_given_to_them_and_reopens_only_their_own_closing(signed_in, cast):
    duty = duties.decision_duty(cast.first.placements.get(), assignee_id=cast.member.person_id, decided_on=DECIDED)
    member = signed_in("member")
    address = f"/me/decisions/{duty.pk}/"
    assert address in member.get("/me/").text and "标记完成" in member.get("/me/").text
    assert signed_in("other_secretary").get(address).status_code == 404
    for wrong in ({"words": " "}, {"done_on": "2018-05-15"}, {"done_on": "2018-05-19"}):
        assert member.post(address, {"done_on": "2018-05-18", "words": "已修好", **wrong}).status_code == 422

    assert "已修好" in member.post(address, {"done_on": "2018-05-18", "words": "已修好"}, follow=True).text
    assert address not in member.get("/me/").text
    assert duty.title not in signed_in("secretary").get("/").text
    member.post(address + "withdrawal/")
    assert duty.title in signed_in("secretary").get("/").text

    close_decision(duty=duty, done_on=DECIDED, words="书记办的", by=actor(cast.secretary))
    member.post(address + "withdrawal/")
    assert Duty.objects.filter(pk=duty.pk).met().exists()
