"""Long names, long tables, hidden rows, a signer who has left: nothing is cut off and nothing half-issued."""

import re
from io import BytesIO

import pypdfium2 as pdfium
import pytest
from docx import Document as Opened

from taizhang.domain.access.actions.grants import end_grant
from taizhang.domain.access.models import Grant
from taizhang.domain.notices.circulars import Audience
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.reports.actions.reports import approve_report, draft_report, issue_report, sign_report
from taizhang.domain.reports.models import Report
from taizhang.domain.reports.typesetting.document import Document, Form, Table
from taizhang.domain.reports.typesetting.pdf import to_pdf
from taizhang.domain.reports.typesetting.word import to_docx
from taizhang.kernel.periods import Period
from tests.support.factories import reports as make
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow
LONG = "阿卜杜热合曼·买买提依明江·玉素甫艾山尼亚孜库尔班吐尔逊江托合提麦合木提阿布都拉"


def listed(*names: str) -> Document:
    """A roster with these names."""
    rows = tuple(((str(place),), (name,), ("正式党员",)) for place, name in enumerate(names, 1))
    return Document(Form.BULLETIN, "党员名册", "党员名册", (Table(("序号", "姓名", "类别"), rows, (1, 3, 2)),))


def pages(file: bytes) -> list[str]:
    """The words of each page."""
    with pdfium.PdfDocument(BytesIO(file)) as document:
        return ["".join(leaf.get_textpage().get_text_range().split()) for leaf in document]


def test_a_long_table_has_every_row_and_every_name_whole_and_its_head_on_each_page():
    names = [LONG, *(f"党员{number:03}" for number in range(300))]
    document = listed(*names)
    found = pages(to_pdf(document))
    assert len(found) > 5
    assert all("序号" in page for page in found)
    text = "".join(found)
    assert [name for name in names if name not in text] == []
    table = Opened(BytesIO(to_docx(document))).tables[0]
    assert (len(table.rows), table.rows[1].cells[1].text) == (1 + len(names), LONG)


def checked(town) -> Report:
    """The district's report of April, read by another and waiting for its signature."""
    report = draft_report(kind="monthly-report", office=town.district, period=Period.parse("2018-M04"), by=make.hand())
    return approve_report(report=report, by=make.hand())


def test_whoever_has_left_his_post_signs_nothing(town):
    report = checked(town)
    by = actor(town.security_admin)
    for grant in Grant.objects.filter(person=town.leader.person):
        end_grant(grant=grant, on=by.on.replace(day=by.on.day - 1), by=by)
    answer = browser_of(town.leader).post(f"/reports/{report.pk}/signature/")
    report.refresh_from_db()
    assert answer.status_code in (403, 404) and (report.state, report.code, report.files.count()) == ("checked", "", 0)


def test_a_number_says_how_many_of_its_records_the_reader_may_not_see(town):
    held = gathering(town, "L05")
    approve_records(submission_ids=[held.submission_id], by=actor(town.street_officer))
    report = draft_report(kind="monthly-report", office=town.district, period=Period.parse("2018-M04"), by=make.hand())
    signed = sign_report(report=approve_report(report=report, by=make.hand()), by=make.hand())
    issue_report(report=signed, audience=Audience(), by=make.hand())
    owed = signed.citations.get(key="duties.owed")
    page = browser_of(town.secretary).get(f"/reports/numbers/{owed.pk}/").content.decode()
    hidden = re.search(r"其中(\d+)条超出", page)
    assert hidden and 0 < int(hidden[1]) < owed.count
