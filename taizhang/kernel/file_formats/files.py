"""Decode text files from any editor, and build names of files and sheets that every system accepts."""

import re
from collections.abc import Collection

from taizhang.kernel.text.characters import strip_hidden_characters

LONGEST_SHEET = 31  # In UTF-16 units, as Excel counts. A rare character takes two.
LONGEST_FILE = 80  # In characters, so that a Chinese name of three bytes each fits the 255 bytes of any file system.
_IN_SHEETS = str.maketrans("[]:*?/\\", "［］：＊？／＼")
_ENDING = re.compile(r"\.[a-zA-Z0-9]{1,5}$")
_IN_FILES = str.maketrans('<>:"/\\|?*', "＜＞：＂／＼｜？＊")
_DEVICE = re.compile(r"^(?=(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$))", re.IGNORECASE)  # Windows reserves these names.
ASCII = bytes(range(1, 128))
ENCODINGS = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "gb18030")


def sheet_name(text: str, taken: Collection[str] = ()) -> str:
    """Convert `text` to a valid Excel sheet name that differs from all in `taken`, ignoring case."""
    name = " ".join(strip_hidden_characters(text).translate(_IN_SHEETS).split()).strip("'") or "1"
    taken_names = {other.lower() for other in taken}
    candidate = _cut(name, LONGEST_SHEET)
    number = 1
    while candidate.lower() in taken_names:
        number += 1
        candidate = f"{_cut(name, LONGEST_SHEET - len(str(number)) - 1)} {number}"
    return candidate


def file_name(text: str) -> str:
    """Convert `text` to a file name that is valid on every system, keeping its extension."""
    name = " ".join(strip_hidden_characters(text).translate(_IN_FILES).split()).strip(". ") or "1"
    name = _DEVICE.sub("_", name)
    ending = _ENDING.search(name)
    tail = ending[0] if ending else ""
    return name if len(name) <= LONGEST_FILE else name[: LONGEST_FILE - len(tail)].rstrip(". ") + tail


def _cut(text: str, limit: int) -> str:
    """Truncate `text` to `limit` UTF-16 units, without splitting a character."""
    return text.encode("utf-16-le")[: 2 * limit].decode("utf-16-le", "ignore").strip(" '")


def detect_encoding(raw: bytes) -> str:
    """Tell UTF-8, UTF-16 and GB 18030, which includes GBK, apart. Bytes that fit none of them count as UTF-8."""
    import chardet

    # chardet gives up on a file whose Chinese begins after 256 kB. Skipping pairs of bytes keeps UTF-16 aligned.
    rest = raw[(len(raw) - len(raw.lstrip(ASCII))) // 2 * 2 :]
    found = chardet.detect(rest, include_encodings=ENCODINGS, no_match_encoding=None)
    return found["encoding"] or "utf-8"


def decode_text(raw: bytes) -> str | None:
    """Decode a file, without its byte-order mark; None if it is not text."""
    try:
        text = raw.decode(detect_encoding(raw))
    except UnicodeDecodeError:
        return None
    return None if "\0" in text else text
