"""The briefing on an office or a branch, and the handover list."""

import html
import re
from datetime import date

import pypdfium2 as pdfium
import pytest
from django.core.cache import cache
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.core.models import AuditEntry
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.duties.actions.decisions import Decided, create_duties
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.waivers import explain_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.posts import replace_secretary
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Post
from taizhang.domain.records.actions.planning import plan_gathering
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from taizhang.domain.records.entries.entry import DecisionEntry
from taizhang.domain.records.planning import PlanEntry
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.modules.dues.rows import store_payment, store_remittance
from tests.support.factories import access, assignments, duties, inspections, orgs, registers
from tests.support.response_texts import read_text
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow
DISTRICT = "/organizations/410103/"
STREET = "/organizations/410103010/"
BRANCH = "/organizations/HJ1/"
APRIL = Period.parse("2018-M04")
LEDGER_STATES = {
    "已完成": "state=done",
    "待审核": "outcome=waiting",
    "未登记": "state=undone",
    "其中逾期": "state=overdue",
    "其中未开展": "state=impossible",
}


def read_page(client, address: str, query: str = "") -> str:
    """Return the text of a briefing, with a bar after each cell and a new line after each row or paragraph."""
    response = client.get(f"{address}briefing/{query}")
    assert response.status_code == 200
    article = re.sub(r">\s+<", "><", re.search(r"<article.*</article>", response.text, re.DOTALL)[0])
    return html.unescape(re.sub("<[^>]+>", "", re.sub("</(tr|p|h.)>", "\n", re.sub("</t[dh]>", "|", article))))


def read_row(text: str, name: str) -> dict[str, str]:
    """Return the cells of a row in the table of duties, by their headings."""
    heads, cells = (re.search(rf"^{start}\|.*", text, re.MULTILINE)[0].split("|") for start in ("制度任务", name))
    return dict(zip(heads, cells, strict=True))


def count_in_ledger(client, code: str, period: str, state: str) -> int:
    query = f"view=duties&organization={code}&period={period}&counted=month&{state}"
    return len(set(re.findall(r'href="/duties/([\w-]{36})/', client.get(f"/ledger/?{query}").text)))


def read_pdf_pages(client, address: str) -> list[str]:
    with pdfium.PdfDocument(client.get(address).content) as file:
        return ["".join(page.get_textpage().get_text_range().split()) for page in file]


def add_idle_units(cast, first: int, last: int) -> None:
    """Add units with two branches each, which have recorded nothing for April."""
    for number in range(first, last):
        unit = duties.stand(f"U{number:02}", Kind.UNIT, cast.district.placements.get())
        for letter in "ab":
            duties.people(duties.stand(f"U{number:02}{letter}", under=unit), 3, PostKind.SECRETARY)
    issue_duties(period=APRIL, on=APRIL.first, by=duties.actor())


def test_an_offices_briefing_agrees_with_the_ledger_and_keeps_its_own_reviews_apart(cast, signed_in):
    approved = gathering(cast, held_on=date(2018, 4, 16), title="四月活动")
    approve_records(submission_ids=[approved.submission_id], by=actor(cast.street_officer))
    gathering(cast, of=cast.second, by=cast.other_secretary, held_on=date(2018, 4, 17))
    gathering(cast)
    missed = Duty.objects.get(organization=cast.first, institution="L02", occurrence=str(APRIL))
    explain_duties(duty=missed, words="委员外出，未能召开", by=actor(cast.secretary))
    client = signed_in("street_officer")
    entries = AuditEntry.objects.count()
    text = read_page(client, STREET)
    for name, period in (("4月", "2018-M04"), ("5月", "2018-M05"), ("本年累计", "2018")):
        row = read_row(text, name)
        in_ledger = {head: count_in_ledger(client, "410103010", period, state) for head, state in LEDGER_STATES.items()}
        assert {head: int(row[head]) for head in LEDGER_STATES} == in_ledger
    year = read_row(text, "本年累计")
    assert (year["已完成"], year["待审核"], year["其中未开展"]) == ("1", "2", "1")
    behind = re.findall(r"^(\w+支部)\|(.+)\|(\d+)\|(4月\d+日)\|", text, re.MULTILINE)
    assert [row[0] for row in behind] == ["汇金社区第一支部", "汇金社区第二支部", "大学路商圈联合支部"]
    assert ["主题党日" in row[1] for row in behind] == [False, False, True]  # A record that waits is no arrear.
    assert f"共{year['其中逾期']}项逾期未登记" in text
    assert "党支部3个，党员16名" in text
    assert "待本级审核的活动记录2条，最早的于5月17日提交。\n" in text
    assert "教育局" not in text
    district = read_page(signed_in("leader"), DISTRICT)
    assert "没有待本级审核的活动记录。另有2条记录待下级党委审核。" in district
    assert f"五里堡街道{read_row(text, '5月')['完成率']}" in district
    word = read_text(client.get(f"{STREET}briefing.docx"))
    assert "待本级审核的活动记录2条" in word and "签字" not in word
    assert AuditEntry.objects.count() == entries

    earlier = read_page(client, STREET, "?on=2018-05-16")
    assert "截至2018年5月16日" in earlier and "没有待本级审核的活动记录" in earlier
    assert read_row(earlier, "本年累计")["已完成"] == "0"
    assert read_page(client, STREET, "?on=2018-09-01") == text


