"""The columns of an office's list, and what each of them could be in a register without losing a cell."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from itertools import islice
from typing import Any

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.drafting.column_kind import ColumnKind
from taizhang.domain.registers.drafting.words import pattern
from taizhang.domain.registers.values import LONGEST_LONG_TEXT, TEN_YEARS, Place, read_values
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.cells import CellError, cell_text
from taizhang.kernel.tables.values import names_unit
from taizhang.kernel.tables.vocabulary import plain_word

MOST_OPTIONS = 12  # different words below a heading that can be the options of a choice
SAMPLE = 100  # cells on which a kind is tried before somebody may choose it
LONG = 60  # characters from which a text gets several lines


_TYPES: Mapping[ColumnKind, FieldType] = {
    ColumnKind.NUMBER: FieldType.DECIMAL,
    ColumnKind.MONEY: FieldType.MONEY,
    ColumnKind.PERCENT: FieldType.PERCENT,
    ColumnKind.PHONE: FieldType.PHONE,
    ColumnKind.IDENTITY: FieldType.IDENTITY,
    ColumnKind.DAY: FieldType.DAY,
    ColumnKind.MONTH: FieldType.MONTH,
    ColumnKind.FLAG: FieldType.FLAG,
    ColumnKind.CHOICE: FieldType.CHOICE,
    ColumnKind.PERSON: FieldType.PERSON,
}


@dataclass(frozen=True)
class Column:
    """A column of a table: its heading, its filled cells, and the unit of its amounts, if one is named."""

    place: int
    heading: str
    cells: tuple[Any, ...]
    today: date
    unit: str = ""
    pictures: bool = False  # and nothing else
    monthly: str | None = None  # of a column for one of several months: what its heading says besides the month

    @property
    def latest(self) -> date:
        """The last day that a cell may name."""
        return self.today + TEN_YEARS

    @cached_property
    def texts(self) -> tuple[str, ...]:
        """The cells as texts; failed formulas are left out, as the import names them."""
        return tuple(cell_text(cell).strip() for cell in self.cells if not isinstance(cell, CellError))

    @cached_property
    def words(self) -> dict[str, str]:
        """The different texts below the heading, by their plain form."""
        return {plain_word(text): text for text in self.texts}

    @cached_property
    def options(self) -> dict[str, str]:
        """The options of a choice with these words, by their codes."""
        return {f"o{number}": text for number, text in enumerate(self.words.values(), 1)}

    def find_type(self, kind: ColumnKind) -> FieldType:
        """Return the type of the field that a kind makes of this column."""
        longest = max(map(len, self.texts), default=0)
        return _TYPES.get(kind, FieldType.LONG_TEXT if longest > LONG else FieldType.TEXT)

    @property
    def lacks_unit(self) -> bool:
        """Whether nothing says in which unit its amounts are."""
        return bool(self.cells) and not self.unit and not all(map(names_unit, self.cells))

    def accepts(self, kind: ColumnKind) -> bool:
        """Return whether the import would take every cell, if the column were of this kind."""
        return self.accepts_first(kind, len(self.cells))

    def accepts_first(self, kind: ColumnKind, most: int) -> bool:
        """Return the same of the first different cells."""
        if kind is ColumnKind.PERSON:  # who they are, the import finds out
            return all(map(pattern("person").fullmatch, self.texts[:most]))
        if kind not in _TYPES:
            return max(map(len, self.texts), default=0) <= LONGEST_LONG_TEXT
        options = (
            {code: Wording(text, text) for code, text in self.options.items()} if kind is ColumnKind.CHOICE else {}
        )
        if kind is ColumnKind.CHOICE and not 1 < len(options) <= MOST_OPTIONS:
            return False
        tried = {"tried": FieldDefinition("tried", _TYPES[kind], Wording(self.heading, self.heading), options)}
        place = Place(None, self.today)  # type: ignore[arg-type]  # only names of people and organisations need one
        try:
            for cell in islice(self.values, most):
                read_values(tried, {"tried": cell}, place)
        except Refused:
            return False
        return True

    def list_kinds(self, guessed: ColumnKind) -> tuple[ColumnKind, ...]:
        """Return the kinds that the column can be, as far as its first cells tell; the import tries them all."""
        found = {ColumnKind.TEXT, ColumnKind.NONE, *(() if self.cells else (ColumnKind.PHONE, ColumnKind.IDENTITY))}
        found |= {kind for kind in _TYPES if self.cells and self.accepts_first(kind, SAMPLE)}
        found |= {guessed, ColumnKind.DAY} if guessed is ColumnKind.STEP else {guessed}
        if self.monthly is not None:
            found.add(ColumnKind.MONTHLY)
        return tuple(kind for kind in ColumnKind if kind in found)

    @cached_property
    def values(self) -> list[Any]:
        """The cells without repetitions and failed formulas."""
        return list({(type(cell), cell): cell for cell in self.cells if not isinstance(cell, CellError)}.values())
