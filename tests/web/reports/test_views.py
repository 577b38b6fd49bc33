"""A report on its pages: drafted, reworded, checked by another, signed, issued, read, checked against its file."""

import re
from io import BytesIO

import pypdfium2 as pdfium
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from docx import Document

from taizhang.domain.records.models import Attendance
from taizhang.domain.reports.models import Report, Template
from tests.support.factories import records
from tests.support.scenarios import people
from tests.support.snapshots import once_built
from tests.web.cast import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
STREET = "410103010"


@pytest.fixture
def cast(db, demo_day, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return once_built("cast", people.assemble)


@pytest.fixture
def office(cast) -> Client:
    return browser_of(cast.street_officer)


def drafted(office, **more) -> Report:
    office.post("/reports/new/", {"kind": "monthly-report", "organization": STREET, "period": "2018-M04", **more})
    return Report.objects.get()


def signed(cast, office) -> Report:
    report = drafted(office)
    browser_of(cast.district_officer).post(f"/reports/{report.pk}/approval/")
    browser_of(cast.leader).post(f"/reports/{report.pk}/signature/")
    report.refresh_from_db()
    assert report.signed
    return report


def text_of(response) -> str:
    return response.content.decode()


def test_a_period_that_runs_is_refused_beside_the_form(office):
    asked = {"kind": "regular-meeting", "organization": STREET, "period": "2018-M05"}
    response = office.post("/reports/new/", asked)
    assert response.status_code == 200 and "尚未结束" in text_of(response)
    assert not Report.objects.exists()


def test_words_are_changed_and_a_mistyped_field_keeps_what_was_typed(office):
    report = drafted(office)
    at = f"/reports/{report.pk}/wording/"
    typed = {"title": "{{office.short}}四月情况", "text": "一、情况\n应完成{{duties.owing}}项。"}
    said = text_of(office.post(at, typed))
    assert "duties.owing" in said and "duties.owed" in said
    office.post(at, typed | {"text": "一、情况\n应完成{{duties.owed}}项。"})
    assert "五里堡街道四月情况" in text_of(office.get(f"/reports/{report.pk}/"))


def test_who_wrote_it_does_not_check_it_and_reads_how_a_colleague_gets_an_account(office):
    report = drafted(office)
    address = f"/organizations/{report.organization.code}/staff/"
    assert f'href="{address}"' in text_of(office.get(f"/reports/{report.pk}/"))
    assert office.get(address).status_code == 200
    assert "拟稿人不能兼任核稿" in text_of(office.post(f"/reports/{report.pk}/approval/", follow=True))
    report.refresh_from_db()
    assert report.state == "draft"


def test_the_numbers_of_a_report_and_of_the_chart_of_states_open_their_rows(cast, office):
    page = text_of(office.get(f"/reports/{drafted(office).pk}/"))
    numbers = re.findall(r'href="(/reports/numbers/[^"]+)"', page)
    assert numbers
    assert office.get(numbers[0]).status_code == 200
    assert 'href="?state=draft"' in text_of(office.get("/reports/?state=issued"))


def test_a_signed_report_is_read_by_who_it_was_issued_to_and_drafts_are_not(cast, office):
    secretary = browser_of(cast.secretary)
    report = drafted(office)
    assert secretary.get(f"/reports/{report.pk}/").status_code == 404
    browser_of(cast.district_officer).post(f"/reports/{report.pk}/approval/")
    browser_of(cast.leader).post(f"/reports/{report.pk}/signature/")
    office.post(f"/reports/{report.pk}/issue/", {"posts": ["secretary"]})
    assert secretary.get(f"/reports/{report.pk}/").status_code == 200


def with_another_page(file: bytes) -> bytes:
    with pdfium.PdfDocument(file) as document:
        saved = BytesIO()
        document.new_page(595, 842)
        document.save(saved)
    return saved.getvalue()


def test_a_file_is_compared_with_what_was_signed_and_measured_against_the_standard(cast, office):
    report = signed(cast, office)
    file = office.get(f"/reports/{report.pk}/file.pdf").content
    looked = office.post("/reports/verification/", {"file": SimpleUploadedFile("a.pdf", file)})
    assert "与签发时完全一致" in text_of(looked)
    saved = office.post("/reports/verification/", {"file": SimpleUploadedFile("a.pdf", file + b" ")})
    assert "只是被重新保存过" in text_of(saved)
    changed = office.post("/reports/verification/", {"file": SimpleUploadedFile("a.pdf", with_another_page(file))})
    assert "签发后被修改过" in text_of(changed)
    assert text_of(Client().get(f"/reports/code/{report.code}/")).count(report.title)
    measures = text_of(office.get(f"/reports/{report.pk}/measures/"))
    assert "22" in measures and "28" in measures


def test_recalling_wants_a_reason_and_lets_a_correction_be_written(cast, office):
    report = signed(cast, office)
    leader = browser_of(cast.leader)
    leader.post(f"/reports/{report.pk}/recall/", {"because": ""})
    report.refresh_from_db()
    assert report.state == "signed"
    leader.post(f"/reports/{report.pk}/recall/", {"because": "漏了一个支部"})
    office.post(f"/reports/{report.pk}/correction/")
    assert Report.objects.standing().get().corrects_id == report.pk


def test_who_was_only_expected_reads_the_record_and_takes_no_names_along(cast):
    record = records.branch().approved("L05")  # held by another branch than the cast's
    member = browser_of(cast.member)
    line = record.attendances.first()
    Attendance.objects.filter(pk=line.pk).update(person=cast.member.person)
    assert "/printouts/" not in text_of(member.get(f"/records/{record.pk}/"))
    assert "列有全部应到人员" in text_of(member.get(f"/records/{record.pk}/printouts/minutes.pdf"))


def test_an_office_takes_the_words_changes_them_tries_and_publishes(cast, office):
    kind = "/reports/templates/monthly-report/"
    word = Document(BytesIO(office.get(f"{kind}words.docx").content))
    word.paragraphs[0].runs[0].text = "{{office.short}}的一个月"
    changed = BytesIO()
    word.save(changed)
    tried = office.post(kind, {"file": SimpleUploadedFile("a.docx", changed.getvalue())}, follow=True)
    assert "五里堡街道的一个月" in text_of(tried)
    office.post(f"/reports/templates/versions/{Template.objects.get().pk}/publication/")
    assert drafted(office).title == "五里堡街道的一个月"
