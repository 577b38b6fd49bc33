"""A point as a wording stores it: its text with fields, what these count, and what its author has decided."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import date
from enum import StrEnum
from hashlib import sha256
from typing import Any, Self
from uuid import UUID

from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.insight import WHO, Section

FIELD_PREFIX = "point-"
ID_LENGTH = 10
STORED_DEMAND = "requirement"  # its key in stored wordings


class Choice(StrEnum):
    """Whether the author has overruled the order of the insights."""

    NONE = ""
    DROPPED = "dropped"  # Its place stays empty.
    SWAPPED = "swapped"  # The next in line takes its place.
    ADDED = "added"


@dataclass(frozen=True, slots=True)
class Remembered:
    """The rows that an earlier issue cited: those that are among the rows of some cells, or else those that are not.

    With a `watch`, they are among the rows that the office's demands still wait for.
    """

    citations: Sequence[UUID]
    label: str
    cells: Sequence[Cell] = ()
    is_among: bool = False
    watch: str = ""
    without: Sequence[UUID] = ()  # the citations whose rows another sentence counts

    @classmethod
    def unpack(cls, stored: Mapping[str, Any]) -> Self:
        """Restore what `pack` returned."""
        keys = {name: tuple(map(UUID, stored.get(name, ()))) for name in ("citations", "without")}
        return cls(**{**stored, **keys, "cells": tuple(map(Cell.unpack, stored["cells"]))})

    def pack(self) -> dict[str, Any]:
        """Convert it to JSON."""
        cells = [cell.pack() for cell in self.cells]
        keys = {"citations": list(map(str, self.citations)), "without": list(map(str, self.without))}
        return asdict(self) | keys | {"cells": cells}


@dataclass(frozen=True, slots=True)
class Demand:
    """What a point asks for: that the rows of one of its cells be dealt with by a day."""

    watch: str
    cell: str
    due_on: date
    matter: str  # what the next issue calls the rows; it may contain {who}
    is_assigned: bool


@dataclass(frozen=True, slots=True)
class Point:
    """One paragraph. A problem and its demand have the same `key`, which is that of their insight."""

    section: Section
    key: str
    text: str
    label: str  # names it while it is not printed
    cells: Mapping[str, Cell] = field(default_factory=dict)
    remembered: Mapping[str, Remembered] = field(default_factory=dict)
    names: str = ""  # of its units
    no_names: str = ""  # the phrase that stands for them if it is anonymous
    demand: Demand | None = None
    choice: Choice = Choice.NONE
    is_anonymous: bool = False
    is_reworded: bool = False
    is_outdated: bool = False  # whether the records no longer give the insight that the author reworded
    is_shown: bool = False
    printed: str = ""  # its text with the numbers, if the document has it

    @classmethod
    def unpack(cls, stored: Mapping[str, Any]) -> Self:
        """Restore what `pack` returned."""
        values = dict(stored)
        demand = values.pop(STORED_DEMAND)
        restored = {
            "section": Section(stored["section"]),
            "choice": Choice(stored["choice"]),
            "cells": {name: Cell.unpack(cell) for name, cell in stored["cells"].items()},
            "remembered": {name: Remembered.unpack(rows) for name, rows in stored["remembered"].items()},
            "demand": demand and Demand(**demand | {"due_on": date.fromisoformat(demand["due_on"])}),
        }
        return cls(**{**values, **restored})

    @property
    def id(self) -> str:
        """What identifies it in a form, and begins its fields. It does not give away an anonymous unit."""
        return build_point_id(self.section, self.key)

    @property
    def who(self) -> str:
        """How its units are printed."""
        return self.no_names if self.is_anonymous else self.names

    def pack(self) -> dict[str, Any]:
        """Convert it to JSON."""
        values = asdict(self)
        demand = values.pop("demand")
        return values | {
            "cells": {name: cell.pack() for name, cell in self.cells.items()},
            "remembered": {name: rows.pack() for name, rows in self.remembered.items()},
            STORED_DEMAND: demand and demand | {"due_on": demand["due_on"].isoformat()},
        }

    def build_field(self, name: str) -> str:
        """Return the field of one of its numbers, which is also the key of its citation."""
        return f"{self.id}.{name}"

    def list_fields(self) -> Iterator[str]:
        """Yield all fields that it offers."""
        return map(self.build_field, [*self.cells, *self.remembered, *([WHO] if self.names else [])])


def build_point_id(section: Section, key: str) -> str:
    """Return the identifier of the point of an insight in a section."""
    return FIELD_PREFIX + sha256(f"{section} {key}".encode()).hexdigest()[:ID_LENGTH]


def find_point(points: Sequence[Point], field_name: str) -> tuple[Point, str] | None:
    """Find the point to which a field belongs, and the name of its number."""
    point_id, _dot, name = field_name.partition(".")
    return next(((point, name) for point in points if point.id == point_id), None)
