"""Give each formula of a filled workbook its result: a calculated one, the one that it came with, or none.

A workbook stores each formula with its last result, which filling the form may make wrong. The caller first calls
`expire` for every formula, and then `renew` for each. `renew` tries three things in order:

1. It calculates the formula with `arithmetic.py`. Reading a cell renews that cell's formula first.
2. If that fails, it restores the old result, provided that nothing which the formula reads has changed.
3. Otherwise the cell keeps the kind `UNKNOWN`, and is saved without a result.

A cell's `kind` is its type in the file: "n" for a number, "s" for a shared string, "str" for a formula's text, "b" for
a boolean and "e" for an error. `shifts` describes the inserted rows and written cells of each sheet, by its name in
lower case (`insertions.py`).
"""

import re
from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from math import isclose, isfinite

from lxml import etree
from openpyxl.formula.tokenizer import Token, Tokenizer, TokenizerError

from taizhang.kernel.file_formats.sheet_rows import encode_text
from taizhang.kernel.tables.number_formats.display import round_as_shown
from taizhang.modules.filling.files.structure import Place
from taizhang.modules.filling.files.workbooks.areas import Area
from taizhang.modules.filling.files.workbooks.arithmetic import Selection, calculate
from taizhang.modules.filling.files.workbooks.book import Book
from taizhang.modules.filling.files.workbooks.criteria import UnknownResult, Value
from taizhang.modules.filling.files.workbooks.insertions import Shift
from taizhang.modules.filling.files.workbooks.package import TRUE
from taizhang.modules.filling.files.workbooks.ranges import Range, find_ranges
from taizhang.modules.filling.files.workbooks.strings import read_text
from taizhang.modules.filling.files.workbooks.worksheet import UNKNOWN, Worksheet, XmlCell, XmlRow

DIVISION_ERROR = "#DIV/0!"
MOST_READ = 300_000  # The most cells that the formulas of one column may read. Running totals read quadratically many.
REREADING = 10  # This many cells of a range that was read before count as one.
# These depend on more than the cells that they name. So does a range that ends at the result of a function.
VOLATILE = re.compile(r"\b(?:INDIRECT|OFFSET|CELL|INFO|TODAY|NOW|ANCHORARRAY)\(|:\w+\(|\):", re.IGNORECASE)
POSITIONAL = re.compile(r"\b(?:ROW|FORMULATEXT)\(", re.IGNORECASE)
EXTERNAL = re.compile(r"'?\[[1-9]\d*\].*!")


