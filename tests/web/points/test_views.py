"""Balances with their fold, entries with their rule, reversals as nouns, and no ranking."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.points.models import PointEntry, Reversal
from taizhang.domain.records.actions.reviews import approve_records
from tests.support.scenarios.district import actor, gathering, seen_lately
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow
AT = datetime(2018, 5, 17, 2, tzinfo=UTC)


@pytest.fixture
@built_once
def entry(cast) -> PointEntry:
    held = gathering(cast, "L05")
    approve_records(submission_ids=[held.submission_id], by=actor(cast.street_officer, AT))
    return PointEntry.objects.of_organizations().get(source_id=held.pk)


def read(client, address: str = "/points/") -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def test_what_a_cap_takes_is_told(signed_in, cast, django_assert_max_num_queries):
    ids = [gathering(cast, "L01", held_on=date(2018, 5, day), title=f"第{day}次").submission_id for day in range(2, 8)]
    approve_records(submission_ids=ids, by=actor(cast.street_officer, AT))
    secretary = seen_lately(signed_in("secretary"))
    with django_assert_max_num_queries(15):
        page = read(secretary)
    assert "超出上限2分" in page
    assert "支部党员大会4分（累计6分，按上限计）" in page


def test_what_waits_is_shown_beside_and_not_counted(signed_in, cast):
    gathering(cast, "L05")
    page = read(signed_in("secretary"))
    assert "共0分" in page
    assert "待审核通过后" in page


def test_entries_narrow_by_institution_and_item(signed_in, cast, entry):
    approve_records(submission_ids=[gathering(cast, "L01").submission_id], by=actor(cast.street_officer, AT))
    client = signed_in("secretary")
    page = read(client)
    assert page.count('href="/points/0') == 2
    assert "共3分" in page and "主题党日（党员活动日）2分" in page
    assert read(client, "/points/?period=2018-M06").count('href="/points/0') == 0
    assert read(client, "/points/?institution=L05").count('href="/points/0') == 1
    assert read(client, "/points/?rule=L01").count('href="/points/0') == 1
    assert read(client, "/points/?period=2018-M04").count('href="/points/0') == 0
    assert client.get("/points/?format=xlsx").headers["Content-Type"].endswith("sheet")


def test_one_entry_shows_its_source_and_its_rule(signed_in, entry):
    page = read(signed_in("secretary"), f"/points/{entry.pk}/")
    assert f"/records/{entry.source_id}/" in page
    assert "每年最多24分" in page
    assert "第16条" in page
    assert "更正本笔积分" not in page


def test_the_district_reverses_with_a_reason_and_both_stay(signed_in, entry):
    office = signed_in("district_officer")
    reversal = f"/points/{entry.pk}/reversal/"
    assert signed_in("street_officer").post(reversal, {"because": "试"}).status_code == 403
    office.post(reversal, {"because": ""})
    assert not Reversal.objects.exists()
    assert office.post(reversal, {"because": "重复登记"}).status_code == 303
    office.post(reversal, {"because": "再来一次"})
    page = read(office, f"/points/{entry.pk}/")
    made = Reversal.objects.get(entry=entry)
    assert "重复登记" in page
    assert f"/points/{made.counter_id}/" in page
    counter = read(office, f"/points/{made.counter_id}/")
    assert f"/points/{entry.pk}/" in counter
    listed = read(signed_in("secretary"))
    assert "共0分" in listed
    assert listed.count(" · 重复登记</small>") == 2
    assert "共2分" in read(signed_in("secretary"), "/points/?on=2018-05-17")
    assert f"/points/{entry.pk}/" not in read(signed_in("secretary"), "/points/?on=2018-05-16")


def test_those_below_are_listed_without_rank(signed_in, entry):
    client = signed_in("street_officer")
    page = read(client, "/points/below/")
    assert "不排名" in page
    assert "sort=total" not in page
    assert page.index("大学路商圈联合支部") > 0
    assert client.get("/points/below/?sort=total").status_code == 422
    assert client.get("/points/below/?format=xlsx").headers["Content-Type"].endswith("sheet")


def test_a_person_sees_his_own_points_and_the_secretary_those_of_the_branch(signed_in, cast, entry):
    mine = PointEntry.objects.get(person=cast.member.person)
    member = signed_in("member")
    assert f"/points/{mine.pk}/" in read(member, "/me/points/")
    assert "王师傅" in read(member, f"/points/{mine.pk}/")
    key = cast.member.person_id
    assert f"/points/{mine.pk}/" in read(signed_in("secretary"), f"/people/{key}/points/")
    assert signed_in("other_secretary").get(f"/people/{key}/points/").status_code == 404
    assert signed_in("other_secretary").get(f"/points/{mine.pk}/").status_code == 404
    assert member.get(f"/points/{entry.pk}/").status_code == 404
