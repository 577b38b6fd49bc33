"""Read a file as sheets, whatever program saved it."""

from __future__ import annotations

import csv
import io
from collections import Counter
from contextlib import suppress
from pathlib import Path
from typing import Any

from taizhang.kernel.files import decode_text
from taizhang.kernel.tables import old_workbooks, workbooks
from taizhang.kernel.tables.cells import Sheet, is_blank
from taizhang.kernel.tables.limits import (
    MARKS,
    MOST_COLUMNS,
    MOST_ROWS,
    check_size,
    no_workbook,
    refuse_empty,
    too_many_columns,
    too_many_rows,
)

OLD_WORKBOOK = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"  # .xls and .et, and an .xlsx with a password
DELIMITERS = ",;\t，|"
SAMPLED = 60  # lines by which the delimiter is chosen


def read_sheets(path: Path) -> list[Sheet]:
    """Read the sheets of a file in their order; a text file is one sheet. Refuse what holds no table."""
    check_size(path)
    with path.open("rb") as file:
        head = file.read(8)
    if head.startswith(b"PK\x03\x04"):
        sheets = workbooks.read_workbook(path)
    elif head == OLD_WORKBOOK:
        with path.open("rb") as file:
            sheets = workbooks.read_guarded(old_workbooks.read_workbook, file)
    else:
        sheets = [Sheet("", _text_rows(path))]
    if all(is_blank(row) for sheet in sheets for row in sheet.rows):
        raise refuse_empty()
    return sheets


def read_text(path: Path) -> str:
    """Read a text file in UTF-8, UTF-16 or GB 18030; refuse one that is no text."""
    check_size(path)
    raw = path.read_bytes()
    if not raw.strip():
        raise refuse_empty()
    if any(raw.startswith(mark) for mark, _kind in MARKS):
        raise no_workbook(path)
    text = decode_text(raw)
    if text is None:
        raise no_workbook(path)
    return text


def _text_rows(path: Path) -> list[list[Any]]:
    """Read a text file's cells; the first line may name the delimiter, as Excel writes it: sep=;"""
    text = read_text(path).lstrip("\ufeff")
    first, _end, rest = text.partition("\n")
    if first.strip().lower().startswith("sep=") and len(first.strip()) == 5:
        delimiter, text = first.strip()[4], rest
    else:
        delimiter = _delimiter(text)
    try:
        rows: list[list[Any]] = list(csv.reader(io.StringIO(text, newline=""), delimiter=delimiter))
    except csv.Error:
        raise no_workbook(path) from None
    if len(rows) > MOST_ROWS + 1:
        raise too_many_rows()
    if max(map(len, rows)) > MOST_COLUMNS:
        raise too_many_columns()
    return rows


def _delimiter(text: str) -> str:
    """Find the character that splits most lines into equally many cells, more than one."""

    def fitness(sign: str) -> tuple[int, int]:
        with suppress(csv.Error):
            lines = csv.reader(io.StringIO(sample, newline=""), delimiter=sign)
            widths = Counter(len(line) for line in lines if len(line) > 1)
            if widths:
                width, times = widths.most_common(1)[0]
                return times, width
        return 0, 0

    sample = "\n".join(text.splitlines()[:SAMPLED])
    return max(DELIMITERS, key=fitness)