def test_in_january_the_arrears_of_last_year_are_shown_until_it_closes(cast, signed_in, settings):
    settings.TODAY = date(2019, 1, 8)
    text = read_page(signed_in("street_officer"), STREET)
    assert re.search(r"共(\d+)项逾期未登记（含上年仍可补登的\1项）", text) and "|2018年4月" in text
    settings.TODAY = date(2019, 4, 8)
    assert "|2018年4月" not in read_page(signed_in("street_officer"), STREET)


def test_a_crowded_district_stays_on_one_page_in_a_fixed_number_of_queries(cast, signed_in):
    client = signed_in("district_officer")

    def count_queries() -> int:
        read_page(client, DISTRICT)
        cache.clear()
        with CaptureQueriesContext(connection) as queries:
            read_page(client, DISTRICT)
        return len(queries)

    few = count_queries()
    add_idle_units(cast, 0, 40)
    gathering(cast)
    assert count_queries() == few
    text = read_page(client, DISTRICT)
    rows = re.findall(r"^(.+)（(\d+)个党组织逾期）\|.+\|(\d+)\|", text, re.MULTILINE)
    names = [name for name, _organizations, _count in rows]
    assert names == ["五里堡街道", "区教育局", *(f"U{number:02}" for number in range(len(names) - 2))]
    street = read_page(client, STREET)
    may = read_row(street, "5月")
    red_lights = re.search(r"红灯党组织(\d+)个", street)[1]
    assert f"个党组织逾期）|{may['完成率']}|{may['待审核']}|{red_lights}|" in text
    all_rows = re.findall(r"\|(\d+)\|4月\d+日\|", text)
    units, left_out = map(int, re.search(r"另有(\d+)个单位未列出，其中\d+个党组织共(\d+)项", text).groups())
    assert len(all_rows) + units == 42
    assert sum(map(int, all_rows)) + left_out == int(read_row(text, "本年累计")["其中逾期"])
    [page] = read_pdf_pages(client, f"{DISTRICT}briefing.pdf")
    assert f"另有{units}个单位未列出" in page


def test_a_branchs_briefing_has_its_open_work_but_no_applicant_and_no_members_amount(cast, signed_in, demo_day):
    decisions = (DecisionEntry(text="修缮党员活动室。", due_on=date(2018, 6, 30)), DecisionEntry(text="坚持每周学习"))
    record = gathering(cast, decisions=decisions)
    store_payment(cast.member.person, date(2018, 4, 1), date(2018, 4, 20), 77)
    store_payment(cast.recorder.person, date(2018, 4, 1), date(2018, 4, 20), 53)
    store_remittance(cast.first, cast.street)
    registers.entry(registers.register("joining-the-party"), cast.first, date(2018, 5, 2), name="林晓")
    values = {"name": "转1号", "member": str(cast.member.person_id), "to": "汇金二支部", "branch": "HJ2"}
    letter = registers.entry(registers.register("transfers"), cast.first, date(2018, 5, 2), **values)
    registers.step_taken(letter, "letter", date(2018, 5, 2))
    inspections.finding(inspections.visited(cast.first))
    client = signed_in("secretary")
    text = read_page(client, BRANCH)
    for expected in (
        "书记：周建华；组织委员：",
        "共9名：",
        "本年登记活动1次（其中已审核通过0次），到会率100",
        "本年实际收到130.00元，上缴100.00元，结存30.00元，其中待上缴30.00元。已交出的款项中，100.00元尚待对方确认。",
        "发展党员：在办1人（申请入党1人）",
        f"本支部经办、尚未办结的1人（{cast.member.person.name}）",
        "已提交、待审核的记录1条：",
        "议定事项1项：修缮党员活动室（限6月30日）。",
        "未销号问题1个：党员大会缺少表决记录（限7月",
    ):
        assert expected in text
    assert [word for word in ("林晓", "77", "53", "完成率") if word in text] == []
    receiving = read_page(signed_in("other_secretary"), "/organizations/HJ2/")
    assert f"其他支部转来、尚未办结的1人（{cast.member.person.name}）" in receiving
    assert "发展党员：生成人无权查看" in read_page(signed_in("recorder"), BRANCH)
    assert "发展党员：无。" in read_page(client, BRANCH, "?on=2018-05-01")
    approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer))
    assert "议定事项1项：修缮党员活动室" in read_page(client, BRANCH)


