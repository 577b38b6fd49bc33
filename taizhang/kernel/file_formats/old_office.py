"""Detect what an Office 97–2003 file contains.

Its chains of sectors may be endless, so it is read in a process with limited time and memory.
"""

from io import StringIO
from pathlib import Path
from struct import unpack_from
from typing import IO, Literal

from taizhang.kernel.system.isolation import ReaderFailed, read_isolated

MOST_SECONDS = 5  # Seconds of processor time.
CODE = {"Macros", "_VBA_PROJECT_CUR", "VBA"}  # The entries in which Word and Excel store macros.
# The record types for the end of a workbook's header, and for one of its sheets.
END = 0x0A
SHEET = 0x85
MACRO_SHEET = 1

Contents = Literal["word", "excel", "macros", "locked", "other"]


def detect_old_office_format(path: Path) -> Contents:
    """Return what an Office 97–2003 file contains, such as "word" or "macros". A damaged file counts as "locked"."""
    with path.open("rb") as file:
        try:
            return read_isolated(_read_contents, file, seconds=MOST_SECONDS)
        except ReaderFailed:
            return "locked"


def _read_contents(file: IO[bytes]) -> Contents:
    from xlrd.compdoc import CompDoc

    document = CompDoc(file.read(), logfile=StringIO())
    names = {entry.name for entry in document.dirlist}
    if names & CODE:
        return "macros"
    if "EncryptedPackage" in names:
        return "locked"
    if "WordDocument" in names:
        return "word"
    stream_name = next((name for name in ("Workbook", "Book") if name in names), None)
    if stream_name is None:
        return "other"
    content, start, size = document.locate_named_stream(stream_name)
    return "macros" if _has_macro_sheet(content[start : start + size]) else "excel"


def _has_macro_sheet(workbook: bytes) -> bool:
    """Return whether a workbook has a sheet of Excel 4 macros, which are not stored separately."""
    place = 0
    while place + 4 <= len(workbook):
        record, length = unpack_from("<HH", workbook, place)
        if record == END:
            return False
        if record == SHEET and length > 5 and workbook[place + 4 + 5] == MACRO_SHEET:
            return True
        place += 4 + length
    return False