class FormulaCalculator:
    """A recalculator of a filled workbook's formulas, each at most once. A circular one gets no result."""

    def __init__(self, book: Book, shifts: Mapping[str, Shift]) -> None:
        self.book = book
        self._shifts = shifts
        self._sizes = {sheet: sheet.measure() for sheet in book.sheets.values()}
        self._pending: set[tuple[Worksheet, Place]] = set()  # The formulas that have expired and await renewal.
        self._stored: dict[tuple[Worksheet, Place], tuple[str, str]] = {}  # The kind and value of each old result.
        self._cells_read: Counter[tuple[Worksheet, int]] = Counter()  # Keyed by the reading formula's column.
        self._values: dict[tuple[Range, Selection], list[Value]] = {}
        self._unchanged: dict[Range, bool] = {}
        self._suspects: dict[Worksheet, dict[int, list[int]]] = {}  # The sorted rows that may differ, by column.

    def expire(self, sheet: Worksheet, place: Place, cell: XmlCell) -> None:
        """Clear the result of the formula in `cell`, remembering it in case it can be restored.

        All formulas must expire before the first is renewed.
        """
        self._pending.add((sheet, place))
        for target in self._list_targets(sheet, place, cell):
            result = cell if target == place else replace(sheet.get_cell(*target))
            if result.value or result.kind == "str":
                self._stored[sheet, target] = result.kind, result.value
            result.kind = UNKNOWN
            result.value = ""
            sheet.set_cell(*target, result)

    def renew(self, sheet: Worksheet, place: Place, cell: XmlCell) -> None:
        """Recalculate the outdated formula in `cell`.

        If that is impossible, restore its old result, unless a cell that it reads has changed.
        """
        if cell.formula is None or (sheet, place) not in self._pending:
            return
        # This comes first, so that a circular formula finds its own cell without a result, and does not recurse.
        self._pending.remove((sheet, place))
        # A formula with "ref" fills a range, as an array formula does, and is never calculated here.
        if "ref" not in cell.formula.attributes:
            with suppress(UnknownResult, ArithmeticError, ValueError, RecursionError):
                kind, value = _calculate(cell.formula.text, _Surroundings(self, sheet, place))
                cell.value = repr(self._round(float(value), cell)).removesuffix(".0") if kind == "n" else value
                cell.kind = kind
                return
        with suppress(TokenizerError, IndexError, ValueError, RecursionError):
            if (sheet, place) in self._stored and self._reads_nothing_new(cell.formula.text, sheet, place):
                for target in self._list_targets(sheet, place, cell):
                    result = sheet.get_cell(*target)
                    result.kind, result.value = self._stored.get((sheet, target), ("n", ""))

    def read(self, cells: Range, selection: Selection, reader: tuple[Worksheet, int]) -> list[Value]:
        """Return the values in the range `cells`. `reader` is the sheet and column of the formula that reads them.

        Raise `UnknownResult` once the formulas in that column have read too many cells.
        """
        sheet, area = cells
        # A range within one row is cheap, and is neither cached nor counted.
        if area.top == area.bottom:
            return [self._read_cell(sheet, place) for place in self._select(cells, selection)]
        if self._cells_read[reader] > MOST_READ:
            raise UnknownResult
        if (cells, selection) in self._values:
            self._cells_read[reader] += len(self._values[cells, selection]) // REREADING
        else:
            places = list(self._select(cells, selection))
            self._cells_read[reader] += len(places)
            self._values[cells, selection] = [self._read_cell(sheet, place) for place in places]
        return self._values[cells, selection]

    def _list_targets(self, sheet: Worksheet, place: Place, cell: XmlCell) -> set[Place]:
        """Return the positions that hold the results of the formula in `cell`. An array formula has several."""
        area = cell.formula.attributes.get("ref") if cell.formula else None
        return {place, *Area.parse(area).list_places(*self._sizes[sheet])} if area else {place}

    def _select(self, cells: Range, selection: Selection) -> Iterator[Place]:
        sheet, area = cells
        height, width = self._sizes[sheet]
        # A range beyond the stored cells must not look like a single cell, or like none.
        places = area.list_places(max(height, area.top + 1), max(width, area.left + 2))
        if selection is Selection.ALL:
            return places
        return (place for place in places if _counts_in_subtotal(sheet, place, selection))

    def _read_cell(self, sheet: Worksheet, place: Place) -> Value:
        cell = sheet.get_cell(*place)
        self.renew(sheet, place, cell)
        match cell.kind:
            case "n":
                return self._round(float(cell.value), cell) if cell.value else None
            case "s":
                return self.book.strings.texts[int(cell.value)]
            case "str":
                return cell.value
            case "inlineStr":
                return read_text(etree.fromstring(cell.value))
            case "b":
                return cell.value == "1"
        raise ZeroDivisionError if cell.value == DIVISION_ERROR else UnknownResult

    def _round(self, number: float, cell: XmlCell) -> float:
        """Return a number as its cell shows it, if the workbook calculates with “precision as displayed”."""
        if not self.book.rounds_as_shown:
            return number
        rounded = round_as_shown(number, self.book.styles[cell.style].number_format)
        if rounded is None:
            raise UnknownResult
        return rounded

    def _reads_nothing_new(self, formula: str, sheet: Worksheet, place: Place) -> bool:
        """Check whether the old result of `formula` still holds. References to other files count as unchanged."""
        has_moved = any(shift.insertions for shift in self._shifts.values())
        if not formula or VOLATILE.search(formula) or (has_moved and POSITIONAL.search(formula)):
            return False
        texts = (token.value for token in Tokenizer(f"={formula}").items if token.subtype == Token.RANGE)
        references = [find_ranges(self.book, text, sheet, place) for text in texts if not EXTERNAL.match(text)]
        return all(ranges and all(map(self._is_unchanged, ranges)) for ranges in references)

    def _is_unchanged(self, cells: Range) -> bool:
        """Check whether filling the form left the range `cells` unchanged, with no inserted rows and no new values."""
        if cells not in self._unchanged:
            shift = self._shifts.get(cells.sheet.name.lower())
            is_grown = shift is not None and shift.has_new_rows(cells.area)
            checks = (self._has_stored_result(cells.sheet, place) for place in self._list_suspects(cells))
            self._unchanged[cells] = not is_grown and all(checks)
        return self._unchanged[cells]

    def _list_suspects(self, cells: Range) -> Iterator[Place]:
        """Yield the positions in the range `cells` that may have changed: written cells and formulas."""
        sheet, area = cells
        if sheet not in self._suspects:
            shift = self._shifts.get(sheet.name.lower())
            calculated = (place for place, cell in sheet.list_cells() if cell.formula or cell.kind == UNKNOWN)
            self._suspects[sheet] = defaultdict(list)
            for row, column in sorted({*calculated, *(shift.written if shift else ())}):
                self._suspects[sheet][column].append(row)
        for column, rows in self._suspects[sheet].items():
            if area.left <= column <= area.right:
                within = range(bisect_left(rows, area.top), bisect_left(rows, area.bottom + 1))
                yield from ((rows[index], column) for index in within)

    def _has_stored_result(self, sheet: Worksheet, place: Place) -> bool:
        """Renew a cell, and check whether it has its old result. A cell without an old result counts as changed."""
        cell = sheet.get_cell(*place)
        self.renew(sheet, place, cell)
        kind, value = self._stored.get((sheet, place), ("", ""))
        if kind == cell.kind == "n":
            return isclose(float(value), float(cell.value), rel_tol=1e-14)
        return (kind, value) == (cell.kind, cell.value)


