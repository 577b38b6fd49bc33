"""A report's text survives saving and printing."""

from io import BytesIO
from random import Random

import docx
import pytest

from taizhang.domain.reports.templates import read_template_file, write_template_file
from taizhang.domain.reports.typesetting.document import (
    Document,
    Form,
    Paragraph,
    Table,
    heading_label,
    number_headings,
)
from taizhang.domain.reports.typesetting.word import to_docx
from taizhang.domain.reports.wording import Wording, parse_wording, wording_as_text

pytestmark = pytest.mark.slow
BEGINNINGS = (
    *(
        "七、八月份",
        "三、四季度",
        "二、三产业",
        "一、三、五",
        "十二、一月",
        "一、两天内",
        "十一、春节期间",
        "七一、八一前夕",
    ),
    *(
        "1.5万元",
        "2.3%的党员",
        "2018.5.31",
        "（一）（二）两项",
        "（二）、（三）两项",
        "（1）至（3）项",
        "（2018）5号文件",
        "各支部",
    ),
)
TITLES = ("总体情况", "三会一课", "2018年安排")


def type_lines(random: Random, count: int) -> list[str]:
    """Type sentences that begin like numbers, below headings that are numbered in order."""
    blocks = []
    for _line in range(count):
        if random.random() < 0.4:
            level = random.randint(1, 4)
            blocks.append(Paragraph((random.choice(TITLES[:2] if level == 3 else TITLES),), level))
        blocks.append(Paragraph((f"{random.choice(BEGINNINGS)}集中开展防汛值守。",)))
    return [label + block.text for block, label in number_headings(blocks)]


def test_any_typed_text_is_stored_as_typed():
    random = Random(1)
    for _case in range(200):
        text = "\n".join(type_lines(random, 8))
        shifted = parse_wording("情况", f"{heading_label(1, 9)}前言\n{text}", ())  # renumbers the main headings
        assert wording_as_text(parse_wording("情况", text, ())) == text
        assert [line for line in wording_as_text(shifted).split("\n") if "。" in line] == [
            line for line in text.split("\n") if "。" in line
        ]


def test_any_stored_heading_survives_the_editor_and_a_word_template():
    random = Random(2)
    texts = [*BEGINNINGS, "四季度安排", "八月份安排", "5万元"]
    wordings = [
        Wording("情况", tuple(Paragraph((random.choice(texts),), random.randint(1, 4)) for _line in range(40)))
        for _case in range(20)
    ]
    assert [parse_wording("情况", wording_as_text(wording), ()) for wording in wordings] == wordings
    assert read_template_file(write_template_file(wordings[0])) == wordings[0]


def test_a_line_break_is_one_break_in_a_paragraph_and_in_a_cell_of_a_word_file():
    runs = ("甲\r\n乙",)
    blocks = (Paragraph(runs), Table(("事项", "单位"), ((runs, ("丙",)),), (1, 1)))
    word = docx.Document(BytesIO(to_docx(Document(Form.PLAIN, "", "情况", blocks))))
    assert [cell.text for cell in word.tables[0].rows[1].cells] == ["甲\n乙", "丙"]
    assert len(word.element.xpath("//w:br")) == 2
