"""Parse and apply the user's corrections of how a sheet is read. Each is an answer such as `row:5=total`.

The key is a name, a colon and a reference, which may begin with a sheet as in `row:Sheet1!5`. The names are:

* `row`, which gives rows a `Role`: `row:5-9=left-out`.
* `cell`, which empties a cell: `cell:C5=-`.
* `table`, which imports, skips or continues a whole sheet or the table at a cell: `table:Sheet1=skip`.
* `turn`, which transposes a sheet: `turn=yes`.
* Those in `OF_COLUMNS`, which describe a column, such as `meaning:C=name`. A row, as in `meaning:C5`, limits the
  correction to the table that contains it.

`correct_sheets` is the entry point. It carries out `turn` and `cell` itself. Every correction is also stored in
`Sheet.corrections`, where the table reader finds it.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from enum import StrEnum
from itertools import islice, zip_longest
from string import ascii_uppercase

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import Correction, MergedRange, Sheet, filled, is_blank
from taizhang.kernel.tables.vocabulary import plain_word, row_words

LEFT_OUT = "-"  # The meaning of a column that is not imported.
IMPORT = "import"
SKIP = "skip"
CONTINUES = "continues"
YES = "yes"
NO = "no"
OF_COLUMNS = ("meaning", "type", "unit", "key", "summed")
NAMES = ("row", "cell", "table", "turn", *OF_COLUMNS)
ROWS = re.compile(r"([0-9]{1,7})(?:-([0-9]{1,7}))?")
CELL = re.compile(r"([A-Z]{1,3})([0-9]{1,7})?")
VALUES = {
    "table": (IMPORT, SKIP, CONTINUES),
    "turn": (YES, NO),
    "key": (YES, NO),
    "summed": (YES, NO),
    "cell": (LEFT_OUT,),
}
MOST_HEADING_ROWS = 20
MOST_TURNED_ROWS = 100  # The most rows that can be transposed into columns.


class Role(StrEnum):
    """The role of a row in a sheet, such as heading, data or total."""

    TITLE = "title"
    HEADING = "heading"
    DATA = "data"
    SECTION = "section"
    TOTAL = "total"
    LEFT_OUT = "left-out"


def is_correction(key: str) -> bool:
    """Check whether the answer `key` names a correction of how a sheet is read, rather than an importer's question."""
    name, colon, _reference = key.partition(":")
    return name in NAMES and (bool(colon) or name == "turn")


def correct_sheets(sheets: Sequence[Sheet], answers: Mapping[str, str]) -> list[Sheet]:
    """Return the sheets with the corrections in `answers` applied, refusing any that refer to nothing in the file.

    A reference without a sheet means the first sheet that is read. In a transposed sheet, it means the position after
    transposing.
    """
    corrected = list(sheets)
    keys = [key for key, value in answers.items() if value and is_correction(key)]
    for key in sorted(keys, key=_rank):
        index, reference = _find_sheet(corrected, key)
        sheet = corrected[index]
        correction = _read_correction(key, reference, answers[key], sheet)
        if correction.name == "turn" and (correction.value == YES) != is_turned(sheet):
            # A “no” after a “yes” restores the original sheet.
            sheet = _turn(sheet) if correction.value == YES else sheets[index]
        if correction.name == "cell":
            sheet = _empty_cell(sheet, correction)
        corrected[index] = replace(sheet, corrections=(*sheet.corrections, correction))
    return corrected


def make_key(name: str, sheet: Sheet, row: int = 0, column: int | None = None) -> str:
    """Build the answer key of a correction, such as `row:Sheet1!5` or `cell:Sheet1!C5`.

    `row` counts from 1 and `column` from 0. Without either, the key refers to the whole sheet.
    """
    reference = f"{'' if column is None else name_column(column)}{row or ''}"
    return f"{name}:{'!'.join(filter(None, (sheet.name, reference)))}"


def name_column(column: int) -> str:
    """Return the spreadsheet letters of a column index: "A" for 0, "AA" for 26."""
    higher, last = divmod(column, len(ascii_uppercase))
    return (name_column(higher - 1) if higher else "") + ascii_uppercase[last]


def list_roles(sheet: Sheet) -> dict[int, Role]:
    """Return the roles that the user gave to rows, and those of `Sheet.heading_rows`, by their numbers from 1."""
    of_rows = (correction for correction in sheet.corrections if correction.name == "row")
    given = {number: Role(correction.value) for correction in of_rows for number in correction.rows}
    return dict.fromkeys(sheet.heading_rows, Role.HEADING) | given


def find_sheet_answer(sheet: Sheet, name: str) -> str:
    """Return the value of the user's correction `name` for the whole sheet, or "" if there is none.

    `name` is "table", or "turn" for transposing.
    """
    whole = (
        candidate for candidate in reversed(sheet.corrections) if candidate.name == name and candidate.column is None
    )
    return next((correction.value for correction in whole), "")


def is_turned(sheet: Sheet) -> bool:
    """Return whether the user has transposed the sheet, exchanging its rows and columns."""
    return find_sheet_answer(sheet, "turn") == YES


def is_set_aside(sheet: Sheet) -> bool:
    """Return whether a sheet is skipped by default, because it is hidden or its name marks it as instructions."""
    return sheet.hidden or plain_word(sheet.name) in row_words("explanations")


def _rank(key: str) -> tuple[bool, bool, bool, int]:
    """Return the sort key that orders corrections for applying them.

    Transposing comes first, because it moves the cells. General keys then precede specific ones, which override them.
    """
    reference = key.rpartition("!")[2]
    # False sorts first, so ranges precede single rows, and keys without a sheet precede those with one.
    return not key.startswith("turn"), "-" not in reference, "!" in key, len(key)


