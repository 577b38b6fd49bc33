"""What is printed is as GB/T 9704-2012 wants it, holds every sign of a name, and is the same file each time."""

import time
from datetime import date
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import pypdfium2 as pdfium
import pytest
from pypdfium2 import raw

from taizhang.domain.reports.typesetting import page
from taizhang.domain.reports.typesetting.document import Form, Paragraph, Roll, Table, heading_label, number_headings
from taizhang.domain.reports.typesetting.measurements import measure_docx, measure_pdf
from taizhang.domain.reports.typesetting.page import TITLE_WIDTH, allow_breaks, break_title
from taizhang.domain.reports.typesetting.pdf import (
    STAND_IN_NOTE,
    SignInSlip,
    replace_missing_characters,
    slips_to_pdf,
    to_pdf,
)
from taizhang.domain.reports.typesetting.word import to_docx
from tests.domain.reports.typesetting.helpers import words_and_fonts
from tests.domain.reports.typesetting.papers import RARE, paper

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("form", Form)
def test_every_form_is_set_by_the_standard_in_both_kinds_of_file(form):
    document = paper(form)
    for measured in (measure_pdf(to_pdf(document)), measure_docx(to_docx(document))):
        assert len(measured) >= 5
        assert [one for one in measured if not one.holds] == []


def test_a_page_that_is_set_otherwise_does_not_pass():
    from docx import Document
    from docx.shared import Mm, Pt

    word = Document(BytesIO(to_docx(paper())))
    word.sections[0].left_margin = Mm(20)
    word.styles["Normal"].paragraph_format.line_spacing = Pt(30)
    file = BytesIO()
    word.save(file)
    wrong = {one.what for one in measure_docx(file.getvalue()) if not one.holds}
    assert {"left margin, mm", "line spacing, pt", "lines per page"} <= wrong


def test_a_pdf_has_rare_signs_page_numbers_and_the_head_of_a_long_table_on_each_page():
    pages, fonts = words_and_fonts(to_pdf(paper()))
    assert RARE in "".join(pages[0].split())
    assert {name for names in fonts.values() for name in names if "Fandol" not in name and "Noto" not in name} == set()
    assert all("Noto" in name for sign in RARE[:2] for name in fonts[sign])
    assert [f"—{number}—" in "".join(text.split()) for number, text in enumerate(pages, 1)] == [True] * len(pages)
    assert sum("应完成" in text for text in pages) >= 2


def test_a_character_that_no_font_has_gets_a_stand_in_and_a_note_says_which_it_is():
    """No font has what is for private use, whatever stands there in some of them."""
    printed = paper(form=Form.MINUTES, rolls=(Roll("出席", ("钱\ue100", "王\ue001", "钱\ue100丽", "龚\ue863")),))
    words = "".join("".join(words_and_fonts(to_pdf(printed))[0]).split())
    assert "钱〓①王〓②钱〓①丽龚䶮" in words  # the last one has its place in Unicode by now
    assert "〓①U+E100；〓②U+E001" in words


def test_words_of_a_script_without_a_font_are_replaced_as_a_whole():
    """Unicode has given these places to no character, and so no font has one."""
    words = "扎西（\u0378\u0379 \u0380）到会"
    assert replace_missing_characters(words) == ("扎西（〓①）到会", STAND_IN_NOTE.format("〓① U+0378 U+0379 U+0380"))


def test_a_document_without_rare_characters_has_no_note():
    words = "张三 · 李四, Zhang San — 2018年〔5〕号"
    assert replace_missing_characters(words) == (words, "")


def test_slips_are_printed_for_whoever_has_a_rare_name_and_a_long_address():
    one = SignInSlip("钱\ue100", "第一支部", "https://" + "taizhang." * 9 + "example.cn", "qian", "7K4M-9P2X")
    (words,), _fonts = words_and_fonts(slips_to_pdf([one], date(2018, 6, 30)))
    words = "".join(words.split())
    assert "钱〓①" in words and "U+E100" in words and one.address in words


ADDRESS = "http://www.example.cn/meeting/" + "a" * 110  # no gap for two lines


def test_a_long_address_or_number_is_broken_and_stays_on_the_paper():
    number = "1234567890" * 12
    table = Table(("序号", "链接"), ((("1",), (ADDRESS,)), ((number,), ("！" * 60,))), (1, 4))
    file = to_pdf(paper(title="会议", blocks=(Paragraph((f"会议链接：{ADDRESS}",)), Paragraph((number,)), table)))
    text = "".join("".join(words_and_fonts(file)[0]).split())
    assert text.count(ADDRESS) == 2 and text.count(number) == 2  # whole, and nothing between its characters
    with pdfium.PdfDocument(BytesIO(file)) as document:
        boxes = [one.get_bounds() for leaf in document for one in leaf.get_objects(filter=[raw.FPDF_PAGEOBJ_TEXT])]
    assert max(right for _left, _bottom, right, _top in boxes) < (page.WIDTH - page.RIGHT) / page.POINT + 8


def test_a_word_that_fits_its_line_is_left_whole():
    assert allow_breaks("2018-05-31 12900000014", 8) == "2018-05-31 12900000014"
    assert allow_breaks("e\u0301" * 9, 4).split("\u200b") == ["e\u0301"] * 9


def test_the_same_document_is_the_same_file_whenever_it_is_written(monkeypatch):
    pdf = to_pdf(paper())
    docx = to_docx(paper())
    later = time.localtime(2_000_000_000)
    monkeypatch.setattr("zipfile.time", SimpleNamespace(time=time.time, localtime=lambda _now: later))
    assert to_pdf(paper()) == pdf
    assert to_docx(paper()) == docx
    with ZipFile(BytesIO(docx)) as archive:
        assert archive.testzip() is None
        assert {part.date_time for part in archive.infolist()} == {(2000, 1, 1, 0, 0, 0)}


def test_headings_are_numbered_as_offices_do():
    levels = [1, 2, 2, 3, 4, 1, 2]
    found = [number for _block, number in number_headings(Paragraph(("x",), level) for level in levels)]
    assert found == ["一、", "（一）", "（二）", "1.", "（1）", "二、", "（一）"]
    assert [heading_label(1, number) for number in (10, 11, 20, 35)] == ["十、", "十一、", "二十、", "三十五、"]


@pytest.mark.parametrize(
    ("title", "lines"),
    [
        ("关于召开党建工作例会的通知", ["关于召开党建工作例会的通知"]),
        ("关于2018年第一季度基层党建工作考核情况的通报", ["关于2018年第一季度基层", "党建工作考核情况的通报"]),
        ("关于新圃社区党群服务中心定级奖补的通知（草稿）", ["关于新圃社区党群服务中心", "定级奖补的通知（草稿）"]),
        ("关于同意分设淮河路砦社区第五支部的批复（已撤回）", ["关于同意分设淮河路砦社区", "第五支部的批复（已撤回）"]),
        ("关于同意林知远同志任齐礼阎社区第一支部书记的批复", ["关于同意林知远同志", "任齐礼阎社区第一支部书记的批复"]),
        ("关于印发要点\n的通知", ["关于印发要点", "的通知"]),
    ],
)
def test_a_title_breaks_between_words_into_lines_of_like_length(title, lines):
    assert break_title(title) == lines


def test_no_line_of_a_long_title_is_overfull():
    long = "关于进一步加强和改进新时代街道社区党组织规范化建设和党员教育管理工作全面提升基层治理水平的实施意见" * 2
    assert "".join(break_title(long)) == long
    assert all(len(line) <= TITLE_WIDTH for line in break_title(long))
