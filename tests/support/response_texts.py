"""Read what a response says, so that pages, workbooks and Word files can be searched and compared."""

import re
from io import BytesIO
from zipfile import ZipFile

from django.http import HttpResponseBase

TOKENS = re.compile(
    r'(name="(?:csrfmiddlewaretoken|seen_until|opened|[\w-]*shown)" value=|nonce=|"X-CSRFToken": ?)"[^"]+"'
)
BADGE = re.compile(r'<span class="tz-bell-count".*?</span>')  # It is filled only while its count is cached.
PARTS = re.compile(r"word/(document|header\d*|footer\d*)\.xml|xl/(sharedStrings|worksheets/sheet\d+)\.xml")


def read_text(response: HttpResponseBase) -> str:
    """Return a page without the tokens that differ in each response, or the XML of a file's contents."""
    content = response.getvalue()
    if "officedocument" not in response.get("Content-Type", ""):
        return TOKENS.sub(r'\1""', content.decode(errors="replace"))
    return read_office_file(content)


def read_office_file(content: bytes) -> str:
    """Return the XML of the contents of a workbook or a Word file."""
    with ZipFile(BytesIO(content)) as archive:
        return "\n".join(archive.read(name).decode() for name in sorted(archive.namelist()) if PARTS.fullmatch(name))


def describe_difference(before: str, after: str) -> str:
    """Return the first place at which two texts differ, with some text around it."""
    place = next((index for index, pair in enumerate(zip(before, after, strict=False)) if pair[0] != pair[1]), None)
    start = max(0, (min(len(before), len(after)) if place is None else place) - 60)
    return f"{before[start : start + 160]!r} became {after[start : start + 160]!r}"
