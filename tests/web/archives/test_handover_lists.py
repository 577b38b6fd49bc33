"""The handover list misses no work of the to-do list, agrees with the self-report, and follows changes of the tree."""

import re
from datetime import date
from io import BytesIO

import pytest
from docx import Document
from pypdfium2 import PdfDocument

from taizhang.domain.procedures.branch_changes.actions import NewBranch, make_branch_change
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.registers.actions.steps.steps import take_step, undo_step
from taizhang.domain.reports.typesetting.book import Text
from taizhang.domain.reports.typesetting.formats import typeset_leaflet
from taizhang.domain.reports.typesetting.leaflet import Leaflet
from taizhang.web.additions import handover_list, home_page
from taizhang.web.ui.discovery import load_extensions
from tests.modules.dues.rows import store_payment
from tests.support.factories import burden, inspections, orgs, registers
from tests.support.factories.modules import elections, surveys
from tests.support.factories.orgs import DAY, SEED
from tests.support.response_texts import read_text
from tests.support.scenarios.district import actor, browser_of, district, gathering
from tests.web.cached_counts_helpers import caching as caching

pytestmark = pytest.mark.slow
BRANCH = "/organizations/HJ1/"
# The sources of the to-do list that need no source of the same name in `handover_list`, by the reason.
LEFT_OUT = {
    "The briefing reads this work itself": "returned, plans, findings, decisions, assignments, registers, dues",
    "The work is the user's own": "review votes, appraisal votes, election votes, scrutinized votes, readings, "
    "messages, drafts, own register drafts, assigned, own surveys, held surveys, short answers, help",
    "The work is an office's": "year end, reviews, assessments, conclusions, visit findings, tours, reports, "
    "outdated results, stored faults, lost changes, matches, committees, returned register drafts",
    "The lines only inform": "shortcuts, register shortcuts, inspections, birthdays, courses",
}


def read_paper(client, address: str) -> str:
    response = client.get(address)
    assert response.status_code == 200
    return re.sub("<[^>]+>", "", read_text(response))


def test_each_source_of_the_to_do_list_is_handed_over_or_has_a_reason_not_to_be():
    load_extensions()
    left_out = {name for names in LEFT_OUT.values() for name in names.split(", ")}
    sources = {name for name in home_page.sources if not name.startswith("decisions: ")}
    assert sources - left_out == handover_list.sources.keys()


def test_every_reader_gets_the_branchs_errands_but_no_unannounced_visit(cast, signed_in):
    sending = burden.sending(burden.collection_form(owner=cast.district), due_on=date(2018, 6, 29))
    survey = surveys.opened(cast.first)
    elections.meeting(cast.first, by=actor(cast.secretary))
    inspections.visit(cast.first, round=inspections.round(kind="unannounced"), purpose="暗查值守")
    for part in ("secretary", "district_officer", "leader"):
        text = read_paper(signed_in(part), f"{BRANCH}handover.docx")
        errands = re.search("其他待办.*?。", text)[0]
        assert f"{sending.form.title}（限6月29日）" in errands and survey.ballot.title in errands, part
        assert "换届选举（" in errands and "暗查" not in text, part
    assert "其他待办" not in read_paper(signed_in("other_secretary"), "/organizations/HJ2/handover.docx?on=2018-05-01")


def test_steps_in_registers_are_named_and_an_applicant_only_by_number(cast, signed_in, demo_day):
    talk = {"name": "落实送学联系人", "secretary": "周建华", "talked_on": date(2018, 5, 2), "due_on": date(2018, 6, 20)}
    registers.entry(registers.register("secretary-talks"), cast.first, date(2018, 5, 2), **talk)
    admissions = registers.register("joining-the-party")
    applicant = registers.entry(admissions, cast.first, date(2018, 5, 2), name="林晓", born_on="1995-03-04")
    registers.step_taken(applicant, next(iter(admissions.definition.steps)))
    text = read_paper(signed_in("secretary"), f"{BRANCH}handover.docx")
    assert "书记面对面谈党建“落实送学联系人”（" in text and applicant.reference.zh in text and "林晓" not in text
    assert applicant.reference.zh not in read_paper(signed_in("recorder"), f"{BRANCH}handover.docx")


