"""The home page answers what to do now, to each post its own."""

import html
import re
from datetime import UTC, date, datetime
from io import BytesIO

import openpyxl
import pytest

from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import calculate_lights_of, find_current_duties
from taizhang.domain.records.actions.drafts import save_draft
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from taizhang.kernel.ids import uuid7
from tests.support.factories import duties, inspections, notices
from tests.support.scenarios.district import MOMENT, actor, browser_of, gathering
from tests.support.scenarios.people import assemble
from tests.support.snapshots import built_once, once_built
from tests.web.cast import hold

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 18)
WHOLE = "/?insights=1"  # with the points of concern


def read(client, address: str = "/") -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def find_trail(page: str) -> str:
    """The way down to the organisation of a page."""
    return "".join(re.findall(r'<nav class="tz-trail".*?</nav>', page, re.S))


@pytest.fixture
@built_once
def secretary_home(cast) -> str:
    return read(browser_of(cast.secretary))


def begin(cast, title: str) -> None:
    """The secretary has begun to record something."""
    body = {"title": [title]}
    save_draft(id=uuid7(), organization=cast.first, person=cast.secretary.person, body=body, at=MOMENT)


def test_a_member_without_a_post_is_led_to_his_own_page(signed_in):
    assert signed_in("member").get("/").url == "/me/"


def test_a_secretary_sees_the_light_the_list_and_one_button_for_each_duty(cast, secretary_home):
    owed = list(find_current_duties(cast.first.pk, DAY))
    left = [duty for duty in owed if not duty.done]
    assert f"未完成共{len(left)}项" in secretary_home
    assert "灯色仅为提醒，不计入考核" in secretary_home
    assert 'href="/packs/erqi-2018/1/#lights"' in secretary_home
    listed = secretary_home.split('id="waiting"')[1]
    for duty in left:
        form = "/dues/accounts/HJ1/roll/?" if duty.institution == "L14" else "/records/new/?organization=HJ1&amp;"
        assert f"{form}duty={duty.pk}" in listed
    assert listed.count("duty=") == len(left) > 3


def test_a_duty_on_the_list_has_one_reason_and_its_page_has_the_clause(signed_in, cast, secretary_home):
    duty = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    line = secretary_home.split('id="waiting"')[1].split(f'href="/duties/{duty.pk}/"')[1].split("</li>")[0]
    assert "2018年5月" in line
    assert "《" not in line
    assert "《" in read(signed_in("secretary"), f"/duties/{duty.pk}/")


def test_the_way_down_names_those_above_whom_a_secretary_may_not_open(secretary_home):
    assert "五里堡街道" in find_trail(secretary_home)
    assert "href" not in find_trail(secretary_home)


def test_a_branch_that_keeps_its_dues_elsewhere_gets_from_the_roll_to_a_plain_record(signed_in, cast):
    duty = Duty.objects.get(organization=cast.first, institution="L14", occurrence="2018-M04")
    roll = read(signed_in("secretary"), f"/dues/accounts/HJ1/roll/?duty={duty.pk}")
    assert f"/records/new/?organization=HJ1&amp;duty={duty.pk}" in roll


def test_what_is_done_shows_who_came_and_what_it_brought_and_the_month_counts_only_its_own_duties(signed_in, cast):
    approve_records(submission_ids=[gathering(cast, "L05").submission_id], by=actor(cast.street_officer))
    page = read(signed_in("secretary"))
    assert "应到9人，实到9人" in page
    assert "得+2分" in page
    assert "今年积分2分" in page
    of_may = Duty.objects.filter(organization=cast.first, due_on__month=5)
    earlier = Duty.objects.filter(organization=cast.first, due_on__month__lt=5)
    above_tour, _rest = page.split("data-tour ")
    assert f"5月应完成{of_may.count()}项，已完成1项</h1>" in above_tour
    assert f"本月任务{of_may.count() - 1}项、往期任务{earlier.count()}项。" in above_tour


def test_points_that_wait_are_told_apart_from_those_that_count(signed_in, cast):
    gathering(cast, "L05")
    page = read(signed_in("secretary"))
    assert "待审核记录通过后可再得+2分" in page
    assert "今年积分0分" in page


def test_what_was_sent_back_stands_first_and_leads_into_the_form(signed_in, cast):
    sent = gathering(cast, "L05")
    send_back_record(submission_id=sent.submission_id, because="请补充主持人", by=actor(cast.street_officer))
    page = read(signed_in("secretary"))
    above = page.split('tz-to-do">')[1].split("</li>")[0]
    assert "请补充主持人" in above
    assert "5月17日由赵敏退回" in above
    assert f'href="/records/{sent.pk}/revision/"' in above
    assert "请补充主持人" not in read(signed_in("other_secretary"))


