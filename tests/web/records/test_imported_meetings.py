"""A list of meetings goes from the clerk's upload to the second person's review, on the pages."""

import re
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from taizhang.core.actor import Actor, Channel
from taizhang.domain.access.models import Account
from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.actions.placements import correct_founding_day
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.imports.storage import pack_files
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import ImportRun, Organization
from taizhang.domain.records.models import Activity
from taizhang.kernel.tables.corrections import SKIP
from taizhang.web.reviews import imports
from tests.domain.orgs.imports.offering import sheet
from tests.support.factories import duties, orgs
from tests.support.factories.meeting_lists import BRANCH, meeting, offer, take, write
from tests.support.scenarios.district import MOMENT, actor, browser_of, district, read_to_do

pytestmark = pytest.mark.slow
ROWS = [
    meeting(召开日期="2018-04-16", 录入日期="2018-04-18"),
    meeting(党组织名称="汇金社区第二支部"),
    meeting(议题="略"),
]


@pytest.fixture
def town(db, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 31)
    return district()


def upload(client, kind, *files):
    sent = [SimpleUploadedFile(f"台账{number}.xlsx", file.read()) for number, file in enumerate(files)]
    return client.post("/settings/?view=imports", {"kind": kind, "file": sent}, follow=True)


def test_a_list_of_meetings_is_recognised_and_never_read_as_one_of_organisations(town):
    client = browser_of(town.district_officer)
    count = Organization.objects.count()
    rows = [meeting(上级党组织="汇金社区", 党组织名称="汇金社区第九支部")]
    asking = upload(client, "district", write(rows)).text
    assert "“汇金社区第九支部”是哪个党组织" in asking
    assert "不导入这些会议" in asking and "不导入这些行" not in asking
    assert ImportRun.objects.get().kind == "meetings"
    assert "这是会议台账" in upload(client, "district", write(rows), write(ROWS)).text
    assert upload(client, "meetings", write(rows), write(ROWS)).status_code == 422
    assert Organization.objects.count() == count


def test_a_list_of_meetings_among_other_files_needs_one_answer(town):
    given = {"kind": "district", "name": "两个文件", "where": WholeTree(), "by": actor(town.district_officer)}
    units = sheet([["党组织名称", "上级党组织"], ["汇金社区第九支部", "汇金社区党委"]])
    files = pack_files([("党组织.xlsx", units), ("会议.xlsx", write(ROWS))])
    [question] = import_runs.preview(file=files, **given).run.open_questions
    files.seek(0)
    assert import_runs.preview(file=files, answers={question["key"]: SKIP}, **given).run.open_questions == []


