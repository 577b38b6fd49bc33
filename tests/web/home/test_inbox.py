"""One list holds what waits for a person, today first, each thing with its act; the badge counts it."""

import re
from datetime import date
from html import unescape

import pytest
from django.core.cache import caches
from lxml.html import fromstring

from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.cases.models import Reading
from taizhang.domain.forms.models import Answer
from taizhang.domain.inspections.models import Rectification
from taizhang.domain.notices.actions.circulars import recall_circular
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.drafts import save_draft
from taizhang.domain.records.actions.planning import plan_gathering
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from taizhang.domain.records.entries.entry import DecisionEntry
from taizhang.domain.records.planning import PlanEntry
from taizhang.kernel.ids import uuid7
from taizhang.web.additions import ToDo
from taizhang.web.home.inbox import show_prompt_work, sort_by_day
from tests.support.factories import burden, cases, inspections, notices
from tests.support.scenarios.district import MOMENT, actor, browser_of, gathering
from tests.web.cast import hold

pytestmark = pytest.mark.slow
LINE = re.compile(
    r'class="tz-item-title"[^>]*>(.*?)</a>.*?<a class="tz-button[^>]*?href="([^"]+)"[^>]*>(.*?)</a>', re.S
)
BADGE = re.compile(r'class="tz-bell-count"( data-badge="[^"]+")?>(\d*)<')


def read_lines(client, address: str = "/inbox/", *, folded: bool = False) -> list[tuple[str, str, str]]:
    """Each line with the address and the word of its button; with `folded`, also the later work."""
    listed = client.get(address).text.partition('tz-to-do">')[2].split("</ul>")[0]
    lines = [(what, unescape(url), act) for what, url, act in LINE.findall(listed)]
    return lines + read_lines(client, "/inbox/?view=later") if folded else lines


def read_badge(client, address: str) -> int | None:
    """The number in the bar; None if the browser is to fetch it."""
    is_fetched, count = BADGE.search(client.get(address).text).groups()
    return None if is_fetched else int(count or 0)


def send_circular(cast, title: str, to):
    circular = notices.circular(cast.street, title=title)
    about = notices.About("circular", circular.pk, title)
    link = f"/circulars/{circular.pk}/"
    by = actor(cast.street_officer)
    notices.notice(to.person, Kind.CIRCULAR, about=about, link=link, values={"issuer": "街道"}, by=by)
    return circular


def test_today_comes_first_then_what_holds_somebody_up_then_the_rest_by_day():
    def line(what: str, day: int | None = None, urgent: bool = False) -> ToDo:
        return ToDo(what, "", "/", "flag", due_on=date(2018, 5, day) if day else None, urgent=urgent)

    ordered = [line("today", 18), line("urgent", urgent=True), line("long late", 1), line("late", 17)]
    ordered += [line("later", 30), line("undated"), line("also undated")]
    shuffled = [ordered[place] for place in (5, 4, 2, 6, 3, 1, 0)]
    assert sort_by_day(shuffled, date(2018, 5, 18)) == ordered


def test_the_badge_counts_the_list_and_never_shows_an_old_number(signed_in, cast):
    secretary = signed_in("secretary")
    other_page = "/ledger/"
    assert read_badge(secretary, other_page) is None
    count = len(read_lines(secretary))
    assert read_badge(secretary, other_page) == read_badge(secretary, "/") == count > 0

    def fetch() -> int:
        assert read_badge(secretary, other_page) is None
        fetched = int(secretary.get("/inbox/?badge").text)
        assert read_badge(secretary, other_page) == fetched == len(read_lines(secretary))
        return fetched

    send_circular(cast, "六月提示", cast.secretary)
    assert fetch() == count  # It only informs.
    notices.notice(cast.secretary.person, Kind.SIGN_IN_CHANGED, values={"name": "赵敏"})
    assert fetch() == count + 1
    secretary.post("/notices/reading/")  # no action
    assert fetch() == count
    gathering(cast, "L05")
    assert fetch() == count - 1


def test_the_badge_is_known_to_every_process_but_not_to_the_next_user(signed_in):
    secretary = signed_in("secretary")
    count = len(read_lines(secretary))
    caches["counts"].clear()
    assert read_badge(secretary, "/ledger/") == count
    colleague = signed_in("other_secretary")
    for value in (secretary.cookies["todo"].value, "3", "<b>-"):
        colleague.cookies["todo"] = value
        assert read_badge(colleague, "/ledger/") is None


@pytest.mark.parametrize(("held_on", "added"), [("2018-05-16", 0), ("", 0), ("2017-05-16", 1)])
def test_a_draft_stands_for_the_duty_of_its_day(signed_in, cast, held_on, added):
    secretary = signed_in("secretary")
    before = len(read_lines(secretary))
    key = uuid7()
    body = {"institutions": ["L05"], "held_on": [held_on]}
    save_draft(id=key, organization=cast.first, person=cast.secretary.person, body=body, at=MOMENT)
    assert len(read_lines(secretary)) == before + added
    assert f"draft={key}" in secretary.get("/").text


