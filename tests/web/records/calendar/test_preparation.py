"""A gathering is prepared from suggestions, gets its papers, and is recorded from its agenda."""

import re
from datetime import date, timedelta
from html import unescape

import pypdfium2 as pdfium
import pytest

from taizhang.domain.duties.actions.decisions import Decided, from_decisions
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.orgs.actions.people import PersonEntry, register_people
from taizhang.domain.orgs.models import Membership
from taizhang.domain.records.actions.reviews import send_back_record
from taizhang.domain.records.entries.entry import Headcount
from taizhang.domain.records.entries.plan import find_stored_remarks
from taizhang.domain.records.models import Activity, GatheringPlan
from taizhang.domain.records.month_themes import ThemeEntry
from taizhang.domain.records.rolls.attendance import RecordRequirements
from taizhang.domain.registers.actions.entries.entries import EntryInput
from taizhang.domain.registers.actions.steps.takeover import EntryHistory, insert_histories
from taizhang.domain.reports.actions.month_themes import set_month_theme, withdraw_month_theme
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.support.factories.orgs import FOUNDED, SEED, person
from tests.support.factories.records import gathering_plan
from tests.support.scenarios.district import actor, gathering
from tests.web.procedures.admission_helpers import publish
from tests.web.records.calendar.helpers import read, store_theme

pytestmark = pytest.mark.slow
NEW = "/calendar/plans/new/?organization=HJ1"
SUGGESTIONS = "/calendar/plans/suggestions/?organization=HJ1"
UNNAMED = "未列出过政治生日的党员"
TYPED = {"institutions": ["L05"], "day": "2018-05-25", "place": "社区二楼"}


def list_boxes(page: str, name: str = "suggested_items", state: str = "") -> list[str]:
    return [unescape(text) for text in re.findall(f'name="{name}" value="([^"]+)"{state}', page)]


def read_pages(client, plan: GatheringPlan) -> list[str]:
    pdf = pdfium.PdfDocument(client.get(f"/calendar/plans/{plan.pk}/papers.pdf").content)
    return ["".join(page.get_textpage().get_text_range().split()) for page in pdf]


def add_applicant(register, organization, name: str, last_step: str, on: date, member=None) -> None:
    """Enter a case whose steps were taken up to `last_step`."""
    codes = list(register.definition.steps)
    entry = EntryInput(organization, {"name": name}, person=member)
    history = EntryHistory(entry, {last_step: on}, before_start=frozenset(codes[: codes.index(last_step)]))
    insert_histories(register=register, entries=[history], by=SEED)


