"""The placeholders of a Word form are filled with text, and nothing else changes."""

from io import BytesIO

import pytest
from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

from taizhang.kernel.errors import Refused
from taizhang.kernel.file_formats.archives import pack_archive
from taizhang.kernel.word.placeholders import MOST_PLACEHOLDERS, fill_placeholders, list_placeholders
from tests.kernel.word.helpers import unpack

BOX = f"""<w:pict {nsdecls("w")} xmlns:v="urn:schemas-microsoft-com:vml"><v:shape><v:textbox><w:txbxContent><w:p>
<w:sdt><w:sdtPr><w:dataBinding/></w:sdtPr><w:sdtContent><w:r><w:t>｛｛框｝｝</w:t></w:r></w:sdtContent></w:sdt>
</w:p></w:txbxContent></v:textbox></v:shape></w:pict>"""


def save(document) -> bytes:
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def write(*paragraphs: str) -> bytes:
    document = Document()
    for text in paragraphs:
        document.add_paragraph(text)
    return save(document)


def test_a_placeholder_is_filled_wherever_word_splits_it():
    text = "兹有{{姓名}}{{性别}} 同志"
    document = Document()
    for cut in range(len(text)):
        paragraph = document.add_paragraph()
        paragraph.add_run(text[:cut]).bold = True
        for character in text[cut:]:
            paragraph.add_run(character)
    filled = Document(BytesIO(fill_placeholders(save(document), {"姓名": "刘新", "性别": "女"})))
    assert {paragraph.text for paragraph in filled.paragraphs} == {"兹有刘新女 同志"}
    assert [run.text for run in filled.paragraphs[3].runs if run.bold] == ["兹有刘新"]


@pytest.mark.child_process
def test_tables_headers_and_text_boxes_are_filled_and_other_parts_stay():
    document = Document()
    document.add_table(1, 1).cell(0, 0).text = "{{表}}"
    document.sections[0].header.paragraphs[0].text = "{{眉}}"
    document.sections[0].footer.paragraphs[0].text = "页脚"
    paragraph = document.add_paragraph("{{正")
    paragraph.add_run().element.append(parse_xml(BOX))
    paragraph.add_run("文}}")
    blank = save(document)
    values = {"表": "甲", "正文": "乙", "框": "丙", "眉": "丁"}
    assert list_placeholders(blank) == list(values)
    content = fill_placeholders(blank, values)
    filled = Document(BytesIO(content))
    assert filled.element.xpath("//w:t/text()") == ["甲", "乙", "丙"]
    assert filled.sections[0].header.paragraphs[0].text == "丁"
    assert filled.element.xpath("//w:dataBinding") == []
    changed = {name for name, _part in unpack(blank).items() ^ unpack(content).items()}
    assert changed == {"word/document.xml", "word/header1.xml"}


def test_what_users_typed_stays_text():
    typed = "</w:t>&amp; {{乙}} \\1\n第二行\n第三行"
    content = fill_placeholders(write("{{甲}}。{{乙}}"), {"甲": typed, "乙": "完\x01"})
    assert Document(BytesIO(content)).paragraphs[0].text == f"{typed}。完"


def with_macros() -> bytes:
    parts = unpack(write("{{姓名}}"))
    types = parts["[Content_Types].xml"].replace(b"document.main", b"document.macroEnabled.main")
    return pack_archive({**parts, "[Content_Types].xml": types}.items())


@pytest.mark.parametrize(
    ("build", "code"),
    [
        (lambda: write("{{姓", "名}}"), "reports.open-field"),
        (lambda: b"no archive", "templates.no-word"),
        (with_macros, "templates.no-word"),
        (lambda: write("{{a}}" * (MOST_PLACEHOLDERS + 1)), "templates.no-word"),
    ],
    ids=["open brace", "no archive", "macros", "too many"],
)
@pytest.mark.child_process
def test_a_file_that_cannot_be_filled_is_refused(build, code):
    with pytest.raises(Refused) as refusal:
        list_placeholders(build())
    assert refusal.value.code == code
