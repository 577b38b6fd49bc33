"""Circulars: who may issue, recall and read them, and what is seen before one is sent."""

import re
from uuid import uuid4

import pytest
from django.test import Client

from taizhang.domain.notices.models import Circular, Notice
from taizhang.domain.orgs.kinds import Level
from tests.support.factories import burden
from tests.support.scenarios import people
from tests.support.snapshots import once_built
from tests.web.cast import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LIST = "/assignments/?view=circulars"
NEW = "/circulars/new/"


@pytest.fixture
def cast(db, demo_day):
    return once_built("cast", people.assemble)


@pytest.fixture
def office(cast) -> Client:
    return browser_of(cast.street_officer)


def typed(**more):
    return {
        "id": "0191f0a0-0000-7000-8000-000000000001",
        "organization": "410103010",
        "weight": "single",
        "title": "关于5月主题党日的通知",
        "text": "请按计划开展，记录一次即可。",
        "link": "/calendar/",
        "posts": ["secretary"],
        **more,
    }


def sent(office) -> Circular:
    office.post(NEW, {**typed(), "step": "send"})
    return Circular.objects.get()


def text_of(response) -> str:
    return response.content.decode()


def test_who_would_be_over_the_minutes_of_the_month_is_named(office):
    page = text_of(office.post(NEW, {**typed(text="字" * 4000), "step": "weigh"}))
    assert "超出每月时间上限" not in page  # fourteen minutes of thirty
    assert not Circular.objects.exists()
    burden.cap(level=Level.BRANCH, minutes=10)
    page = text_of(office.post(NEW, {**typed(text="字" * 4000), "step": "weigh"}))
    assert "超出每月时间上限：汇金一支部、汇金二支部" in page


def test_before_anything_is_typed_there_is_nothing_to_send(office):
    page = text_of(office.get(NEW))
    assert "测算基层用时" in page
    assert 'value="send"' not in page
    assert "五里堡街道：今年已发0份，去年同期0份" in page


def test_sent_it_has_a_number_and_an_undo(office):
    page = text_of(office.post(NEW, {**typed(), "step": "send"}, follow=True))
    assert "通知2018-1号已发给2人" in page
    assert Notice.objects.count() == 2
    action = re.search(r'action="(/circulars/[^"]+/withdrawal/)"', page)[1]
    office.post(action)
    assert (Circular.objects.count(), Notice.objects.count()) == (0, 0)


def test_a_forbidden_demand_is_refused_beside_the_form_and_what_was_typed_stays(office):
    answer = office.post(NEW, {**typed(text="请于月底前报送贯彻落实情况。"), "step": "send"})
    page = text_of(answer)
    assert "文件不得要求报送贯彻落实情况" in page
    assert "请于月底前报送贯彻落实情况" in page
    assert Circular.objects.count() == 0


def test_a_doubtful_demand_is_warned_of_and_may_be_sent(office):
    page = text_of(office.post(NEW, {**typed(text="请立即反馈名单。"), "step": "weigh"}))
    assert "临时紧急要求影响基层正常工作" in page
    assert 'value="send"' in page


def test_nobody_is_led_elsewhere_in_an_offices_name(office):
    for code in ("410103", "JYJ", "HJ1"):
        office.post(NEW, {**typed(organization=code), "step": "send"})
    for link in ("https://example.org/", "//example.org", "javascript:alert(1)", "/\\example.org"):
        page = text_of(office.post(NEW, {**typed(link=link), "step": "send"}))
        assert "只能链接本系统的页面" in page, link
        assert Circular.objects.count() == 0, link


def test_recalled_it_says_when_and_why(cast, office):
    circular = sent(office)
    assert browser_of(cast.member).get(f"/circulars/{circular.pk}/").status_code == 404
    assert browser_of(cast.leader).post(f"/circulars/{circular.pk}/recall/", {"because": "x"}).status_code == 403
    assert office.get(f"/circulars/{uuid4()}/").status_code == 404
    assert office.post(f"/circulars/{uuid4()}/recall/", {"because": "x"}).status_code == 404
    assert circular.title not in office.get(f"{LIST}&state=recalled").text
    office.post(f"/circulars/{circular.pk}/recall/", {"because": "日期有误"})
    assert "撤回：日期有误" in text_of(browser_of(cast.secretary).get(f"/circulars/{circular.pk}/"))
    assert "已撤回" in text_of(office.get(LIST))


def test_the_list_shows_the_columns_one_chose_and_leads_to_its_workbook(office):
    sent(office)
    page = office.get(f"{LIST}&columns=number").content.decode()
    assert re.findall(r'<td class="[^"]*" data-label="([^"]+)">', page) == ["编号"]
    assert 'columns=number&amp;format=xlsx"' in page
