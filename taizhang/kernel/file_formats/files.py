"""Decode text files from any editor, and build names of files and sheets that every system accepts."""

from __future__ import annotations

import codecs
import re
from collections.abc import Collection
from contextlib import suppress

from taizhang.kernel.text.characters import strip_hidden_characters

LONGEST_SHEET = 31  # units of UTF-16, as Excel counts: a rare character is two
LONGEST_FILE = 80  # characters, so that a Chinese name, three bytes each, fits the 255 bytes of any disk
_IN_SHEETS = str.maketrans("[]:*?/\\", "［］：＊？／＼")
_ENDING = re.compile(r"\.[a-zA-Z0-9]{1,5}$")
_IN_FILES = str.maketrans('<>:"/\\|?*', "＜＞：＂／＼｜？＊")
_DEVICE = re.compile(r"^(?=(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$))", re.IGNORECASE)  # Windows reserves these names.
_ASCII_AMONG = 20  # characters of a text hold at least one digit, delimiter or line end
_UTF_16 = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)


def sheet_name(text: str, taken: Collection[str] = ()) -> str:
    """Return a text as a sheet name that Excel opens, and that differs from those taken, ignoring case."""
    name = " ".join(strip_hidden_characters(text).translate(_IN_SHEETS).split()).strip("'") or "1"
    taken_names = {each.lower() for each in taken}
    found = _cut(name, LONGEST_SHEET)
    number = 1
    while found.lower() in taken_names:
        number += 1
        found = f"{_cut(name, LONGEST_SHEET - len(str(number)) - 1)} {number}"
    return found


def file_name(text: str) -> str:
    """Return a text as a file name for any system, keeping its ending."""
    name = " ".join(strip_hidden_characters(text).translate(_IN_FILES).split()).strip(". ") or "1"
    name = _DEVICE.sub("_", name)
    ending = _ENDING.search(name)
    tail = ending[0] if ending else ""
    return name if len(name) <= LONGEST_FILE else name[: LONGEST_FILE - len(tail)].rstrip(". ") + tail


def _cut(text: str, limit: int) -> str:
    """Cut a text without breaking a character in two."""
    return text.encode("utf-16-le")[: 2 * limit].decode("utf-16-le", "ignore").strip(" '")


def decode_text(raw: bytes) -> str | None:
    """Decode a file, without its byte-order mark; None if it is not text."""
    for encoding in _encodings(raw):
        with suppress(UnicodeDecodeError):
            text = raw.decode(encoding)
            if "\0" not in text:
                return text
    return None


def _encodings(raw: bytes) -> tuple[str, ...]:
    """Return a file's possible encodings, the likeliest first."""
    if raw.startswith(_UTF_16):
        return ("utf-16",)
    noughts = raw[0:2000:2].count(0), raw[1:2000:2].count(0)  # every other byte of ASCII in UTF-16 without its mark
    if min(noughts) == 0 and max(noughts) > 1 and max(noughts) * _ASCII_AMONG > min(len(raw), 2000) // 2:
        return ("utf-16-be",) if noughts[0] > noughts[1] else ("utf-16-le",)
    return ("utf-8-sig", "gb18030")