def test_the_form_suggests_the_offices_items_and_the_branchs_own_business(signed_in, cast):
    store_theme(cast.district, "牢记使命", "学习党章")
    store_theme(cast.street, "", "学习党章", "学习街道要点")
    store_theme(cast.district, "迎七一", "重温誓词", month="2018-M06")
    store_theme(cast.unit, "别的单位", "别的内容")
    person(cast.first, name="钱五月", joined_on=date(2001, 5, 9))
    for name, day in (("孙期满", 25), ("孙未满", 26)):
        person(cast.first, name=name, standing="probationary", joined_on=date(2017, 5, day))
    register = publish()
    voted = person(cast.first, name="孙已议", standing="probationary", joined_on=date(2017, 4, 1))
    add_applicant(register, cast.first, "孙已议", "confirmed", date(2018, 4, 20), voted)
    for organization, name, step in (
        (cast.first, "周待议", "form_filled"),
        (cast.first, "周申请", "applied"),
        (cast.second, "周别处", "form_filled"),
    ):
        add_applicant(register, organization, name, step, date(2018, 4, 20))
    decided = [
        Decided(uuid7(), organization.pk, text, None, date(2018, 5, 1), date(2018, 5, 30))
        for organization, text in ((cast.first, "慰问李大爷"), (cast.second, "别处的事"))
    ]
    from_decisions(decisions=decided, by=SEED)

    secretary = signed_in("secretary")
    page = read(secretary, NEW + "&day=2018-05-25")
    own = ["集体过政治生日", "讨论孙期满同志转正", "讨论接收预备党员", "通报落实情况：慰问李大爷"]
    assert list_boxes(page, "suggested_themes") == ["牢记使命"]
    assert list_boxes(page) == ["学习党章", "学习街道要点", *own, "党员大会", "党课"]
    assert not list_boxes(page, state=" checked")
    assert "钱五月" in page and "1名发展对象待表决" in page and "周待议" not in page
    usual = page.partition("其他活动类型")[0]
    assert list_boxes(usual, "institutions") == ["L05", "L04", "L02", "L03", "L01"]

    committee = secretary.post(SUGGESTIONS, {**TYPED, "institutions": ["L02"]}).text
    assert list_boxes(committee) == ["学习党章", "学习街道要点", own[-1]]
    june = secretary.post(SUGGESTIONS, {**TYPED, "day": "2018-06-16", "suggested_items": ["学习党章"]}).text
    assert {"重温誓词", "讨论孙未满同志转正"} <= set(list_boxes(june)) and "学习街道要点" not in june
    assert list_boxes(june, state=" checked") == ["学习党章"]

    ticked = {"suggested_themes": ["牢记使命"], "suggested_items": ["学习党章", *own], "agenda": "研究王某的问题"}
    sent = {**TYPED, **ticked, "id": uuid7()}
    assert [secretary.post(NEW, sent).status_code for _click in range(2)] == [303, 303]
    plan = GatheringPlan.objects.get()
    assert (plan.theme, plan.agenda) == ("牢记使命", ["学习党章", *own, "研究王某的问题"])
    assert plan.institutions == ["L05", "L11", "L01"]
    notice = re.search(r'id="notice"[^>]*>([^<]*)', read(secretary, f"/calendar/plans/{plan.pk}/"))[1]
    assert re.search("主题：牢记使命\n议程：\n[^\n]*学习党章\n另有5项议程。\n[^\n]*/me/$", notice)
    assert "孙期满" not in read(signed_in("member"), "/me/")


def test_a_theme_that_the_office_changed_is_offered_and_changes_no_plan_by_itself(signed_in, cast):
    plan = gathering_plan(cast.first, day=date(2018, 5, 25), theme="旧主题", agenda=("学习党章", "自己的事"))
    secretary = signed_in("secretary")
    address = f"/calendar/plans/{plan.pk}/"
    store_theme(cast.street, "新主题", "学习党章", "新内容", at=plan.changed_at - timedelta(hours=1))
    assert "新主题" not in read(secretary, address)
    store_theme(cast.street, "新主题", "学习党章", "新内容", at=plan.changed_at + timedelta(hours=1))
    page = read(secretary, address)
    assert "新主题；学习党章；新内容" in page and "主题：旧主题" in page
    form = read(secretary, address + "change/")
    assert "新内容" in list_boxes(form) and "学习党章" not in list_boxes(form)

    kept = {**TYPED, "id": plan.pk, "theme": "旧主题", "agenda": "学习党章\n自己的事"}
    secretary.post(address + "change/", {**kept, "suggested_themes": ["新主题"], "suggested_items": ["新内容"]})
    plan.refresh_from_db()
    assert (plan.theme, plan.agenda) == ("新主题", ["学习党章", "自己的事", "新内容"])
    assert "本次安排未变" not in read(secretary, address)


def test_a_duty_offers_preparing_until_it_has_a_plan_and_again_when_that_is_cancelled(signed_in, cast):
    duties = {(duty.institution, duty.occurrence): duty for duty in Duty.objects.filter(organization=cast.first)}
    may, april, dues = (duties[key] for key in (("L05", "2018-M05"), ("L05", "2018-M04"), ("L14", "2018-M05")))
    secretary = signed_in("secretary")
    offered = re.findall(r"plans/new/[^\"]*duty=([\w-]+)", read(secretary, "/inbox/"))
    assert [str(duty.pk) in offered for duty in (may, april, dues)] == [True, False, False]
    assert "plans/new/" in read(secretary, f"/duties/{may.pk}/")
    assert "plans/new/" not in read(signed_in("leader"), f"/duties/{may.pk}/")

    plan = gathering_plan(cast.first, day=date(2018, 5, 25), theme="取消的主题")
    assert secretary.get(f"{NEW}&duty={may.pk}").url == f"/calendar/plans/{plan.pk}/"
    secretary.post(f"/calendar/plans/{plan.pk}/cancellation/")
    assert 'value="2018-05-18"' in read(secretary, f"{NEW}&duty={may.pk}")
    assert plan.theme not in secretary.get(f"/records/new/?organization=HJ1&plan={plan.pk}", follow=True).text


