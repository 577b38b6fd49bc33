"""The ways to the work books."""

import html
import re
from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pypdfium2 as pdfium
import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.archives.models import Archive
from taizhang.domain.duties.actions.waivers import answer_explanations, explain_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.registers.actions.entries.disclosure import LOOK
from tests.support.factories import registers
from tests.support.factories.register_examples import applicants
from tests.support.response_texts import read_text
from tests.support.scenarios.district import actor, gathering
from tests.web.archives.helpers import builds as builds

pytestmark = pytest.mark.slow
BOOK = "/organizations/HJ1/book.docx"
ARCHIVES = "/organizations/410103010/archives/"


def list_links(page, part: str) -> list[str]:
    return [html.unescape(link) for link in re.findall(r'href="([^"]+)"', page.text) if part in link]


def test_the_ledger_of_a_branch_gives_its_book_in_place_of_the_year_book_whose_address_still_works(cast, signed_in):
    gathering(cast, minutes="先通读总纲。")
    missed = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M04")
    explain_duties(duty=missed, words="四月没有开成", by=actor(cast.secretary))
    client = signed_in("secretary")
    ledger = client.get("/ledger/")
    word, pdf = list_links(ledger, "/book.")
    assert word == f"{BOOK}?period=2018"
    with pdfium.PdfDocument(client.get(pdf).content) as file:
        text = " ".join(" ".join(page.get_textpage().get_text_range().split()) for page in file)
    assert "先通读总纲。" in text
    assert re.search(r"党员活动日） ?2 0 1 1 ", text)  # owed in April and May, met, waiting, and not recorded
    assert "记为未开展" not in text
    answer_explanations(duties=[missed.pk], words="已了解", noted=True, by=actor(cast.street_officer))
    assert re.search(r"以下1项已说明情况，由上级记为未开展：\S*活动日）（4月\d+日到期）。", read_text(client.get(word)))
    assert list_links(client.get("/ledger/?view=records&period=2018-M04"), "/book.")[0] == f"{BOOK}?period=2018-M04"
    assert "先通读总纲。" not in read_text(client.get(f"{BOOK}?period=2018-M04&institution=L05"))
    assert "year-book" not in ledger.text + client.get("/organizations/HJ1/printouts/").text
    assert "组织生活台账" in read_text(client.get("/organizations/HJ1/printouts/year-book.docx"))
    assert "year-book" in signed_in("street_officer").get("/ledger/").text


def test_a_book_that_names_applicants_is_logged_as_an_access_to_their_entries(cast, signed_in):
    registers.entry(registers.register(text=applicants.DEFINITION), cast.first, date(2018, 5, 2), name="林晓")
    looks = AuditEntry.objects.filter(verb=LOOK)
    assert "林晓" not in read_text(signed_in("recorder").get(BOOK)) and not looks.exists()
    assert "林晓" in read_text(signed_in("secretary").get(BOOK))
    assert looks.count() == 1


def test_a_wrong_period_kind_ending_or_organisation_is_refused_with_its_reason(signed_in):
    client = signed_in("street_officer")
    reasons = {
        f"{BOOK}?period=2018-M06": "无法生成2018年6月的工作手册",
        f"{BOOK}?period=2018-W03": "无法生成",
        f"{BOOK}?period=1990": "无法生成",
        f"{BOOK}?period=x": "“x”",
        f"{BOOK}?institution=L99": "L99",
        "/organizations/HJ1/book.exe": ".exe",
        "/organizations/410103010/book.pdf": "只有党支部",
    }
    assert [address for address, reason in reasons.items() if reason not in client.get(address).text] == []


def test_an_office_follows_the_progress_and_downloads_the_books_of_a_quarter(signed_in, builds):
    office = signed_in("street_officer")
    assert list_links(office.get("/ledger/?view=records&period=2018-Q2"), "books=") == [f"{ARCHIVES}?books=2018-Q2"]
    for wrong in ({"books": "2018-Q2", "ending": "exe"}, {"books": "2019-Q2", "ending": "pdf"}, {"books": "x"}):
        office.post(f"{ARCHIVES}requests/", wrong)
    assert not Archive.objects.exists()
    started = office.post(f"{ARCHIVES}requests/", {"books": "2018-Q2", "ending": "docx"}, follow=True)
    assert "正在生成工作手册" in started.text
    assert "正在生成" not in office.get(f"{ARCHIVES}?year=2018").text.partition("<main")[2]
    builds[0].run()

    page = office.get(office.get(f"/archives/{builds[0].archive.pk}/progress/")["HX-Redirect"])
    assert "Word 版工作手册3册" in page.text and "上次归档" not in office.get(f"{ARCHIVES}?year=2018").text
    download = office.get(list_links(page, "/file/")[0])
    assert "汇金社区第一支部.docx" in ZipFile(BytesIO(download.getvalue())).namelist()