def test_nothing_stands_twice(signed_in, cast):
    secretary = signed_in("secretary")
    before = len(read_lines(secretary))
    entry = PlanEntry(institutions=("L05",), day=date(2018, 5, 18), theme="重温入党誓词")
    plan = plan_gathering(organization=cast.first, entry=entry, by=actor(cast.secretary))
    save_draft(id=plan.reserved_id, organization=cast.first, person=cast.secretary.person, body={}, at=MOMENT)
    record = gathering(cast, "L02")
    send_back_record(submission_id=record.submission_id, because="补议题", by=actor(cast.street_officer))
    lines = read_lines(secretary, "/")
    assert [what for what, _url, _act in lines[:2]] == ["主题党日：重温入党誓词", "5月支委会"]
    assert len(read_lines(secretary)) == before  # each stands for its duty, and the plan for its draft too
    gathering(cast, "L14")
    assert signed_in("street_officer").get("/").text.count(">审核：1条组织生活记录<") == 1


def test_a_form_and_a_record_to_read_wait_until_they_are_done(signed_in, cast):
    asked = burden.sending(burden.collection_form(owner=cast.district)).answers.get(organization=cast.first)
    drawn = gathering(cast, of=cast.second, by=cast.other_secretary, held_on=date(2018, 4, 18))
    approve_records(submission_ids=[drawn.submission_id], by=actor(cast.street_officer))
    sample = cases.sample()
    Reading.objects.all().delete()
    Reading.objects.create(draw=sample.draw, sample=sample, person=cast.secretary.person, assigned_at=MOMENT)
    secretary = signed_in("secretary")
    news = "/inbox/?view=messages"
    assert ("困难党员摸底表", f"/forms/answers/{asked.pk}/", "填报") in read_lines(secretary, folded=True)
    assert "待我评阅的记录" in secretary.get(news).text
    assert "待我评阅的记录" not in signed_in("other_secretary").get(news).text
    Answer.objects.filter(pk=asked.pk).update(submitted_at=MOMENT)
    Reading.objects.update(declined_at=MOMENT)
    assert "困难党员摸底表" not in [what for what, _url, _act in read_lines(secretary, folded=True)]
    assert "待我评阅的记录" not in secretary.get(news).text


def test_a_secretary_finds_every_kind_in_one_list_and_another_secretary_none(
    signed_in, cast, django_assert_max_num_queries
):
    decided = gathering(cast, "L01", decisions=(DecisionEntry(text="修缮活动室", due_on=date(2018, 6, 15)),))
    approve_records(submission_ids=[decided.submission_id], by=actor(cast.street_officer))
    returned = gathering(cast, "L05")
    send_back_record(submission_id=returned.submission_id, because="补议题", by=actor(cast.street_officer))
    finding = inspections.finding(inspections.visited(cast.first))
    Rectification.objects.filter(finding=finding).update(due_on=date(2018, 5, 17))
    send_circular(cast, "六月提示", cast.secretary)
    recalled = send_circular(cast, "已收回的", cast.secretary)
    recall_circular(circular=recalled, because="日期有误", by=actor(cast.street_officer))
    secretary = signed_in("secretary")

    lines = read_lines(secretary, folded=True)
    kinds = [("5月主题党日", "修改"), ("党员大会缺少表决记录", "整改"), ("修缮活动室", "标记完成")]
    assert [(what, act) for what, _url, act in lines if (what, act) in kinds] == kinds
    with django_assert_max_num_queries(10):
        page = secretary.get("/inbox/").text
    assert "六月提示" not in page
    messages = secretary.get("/inbox/?view=messages").text
    assert "六月提示" in messages and "已收回的" not in messages
    other = signed_in("other_secretary")
    for tab in ("/inbox/", "/inbox/?view=later", "/inbox/?view=others", "/inbox/?view=messages"):
        assert not re.search("党员大会缺少|补议题|修缮活动室", other.get(tab).text), tab


def test_two_posts_share_one_inbox_and_a_case_waits_only_for_its_office(signed_in, cast):
    gathering(cast, "L05", of=cast.second, by=cast.other_secretary)
    gathering(cast, "L05")  # Nobody is asked to review their own record.
    case = cases.case(cast.member.person, at=MOMENT)
    assert "材料重复报送" not in signed_in("secretary").get("/inbox/").text
    for place in {Placement.objects.get(organization=case.office), cast.street.placements.get()}:
        hold(cast.secretary, Role.OFFICE, place, Reach.SUBTREE)
    send_circular(cast, "六月提示", cast.secretary)
    browser = browser_of(cast.secretary)
    titles = [link.text for link in fromstring(browser.get("/inbox/").text).find_class("tz-item-title")]
    assert len([title for title in titles if title.startswith("审核：")]) == 1
    assert titles.count(f"答复：{case.subject}") == 1
    assert browser.get("/inbox/?view=messages").text.count("六月提示") == 1


def test_an_office_sees_one_prompt_line_of_each_subject_on_its_home_page():
    lines = [ToDo(str(number), "", "", "list") for number in range(8)]
    lines += [ToDo(what, "", "", icon, is_prompt=True) for what, icon in ("aa", "ba", "cc")]
    assert "".join(line.what for line in show_prompt_work(lines)) == "0123ac4567b"
