"""A bulletin's points have run-in headings, and its text and annexes take few pages."""

from io import BytesIO

import docx
import pytest

from taizhang.domain.reports.typesetting.document import (
    Annex,
    Document,
    Form,
    Number,
    Paragraph,
    Table,
    omit_idle_captions,
)
from taizhang.domain.reports.typesetting.measurements import measure_pdf
from taizhang.domain.reports.typesetting.pdf import to_pdf
from taizhang.domain.reports.typesetting.word import to_docx
from tests.domain.reports.typesetting.helpers import words_and_fonts
from tests.domain.reports.typesetting.papers import paper

pytestmark = pytest.mark.slow
RATE = Number("69.0%", "rate")
POINT = Paragraph(("支委会仍是短板。完成率", RATE, "，连续五个月在各项制度中最低，尚有部分任务未登记。"), 2)
SECTION = (Paragraph(("存在问题",), 1), POINT, POINT)
SHORT = Table(("单位",), ((("铭功路街道",),),) * 5, (1,))


def write_bulletin(sections: int, annexes: tuple[Annex, ...] = ()) -> Document:
    return paper(
        Form.BULLETIN,
        mark="基层党建工作周报",
        title="二七区2018年第21周基层党建工作动态",
        number="第21期",
        addressees="",
        blocks=(*SECTION * sections, POINT),
        annexes=annexes,
        signed_by="中共郑州市二七区铭功路街道工作委员会",
        imprint=None,
        footer="核验码：1234 5678 9ABC DEF0",
    )


@pytest.mark.parametrize(
    ("paragraph", "heading", "body"),
    [
        (Paragraph(("短板。率", RATE, "。"), 2), ("短板。",), ("率", RATE, "。")),
        (Paragraph(("率", RATE, "。", RATE), 3), ("率", RATE, "。"), (RATE,)),
        (Paragraph(("称“已开。”属实。",), 2), ("称“已开。”",), ("属实。",)),
        (Paragraph(("按期完成。",), 2), ("按期完成。",), ()),
        (Paragraph(("总体。情况",), 1), ("总体。情况",), ()),
        (Paragraph(("正文。正文。",)), (), ("正文。正文。",)),
    ],
)
def test_only_the_first_sentence_of_a_lower_heading_is_the_heading(paragraph, heading, body):
    assert paragraph.split() == (heading, body)


def test_both_files_set_the_rest_of_a_point_in_the_face_of_the_text():
    document = write_bulletin(1)
    _pages, fonts = words_and_fonts(to_pdf(document))
    assert all("Kai" in name for name in fonts["短"])
    assert all("Fang" in name for name in fonts["低"])
    line = next(line for line in docx.Document(BytesIO(to_docx(document))).paragraphs if "（一）" in line.text)
    assert [run.text for run in line.runs if "楷体" in run.element.xml] == ["（一）支委会仍是短板。"]
    assert line.style.name == "Normal"
    assert not line.paragraph_format.keep_with_next


@pytest.mark.parametrize(("sections", "characters", "pages"), [(3, 280, 1), (7, 550, 2)])
def test_a_signed_bulletin_wastes_no_page(sections, characters, pages):
    document = write_bulletin(sections)
    assert sum(len(block.text) for block in document.blocks) >= characters
    file = to_pdf(document)
    assert len(words_and_fonts(file)[0]) == pages
    assert all(measurement.holds for measurement in measure_pdf(file))


@pytest.mark.parametrize(
    ("form", "before", "caption"),
    [
        (Form.BULLETIN, Paragraph(("情况如下。",)), "问题清单"),
        (Form.BULLETIN, Paragraph(("问题清单",), 1), ""),
        (Form.PLAIN, Paragraph(("情况如下。",)), ""),
    ],
)
def test_a_table_gets_no_second_title(form, before, caption):
    document = paper(form, blocks=(before, Table(SHORT.heads, SHORT.rows, (1,), "问题清单")))
    assert omit_idle_captions(document).blocks[1].caption == caption
