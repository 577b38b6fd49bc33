"""Every document is set as PDF/A, whatever its form and its text."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date

import pypdfium2 as pdfium
import pytest

from taizhang.domain.reports.typesetting.book_pdf import book_to_pdf
from taizhang.domain.reports.typesetting.document import Form, Paragraph
from taizhang.domain.reports.typesetting.pdf import SignInSlip, slips_to_pdf, to_pdf
from tests.domain.reports.typesetting.helpers import build_book
from tests.domain.reports.typesetting.papers import paper
from tests.support.pdfa import find_violations

pytestmark = pytest.mark.slow
ODD_TEXT = (
    "甲\t乙\n丙\r\n丁\x00\x07\x1b\x7f\x85\u00a0\u00ad"
    "\u200b\u200d\u202e\u2028\ufeff\ufe0f\uffff😀\ue000\U0002bc20 ئۇيغۇر e\u0301―"
)


def test_verapdf_accepts_every_form_and_rejects_a_plain_pdf(tmp_path):
    files = {f"{form.value}.pdf": to_pdf(paper(form, attachment='{"code": "1"}')) for form in Form}
    files["odd.pdf"] = to_pdf(paper(title=ODD_TEXT, signed_by=ODD_TEXT, blocks=(Paragraph((ODD_TEXT,)),)))
    files["book.pdf"] = book_to_pdf(replace(build_book(), owner=ODD_TEXT), date(2019, 1, 8))
    files["plain.pdf"] = slips_to_pdf([SignInSlip("刘真", "一支部", "localhost", "liuzhen", "1234")], date(2018, 6, 1))
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    assert list(find_violations([tmp_path / name for name in files])) == ["plain.pdf"]


@pytest.mark.parametrize(("signed_on", "stamp"), [(date(2018, 4, 9), "D:20180409"), (None, "D:20190108")])
def test_a_file_is_dated_by_its_signature_or_else_by_the_day_it_is_made(signed_on, stamp):
    document = replace(paper(), blocks=(), annexes=(), signed_on=signed_on)
    with pdfium.PdfDocument(to_pdf(document, date(2019, 1, 8))) as file:
        assert file.get_metadata_value("CreationDate").startswith(stamp)


def test_several_threads_typeset_at_once():
    documents = [paper(number=f"二区文〔2018〕{serial}号") for serial in range(4)]
    with ThreadPoolExecutor(len(documents)) as pool:
        assert list(pool.map(to_pdf, documents)) == [to_pdf(document) for document in documents]
