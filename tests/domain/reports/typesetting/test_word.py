"""Word files are those of a Chinese office today, and valid by the schema of ECMA-376."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from docx.oxml.ns import qn
from lxml import etree

from taizhang.domain.reports.typesetting.document import Form
from taizhang.domain.reports.typesetting.word import to_docx
from tests.domain.reports.typesetting.papers import paper

pytestmark = pytest.mark.slow
# What may stand in these elements, in the order that the schema demands (of what we write).
ORDERS = {
    "w:pPr": "pStyle keepNext keepLines pageBreakBefore widowControl numPr pBdr shd tabs autoSpaceDE autoSpaceDN"
    " snapToGrid spacing ind contextualSpacing jc outlineLvl rPr",
    "w:rPr": "rStyle rFonts b bCs i iCs caps smallCaps color spacing w kern position sz szCs highlight u effect"
    " bdr shd vertAlign lang",
    "w:tblPr": "tblStyle tblpPr tblStyleRowBandSize tblStyleColBandSize tblW jc tblInd tblBorders shd tblLayout"
    " tblCellMar tblLook",
}


def parts(file: bytes) -> dict[str, etree._Element]:
    with ZipFile(BytesIO(file)) as archive:
        return {name: etree.fromstring(archive.read(name)) for name in archive.namelist() if name.endswith(".xml")}


def test_properties_stand_in_the_order_of_the_schema():
    checked = 0
    for name, root in parts(to_docx(paper(Form.LETTER))).items():
        for kind, order in ORDERS.items():
            known = [qn(f"w:{each}") for each in order.split()]
            for element in root.iter(qn(kind)):
                places = [known.index(child.tag) for child in element]
                assert places == sorted(places), (name, kind, [etree.QName(child).localname for child in element])
                checked += 1
    assert checked > 100


def test_a_word_file_opens_in_no_compatibility_mode_speaks_chinese_and_names_substitute_fonts():
    found = parts(to_docx(paper()))
    settings = found["word/settings.xml"]
    modes = {each.get(qn("w:name")): each.get(qn("w:val")) for each in settings.iter(qn("w:compatSetting"))}
    assert modes["compatibilityMode"] == "15"
    assert [each.get(qn("w:eastAsia")) for each in settings.iter(qn("w:themeFontLang"))] == ["zh-CN"]
    assert "docProps/app.xml" not in found

    fonts = found["word/fontTable.xml"]
    instead = {font.get(qn("w:name")): font.find(qn("w:altName")).get(qn("w:val")) for font in fonts}
    assert instead == {"仿宋_GB2312": "仿宋", "楷体_GB2312": "楷体", "方正小标宋简体": "华文中宋"}


def test_each_cell_is_as_wide_as_its_column():
    table = next(parts(to_docx(paper()))["word/document.xml"].iter(qn("w:tbl")))
    columns = [column.get(qn("w:w")) for column in table.iter(qn("w:gridCol"))]
    assert int(columns[0]) == pytest.approx(4 * int(columns[1]), abs=4)
    for row in table.iter(qn("w:tr")):
        assert [width.get(qn("w:w")) for width in row.iter(qn("w:tcW"))] == columns


def test_quotation_marks_and_dashes_take_the_font_for_chinese():
    """Word gives them the Latin one unless the run says otherwise (MS-OI29500, 2.1.88)."""
    runs = [run for name, root in parts(to_docx(paper())).items() for run in root.iter(qn("w:r")) if "word/" in name]
    assert {run.find(qn("w:rPr")).find(qn("w:rFonts")).get(qn("w:hint")) for run in runs} == {"eastAsia"}


def test_a_letter_has_its_double_rules_in_the_margins_of_the_first_page():
    found = parts(to_docx(paper(Form.LETTER)))
    ruled = {}
    for kind in ("header", "footer"):
        edges = [each for name, root in found.items() if kind in name for each in root.iter(qn("w:pBdr"))]
        ruled[kind] = [int(side.get(qn("w:sz"))) for borders in edges for side in borders]
    assert ruled == {"header": [16, 6], "footer": [6, 16]}
