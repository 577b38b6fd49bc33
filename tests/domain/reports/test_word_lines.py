"""The numbers and letters that Word puts before lines are read as if they were typed."""

from io import BytesIO

from docx import Document
from docx.oxml.ns import qn

from taizhang.domain.reports.word_lines import read_word_lines


def test_each_list_is_counted_and_letters_begin_anew_below_the_next_number():
    word = Document()
    numbering = word.part.numbering_part.element
    numbered = word.styles["List Number"].element.pPr.numPr.numId.val
    [abstract] = numbering.xpath(
        f"w:abstractNum[@w:abstractNumId = ../w:num[@w:numId = '{numbered}']/w:abstractNumId/@w:val]"
    )
    level = abstract.makeelement(qn("w:lvl"), {qn("w:ilvl"): "1"})
    for name, value in (("w:numFmt", "upperLetter"), ("w:lvlText", "%2、")):
        level.append(level.makeelement(qn(name), {qn("w:val"): value}))
    abstract.append(level)
    for text in ("几年？", "二", "三", "几人？", "七"):
        line = word.add_paragraph(text, style="List Number")
        if not text.endswith("？"):
            properties = line.paragraph_format.element.get_or_add_pPr().get_or_add_numPr()
            properties.get_or_add_numId().val, properties.get_or_add_ilvl().val = numbered, 1
    word.add_paragraph("答案")
    file = BytesIO()
    word.save(file)
    assert read_word_lines(file.getvalue()) == ["1.几年？", "A、二", "B、三", "2.几人？", "A、七", "答案"]


def test_a_table_of_figures_within_a_cell_keeps_its_rows():
    word, file = Document(), BytesIO()
    outer = word.add_table(1, 1).cell(0, 0)
    outer.text = "哪一年党员最多？"
    cells = (cell for row in outer.add_table(2, 2).rows for cell in row.cells)
    for cell, text in zip(cells, ("年份", "党员数", "2016", "30"), strict=True):
        cell.text = text
    word.save(file)
    assert read_word_lines(file.getvalue())[0].rows == [["哪一年党员最多？\n｜年份｜党员数｜\n｜2016｜30｜"]]
