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
from taizhang.domain.duties.obligations import find_not_applicable
from taizhang.domain.duties.packs import find_pack
from taizhang.domain.duties.queries import find_current_duties
from taizhang.domain.records.actions.drafts import save_draft
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from taizhang.kernel.ids import uuid7
from tests.support.factories import duties, inspections
from tests.support.scenarios.district import MOMENT, actor, browser_of, gathering
from tests.support.scenarios.people import assemble
from tests.support.snapshots import once_built
from tests.web.cast import hold

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 18)


def read(client, address: str = "/") -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def find_trail(page: str) -> str:
    """The way down to the organisation of a page."""
    return "".join(re.findall(r'<nav class="tz-trail".*?</nav>', page, re.S))


def begin(cast, title: str) -> None:
    """The secretary has begun to record something."""
    body = {"title": [title]}
    save_draft(id=uuid7(), organization=cast.first, person=cast.secretary.person, body=body, at=MOMENT)


def test_a_member_without_a_post_is_led_to_his_own_page(signed_in):
    assert signed_in("member").get("/").url == "/me/"


def test_a_secretary_sees_the_light_the_list_and_one_button_for_each_duty(cast):
    page = read(browser_of(cast.secretary))
    owed = list(find_current_duties(cast.first.pk, DAY))
    left = [duty for duty in owed if not duty.done]
    assert f"未完成共{len(left)}项" in page
    assert 'href="/packs/erqi-2018/1/#lights"' in page
    listed = page.split('id="waiting"')[1]
    for duty in left:
        form = "/dues/accounts/HJ1/roll/?" if duty.institution == "L14" else "/records/new/?organization=HJ1&amp;"
        assert f"{form}duty={duty.pk}" in listed
    assert listed.count("duty=") == len(left) > 3

    # The trail names the organisations above, which a secretary may not open.
    assert "五里堡街道" in find_trail(page)
    assert "href" not in find_trail(page)

    # Each requirement has a row in the year, or a reason why not.
    year = page.split('class="tz-year"')[1].split("</ul>")[0]
    missing = {rule.code for rule in find_pack(DAY).institutions if f"institution={rule.code}" not in year}
    assert missing == {row.rule.code for row in find_not_applicable(cast.first.pk, DAY)}


def test_a_branch_that_keeps_its_dues_elsewhere_gets_from_the_roll_to_a_plain_record(signed_in, cast):
    duty = Duty.objects.get(organization=cast.first, institution="L14", occurrence="2018-M04")
    roll = read(signed_in("secretary"), f"/dues/accounts/HJ1/roll/?duty={duty.pk}")
    assert f"/records/new/?organization=HJ1&amp;duty={duty.pk}" in roll


def test_a_record_settles_its_duty_at_once_and_brings_its_points_with_the_approval(signed_in, cast):
    secretary = signed_in("secretary")
    duty = Duty.objects.get(organization=cast.first, occurrence="2018-M05", institution="L05")
    record = gathering(cast, "L05")
    page = read(secretary)
    assert f"/records/new/?organization=HJ1&amp;duty={duty.pk}" not in page
    assert "可再得+2分" in page and "今年积分0分" in page

    by = actor(cast.street_officer, datetime(2018, 5, 17, 2, tzinfo=UTC))
    approve_records(submission_ids=[record.submission_id], by=by)
    page = read(secretary)
    assert "应到9人，实到9人" in page and "今年积分2分" in page
    of_may = Duty.objects.filter(organization=cast.first, due_on__month=5)
    earlier = Duty.objects.filter(organization=cast.first, due_on__month__lt=5)
    assert f"5月应完成{of_may.count()}项，已完成1项</h1>" in page
    assert f"本月任务{of_may.count() - 1}项、往期任务{earlier.count()}项。" in page

    # An earlier day shows what was known then, and offers no record.
    past = read(secretary, "/?on=2018-05-16")
    assert "应到9人，实到9人" not in past
    assert "duty=" not in past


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


def test_each_colour_opens_those_that_have_it(signed_in):
    client = signed_in("street_officer")
    found = {address: int(count) for address, count in re.findall(r'href="([^"]+light=\w+)">(\d+)<', read(client))}
    assert sum(found.values()) == 5
    for address, count in found.items():
        rows = b"".join(client.get(html.unescape(address) + "&format=xlsx"))
        assert openpyxl.load_workbook(BytesIO(rows)).active.max_row - 1 == count, address


def test_an_administrator_sees_links_and_no_business_data(signed_in, cast):
    gathering(cast, "L05")
    for part in ("system_admin", "security_admin", "audit_admin"):
        page = read(signed_in(part))
        assert "三员由三人分别担任" in page, part
        for word in ("灯", "完成率", "积分", "汇金"):
            assert word not in page.split("<main")[1]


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
    pages = ("/inbox/", "/home/visits/")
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


@pytest.mark.parametrize(("part", "most"), [("secretary", 12), ("district_officer", 16)])
def test_the_page_costs_the_same_however_much_there_is(cast, part, most, django_assert_max_num_queries):
    client = browser_of(Account.objects.get(pk=getattr(cast, part).pk))
    client.get("/")
    # Until its first approval, a district also reads its locks, months, steps, gaps in staff and scheme.
    first_steps = 5 if part == "district_officer" else 0
    with django_assert_max_num_queries(most + first_steps) as few:
        client.get("/")
    approve_records(submission_ids=[gathering(cast, "L05", "L01", "L04").submission_id], by=actor(cast.street_officer))
    for day in range(1, 4):
        gathering(cast, "L01", held_on=date(2018, 5, day), title=f"第{day}次")
        begin(cast, f"第{day}次")
    duties.people(duties.Placement.objects.get(organization=cast.first), 5)
    with django_assert_max_num_queries(most) as many:
        client.get("/")
    assert len(many) <= len(few) + 1  # one more the first time something was held: who was there


def test_the_light_says_what_would_turn_it_green_and_leads_there(signed_in, cast):
    place = cast.first.placements.get()
    decided = duties.decision_duty(place, decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10))
    theme = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    before = sum(not duty.done for duty in find_current_duties(cast.first.pk, DAY))
    waive_duty(duty=theme, because="全体赴外地抢险", by=actor(cast.street_officer))
    left = before - 1
    page = read(signed_in("secretary"))
    assert f"再办结{left - 2}项可转为绿灯" in page  # up to two unfinished are green
    assert page.split('id="waiting"')[1].count(f'href="/duties/{decided.pk}/#close"') == 1
