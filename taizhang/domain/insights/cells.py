"""A stored reference to one indicator's value within an office, so that a document can recount it later."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any, Self

from taizhang.domain.indicators.extents import Days
from taizhang.domain.indicators.numbers import Number
from taizhang.domain.indicators.places import Area
from taizhang.domain.indicators.query import format_days, parse_days
from taizhang.kernel.periods import Span


@dataclass(frozen=True, slots=True)
class Cell:
    """A storable reference to one number of an indicator: the term's code, the days, and the area within an office.

    `days` defaults to the current day, and `area` to the whole office. If `known_on` is set, the number is counted as
    of that day, ignoring period locks. If `minus` is set, the cell stands for the difference of the two numbers.
    """

    code: str
    days: Days | None = None
    area: Area | None = None
    known_on: date | None = None
    minus: Cell | None = None

    @classmethod
    def unpack(cls, stored: Mapping[str, Any]) -> Self:
        """Rebuild a cell from the JSON that `pack` returned."""
        area = stored.get("area")
        return cls(
            stored["code"],
            parse_days(stored["days"]) if "days" in stored else None,
            Area(frozenset(area["labels"]), area["is_own"], area["is_rest"]) if area else None,
            date.fromisoformat(stored["known_on"]) if "known_on" in stored else None,
            cls.unpack(stored["minus"]) if "minus" in stored else None,
        )

    def pack(self) -> dict[str, Any]:
        """Return the cell as a JSON-serialisable dictionary, for storing in a document."""
        area = self.area
        values = {
            "code": self.code,
            "days": self.days and format_days(self.days),
            "area": area and {"labels": sorted(area.labels), "is_own": area.is_own, "is_rest": area.is_rest},
            "known_on": self.known_on and self.known_on.isoformat(),
            "minus": self.minus and self.minus.pack(),
        }
        return {name: value for name, value in values.items() if value}

    def find_days(self, on: date) -> Days:
        """Return the cell's `days` or, if it has none, the single day `known_on` or else `on`."""
        day = self.known_on or date.fromordinal(on.toordinal())
        return self.days or Span(day, day)


def format_distance(number: Number, other: Number) -> str:
    """Format the absolute difference of two rounded numbers. For rates, it is in percentage points."""
    if number.rounded is None or other.rounded is None:
        return number.text if number.rounded is None else other.text
    return number.term.unit.format_change(abs(Decimal(number.rounded) - other.rounded)).removeprefix("+")