def test_the_handover_list_has_every_kind_of_open_work_and_names_both_secretaries(cast, signed_in, demo_day):
    record = gathering(cast, title="五月学习")
    send_back_record(submission_id=record.submission_id, because="请补充讨论情况", by=actor(cast.street_officer))
    decided = Decided(uuid7(), cast.first.pk, "落实专家建议", None, date(2018, 5, 2), date(2018, 6, 29))
    create_duties(decisions=[decided], by=actor(cast.street_officer))
    assignments.assignment(cast.street, cast.first)
    entry = PlanEntry(institutions=("L05",), day=date(2018, 6, 5), theme="安全生产")
    plan_gathering(organization=cast.first, entry=entry, by=actor(cast.secretary))
    successor = Post.objects.get(organization=cast.first, kind=PostKind.ORGANIZATION).person
    replace_secretary(person=successor, organization=cast.first, starts_on=date(2018, 5, 10), by=duties.actor())
    inspections.visit(cast.first)
    [page] = read_pdf_pages(signed_in("street_officer"), f"{BRANCH}handover.pdf")
    for expected in (
        "查看党员大会记录",
        "待完成的制度任务：",
        "议定事项1项：落实专家建议（限6月29日）。",
        "上级交办1项：走访慰问老党员",
        "退回待修改的记录1条：五月学习",
        "已通知、尚未登记的活动1次：6月5日主题党日“安全生产”。",
        f"书记兼组织委员：{successor.name}",
        "移交人：周建华签字",
        f"接交人：{successor.name}签字",
    ):
        assert expected in page


def test_terms_findings_and_probations_are_stated_when_they_fall_due(cast, signed_in, settings):
    for branch, elected_on in ((cast.first, date(2015, 4, 1)), (cast.second, date(2015, 10, 1))):
        type(branch).objects.filter(pk=branch.pk).update(elected_on=elected_on)
    for joined_on in (date(2017, 8, 10), date(2017, 8, 30), date(2018, 1, 5)):
        orgs.person(cast.first, standing="probationary", joined_on=joined_on)
    inspections.finding(inspections.visited(cast.first))
    settings.TODAY = date(2018, 8, 10)
    text = read_page(signed_in("leader"), STREET)
    assert "超期未整改1个，涉及汇金社区第一支部（1个）" in text
    assert "另有3个党组织未登记上次换届日期" in text
    assert "入党已满一年的1名（含延长预备期的），30天内满一年的1名。" in text
    assert "任期已满未换届的1个（汇金社区第一支部），6个月内届满的1个（汇金社区第二支部）" in text
    assert "上次换届2015年4月1日，任期至2018年4月1日，已逾期。" in read_page(signed_in("secretary"), BRANCH)


def test_the_handover_list_of_a_large_and_busy_branch_runs_on_rather_than_omit_open_work(cast, signed_in):
    duties.people(cast.first.placements.get(), 71)
    texts = (f"第{n}件：" + "走访困难群众，" * 20 for n in range(15))
    decisions = tuple(DecisionEntry(text=text, due_on=date(2018, 6, 30)) for text in texts)
    gathering(cast, decisions=decisions)
    officer = signed_in("street_officer")
    assert f"{BRANCH}handover.docx" in officer.get(f"{BRANCH}secretary/").text
    first, last = read_pdf_pages(officer, f"{BRANCH}handover.pdf")
    assert first.startswith("汇金社区第一支部交接清单") and last.count("签字：") == 3
    assert "移交人：周建华签字" in last and "接交人：＿" in last and "印章" in last
    assert "共80名，名单见党员名册" in first
    assert "议定事项15项" in first and "第14件" in first + last and "未列出" not in first + last
    [page] = read_pdf_pages(officer, f"{BRANCH}briefing.pdf")
    assert page.count("件：走访") + int(re.search(r"另有(\d+)项未列出", page)[1]) == 15
    assert "handover" not in officer.get(f"{STREET}secretary/").text
    assert "只有党支部才有交接清单" in officer.get(f"{STREET}handover.pdf").text


def test_home_pages_and_the_organisations_page_lead_to_it_unless_the_role_is_for_a_committee_alone(cast, signed_in):
    for part, address in (("secretary", BRANCH), ("street_officer", STREET), ("leader", DISTRICT)):
        client = signed_in(part)
        for start in ("/", address, f"{address}printouts/"):
            assert f'href="{address}briefing/"' in client.get(start).text, (part, start)
    account = access.account(orgs.person(cast.unit_branch))
    access.grant(account, Role.OFFICE, cast.street, Reach.OWN)
    confined = browser_of(account)
    assert [start for start in ("/", STREET, "/overview/") if "briefing" in confined.get(start).text] == []
    assert confined.get(f"{STREET}briefing/").status_code == 404
