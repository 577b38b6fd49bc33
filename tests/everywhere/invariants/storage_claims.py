"""Each claim that something is not stored, or not for long, with the steps that enter a marker for it.

A function names its claims by some of their words in SECURITY.md, docs/burden.md or a message of the pages.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from hashlib import sha256
from urllib.parse import urlencode
from uuid import UUID, uuid4

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.accounts import create_one_time_codes, open_account, set_password
from taizhang.domain.access.actions.links import hash_identity, link_identity
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives import storage as archive_storage
from taizhang.domain.ballots.actions.holding import issue_codes, open_ballot
from taizhang.domain.cases.actions.cases import answer_case, reveal_value
from taizhang.domain.cases.kinds import CaseKind
from taizhang.domain.cases.models import Case, Reading
from taizhang.domain.feeds.actions import revoke_feed
from taizhang.domain.imports.actions.import_runs import answer, apply_in_transaction, fail_if_abandoned, preview
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.inspections.visits.actions.observations import PictureEntry, store_picture
from taizhang.domain.notices.actions.contacts import Reach, set_contact
from taizhang.domain.orgs.actions.merges import merge_people
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.preferences.actions import remove_filter
from taizhang.domain.records.actions.corrections import request_correction, return_correction
from taizhang.domain.records.actions.drafts import save_draft
from taizhang.domain.records.entries.entry import RecordEntry
from taizhang.domain.records.models import PaperUpload
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.second_looks.actions.peer_review import ReadingEntry, store_reading
from taizhang.domain.switches.definitions import Switch
from taizhang.kernel.ids import uuid7
from taizhang.modules.appraisal.actions.talks import TalkEntry, record_talk
from taizhang.modules.appraisal.models import TalkNote
from taizhang.modules.dues.actions.reliefs import ReliefEntry, request_relief
from taizhang.modules.dues.models import Assessment
from taizhang.modules.exams.answering import list_questions, save_answer
from taizhang.web.records.views.drafts import SIGNER
from taizhang.web.ui.requests.middleware import SEEN
from tests.domain.imports.offering import BORN, sheet
from tests.domain.inspections.helpers import THERE, goes
from tests.domain.records.helpers import marked_picture
from tests.modules.dues.steps import upload_sheet
from tests.support.factories import (
    access,
    archives,
    assessments,
    ballots,
    cases,
    feeds,
    inspections,
    leaves,
    notices,
    orgs,
    policies,
    preferences,
    registers,
)
from tests.support.factories.modules import exams, surveys
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.records import Upload
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.support.scenarios.people import Cast
from tests.support.stored_data import read_files, read_tables
from tests.web.api.programs import program_of
from tests.web.records.helpers import approve

PICTURE_FORMATS = ("JPEG", "PNG", "WEBP")
TRAIL = "audit_auditentry"
CODE = re.compile(r"[A-Z2-7]{4}(?:-[A-Z2-7]{4}){3}")
TIME = re.compile(r" \d\d:(\d\d:\d\d)")
DATED_KEY = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f-]{21}")  # A UUID of version 7 tells when it was made.


@dataclass(frozen=True)
class Never:
    """A marker that must be stored nowhere."""

    text: str


@dataclass(frozen=True)
class Expires:
    """A marker that must be stored at first, and after the retention job only in a table that the claim names."""

    text: str
    except_in: str = ""


@dataclass(frozen=True)
class Stays:
    """A marker that is still stored after the job. It shows that the search looks where the others were sent."""

    text: str


@dataclass(frozen=True)
class Withheld:
    """A name that an address of the audit trail shows at first, and no longer after the job."""

    text: str
    address: str


Markers = Iterator[Never | Expires | Stays | Withheld]
STEPS: dict[Callable[[Cast], Markers], tuple[str, ...]] = {}


def claims(*words: str):
    def register(step):
        STEPS[step] = words
        return step

    return register


@claims(
    "Only a copy of its pixels is stored",
    "The location and the device are removed from every",
    "Location and device",
    "a photo without location and device",
    "Documents are stored byte for byte",
    "Pictures are deleted; observations are kept",
)
def pictures(town: Cast) -> Markers:
    """Files reach the store through `keep`, as here from the API, or through `store_picture`."""
    program = program_of(town.reloaded("recorder"))
    record_id = uuid7()
    query = urlencode({"organization": "HJ1", "name": "照片", "activity": record_id})
    for form in PICTURE_FORMATS:
        content = marked_picture(form, f"camera-of-{form}")
        sent, again = (
            program.send("POST", f"evidence?{query}", content, media="application/octet-stream").json() for _ in "12"
        )
        assert (sent["sha256"], sent["size"], sent["id"]) == (sha256(content).hexdigest(), len(content), again["id"])
        yield Never(f"camera-of-{form}")
    visit = inspections.visit(town.first, within=inspections.plan(town.street))
    entry = PictureEntry(id=uuid7(), kind="photo", item="", signer="", device_at=THERE, sent_at=THERE)
    photo = Upload("现场.jpg", marked_picture("JPEG", "inspector-camera", width=50))
    store_picture(visit=visit, entry=entry, upload=photo, by=goes(visit))
    yield from (Never("inspector-camera"), Never("Fictional Phone"))
    yield Expires(f"/{visit.pictures.get().served_sha256}")  # the path of its file
    document = program.send("POST", f"evidence?{query}", b"%PDF-1.4 author-of-pdf", media="application/octet-stream")
    gathering(town, evidence_ids=(UUID(document.json()["id"]),), id=record_id)
    yield Stays("%PDF-1.4 author-of-pdf")


@claims(
    "Your account, address and session are not stored",
    "neither write the session",
    "Votes leave no entry",
    "individual votes are never stored",
    "only the counts are kept",
    "the codes are shown only once and are not stored",
    "Your code is not kept",
    "Content, name and tracking code are deleted",
)
def anonymous_pages(town: Cast) -> Markers:
    ballot = ballots.ballot(organization=town.first, items=(ballots.GRADE,))
    (voting_code,) = issue_codes(ballot=ballot, places=1, by=SEED)
    open_ballot(ballot=ballot, by=SEED)
    survey = f"/survey/{surveys.opened(town.first).link}/"
    browser = browser_of(town.member)
    browser.defaults["REMOTE_ADDR"] = "203.0.113.77"
    session = browser.session
    session[SEEN] = session.get(SEEN, 0) - 120  # Any other page would now write the session.
    session.save()
    files = read_files(settings.CACHES["default"]["LOCATION"])
    tables = read_tables()

    browser.get(survey)
    assert browser.post(survey, {f"q{number}": "satisfied" for number in surveys.KEYS}).status_code == 303
    choice = {"code": voting_code, "q1": "good"}
    assert browser.post("/vote/ballot/", choice).status_code == 303
    for address in ("/vote/", "/panel/", "/cases/receipt/"):
        assert browser.post(address, {"code": "K7QD-2M5A-WX3E-HH6B"}).status_code == 422
    assert _list_changed(tables) == {"ballots_count", "ballots_entitlement"}

    assert CODE.search(browser.post(f"{survey}wish/", {"text": "想修路灯", "token": uuid4()}).text)
    typed = {"kind": "complaint", "subject": "匿名标题", "text": "匿名内容", "name": "unnamed", "token": uuid4()}
    receipt = CODE.search(browser.post("/cases/new/", typed).text).group()
    browser.get("/me/cases/", headers={"Referer": "http://testserver/cases/new/"})
    assert _list_changed(tables) == {
        *("ballots_count", "ballots_entitlement", "cases_case", "cases_casestep", "surveys_surveycase"),
        *("notices_notice", TRAIL, "audit_auditdigest"),
    }
    now = read_files(settings.CACHES["default"]["LOCATION"])
    assert [name for name in now if "cache" in name and now[name] != files.get(name)] == []
    new_rows = b"".join(_list_new_rows(tables)).decode()
    assert not {str(town.member.pk), str(town.member.person_id)} & set(re.findall(r"[0-9a-f-]{36}", new_rows))
    assert set(TIME.findall(new_rows)) == {"00:00"}
    assert not set(DATED_KEY.findall(new_rows)) - set(DATED_KEY.findall(b"".join(tables.values()).decode()))
    browser.get("/me/cases/")
    assert "django_session" in _list_changed(tables)

    for case in Case.objects.filter(person=None):
        answer_case(case=case, words="匿名答复", by=actor(town.district_officer, case.filed_at + timedelta(hours=1)))
    codes = (voting_code, receipt)
    yield from map(Never, ("203.0.113.77", str(typed["token"]), *codes, *(code.replace("-", "") for code in codes)))
    yield from map(Expires, ("想修路灯", "匿名标题", "匿名内容", "匿名答复"))


def _list_changed(before: dict[str, bytes]) -> set[str]:
    return {table for table, rows in read_tables().items() if rows != before[table]}


def _list_new_rows(before: dict[str, bytes]) -> Iterator[bytes]:
    for table, rows in read_tables().items():
        yield from set(rows.splitlines()) - set(before[table].splitlines())


@claims(
    "This import was cancelled",
    "It is deleted when the import ends",
    "imported files are deleted immediately",
    "Cleared; the import totals are kept",
    "These columns are not stored",
    "The file is only compared",
    "A picture among the files of an import",
)
def imports(town: Cast) -> Markers:
    """An import is cancelled, replaced by the same file, killed, left waiting, or applied."""
    browser = browser_of(town.district_officer)

    def upload(name: str, joined_on: str = "2005-07-01") -> ImportRun:
        rows = [
            ["姓名", "性别", "出生日期", "所在党支部", "入党日期", "备注", "爱好"],
            [name, "男", "1970-01-02", "汇金社区第一支部", joined_on, f"失联，{name}欠债", f"{name}打牌"],
        ]
        file = SimpleUploadedFile("名册.xlsx", sheet(rows).getvalue())
        url = browser.post("/settings/?view=imports", {"kind": "people", "file": file}).url
        return ImportRun.objects.get(pk=url.split("/")[2])

    replaced = upload("取消甲")
    assert "取消甲（失联）" in str(replaced.questions)
    cancelled = upload("取消甲")
    ImportRun.objects.filter(pk=cancelled.pk).update(answers={"remark:取消甲": "take"})
    browser.post(f"/imports/{cancelled.pk}/cancellation/")
    killed = upload("中断乙")
    ImportRun.objects.filter(pk=killed.pk).update(state=ImportState.APPLYING)
    killed.refresh_from_db()
    assert fail_if_abandoned(run=killed, by=SEED).state == ImportState.FAILED
    upload("等待丙")
    rights = {"where": WholeTree(), "by": actor(town.district_officer)}
    answered = answer(run=upload("导入壬"), answers={"remarks": "ignore"}, **rights).run
    assert apply_in_transaction(run=answered, **rights).added == 1
    yield from (Stays("导入壬"), Never("导入壬欠债"), Never("导入壬打牌"))
    browser.post(f"/imports/{upload('错误丁', '某年某月').pk}/cancellation/")
    file = SimpleUploadedFile("导出.xlsx", sheet([["姓名", "出生日期"], ["比对子", "1970-01-02"]]).getvalue())
    assert "比对子" in browser.post("/people/exchange/differences/", {"file": file}).text
    yield Never("比对子")
    photos = [SimpleUploadedFile(f"名册.{form}", marked_picture(form, "roster-camera")) for form in PICTURE_FORMATS]
    workbook = SimpleUploadedFile("名册.xlsx", sheet([["姓名"], ["王五"]]).getvalue())
    page = browser.post("/settings/?view=imports", {"kind": "district", "file": [workbook, *photos]}, follow=True)
    assert page.text.count("从内容看是图片") == len(photos)
    photo = SimpleUploadedFile("名册.jpg", marked_picture("JPEG", "roster-camera"))
    assert (
        "从内容看是图片" in browser.post("/settings/?view=imports", {"kind": "people", "file": photo}, follow=True).text
    )
    yield Never("roster-camera")
    yield from (Never("取消甲"), Never("中断乙"), Expires("等待丙"), Expires("某年某月"))


@claims("Your searches are not stored", "A saved filter cannot hold")
def searches(town: Cast) -> Markers:
    browser = browser_of(town.secretary)
    identity = orgs.id_number(471, BORN)
    browser.get("/search/", {"q": "sought-word"})
    for number in (identity, "12900007711", "129 0000 7712", "０３７１－６２３４７７１３"):
        query = urlencode({"q": number})
        browser.get(f"/people/?{query}")
        for form in ({"name": "找人", "query": query}, {"name": number, "query": "q=wang"}):
            browser.post("/me/filters/", {"address": "/people/", **form})
        yield from (Never(number), Never(query))
    form = {"address": "/people/", "name": "找人", "query": "q=kept-word", "csrfmiddlewaretoken": "remembered"}
    assert browser.post("/me/filters/", form).status_code == 303
    assert identity not in Client().get(f"/people/?q={identity}").url  # It would wait in the session.
    yield from (Never("sought-word"), Stays("kept-word"))


@claims(
    "Identity numbers, telephone numbers and addresses are encrypted",
    "tored encrypted",
    "Identity and mobile numbers are masked automatically",
    "Encrypted. Only the two of you can read it",
)
def protected_values(town: Cast) -> Markers:
    values = {"id_number": orgs.id_number(472, BORN), "phone": "12900007721", "address": "槐树巷七号"}
    person = orgs.person(town.first, name="加密戊")
    update_person(person=person, changes=values, because="原号12900007722", by=SEED, allow_fictional=True)
    people = {"speaker_id": town.secretary.person_id, "person_id": town.member.person_id}
    talk = TalkEntry(organization_id=town.first.pk, held_on=date(2018, 5, 16), text="谈话时的私语", **people)
    record_talk(entry=talk, by=actor(town.secretary))
    cases.case(town.member.person, text="请打12900007723")
    yield from map(Never, (*values.values(), "12900007722", "12900007723", "谈话时的私语"))
    yield from (Stays("加密戊"), Expires(TalkNote.objects.get().text))


@claims("Addresses are stored encrypted")
def addresses_for_messages(town: Cast) -> Markers:
    addresses = {notices.connector().pk: Reach("chat-account-73")}
    set_contact(person=town.member.person, weekday=1, addresses=addresses, by=actor(town.member))
    yield Never("chat-account-73")


@claims(
    "is stored as a hash",
    "Earlier passwords are not stored",
    "only a keyed hash of the outside identity",
    "Unused links are deleted",
    "Only a hash of your identity is stored",
    "shown only once and is not stored",
    "shown only once and are not stored",
    "shown once and is not stored",
    "it contains no network addresses or device information",
    "no network address is stored with it",
)
def secrets(town: Cast) -> Markers:
    account = open_account(person=orgs.person(town.first), username="newcomer", password=None, by=SEED)
    (code,) = create_one_time_codes(accounts=[account], by=SEED).values()
    set_password(account=town.leader, password="chosen-Secret-77", by=actor(town.leader))
    browser = Client(REMOTE_ADDR="203.0.113.78", headers={"User-Agent": "Marked-Browser"})
    for password, status in (("wrong-Secret-78", 200), ("chosen-Secret-77", 302)):
        assert browser.post("/accounts/login/", {"login": "shan", "password": password}).status_code == status
    identity = hash_identity("company", "outside-79")
    link_identity(account=town.leader, service="wecom", uid=identity, by=actor(town.leader))
    key = access.made_key(town.reloaded("secretary"), Permission.ORGS_VIEW)
    feed, address = feeds.feed_and_secret(town.member.person)
    typed = ("chosen-Secret-77", "wrong-Secret-78", "outside-79", "203.0.113.78", "Marked-Browser")
    yield from map(Never, (code, key.secret, address, *typed))
    revoke_feed(feed=feed, by=actor(town.member))
    yield from (Expires(identity), Expires(str(feed.pk), except_in=TRAIL), Expires("汇总程序", except_in=TRAIL))
    yield Expires(str(access.instruction(town.leader).pk))


@claims(
    "none reaches the database",
    "never an income",
    "No income is stored",
    "The base is not stored",
    "Neither the file nor any income was stored",
    "The reason and the answer are cleared",
)
def dues(town: Cast) -> Markers:
    browser = browser_of(town.secretary)
    url = upload_sheet(browser, "2018年党费收缴表\n姓名,类别,月收入,1月\n王师傅,退休,7319.47,√\n")
    browser.post(f"{url}application/")
    assert Assessment.objects.filter(person=town.member.person_id).exists()
    months = {"first_month": DAY, "last_month": DAY}
    entry = ReliefEntry(person_id=town.member.person_id, amount=Decimal(0), because="久病卧床", **months)
    request_relief(entry=entry, by=actor(town.member))
    yield from (Never("7319.47"), Expires("久病卧床"))


@claims(
    "The audit trail keeps the name, but no page shows it", "Cleared after the answer", "The correct value is cleared"
)
def named_cases_and_readings(town: Cast) -> Markers:
    filer = orgs.person(town.first, name="署名己")
    case = cases.case(filer, CaseKind.CORRECTION, subject="署名标题", item="address", value="柳树巷八号")
    reveal_value(case=case, by=actor(town.street_officer))
    answer_case(case=case, words="署名答复", by=actor(town.street_officer, case.filed_at + timedelta(hours=1)))
    yield from (Never("柳树巷八号"), Expires(case.value), Expires("署名标题"), Expires("署名答复"))
    yield from (Withheld("署名己", "/audit/?verb=cases.file"), Withheld(case.number, "/audit/?actor=署名己"))
    yield Withheld(case.number, f"/audit/{_find_number('people.reveal')}/")

    reader = orgs.person(town.second, name="互评庚")
    readings = Reading.objects.filter(sample=cases.sample())
    readings.update(person=reader)
    reading = readings.get()
    by = replace(SEED, name=reader.name, person_id=reader.pk)
    store_reading(reading=reading, entry=ReadingEntry(True, True, True, "互评意见"), by=by)
    yield from (Expires("互评意见"), Withheld("互评庚", "/audit/?verb=samples.read"))
    yield Withheld("互评庚", f"/audit/{_find_number('samples.read')}/")


def _find_number(verb: str) -> int:
    return AuditEntry.objects.filter(verb=verb).latest("number").number


@claims(
    "the nightly job deletes the applicant",
    "Nothing is deleted while the person has a later application",
    "Name, details, notes and files are deleted",
    "Views, beliefs, relatives and the content of a political review are not stored",
)
def applicants(town: Cast) -> Markers:
    joining = registers.register("joining-the-party")
    entry = registers.entry(joining, town.first, name="申请辛", born_on=date(1995, 3, 4), phone="12900007731")
    yield Never("12900007731")
    photo = Upload("申请书.png", marked_picture("PNG", "applicant-camera"))
    files = [photo, Upload("申请书.txt", "申请书正文".encode())]
    take_step(entry=entry, step="applied", on=DAY, files=files, by=SEED)
    registers.step_taken(entry, "withdrawn")
    heads = ["姓名", "所在支部", "出生日期", "申请入党时间", "宗教信仰"]
    file = sheet([heads, ["名单癸", "汇金社区第一支部", "1996-03-04", "2018-03-01", "某种信仰"]])
    rights = {"where": WholeTree(), "by": actor(town.district_officer)}
    answers = {"register": joining.code, "organization": town.district.code}
    run = preview(kind="register", file=file, name="名单.xlsx", answers=answers, **rights).run
    apply_in_transaction(run=run, **rights)
    yield from (Stays("名单癸"), Never("某种信仰"))
    yield from (Never("applicant-camera"), Expires("申请书正文"), Expires("申请辛", except_in=TRAIL))


@claims("No location is collected", "your location and the time are not collected")
def check_in(town: Cast) -> Markers:
    policies.legal_basis(Switch.CHECK_IN, actor(town.district_officer))
    draft = save_draft(id=uuid7(), organization=town.first, person=town.secretary.person, body={}, at=SEED.at)
    browser = browser_of(town.member)
    browser.get("/me/cases/")
    tables = read_tables()
    browser.post(f"/check-in/{SIGNER.sign(str(draft.pk))}/", REMOTE_ADDR="203.0.113.79")
    assert _list_changed(tables) == {"records_checkin"}
    assert not TIME.search(b"".join(_list_new_rows(tables)).decode())
    yield Never("203.0.113.79")


@claims("A form that fails is sent back to the browser")
def failed_form(town: Cast) -> Markers:
    form = {"text": "未能提交的内容", "csrfmiddlewaretoken": "x"}
    assert "未能提交的内容" in Client().post("/me/data/correction/", form).text
    yield Never("未能提交的内容")


@claims("Answers, marks and slips are deleted", "Its answers were deleted a year after")
def exam_answers(town: Cast) -> Markers:
    exam = exams.exam(exams.paper(exams.bank(town.district)))
    sitting = exams.sitting(exam)
    asked = list_questions(sitting)[-1]
    save_answer(sitting=sitting, asked=asked, answer=("考生的回答",), device="phone", now=exam.opens_at)
    file = SimpleUploadedFile("题目.txt", "1. 未发布的题目？\nA. 是\nB. 否\n答案：A".encode())
    browser_of(town.street_officer).post(reverse("exams:from_word"), {"file": file})
    yield from (Expires("考生的回答"), Expires("未发布的题目"))


@claims("The proposed content and its files are deleted")
def returned_correction(town: Cast) -> Markers:
    record = approve(town, gathering(town))
    entry = replace(RecordEntry.of(record), place="被退回的地点")
    correction = request_correction(entry=entry, because="更正理由", by=actor(town.secretary))
    return_correction(correction=correction, because="退回理由", by=actor(town.street_officer))
    yield from (Expires("被退回的地点"), Stays("更正理由"), Stays("退回理由"))


@claims(
    "Data that is no longer needed is deleted",
    "Deleted automatically every night",
    "data already entered moves straight to the records",
    "The file is deleted; it can be made again",
)
def temporary_data(town: Cast) -> Markers:
    person = town.secretary.person
    save_draft(id=uuid7(), organization=town.first, person=person, body={"title": "草稿标题"}, at=SEED.at)
    assessments.scheme_draft(person, content={"title": "办法草稿"})
    PaperUpload.objects.create(files=["纸质记录.xlsx"], offered_at=SEED.at)
    remove_filter(saved=preferences.saved_filter(town.secretary, "q=removed-word"), by=SEED)
    archive = archives.archive(town.first)
    archive_storage.get_folder(archive.pk).mkdir(parents=True)
    with archive_storage.create_zip(archive.pk) as zip_file:
        zip_file.writestr("档案.txt", "档案内容")
    yield from map(Expires, ("草稿标题", "办法草稿", "纸质记录", "removed-word", "档案内容", str(leaves.leave().pk)))
    duplicate, survivor = (orgs.person(town.first, name="重复寅") for _ in range(2))
    merge = merge_people(duplicate=duplicate, survivor=survivor, because="重复登记", by=SEED)
    yield Expires(str(merge.undo.pk))