def _find_sheet(sheets: Sequence[Sheet], key: str) -> tuple[int, str]:
    """Return the index of the sheet that a correction's `key` names, and the row or cell reference within it."""
    name, _colon, text = key.partition(":")
    names = [sheet.name for sheet in sheets]
    title, _mark, reference = text.rpartition("!")
    # The whole text names a sheet for `turn`, and for `table` unless it is a cell. A sheet may be named like a cell.
    if text and (name == "turn" or (name == "table" and (text in names or not CELL.fullmatch(reference)))):
        title = text
        reference = ""
    if title in names:
        return names.index(title), reference
    if title or not sheets:
        raise Refused(
            N_("“{key}” names a sheet that this file does not have."),
            N_("Its sheets are: {sheets}."),
            code="imports.correction",
            key=key,
            sheets=names,
        )
    read = (index for index, sheet in enumerate(sheets) if not is_set_aside(sheet) and any(map(any, sheet.rows)))
    return next(read, 0), reference


def _read_correction(key: str, reference: str, value: str, sheet: Sheet) -> Correction:
    """Build a `Correction`, refusing an invalid value or a `reference` that lies outside the sheet."""
    name = key.partition(":")[0]
    correction = Correction(key, name, value)
    _check_value(correction)
    if name in ("table", "turn") and not reference:
        return correction
    rows, column = _read_rows(reference) if name == "row" else _read_cell(reference)
    width = max(map(len, sheet.rows), default=0)
    # A reference needs rows or an existing column, and that of a `cell` needs both.
    is_named = bool(rows) if column is None else column < width and (bool(rows) or name != "cell")
    if not is_named or (rows and not 1 <= rows[0] <= rows[-1] <= len(sheet.rows)):
        raise Refused(
            N_("“{key}” names no row or column of the sheet, whose last cell is {last}."),
            N_("Name rows as in row:5 or row:5-9, and columns as in meaning:C."),
            code="imports.correction",
            key=key,
            last=f"{name_column(max(width - 1, 0))}{max(len(sheet.rows), 1)}",
        )
    if name == "row" and value == Role.HEADING and len(rows) > MOST_HEADING_ROWS:
        raise Refused(N_("Headings can take up to {most} rows."), code="imports.correction", most=MOST_HEADING_ROWS)
    return replace(correction, rows=rows, column=column)


def _check_value(correction: Correction) -> None:
    """Refuse a correction with an invalid value. Meanings, types and units are left to the importer to check."""
    allowed = [role.value for role in Role] if correction.name == "row" else VALUES.get(correction.name)
    if allowed and correction.value not in allowed:
        raise Refused(
            N_("“{value}” is not a possible answer to “{key}”."),
            N_("Answer with one of these: {allowed}."),
            code="imports.correction",
            key=correction.key,
            value=correction.value,
            allowed=list(allowed),
        )


def _read_rows(reference: str) -> tuple[range, int | None]:
    """Parse 5 or 5-9 as (row numbers, None). The range is empty if the reference is malformed."""
    match = ROWS.fullmatch(reference)
    return range(int(match[1]), int(match[2] or match[1]) + 1) if match else range(0), None


def _read_cell(reference: str) -> tuple[range, int | None]:
    """Parse C or C5 as (row numbers, column index). A malformed reference gives an empty range and None."""
    match = CELL.fullmatch(reference)
    if match is None:
        return range(0), None
    column = 0
    for letter in match[1]:
        column = column * len(ascii_uppercase) + ascii_uppercase.index(letter) + 1
    return range(int(match[2]), int(match[2]) + 1) if match[2] else range(0), column - 1


def _empty_cell(sheet: Sheet, correction: Correction) -> Sheet:
    rows = list(sheet.rows)
    index = correction.rows[0] - 1
    rows[index] = ["" if column == correction.column else cell for column, cell in enumerate(rows[index])]
    return replace(sheet, rows=rows)


def _turn(sheet: Sheet) -> Sheet:
    """Return the sheet transposed. Titles above the list and notes below it remain separate lines."""
    top, end = _find_list_rows(sheet)
    if end - top > MOST_TURNED_ROWS:
        raise Refused(
            N_("A list of more than {most} rows cannot be turned."), code="imports.correction", most=MOST_TURNED_ROWS
        )
    turned = [list(column) for column in zip_longest(*sheet.rows[top:end], fillvalue="")]
    notes = [row for row in sheet.rows[end:] if not is_blank(row)]
    rows = [*sheet.rows[:top], *turned, *notes]
    width = max(map(len, rows), default=0)
    merged = []
    for area in sheet.merged:
        if top <= area.top and area.bottom < end:
            merged.append(MergedRange(top + area.left, area.top - top, top + area.right, area.bottom - top))
    return replace(
        sheet,
        rows=[[*row, *[""] * (width - len(row))] for row in rows],
        merged=tuple(merged),
        # Hidden rows are numbers from 1, whereas hidden columns are indexes from 0.
        hidden_rows=frozenset(top + column + 1 for column in sheet.hidden_columns),
        hidden_columns=frozenset(number - 1 - top for number in sheet.hidden_rows if top < number <= end),
        verbatim={},
    )


def _find_list_rows(sheet: Sheet) -> tuple[int, int]:
    """Return the start and end index of the rows that span several filled cells, or of the whole sheet if none do."""
    wide_rows = [index for index, row in enumerate(sheet.rows) if len(list(islice(filled(row), 2))) > 1]
    if not wide_rows:
        return 0, len(sheet.rows)
    return wide_rows[0], wide_rows[-1] + 1
