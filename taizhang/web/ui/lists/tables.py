"""Tables as values: their columns, how each is read from a row, how rows are sorted and counted."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from itertools import islice
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext
from django_stubs_ext import StrPromise

from taizhang.core.statements import Statement, as_statement, fetch_each
from taizhang.kernel.errors import N_, Refused
from taizhang.web.ui.formats import format_number

BATCH = 500
ALWAYS = "always"
FILE = "file"
ASKED = "asked"
FOLDED = "folded"  # in a workbook, for programs only
MOST = 50_000


@dataclass(frozen=True, slots=True)
class Column:
    """One column. `value` is a function of the row or a dotted attribute (the key when empty).

    `by` names the fields it sorts by, none when it cannot; `within` the group in which alone rows are compared: its
    fields come first, whichever way the column is sorted. A workbook writes the value by its type; `kind` "text"
    always writes text, "percent" a share as a percentage. Without a choice of columns, those `shown` always are
    shown, those of the file in a workbook only; the others on request. `heading` is the name in a workbook, where
    programs look for another name than the page shows, and `exported` likewise the value. With a `unit` the page shows
    amounts in one size, such as millions, and names it in the head. One that `is_kept` stays in the table even if all
    its cells are alike.
    """

    key: str
    label: StrPromise | str
    value: Callable[[Any], Any] | str = ""
    by: tuple[str, ...] = ()
    align: str = "start"
    kind: str = ""
    width: str = ""
    shown: str = ALWAYS
    within: tuple[str, ...] = ()
    heading: StrPromise | str = ""
    unit: StrPromise | str = ""
    is_kept: bool = False
    exported: Callable[[Any], Any] | None = None

    @property
    def sort(self) -> str:
        """The name for it in ?sort=, empty when it cannot be sorted by."""
        return self.key if self.by else ""

    @property
    def is_quantity(self) -> bool:
        """Whether its numbers are written with grouped thousands, which years and codes are not."""
        return self.kind != "text" and self.key != "year"

    def of(self, row: Any) -> Any:
        """Return its value in a row; call methods, translate lazy strings."""
        if callable(self.value):
            return self.value(row)
        return reduce(_step, (self.value or self.key).split("."), row)


@dataclass(frozen=True, slots=True)
class Line:
    """A row as shown: the values by column key, and the row itself for links."""

    row: Any
    values: dict[str, Any]

    def __getitem__(self, key: str) -> Any:
        return self.values[key] if key in self.values else getattr(self.row, key)


@dataclass(frozen=True, slots=True)
class Table:
    """Columns, and the total order of the rows by default (it ends in something unique).

    `head` is the key of the column that names a row, the first when empty: it is always shown. `load` is given some
    hundred rows at a time before they are shown or written, to load for all of them what columns need; if `loading`
    names those columns, only when one of them is shown. On a phone a row has two lines: its name and the column
    `state`, then the two columns of `phone`; without these it is a card of all columns. `sheets` is given the rows of
    a workbook, and returns the sheets that follow them.
    """

    columns: tuple[Column, ...]
    order: tuple[str, ...]
    head: str = ""
    load: Callable[[Sequence[Any]], None] | None = None
    loading: frozenset[str] = frozenset()
    phone: tuple[str, ...] | None = None
    state: str = "state"
    sheets: Callable[[Any], Iterable["FurtherSheet"]] | None = None

    @property
    def naming(self) -> str:
        """The key of the column that names a row."""
        return self.head or self.columns[0].key

    def chosen(self, words: str, *, file: bool = False) -> "Table":
        """Return the table with the columns of "a,b" in that order; without a choice with the default ones.

        Their labels are translated to the user's language, once for all rows.
        """
        if not words:
            kinds = (ALWAYS, FILE) if file else (ALWAYS,)
            return self._of((column for column in self.columns if column.shown in kinds), file=file)
        by_key = {column.key: column for column in self.columns}
        keys = list(dict.fromkeys(words.split(",")))
        if (unknown := next((key for key in keys if key not in by_key), None)) is not None:
            raise _no_column(unknown)
        first = [] if self.naming in keys else [self.naming]
        return self._of((by_key[key] for key in first + keys), file=file)

    def _of(self, columns: Iterable[Column], *, file: bool) -> "Table":
        translated = tuple(
            replace(
                column,
                label=gettext(str((file and column.heading) or column.label)),
                value=column.exported if file and column.exported else column.value,
            )
            for column in columns
        )
        return replace(self, columns=translated, head=self.naming)

    def ordering(self, sort: str) -> tuple[str, ...]:
        """Return the total order for ?sort=name or ?sort=-name."""
        if not sort:
            return self.order
        word = sort.removeprefix("-")
        down = sort.startswith("-")
        column = next((one for one in self.columns if one.sort and one.sort == word), None)
        if column is None:
            raise Refused(
                N_("This table cannot be sorted by “{column}”."),
                N_("Choose one of the headings that can be sorted."),
                code="web.sort",
                column=word,
            )
        first = column.within + (tuple(_turned(name) for name in column.by) if down else column.by)
        used = {name.removeprefix("-") for name in first}
        return first + tuple(name for name in self.order if name.removeprefix("-") not in used)

    def lines(self, rows: Iterable[Any]) -> Iterator[Line]:
        """Return the rows with their values by column key."""
        return (Line(row, {column.key: column.of(row) for column in self.columns}) for row in self.loaded(rows))

    def loaded(self, rows: Iterable[Any]) -> Iterator[Any]:
        """Return the rows, with what `load` adds to them."""
        if self.load is None or (self.loading and self.loading.isdisjoint(column.key for column in self.columns)):
            yield from rows
            return
        waiting = iter(rows)
        while part := list(islice(waiting, BATCH)):
            self.load(part)
            yield from part

    def headings(self) -> list[str]:
        """Return the labels in the user's language."""
        return [str(column.label) for column in self.columns]


@dataclass(frozen=True, slots=True)
class FurtherSheet:
    """Another table in the workbook of a list."""

    name: str
    table: Table
    rows: Iterable[Any]


def _no_column(key: str) -> Refused:
    return Refused(
        N_("This table has no column “{column}”."),
        N_("Choose the columns again below the filter."),
        code="web.columns",
        column=key[:40],
    )


def _step(thing: Any, name: str) -> Any:
    found = getattr(thing, name, None) if thing is not None else None
    return found() if callable(found) else found


def _turned(name: str) -> str:
    return name[1:] if name.startswith("-") else f"-{name}"


@dataclass(frozen=True, slots=True)
class Count:
    """A number of rows; `more`: there are more than were counted."""

    number: int
    more: bool = False

    @classmethod
    def up_to(cls, number: int, most: int) -> "Count":
        """Limit a number to the most that a list shows."""
        return cls(min(number, most), number > most)

    def __str__(self) -> str:
        return format_number(self.number) + ("+" if self.more else "")


def count_together(selections: Sequence[tuple[QuerySet[Any] | Statement, int]]) -> list[Count]:
    """Count several selections in one round trip, each up to its limit."""
    results = fetch_each(as_statement(rows).select_count(most + 1) for rows, most in selections)
    numbers = [sum(number for (number,) in rows) for rows in results]
    return [Count.up_to(number, most) for number, (_rows, most) in zip(numbers, selections, strict=True)]