def test_a_new_district_is_told_how_to_begin_its_ledger_earlier(db, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    top = orgs.organization(Kind.DISTRICT, code="410103", name="二七区委", founded_on=date(2018, 5, 1))
    duties.pack()
    by = Actor("李佳", MOMENT, channel=Channel.COMMAND)

    def import_roster():
        roster = sheet([["姓名", "性别", "入党时间", "所在党支部"], ["周建华", "男", "2001-07-01", BRANCH]])
        units = sheet([["党组织名称", "上级党组织"], ["城关镇党委", top.code], [BRANCH, "城关镇党委"]])
        files = pack_files([("党组织.xlsx", units), ("党员.xlsx", roster)])
        run = import_runs.preview(kind="district", file=files, name="两个文件", where=WholeTree(), by=by).run
        assert (run.refused, run.open_questions) == ([], [])
        return import_runs.apply_in_transaction(run=run, where=WholeTree(), by=by)

    april = [meeting(召开日期="2018-04-16", 参会人员="周建华")]
    first = import_roster()
    [question] = offer(april, by).run.open_questions
    assert "更正成立日期" in question["text"]
    undo_import(run=first, by=by)
    correct_founding_day(organization=top, on=date(2018, 1, 1), because="补录全年会议", by=by)
    import_roster()
    take(april, by, duties="issue")
    assert Activity.objects.get().present == 1


def test_the_office_above_is_told_and_reviews_the_groups_of_an_import_in_rounds(town, monkeypatch):
    monkeypatch.setattr(imports, "MOST_AT_ONCE", 1)
    clerk = browser_of(town.street_officer)
    upload(clerk, "meetings", write(ROWS))
    by = actor(town.street_officer).later(ImportRun.objects.get().offered_at)
    run = import_runs.apply_in_transaction(run=ImportRun.objects.get(), where=WholeTree(), by=by)
    address = f"/reviews/approvals/?imported={run.pk}&everyone=1"
    assert "本人导入的记录须由他人审核" in clerk.get(f"/imports/{run.pk}/").text
    assert "本人导入的记录须由他人审核" in clerk.get(address).text
    second = browser_of(town.district_officer)
    assert "台账0.xlsx" in read_to_do(second)
    assert f"imported={run.pk}" in second.get("/reviews/?everyone=1").text
    assert re.findall(r"(无疑点|需核实)的记录（(\d)条", second.get(address).text) == [("无疑点", "2"), ("需核实", "1")]
    for remaining in (2, 1):
        assert second.post(address).url == address
        assert Activity.objects.waiting().count() == remaining
    second.post(address, {"doubt": "records.no-content", "answer": ""})
    assert Activity.objects.waiting().count() == 1
    assert second.post(address, {"doubt": "records.no-content", "answer": "平台亦无内容"}).url == "/reviews/"
    assert Activity.objects.get(doubts=["records.no-content"]).doubt_answer == "平台亦无内容"
    assert "台账0.xlsx" not in read_to_do(second)
    assert "有1条已通过的记录因缺少议题" in clerk.get(f"/imports/{run.pk}/").text


def test_the_importer_reads_once_why_the_records_are_skipped(town):
    client = browser_of(town.street_officer)
    assert 'href="/settings/?view=imports"' in client.get("/ledger/").text
    run = take([meeting(召开日期=f"2018-05-0{day}") for day in range(1, 7)], actor(town.street_officer))
    keys = list(Activity.objects.values_list("submission_id", flat=True))
    page = client.get("/reviews/approvals/", {"id": keys}).text
    assert (page.count("不能审核自己提交的记录"), "跳过6条" in page) == (1, True)
    assert f"<b>{run.pk}</b>" not in client.get("/reviews/", {"imported": run.pk}).text


def test_the_only_reviewer_is_asked_to_add_a_second_one(town):
    run = take([meeting()], actor(town.district_officer))
    client = browser_of(town.district_officer)
    assert "尚无其他审核人员" not in client.get(f"/imports/{run.pk}/").text
    Account.objects.exclude(pk=town.district_officer.pk).update(is_active=False)
    assert "尚无其他审核人员" in client.get(f"/imports/{run.pk}/").text


def test_the_district_accepts_the_days_of_entry_and_undoes_a_streets_import_on_its_page(town):
    run = take(ROWS, actor(town.street_officer))
    address = f"/imports/{run.pk}/entry-days/"
    assert address not in browser_of(town.street_officer).get(f"/imports/{run.pk}/").text
    client = browser_of(town.district_officer)
    assert address in client.get(f"/imports/{run.pk}/").text
    assert "已采信" in client.post(address, {"accepted": "yes"}, follow=True).text
    assert [record.has_accepted_entry_day for record in Activity.objects.order_by("held_on")] == [True, False, False]
    assert "导入的记录均已撤回" in client.post(f"/imports/{run.pk}/undoing/", follow=True).text
    assert not Activity.objects.standing().exists()


def test_a_branch_opens_its_own_imported_meetings_from_its_message(town):
    run = take(ROWS, actor(town.street_officer))
    link = town.other_secretary.person.notices.get(kind="records-imported").link
    page = browser_of(town.other_secretary).get(link).text
    shown = [record.organization for record in Activity.objects.filter(import_id=run.pk) if str(record.pk) in page]
    assert shown == [town.second]
