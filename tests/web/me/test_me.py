"""Everything about a person is visible to that person."""

import re
from datetime import UTC, date, datetime, time

import pytest
from django.db import connection

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.actions.memberships import exempt_person
from taizhang.domain.orgs.actions.people import reveal_protected_field
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.models.person import Ground
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.records.entry import DecisionEntry
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.scenarios.people import assemble
from tests.support.snapshots import once_built

pytestmark = pytest.mark.slow
AT = datetime(2018, 5, 17, 2, tzinfo=UTC)


def read(client, address: str = "/me/") -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def test_a_member_sees_branch_gatherings_and_points(signed_in, cast):
    held = gathering(cast, "L05")
    approve_records(submission_ids=[held.submission_id], by=actor(cast.street_officer, AT))
    page = read(signed_in("member"))
    for words in ("王师傅", "汇金社区第一支部", "积分 </span><b>2</b>", "6月16日"):
        assert words in page
    page = read(signed_in("member"), "/me/attendances/")
    assert "今年应到1次，到会1次" in page
    assert f"/records/{held.pk}/" in page


def test_everything_of_mine_is_two_taps_away(signed_in):
    page = read(signed_in("member")) + read(signed_in("member"), "/me/more/")
    addresses = ("/me/more/", "/me/attendances/", "/me/points/", "/me/data/", "/accounts/password/change/")
    for address in addresses:
        assert f'href="{address}' in page
        assert signed_in("member").get(address).status_code in {200, 302}


def test_no_two_tabs_of_a_member_open_the_same_page(signed_in):
    tabs = re.search(r'<nav class="tz-tabbar".*?</nav>', read(signed_in("member")), re.DOTALL)[0]
    assert re.findall(r'<a href="([^"]+)"', tabs) == ["/me/attendances/", "/me/points/", "/me/"]


def test_keys_and_codes_are_offered_only_to_those_with_a_role(signed_in):
    for address in ("/me/keys/", "/accounts/2fa/"):
        assert address not in read(signed_in("member"), "/me/more/"), address
        assert address in read(signed_in("secretary"), "/me/more/"), address


def test_the_next_day_follows_one_held_early_and_goes_into_a_calendar(signed_in, cast):
    gathering(cast, "L05", held_on=date(2018, 5, 10), starts_at=time(19, 30), place="社区二楼")
    client = signed_in("member")
    assert "5月16日" in read(client, "/me/?on=2018-05-09")
    page = read(client, "/me/?on=2018-05-11")
    assert "6月16日" in page
    assert "19:30 · 社区二楼" in page
    assert "20180616T193000" in read(client, "/me/next.ics")


def test_an_exemption_is_shown_with_its_approver(signed_in, cast):
    exempt_person(
        person=cast.member.person,
        ground=Ground.ARTICLE_23,
        starts_on=date(2018, 1, 1),
        ends_on=None,
        by=actor(cast.secretary),
    )
    page = read(signed_in("member"), "/me/more/")
    assert "经批准可不参加（《党员教育管理工作条例》第二十三条）" in page
    assert "周建华批准" in page


def test_a_decision_in_my_hands_is_told(signed_in, cast):
    decided = DecisionEntry(text="更换楼道灯", owner_id=cast.member.person_id, due_on=date(2018, 6, 10))
    held = gathering(cast, "L05", decisions=(decided,))
    approve_records(submission_ids=[held.submission_id], by=actor(cast.street_officer, AT))
    assert "更换楼道灯" in read(signed_in("member"))
    assert "更换楼道灯" not in read(signed_in("other_secretary"))


def test_all_my_gatherings_are_listed_and_leave_as_a_workbook(signed_in, cast):
    gathering(cast, "L05", absences={cast.member.person_id: ("leave", "住院")})
    page = read(signed_in("member"), "/me/attendances/")
    assert "请假" in page
    assert "住院" in page
    response = signed_in("member").get("/me/attendances/?format=xlsx")
    assert response.headers["Content-Type"].endswith("sheet")


def test_my_data_is_masked_until_i_look_and_my_look_is_logged(signed_in, cast):
    client = signed_in("member")
    person = Person.objects.get(pk=cast.member.person_id)
    masked = read(client, "/me/data/")
    assert person.id_masked in masked
    response = client.post("/me/data/disclosure/", {"what": "id_number"})
    number = reveal_protected_field(person=person, what="id_number", because="核对", by=actor(cast.secretary))
    assert number in response.content.decode()
    assert response.headers["Cache-Control"] == "no-store"
    assert number not in read(client, "/me/data/")
    looks = AuditEntry.objects.about(person.pk).filter(verb="people.reveal")
    assert [look.actor_name for look in looks] == ["王师傅", "周建华"]


def test_i_see_who_looked_and_why(signed_in, cast):
    reveal_protected_field(
        person=cast.member.person, what="id_number", because="办理组织关系", by=actor(cast.secretary)
    )
    page = read(signed_in("member"), "/me/data/")
    assert page.index("办理组织关系") < page.index('id="seers"') < page.index('<div id="clocks"><details')
    signed_in("member").post("/me/data/disclosure/", {"what": "id_number"})
    assert "本月被查看1次" in read(signed_in("member"))
    assert "本月无人查看" in read(signed_in("member"), "/me/?on=2018-06-01")
    assert "办理组织关系" not in read(signed_in("other_secretary"), "/me/data/")


def test_i_see_who_can_see_me_and_nobody_else(signed_in):
    page = read(signed_in("member"), "/me/data/")
    for name in ("周建华", "李小川", "赵敏", "孙丽", "单国强"):
        assert name in page
    assert "陈玉梅" not in page
    assert "审计管理员丙" not in page


def test_an_item_that_is_not_protected_is_refused(signed_in):
    response = signed_in("member").post("/me/data/disclosure/", {"what": "name"})
    assert response.status_code == 303
    assert not AuditEntry.objects.filter(verb="people.reveal").exists()


def test_everyone_has_a_page_even_before_the_first_pack(db, settings):
    settings.TODAY = date(2018, 5, 18)
    cast = once_built("cast", assemble)
    for part in ("member", "system_admin", "district_officer"):
        client = browser_of(getattr(cast, part))
        for address in ("/me/", "/me/more/", "/me/hours/", "/me/data/", "/me/attendances/", "/me/points/"):
            read(client, address)


def test_the_pages_cost_the_same_however_much_there_is(signed_in, cast, django_assert_max_num_queries):
    client = signed_in("member")
    for day in range(1, 15):
        gathering(cast, "L01", held_on=date(2018, 5, day), title=f"第{day}次")
        reveal_protected_field(
            person=cast.member.person, what="id_number", because=f"核对{day}", by=actor(cast.secretary)
        )
    for address in ("/me/", "/me/data/", "/me/attendances/"):
        client.get(address)
        with django_assert_max_num_queries(15):
            client.get(address)


def test_the_page_of_a_member_runs_only_prepared_statements(signed_in, cast):
    gathering(cast, "L05")
    client = signed_in("member")
    read(client)
    sent = []
    with connection.execute_wrapper(lambda execute, sql, *rest: sent.append(sql) or execute(sql, *rest)):
        read(client)
    assert sent
    assert [sql[:200] for sql in sent if not sql.startswith("EXECUTE")] == []