def test_a_request_is_handed_over_until_its_change_is_made(cast, signed_in, demo_day):
    values = {"branch": "HJ1", "change": "merger", "into": cast.second.code, "reason": "便于就近活动。"}
    entry = registers.entry(registers.register("branch-changes"), cast.first, **values)
    client = signed_in("secretary")
    for step, task in (("requested", "研究批复"), ("approved", "办理变更"), ("withdrawn", None)):
        take_step(entry=entry, step=step, on=DAY, by=SEED)
        text = read_paper(client, f"{BRANCH}handover.docx")
        awaited = re.findall("待上级办理的事项1项：组织设置和班子调整“汇金一支部 · 合并党支部”（待(.*?)）", text)
        assert awaited == ([task] if task else [])


def test_the_signatures_take_the_end_of_the_text_to_their_page():
    items = (Text(f"第{number}项。") for number in range(36))
    blocks = (*items, Text("未销号问题：无。"), Text("说明", is_note=True))
    leaflet = Leaflet("交接清单", "", blocks, ("移交人：", "接交人：", "监交人："))
    _first, last = PdfDocument(typeset_leaflet(leaflet, "pdf", DAY))
    assert last.get_textpage().get_text_range().startswith("第")
    lines = Document(BytesIO(typeset_leaflet(leaflet, "docx", DAY))).paragraphs
    kept = [line.text for line in lines if line.paragraph_format.keep_with_next]
    assert kept[:4] == ["第35项。", "未销号问题：无。", "说明", "移交人："]


def test_the_self_report_and_the_handover_list_add_up(cast, signed_in):
    record = gathering(cast, institutions=("L04", "L05"))
    approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer))
    store_payment(cast.member.person, date(2018, 4, 1), date(2018, 4, 20), 77)
    store_payment(cast.member.person, None, date(2018, 4, 20), 500)
    client = signed_in("secretary")
    handover = read_paper(client, f"{BRANCH}handover.docx")
    report = read_paper(client, f"{BRANCH}self-report.docx?year=2018")
    assert "本年实际收到577.00元" in handover and "党员自愿多交500.00元" in handover
    assert "77.00元（按所属月份计，不含自愿多交" in report
    page = client.get(f"{BRANCH}briefing/").text
    met = re.search(r'本年累计.*?data-head="已完成">(\d+)', page, re.DOTALL)[1]
    parts = re.findall(r"(?:，已完成|另提前完成尚未到期的任务)(\d+)项", report)
    assert "另提前完成" in report and sum(map(int, parts)) == int(met)


@pytest.mark.parametrize("change", ["split", "merger"])
def test_a_cached_briefing_follows_a_branch_change_and_its_undoing(own_database, demo_day, settings, caching, change):
    cast = district()
    record = gathering(cast)
    approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer))
    moving = "、".join(orgs.person(cast.first, name=name).name for name in ("林知远", "何晓岚", "邵立冬"))
    values = {"split": {"new_name": "中共青槐苑支部委员会", "moving": moving}, "merger": {"into": cast.second.code}}
    register = registers.register("branch-changes")
    entry = registers.entry(
        register, cast.first, branch="HJ1", change=change, reason="便于就近活动。", **values[change]
    )
    for step in ("requested", "approved"):
        take_step(entry=entry, step=step, on=DAY, by=SEED)
    client = browser_of(cast.district_officer)

    def read(counts: dict) -> list[str]:
        settings.CACHES = {**caching, "counts": counts}
        return [read_paper(client, f"/organizations/{code}/briefing.docx") for code in ("410103", "410103010")]

    before = read(caching["counts"])
    taken = make_branch_change(entry=entry, on=DAY, because="便于就近活动。", new=NewBranch("N-1"), by=SEED)
    changed = read(caching["counts"])
    assert before != changed == read({"BACKEND": "django.core.cache.backends.dummy.DummyCache"})
    undo_step(step=taken, because="日期有误", by=SEED)
    assert read(caching["counts"]) == before