def test_a_draft_waits_only_for_whoever_typed_it(signed_in, cast):
    begin(cast, "四月党课")
    assert "四月党课" in read(signed_in("secretary"))
    assert "四月党课" not in read(signed_in("recorder"))


def test_a_waived_duty_leaves_the_light(signed_in, cast):
    before = read(signed_in("secretary"))
    left = len([duty for duty in find_current_duties(cast.first.pk, DAY) if not duty.done])
    theme = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    waive_duty(duty=theme, because="全体赴外地抢险", by=actor(cast.street_officer))
    after = read(signed_in("secretary"))
    assert f"未完成共{left}项" in before
    assert f"未完成共{left - 1}项" in after


def test_a_day_in_the_past_shows_what_was_known_then_and_offers_no_record(signed_in, cast):
    approve_records(
        submission_ids=[gathering(cast, "L05").submission_id],
        by=actor(cast.street_officer, datetime(2018, 5, 17, 2, tzinfo=UTC)),
    )
    page = read(signed_in("secretary"), "/?on=2018-05-16")
    assert "2018年5月16日的情况" in page
    assert "应到9人，实到9人" not in page
    assert "duty=" not in page


def test_an_office_sees_its_queue_and_whom_to_help(signed_in, cast):
    gathering(cast, "L05")
    page = read(signed_in("street_officer"), WHOLE)
    assert "条记录待您审核" in page
    assert re.search(r'href="/organizations/HJ1/">[^<]+需重点指导<', page)
    assert "汇金社区" in page


def test_those_above_see_a_colour_a_day_after_the_organisation(signed_in, cast):
    moment = datetime(2018, 5, 18, 2, tzinfo=UTC)
    for duty in Duty.objects.filter(organization=cast.first):
        waive_duty(duty=duty, because="试点整改", by=actor(cast.district_officer, moment))
    assert "5月没有到期的任务" in read(signed_in("secretary"))
    assert 'href="/organizations/HJ1/"' in read(signed_in("street_officer"), WHOLE)


@pytest.mark.parametrize(("who", "all_of_them"), [("district_officer", 8), ("street_officer", 5)])
def test_each_colour_opens_those_that_have_it_and_the_way_down_only_what_one_may_open(signed_in, who, all_of_them):
    client = signed_in(who)
    page = read(client)
    found = {address: int(count) for address, count in re.findall(r'href="([^"]+light=\w+)">(\d+)<', page)}
    assert sum(found.values()) == all_of_them
    for address, count in found.items():
        rows = b"".join(client.get(html.unescape(address) + "&format=xlsx"))
        assert openpyxl.load_workbook(BytesIO(rows)).active.max_row - 1 == count, address
    links = re.findall(r'href="([^"]+)"', find_trail(page))
    assert [link for link in links if client.get(link).status_code != 200] == []


def test_the_district_issues_and_a_leader_only_reads(signed_in):
    office = read(signed_in("district_officer"))
    leader = read(signed_in("leader"))
    assert "五里堡街道" in office.split("各单位5月进度")[1]
    assert "/duties/issuances/" in office
    assert "/duties/issuances/" not in leader


def test_an_administrator_sees_links_and_no_business_data(signed_in, cast):
    gathering(cast, "L05")
    for part in ("system_admin", "security_admin", "audit_admin"):
        page = read(signed_in(part))
        assert "三员由三人分别担任" in page, part
        for word in ("灯", "完成率", "积分", "汇金"):
            assert word not in page.split("<main")[1]


def test_a_subject_stays_off_the_homes_until_somebody_begins_it(signed_in, cast):
    def read_shortcuts() -> str:
        return read(signed_in("district_officer")).split('<nav class="tz-shortcuts')[1].split("</nav>")[0]

    assert not re.search("督查|问题|述职|交办|通知", read_shortcuts())
    assert 'id="points"' not in read(signed_in("secretary"))
    inspections.plan(cast.street)
    notices.circular(cast.street)
    assert re.findall("督查|问题|述职|交办|通知", read_shortcuts()) == ["督查", "通知"]


def test_a_person_of_two_posts_chooses_and_the_choice_is_kept(cast):
    from taizhang.domain.orgs.models import Placement

    hold(cast.secretary, Role.OFFICE, Placement.objects.get(organization=cast.unit), Reach.SUBTREE)
    client = browser_of(cast.secretary)
    assert "/?organization=JYJ" in read(client)
    assert "待审核" in read(client, "/?organization=JYJ")
    assert "待审核" in read(client)
    assert "待办事项" in read(client, "/?organization=HJ1")
    assert client.get("/?organization=DXL").status_code == 404