def test_a_branch_of_thirty_signs_on_the_back_of_the_agenda_with_a_member_who_joined_meanwhile(signed_in, cast):
    theme = "学习新宪法，争做守法护法模范；不忘初心，牢记使命，建设美丽社区"
    plan = gathering_plan(cast.first, day=date(2018, 5, 25), agenda=("学习党章", "讨论转正"), theme=theme)
    committee = gathering_plan(cast.first, "L02")
    missing = 29 - Membership.objects.filter(organization=cast.first).count()
    names = [f"欧阳{first}{last}" for first in "春夏秋冬东" for last in "梅兰竹菊松"][:missing]
    register_people(entries=[PersonEntry(name, cast.first, starts_on=FOUNDED) for name in names], by=SEED)
    person(cast.first, name="赵新来", starts_on=date(2018, 5, 18))
    secretary = signed_in("secretary")
    front, back = read_pages(secretary, plan)
    assert "主题党日议程" in front and "讨论转正" in front
    assert "主题党日签到表" in back and all(name in back for name in (*names, "赵新来"))
    (sheet,) = read_pages(secretary, committee)
    assert cast.secretary.person.name in sheet and "赵新来" not in sheet
    assert f"地点：{plan.place}" in back and "应到30人，实到" in back
    # The branch grows to 39 members, to 45 and to 81.
    for surnames, pages, has_theme in (("王李张", 2, True), ("孙钱", 2, False), ("刘陈杨黄赵吴周徐马朱胡郭", 3, True)):
        more = [PersonEntry(first + last, cast.first, starts_on=FOUNDED) for first in surnames for last in "梅兰竹"]
        register_people(entries=more, by=SEED)
        printed = read_pages(secretary, plan)
        assert (len(printed), theme in printed[1]) == (pages, has_theme)
    assert secretary.get(f"/calendar/plans/{plan.pk}/papers.docx").content.startswith(b"PK")
    assert "赵新来" in secretary.get(f"/records/new/?organization=HJ1&plan={plan.pk}", follow=True).text


def test_a_record_takes_neither_theme_nor_further_kinds_from_the_plan_and_questions_an_early_day(signed_in, cast):
    agenda = ("学习党课讲稿", "集体过政治生日")
    plan = gathering_plan(cast.first, "L05", "L04", "L11", day=date(2018, 5, 25), agenda=agenda, theme="牢记使命")
    secretary = signed_in("secretary")
    form = secretary.get(f"/records/new/?organization=HJ1&plan={plan.pk}", follow=True).text
    assert re.search('name="held_on" value="2018-05-18"', form) and re.search('name="topics"[^>]*></textarea>', form)
    assert list_boxes(form, "institutions", "[^>]* checked") == ["L05"] and 'value="牢记使命"' not in form
    assert re.findall('data-title="(.*?)" data-topic="(.*?)" data-kind="(.*?)"', form) == [
        ("牢记使命", "", ""),
        ("", agenda[0], ""),
        ("", agenda[1], "L11"),
        ("", "", "L05"),
        ("", "", "L04"),
    ]
    sent = {"id": plan.reserved_id, "organization": "HJ1", "plan": plan.pk, "institutions": "L05"}
    assert "安排在2018年5月25日" in secretary.post("/records/preview/", {**sent, "held_on": "2018-05-18"}).text

    secretary.post("/records/new/?organization=HJ1", {**sent, "held_on": "2018-05-18", "planned": "another"})
    assert "已登记：5月18日开展主题党日。" in read(secretary, f"/calendar/plans/{plan.pk}/")
    send_back_record(
        submission_id=Activity.objects.get().submission_id, because="未到日期", by=actor(cast.street_officer)
    )
    assert "5月18日的主题党日记录已被退回" in read(secretary, f"/calendar/plans/{plan.pk}/")


