"""A source of values, the rows that it is read for, and what it can return besides a plain value."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID

from taizhang.domain.access.roles import Permission
from taizhang.domain.filling.words import list_import_headings, list_words
from taizhang.domain.indicators import units
from taizhang.domain.indicators.numbers import Number
from taizhang.domain.indicators.terms import Term
from taizhang.domain.indicators.unit import Unit
from taizhang.domain.registers.values.units import find_size
from taizhang.kernel import trees
from taizhang.kernel.filling.fitting import Kind

UNIT_KINDS = {units.RATE.code: Kind.RATE, units.YUAN.code: Kind.MONEY}


class Row(NamedTuple):
    """An organisation, a member, a gathering or an entry; `path` is that of its organisation."""

    key: UUID
    name: str
    path: str
    item: Any


class Lack(NamedTuple):
    """What a figure lacks, in words. It `is_unrecorded` if an organisation or its `branches` recorded nothing."""

    text: str
    branches: int = 0
    is_unrecorded: bool = False
    term: str = ""  # that lists the organisations or the records that are concerned


class Counted(NamedTuple):
    """A number with the rows behind it. `unknown` more could not be counted, because a detail is missing."""

    value: int | Decimal | None
    noun: str  # the model of the rows, as reports name it
    keys: Sequence[UUID]
    unknown: int = 0
    number: Number | None = None  # that of an indicator, which has its own rows and notes instead
    lack: Lack | None = None  # of a stored figure
    is_typed: bool = False  # by its organisation, in the place of lacking records


class Masked(NamedTuple):
    """A protected value as everybody sees it, and what is needed to reveal it."""

    text: str
    owner: Any  # the key of a person, or an entry
    field: Any  # the name of the person's field, or the definition of the entry's


class Missing(NamedTuple):
    """The reason why a cell stays empty, as an untranslated sentence."""

    reason: str


class Written(NamedTuple):
    """A text that stands in a register in the place of a number or a date."""

    text: str


@dataclass(frozen=True, slots=True)
class Source:
    """What can fill a column. `read` returns None for an unknown value, and an empty text where there is none."""

    code: str
    label: str
    definition: str
    read: Callable[[Row], Any]
    kind: Kind = Kind.TEXT
    headings: tuple[str, ...] = ()  # that certainly mean it
    hints: tuple[str, ...] = ()  # headings that may mean it
    permissions: tuple[Permission, ...] = ()
    reach: tuple[Permission, ...] = ()  # with which a reader must reach a row's person today; copies rely on it
    choices: tuple[str, ...] = ()  # each of which may have a column of ticks
    is_tick: bool = False
    is_several: bool = False  # whether a value may join several choices with 、
    is_added: bool = False  # whether its total is the sum of its cells
    combine: Callable[[Sequence[Row]], Any] | None = None  # its total otherwise
    lacks_period: bool = False
    remark: Callable[[Row], str] | None = None  # returns what the user must be told about a row's value, if anything
    term: Term | None = None  # if it is an indicator
    limit: Callable[[str], "Source | None"] | None = None  # returns it for a period of its own, such as M05
    parts: tuple["Source", ...] = ()  # that it adds or subtracts

    @property
    def is_figure(self) -> bool:
        """Whether its values are numbers."""
        return self.kind in (Kind.NUMBER, Kind.MONEY, Kind.RATE)


def find_headings(code: str, table: str = "", key: str = "") -> dict[str, Any]:
    """Return the `headings` and `hints` of a source: its own, and those of a column that imports know."""
    imported = list_import_headings(table, key or code) if table else ()
    doubtful = list_words("lists", "doubtful")
    return {
        "headings": (*list_words("fields", code), *(word for word in imported if word not in doubtful)),
        "hints": (*list_words("hints", code), *(word for word in imported if word in doubtful)),
    }


def relay(source: Source, find_row: Callable[[Row], Row | Missing | None]) -> Source:
    """Return a source for another kind of row, from each of which a function finds one of the source's own."""

    def read(row: Row) -> Any:
        own = find_row(row)
        return source.read(own) if isinstance(own, Row) else own

    return replace(source, read=read)


def find_kind(unit: Unit) -> tuple[Kind, Decimal]:
    """Return what the values of a unit are, and the factor that turns a unit such as 万户 into single things."""
    if unit.code in UNIT_KINDS:
        return UNIT_KINDS[unit.code], Decimal(1)
    return Kind.NUMBER, find_size(str(unit.word)) or Decimal(1)


def group_by_place(rows: Iterable[Row]) -> Mapping[str, list[Row]]:
    """Return the rows at or below each organisation, by its label."""
    groups = defaultdict[str, list[Row]](list)
    for row in rows:
        for label in row.path.strip("/").split("/"):
            groups[label].append(row)
    return groups


def keep_highest(rows: Sequence[Row]) -> list[Row]:
    """Leave out the rows of organisations below that of another row, whose numbers include theirs."""
    paths = {row.path for row in rows}
    return [row for row in rows if paths.isdisjoint(trees.above(row.path))]