def test_an_office_meets_the_visits_to_itself_and_those_on_which_its_people_go(cast, signed_in):
    coming = inspections.visit(cast.street)
    street = signed_in("street_officer")
    district = signed_in("district_officer")
    pages = ("/", "/inbox/", "/home/visits/")
    assert all(f'href="/visits/{coming.pk}/"' in read(street, page) for page in pages)
    assert not any(str(coming.pk) in read(district, page) for page in pages)
    inspections.assignment(coming, cast.district_officer.person)
    assert all(f'href="/field/#{coming.pk}"' in read(district, page) for page in pages)


def test_before_the_first_pack_the_page_says_so(db, settings):
    settings.TODAY = DAY
    cast = once_built("cast", assemble)
    for part in ("secretary", "street_officer", "district_officer", "leader"):
        page = read(browser_of(getattr(cast, part)))
        assert ("没有生效的制度清单" in page) == (part != "district_officer"), part
        assert ("下一步工作" in page) == (part == "district_officer"), part  # which names the pack among other things


@pytest.mark.parametrize(("part", "most"), [("secretary", 12), ("street_officer", 13), ("district_officer", 16)])
def test_the_page_costs_the_same_however_much_there_is(cast, part, most, django_assert_max_num_queries):
    client = browser_of(Account.objects.get(pk=getattr(cast, part).pk))
    client.get("/")
    # Until its first approval, a district also reads its locks, months, steps, gaps in staff and scheme.
    first_steps = 5 if part == "district_officer" else 0
    with django_assert_max_num_queries(most + first_steps) as few:
        client.get("/")
    approve_records(submission_ids=[gathering(cast, "L05", "L01", "L04").submission_id], by=actor(cast.street_officer))
    for day in range(1, 12):
        gathering(cast, "L01", held_on=date(2018, 5, day), title=f"第{day}次")
        begin(cast, f"第{day}次")
    duties.people(duties.Placement.objects.get(organization=cast.first), 40)
    with django_assert_max_num_queries(most) as many:
        client.get("/")
    assert len(many) <= len(few) + 1  # one more the first time something was held: who was there


def test_with_a_pack_and_nothing_issued_yet_nothing_is_owed(db, settings):
    settings.TODAY = DAY
    cast = once_built("cast", assemble)
    duties.pack()
    for part in ("secretary", "street_officer", "district_officer"):
        page = read(browser_of(getattr(cast, part)), "/")
        assert "没有生效的制度清单" not in page, part
        assert ("5月没有到期的任务" in page) == (part != "district_officer"), part  # which is told its next steps


def test_a_record_handed_in_is_done_on_every_page_before_anybody_approved_it(signed_in, cast):
    client = signed_in("secretary")
    duty = Duty.objects.get(organization=cast.first, occurrence="2018-M05", institution="L05")
    again = f"/records/new/?organization=HJ1&amp;duty={duty.pk}"
    said = "已提交，待五里堡街道审核，第2天"
    pages = ["/", "/organizations/HJ1/", f"/duties/{duty.pk}/", "/calendar/?organization=HJ1&view=list&month=2018-05"]
    assert again in read(client)
    record = gathering(cast, "L05")
    for page in [*pages, "/ledger/?view=duties&organization=HJ1&institution=L05"]:
        shown = read(client, page)
        assert said in shown, page
        assert again not in shown, page
    send_back_record(submission_id=record.submission_id, because="请补充学习内容", by=actor(cast.street_officer))
    assert "请补充学习内容" in read(client, f"/records/{record.pk}/").split('class="tz-card')[0]
    for page in pages[:3]:
        shown = read(client, page)
        assert "请补充学习内容" in shown, page
        assert f"/records/{record.pk}/revision/" in shown, page


def test_the_light_says_what_would_turn_it_green_and_leads_there(signed_in, cast):
    place = cast.first.placements.get()
    decided = duties.decision_duty(place, decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10))
    left = sum(not duty.done for duty in find_current_duties(cast.first.pk, DAY))
    page = read(signed_in("secretary"))
    assert f"再办结{left - 2}项可转为绿灯" in page  # up to two unfinished are green
    assert page.split('id="waiting"')[1].count(f'href="/duties/{decided.pk}/#close"') == 1


def test_an_office_reads_its_own_light_first(signed_in, cast, settings):
    for day in range(1, 8):
        gathering(cast, "L14", held_on=date(2018, 5, day), title=f"第{day}次")
    settings.TODAY = date(2018, 5, 31)
    line = calculate_lights_of([cast.street.pk], settings.TODAY)[cast.street.pk]
    first = read(signed_in("street_officer")).split("tz-keys")[0]
    assert re.search(r"本级 <span[^>]+tz-light-red", first)
    assert f"再审核或办结{line.unfinished - line.spared - 2}项可转为绿灯" in first