def test_the_birthday_of_an_absent_member_is_not_suggested_and_is_questioned(signed_in, cast):
    away = person(cast.first, name="钱五月", joined_on=date(2001, 5, 9))
    secretary = signed_in("secretary")
    sent = {"id": uuid7(), "organization": "HJ1", "institutions": ["L05", "L11"], "held_on": "2018-05-18"}
    sent |= {"absent": away.pk, f"why-{away.pk}": "leave", "topics": "学习党章"}
    assert secretary.post("/records/preview/", sent).text.count(UNNAMED) == 1
    sent |= {"listed": "L11", "named-L11": away.pk}
    question = "钱五月未到会，却列为过政治生日的党员"
    assert f'data-weight="warning">{question}' in secretary.post("/records/preview/", sent).text
    assert question not in secretary.post("/records/preview/", {**sent, "absent": []}).text
    secretary.post("/records/new/?organization=HJ1", sent)
    record = Activity.objects.get()
    remarks = find_stored_remarks(record, RecordRequirements.of(find_pack(record.held_on), record.institutions))
    assert [remark.values["names"] for remark in remarks] == [["钱五月"]]


def test_the_reviewer_is_told_of_a_birthday_that_names_nobody_unless_the_record_has_only_numbers(signed_in, cast):
    officer = signed_in("street_officer")
    for day, headcount, is_told in ((16, None, True), (17, Headcount(expected=9, attended=8), False)):
        record = gathering(cast, "L05", "L11", held_on=date(2018, 5, day), headcount=headcount)
        assert (UNNAMED in read(officer, f"/reviews/{record.submission_id}/")) == is_told


def test_ticks_that_do_not_fit_a_new_day_are_dropped_and_never_saved(signed_in, cast):
    store_theme(cast.district, "牢记使命", "学习党章")
    store_theme(cast.district, "迎七一", "学习党章", "重温誓词", month="2018-M06")
    secretary = signed_in("secretary")
    (june,) = list_boxes(read(secretary, NEW + "&day=2018-06-16"), "suggested_for")
    ticked = {"suggested_themes": ["迎七一"], "suggested_items": ["学习党章", "重温誓词"]}
    sent = {**TYPED, **ticked, "id": uuid7(), "suggested_for": june}
    for half_typed in ("", "2018-05-02"):
        page = secretary.post(SUGGESTIONS, {**sent, "day": half_typed}).text
        assert list_boxes(page, state="[^>]* checked") == ticked["suggested_items"]
        assert list_boxes(page, "suggested_for") == [june]
    for address in (SUGGESTIONS, NEW):
        page = secretary.post(address, sent).text
        assert list_boxes(page, "suggested_themes") == ["牢记使命"] and "已取消勾选：迎七一；重温誓词" in page
        assert list_boxes(page, state="[^>]* checked") == ["学习党章"]
    assert not GatheringPlan.objects.exists()

    # What an office has replaced while the page was open is still the user's choice.
    secretary.post(NEW, {**sent, "suggested_for": list_boxes(page, "suggested_for"), "suggested_themes": ["旧主题"]})
    assert GatheringPlan.objects.get().theme == "旧主题"


def test_the_notice_quotes_items_that_an_office_has_replaced_or_set_for_another_month(signed_in, cast):
    by = actor(cast.street_officer)
    for item in ("学习旧办法", "学习新办法"):
        entry = ThemeEntry(items=(item,))
        theme = set_month_theme(office=cast.street, month=Period.parse("2018-M05"), entry=entry, by=by)
    withdraw_month_theme(theme=theme, by=by)
    store_theme(cast.unit, "", "别处的内容")
    plan = gathering_plan(cast.first, day=date(2018, 6, 5), agenda=("学习旧办法", "学习新办法", "别处的内容"))
    page = read(signed_in("secretary"), f"/calendar/plans/{plan.pk}/")
    assert re.search("学习旧办法\n[^\n]*学习新办法\n另有1项议程", page)
