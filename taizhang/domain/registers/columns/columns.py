"""The columns of an office's list, what each becomes in a register, and how many of its cells a type gives back."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.utils.functional import cached_property

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.columns.headings import added_word, pattern, speaks_of
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.reader.limits import MOST_OPTIONS
from taizhang.domain.registers.values.cells import column_gives_back, gives_back
from taizhang.domain.registers.values.validation import LONGEST_TEXT
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.cells import CellError, shown_text
from taizhang.kernel.tables.table import Table
from taizhang.kernel.tables.vocabulary import plain_word

SAMPLE = 200  # cells, evenly spread, on which a type is tried; others that do not fit are stored as marked text
LONG = 60  # characters from which a text gets several lines
LARGE_MAJORITY = 0.8
TYPES: Mapping[ColumnKind, FieldType] = {
    ColumnKind.NUMBER: FieldType.DECIMAL,
    ColumnKind.MONEY: FieldType.MONEY,
    ColumnKind.PERCENT: FieldType.PERCENT,
    ColumnKind.PHONE: FieldType.PHONE,
    ColumnKind.IDENTITY: FieldType.IDENTITY,
    ColumnKind.DAY: FieldType.DAY,
    ColumnKind.MONTH: FieldType.MONTH,
    ColumnKind.MOMENT: FieldType.MOMENT,
    ColumnKind.TIME: FieldType.TIME,
    ColumnKind.DURATION: FieldType.DURATION,
    ColumnKind.FLAG: FieldType.FLAG,
    ColumnKind.CHOICE: FieldType.CHOICE,
    ColumnKind.PERSON: FieldType.PERSON,
}


@dataclass(frozen=True, slots=True)
class Source:
    """Where a column of a list stands in one of its tables."""

    table: Table
    item: str  # its key among the cells of that table's entries

    @property
    def column(self) -> int:
        """The column of the sheet, from 0."""
        return self.table.head.columns[self.item][0]

    @property
    def title(self) -> str:
        """The heading as the sheet writes it."""
        return self.table.head.title(self.item)


@dataclass(frozen=True, eq=False)
class Column:
    """A column of a list: its heading, its filled cells, and the unit of its numbers, if that is certain."""

    place: int
    heading: str
    cells: tuple[Any, ...]
    today: date
    unit: str = ""
    sources: tuple[Source, ...] = ()
    month: str = ""  # of a column for one of several months: 5, or 2018-5
    monthly: str = ""  # what its heading says besides the month

    @cached_property
    def texts(self) -> tuple[str, ...]:
        """The cells as they are shown."""
        return tuple(shown_text(cell).strip() for cell in self.cells)

    @cached_property
    def words(self) -> dict[str, str]:
        """The different texts below the heading, by their plain form."""
        return {plain_word(text): text for text in dict.fromkeys(self.texts)}

    @cached_property
    def sample(self) -> tuple[Any, ...]:
        """Some of the cells, from the first to the last."""
        return self.cells[:: len(self.cells) // SAMPLE + 1]

    @cached_property
    def options(self) -> dict[str, str]:
        """The options of a choice, by their codes: its commonest words, but none that has a personal number."""
        counted = Counter(map(plain_word, self.texts))
        common = {word for word, _times in counted.most_common(MOST_OPTIONS)}
        texts = [text for word, text in self.words.items() if word in common and _can_be_option(text)]
        return {f"o{number}": text for number, text in enumerate(texts or [added_word("other")], 1)}

    @property
    def named_units(self) -> tuple[str, ...]:
        """The units that the lines around its tables name."""
        return tuple(dict.fromkeys(unit for source in self.sources for unit in source.table.named_units))

    def choice(self, name: str) -> str:
        """Return what the user chose as its meaning, type, unit or key in any of its tables."""
        return next(filter(None, (source.table.choice(name, source.column) for source in self.sources)), "")

    def answer_key(self, name: str) -> str:
        """Return the key of the answer about its meaning, type, unit or key."""
        return self.sources[0].table.answer_key(name, self.sources[0].column)

    def find_type(self, kind: ColumnKind) -> FieldType:
        """Return the type of the field that a kind makes of this column."""
        if kind in TYPES:
            return TYPES[kind]
        return FieldType.LONG_TEXT if max(map(len, self.texts), default=0) > LONG else FieldType.TEXT

    def rate(self, kind: ColumnKind, *, is_stated: bool = False) -> float:
        """Return the share of the cells that a kind gives back; 0 unless they are the large majority.

        A word among numbers or days, such as 未报, counts less against a type than digits that it cannot read, and one
        odd cell never decides, however short the list is. For a kind that the heading states, half are enough.
        """
        field = FieldDefinition("tried", TYPES[kind], Wording(self.heading, self.heading))
        fitting = []
        with_digits = 0
        for cell in self.sample:
            if gives_back(field, cell, "", self.today):
                fitting.append(cell)
            elif not isinstance(cell, CellError) and pattern("digit").search(shown_text(cell)):
                with_digits += 1
        has_few_odd = with_digits <= 1 or len(fitting) >= LARGE_MAJORITY * (len(fitting) + with_digits)
        lead = 2 * len(fitting) - len(self.sample)  # of the fitting cells over the others
        is_most = lead >= 0 if is_stated else lead > 0 and has_few_odd
        return len(fitting) / len(self.sample) if is_most and column_gives_back(field, fitting, "", self.today) else 0


@dataclass(frozen=True, slots=True)
class DraftColumn:
    """A column with what it becomes."""

    column: Column
    kind: ColumnKind
    unit: str = ""  # in which its numbers are written
    asked: str = ""  # the key of the open question about that unit, for which yuan stands in meanwhile

    @property
    def is_field(self) -> bool:
        """Whether the column becomes a field of the entries."""
        return self.kind not in (ColumnKind.NONE, ColumnKind.MONTHLY, ColumnKind.STEP)

    @property
    def is_private(self) -> bool:
        """Whether it tells what only those may see who look after these people."""
        if self.kind is ColumnKind.NONE:
            return False
        named = self.kind is ColumnKind.IDENTITY or speaks_of("private", self.column.heading)
        return named or any(pattern("private").match(word) or has_identity_number(word) for word in self.column.words)


def has_identity_number(text: str) -> bool:
    """Return whether an identity number stands anywhere in a text."""
    return any(mask_numbers(number) != number for number in pattern("identity").findall(text))


def _can_be_option(text: str) -> bool:
    return 0 < len(text) <= LONGEST_TEXT and mask_numbers(text) == text
