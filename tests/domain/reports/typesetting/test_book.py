"""A book as PDF and as a Word file."""

from datetime import date
from io import BytesIO

import docx
import pypdfium2 as pdfium
import pytest

from taizhang.domain.reports.typesetting.formats import typeset_book
from tests.domain.reports.typesetting.helpers import TYPED, build_book

pytestmark = pytest.mark.slow
DAY = date(2019, 1, 8)


def test_the_contents_name_the_right_pages_and_no_signature_stands_without_text():
    with pdfium.PdfDocument(typeset_book(build_book(), "pdf", DAY)) as file:
        pages = ["".join(page.get_textpage().get_text_range().split()) for page in file]
    cover, contents, *body = pages
    assert "周建华" in cover and TYPED in body[0]
    assert f"二、党费{len(pages)}" in contents.replace(".", "") and "二、党费" in body[-1]
    assert len(body) > 5 and [page.count("末段") for page in body] == [page.count("主持人") for page in body]


def test_the_word_file_has_typed_text_as_text_and_a_bookmark_for_each_line_of_its_contents():
    word = docx.Document(BytesIO(typeset_book(build_book(), "docx", DAY)))
    assert word.tables[1].rows[1].cells[3].text == TYPED
    targets = word.element.xpath("//w:bookmarkStart/@w:name")
    assert [field.split()[1] for field in word.element.xpath("//w:fldSimple/@w:instr")] == targets
    headings = [line.text for line in word.paragraphs if line.style.name.startswith("Heading")]
    assert headings == ["一、会议记录", "（一）党课", "二、党费"] and len(targets) == 3
