"""Download and read the Word documents of an entry."""

from io import BytesIO

from docx import Document

from taizhang.domain.registers.models import Entry
from tests.web.registers.helpers import at


def read(content: bytes) -> str:
    word = Document(BytesIO(content))
    rows = ("|".join(cell.text for cell in row.cells) for table in word.tables for row in table.rows)
    return "\n".join([*(paragraph.text for paragraph in word.paragraphs), *rows])


def download(browser, of: Entry, form: str = "entry", **query: str) -> str:
    return read(browser.get(at("document", of.pk), {"download": form, **query}).content)
