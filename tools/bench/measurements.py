"""Define the result of a benchmark: a labelled number with an optional target."""

from dataclasses import asdict, dataclass


@dataclass(frozen=True)
class Figure:
    """A measured number; `at_most` or `at_least` is its target, if it has one.

    tools/bench/RESULTS.md shows the figures that have a target, and those that are marked as published. All others are
    details for the terminal, as is a figure about an earlier commit, which must have that commit in its label.
    """

    what: str
    value: float
    unit: str
    at_most: float | None = None
    at_least: float | None = None
    note: str = ""
    is_published: bool = False

    @property
    def missed(self) -> bool:
        """Whether the value misses its target."""
        over = self.at_most is not None and self.value > self.at_most
        return over or (self.at_least is not None and self.value < self.at_least)

    def values(self) -> dict[str, object]:
        """Return the fields and the verdict as values for JSON."""
        return {**asdict(self), "value": round(self.value, 3), "missed": self.missed}

    def __str__(self) -> str:
        target = "" if self.at_most is None else f"≤ {self.at_most:g}"
        target += "" if self.at_least is None else f"≥ {self.at_least:g}"
        verdict = f"  [target {target}: {'MISSED' if self.missed else 'met'}]" if target else ""
        note = f"  ({self.note})" if self.note else ""
        return f"   {self.value:>9.2f} {self.unit:<4} {self.what}{verdict}{note}"
