"""One organisation: who sees its light and when, what stood there on another day, and who may change it."""

import re
from datetime import date

import pytest

from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from tests.support.factories import duties
from tests.support.scenarios.district import MOMENT, actor

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HJ1 = "/organizations/HJ1/"
PAGES = ("", "profile/", "placements/", "history/")


def test_whoever_reaches_it_sees_it_and_nobody_else(signed_in, cast):
    secretary, outsider, administrator = map(signed_in, ("secretary", "other_secretary", "audit_admin"))
    pages = {}
    for page in PAGES:
        pages[page] = secretary.get(HJ1 + page)
        others = [client.get(HJ1 + page).status_code for client in (outsider, administrator)]
        assert [pages[page].status_code, *others] == [200, 404, 403], page
    assert "周建华" in pages["profile/"].text and "陈玉梅" not in pages["profile/"].text

    # The light, the list and the number are one. The branch has them on its home page only.
    own = pages[""].text
    above = signed_in("street_officer").get(HJ1).text
    owed = len(set(re.findall(r'href="/duties/([0-9a-f-]{36})/"', above)))  # Some stand together in one line.
    assert owed > 2 and f"剩余{owed}项" in above
    assert "tz-light-word" not in own and "今天到期" not in own

    # Only an office is offered changes, and it sees the light a day later.
    for words in (f"{HJ1}changes/", "截至5月30日"):
        assert (words in own, words in above) == (False, True), words

    # Its list is today's, and yesterday's number does not stand above it once they differ.
    assert "今天到期" in above
    duty = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M05")
    waive_duty(duty=duty, because="全体赴外地抢险", by=actor(cast.street_officer, MOMENT.replace(day=31)))
    above = signed_in("street_officer").get(HJ1).text
    assert "此后情况已有变化" in above and f"剩余{owed}项" not in above


def test_a_light_counts_unfinished_items_in_a_month_without_duties(signed_in, cast):
    Duty.objects.filter(organization=cast.street).delete()
    duties.decision_duty(cast.street.placements.get(), decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10))
    page = signed_in("district_officer").get(f"/organizations/{cast.street.code}/").text
    assert "未完成共1项：其他限期事项1项。" in page


def test_an_organisation_shows_what_stands_right_below_it(signed_in):
    page = signed_in("street_officer").get("/organizations/410103010/").content.decode()
    assert "/organizations/410103010005/" in page
    assert "/organizations/DXL/" in page
    assert "/organizations/HJ1/" not in page
