"""One organisation: who sees its light and when, what stood there on another day, and who may change it."""

import re
from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.placements import move_organization, rename_organization
from tests.support.factories import duties
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
HJ1 = "/organizations/HJ1/"
PAGES = ("", "profile/", "placements/", "history/")


@pytest.mark.parametrize("page", PAGES)
def test_whoever_reaches_it_sees_it_and_nobody_else(signed_in, page):
    for part in ("secretary", "recorder", "street_officer", "district_officer", "leader"):
        assert signed_in(part).get(HJ1 + page).status_code == 200, part
    assert signed_in("other_secretary").get(HJ1 + page).status_code == 404
    assert signed_in("audit_admin").get(HJ1 + page).status_code == 403


def test_the_branch_sees_its_light_today_and_those_above_a_day_later(signed_in):
    assert "灯色上级次日可见" not in signed_in("secretary").get(HJ1).content.decode()
    assert "截至5月30日（灯色上级次日可见）" in signed_in("street_officer").get(HJ1).text.split("tz-light-more")[0]


def test_light_list_and_number_are_one(signed_in):
    page = signed_in("secretary").get(HJ1).content.decode()
    owed = len(set(re.findall(r'href="/duties/([0-9a-f-]{36})/"', page)))  # some stand together in one line
    assert owed > 2
    counts = [re.search(words, page)[1] for words in (r"5月应完成(\d+)项，已完成0项。", r"往期任务(\d+)项")]
    assert sum(map(int, counts)) == owed
    assert f"剩余{owed}项" in page


def test_a_light_with_unfinished_items_does_not_say_that_the_month_has_no_duties(signed_in, cast):
    Duty.objects.filter(organization=cast.street).delete()
    duties.decision_duty(cast.street.placements.get(), decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10))
    page = signed_in("district_officer").get(f"/organizations/{cast.street.code}/").text
    assert "未完成共1项：其他限期事项1项。" in page
    assert "本月没有任务" not in page


def test_a_page_of_an_earlier_day_shows_the_name_and_place_of_that_day(signed_in, cast):
    rename_organization(
        organization=cast.first, name="汇金先锋支部", short_name="", on=date(2018, 5, 10), because="更名", by=SEED
    )
    move_organization(organization=cast.first, under=cast.street, on=date(2018, 5, 20), because="划转", by=SEED)
    client = signed_in("district_officer")
    assert "<h1>汇金先锋支部</h1>" in client.get(HJ1).content.decode()
    then = client.get(f"{HJ1}?on=2018-05-09").content.decode()
    assert "<h1>汇金社区第一支部</h1>" in then
    assert "汇金社区</a>" in then
    places = client.get(f"{HJ1}placements/").content.decode()
    for words in ("汇金社区第一支部", "汇金先锋支部", "更名", "划转", "?on=2018-05-20"):
        assert words in places


def test_only_an_office_is_offered_changes(signed_in):
    assert "/organizations/HJ1/changes/" in signed_in("street_officer").get(HJ1).content.decode()
    for part in ("secretary", "leader"):
        assert "/organizations/HJ1/changes/" not in signed_in(part).get(HJ1).content.decode()
        assert signed_in(part).get(f"{HJ1}changes/").status_code == 403


def test_the_profile_shows_the_ten_items_and_the_facts_rules_ask_for(signed_in, cast):
    page = signed_in("secretary").get(f"{HJ1}profile/").content.decode()
    for words in ("汇金社区第一支部", "周建华", "单位名称", "统一社会信用代码", "正式党员", "设有支委会"):
        assert words in page


def test_an_organisation_shows_what_stands_right_below_it(signed_in):
    page = signed_in("street_officer").get("/organizations/410103010/").content.decode()
    assert "/organizations/410103010005/" in page
    assert "/organizations/DXL/" in page
    assert "/organizations/HJ1/" not in page


def test_a_part_of_the_tree_stands_by_its_name_among_the_conditions(signed_in, cast):
    page = (
        signed_in("district_officer").get(f"/organizations/?street={cast.district.code}&light=green").content.decode()
    )
    chips = page.split('class="tz-chips" aria-label')[1].split("</ul>")[0]
    assert f"<b>{cast.district.placements.get().short_name}</b>" in chips