@dataclass(frozen=True, slots=True)
class _Surroundings:
    """The `Cells` interface for one formula, which resolves references from the formula's own position."""

    calculator: FormulaCalculator
    sheet: Worksheet
    place: Place

    def locate(self, reference: str) -> Area:
        ranges = find_ranges(self.calculator.book, reference, self.sheet, self.place)
        if len(ranges) != 1:
            raise UnknownResult
        return ranges[0].area

    def read(self, reference: str, selection: Selection) -> list[Value]:
        ranges = find_ranges(self.calculator.book, reference, self.sheet, self.place)
        if not ranges:
            raise UnknownResult
        reader = self.sheet, self.place[1]
        return [value for cells in ranges for value in self.calculator.read(cells, selection, reader)]


def _counts_in_subtotal(sheet: Worksheet, place: Place, selection: Selection) -> bool:
    """Check whether SUBTOTAL reads the cell at `place`. It skips other subtotals and filtered rows."""
    formula = sheet.get_cell(*place).formula
    if formula and "SUBTOTAL(" in formula.text.upper():
        return False
    if sheet.rows.get(place[0], XmlRow()).attributes.get("hidden") not in TRUE:
        return True
    if selection is Selection.VISIBLE:
        return False
    if any(root.find("{*}autoFilter/{*}filterColumn") is not None for root in (sheet.root, *sheet.tables)):
        raise UnknownResult  # The file does not say whether the filter hid this row.
    return True


def _calculate(formula: str, surroundings: _Surroundings) -> tuple[str, str]:
    """Evaluate `formula`, and return the type code and the text of its result as a cell stores them."""
    try:
        result = calculate(formula, surroundings.place[0], surroundings)
    except ZeroDivisionError:
        return "e", DIVISION_ERROR
    if isinstance(result, str):
        return "str", encode_text(result)
    if isinstance(result, bool):
        return "b", str(int(result))
    return ("n", repr(result).removesuffix(".0")) if isfinite(result) else (UNKNOWN, "")
