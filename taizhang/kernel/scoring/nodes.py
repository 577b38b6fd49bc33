"""The nodes of a scheme's tree, the units in which they count, and the facts that they read."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction
from typing import Protocol

from taizhang.kernel.language import localize
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period

POINT = 1_000_000  # The number of units in one point.
FULL = 100 * POINT  # a full mark, unless a node has a ceiling of its own
UNCAPPED = 1_000_000 * POINT  # Stands for no cap. Up to this value, every product in the engine fits into 64 bits.
# The endings of a duty measure, each of which counts a subset of the duties that are met.
ON_TIME = ":on_time"  # Held within the grace period.
SHOWN = ":shown"  # Met by a record that is not in doubt.
RECORDED = ":recorded"  # Not in doubt, held within the grace period, and recorded by the deadline.
# Followed by a kind of period, this names the measure whose numerator is a published score in units.
PUBLISHED = "published:"


def divided(dividend: int, divisor: int) -> int:
    """Divide two non-negative integers, rounding halves up. `divisor` must not be zero."""
    return (2 * dividend + divisor) // (2 * divisor)


def shown(units: int, places: int = 2) -> str:
    """Format a mark for print, halves rounded up: shown(92_400_000) is "92.40"."""
    scale = 10**places
    parts = divided(abs(units) * scale, POINT)
    whole, rest = divmod(parts, scale)
    sign = "-" if units < 0 and parts else ""
    return f"{sign}{whole}.{rest:0{places}d}" if places else f"{sign}{whole}"


def plain(units: int) -> str:
    """Format units as points without trailing zeros, as in a scheme file: plain(500_000) is "0.5"."""
    return shown(units, 6).rstrip("0").rstrip(".")


def printed(units: int, lines: Iterable[int] = (), places: int = 2) -> str:
    """Format a mark with enough decimals that rounding does not make it seem to reach a threshold in `lines`."""
    while places < 6 and any(units < line <= _rounded(units, places) for line in lines):
        places += 1
    return shown(units, places)


def _rounded(units: int, places: int) -> int:
    step: int = POINT // 10**places
    return divided(units, step) * step


@dataclass(frozen=True, slots=True)
class Label:
    """The Chinese and English names of a node, a grade or a scheme."""

    zh: str
    en: str

    def words(self, lang: str) -> str:
        """Return the name in a language."""
        return localize(lang, zh=self.zh, en=self.en)


@dataclass(frozen=True, slots=True)
class ByRate:
    """A leaf that scores a rate, with full marks once the numerator is `full_at` per cent of the denominator.

    With `late`, a duty counts fully only if it was recorded in time. Any other met duty counts `late` per cent, or
    nothing if its record is in doubt.
    """

    code: str
    name: Label
    measure: str
    full_at: int = 100
    late: int | None = None

    @property
    def measures(self) -> tuple[str, ...]:
        """The codes of the measures from which this part of a score is calculated.

        If `late` is set, there are three: the duties met, those not in doubt, and those on time.
        """
        if self.late is None:
            return (self.measure,)
        return self.measure, self.measure + SHOWN, self.measure + RECORDED

    @property
    def credits(self) -> tuple[int, ...]:
        """The percentage of full credit that one more duty earns in each of `measures`.

        A duty that was recorded in time counts both as not in doubt and as on time, and those two credits add up to
        100.
        """
        return (100,) if self.late is None else (0, self.late, 100 - self.late)


@dataclass(frozen=True, slots=True)
class ByCount:
    """A leaf that scores a count as `base` + `each` × count − `per_miss` × missing, all in units.

    The result is kept within `floor` and `most`, and is scaled from `out_of` to a full mark unless `as_is` is set.
    Missing is the shortfall from `target`, or from the denominator if there is no target. This covers counts against a
    target, capped events, points of the ledger, bonuses and deductions.
    """

    code: str
    name: Label
    measure: str
    out_of: int = FULL
    base: int = 0
    each: int = 0
    per_miss: int = 0
    target: int | None = None
    floor: int = 0
    most: int = FULL
    as_is: bool = False

    @property
    def measures(self) -> tuple[str, ...]:
        """The single measure that this leaf reads, as a tuple."""
        return (self.measure,)


@dataclass(frozen=True, slots=True)
class ByLine:
    """A scoring leaf that gives a bonus or deduction for each percentage point by which a rate passes `line`.

    `each` is the amount per percentage point and `most` the maximum, in millionths of a point. An organisation that has
    no such rate loses nothing, so scores stay comparable when the rate applies only to some organisations.
    """

    code: str
    name: Label
    measure: str
    line: int  # In per cent.
    each: int
    most: int
    is_above: bool = False

    @property
    def measures(self) -> tuple[str, ...]:
        """The single measure that this leaf reads, as a tuple."""
        return (self.measure,)


@dataclass(frozen=True, slots=True)
class ByVotes:
    """A leaf of a scoring tree that scores votes: each vote's grade has a value, and the mark is their mean."""

    code: str
    name: Label
    # For each grade, the measure that counts its votes and the units that it is worth.
    worth: tuple[tuple[str, int], ...]

    @property
    def measures(self) -> tuple[str, ...]:
        """The measures that count the votes for each grade."""
        return tuple(measure for measure, _worth in self.worth)


@dataclass(frozen=True, slots=True)
class Weighted:
    """A node whose mark is the weighted mean of its parts that have a mark, scaled so that full marks give `out_of`.

    If `summed`, it is Σ(weight × mark) / 100 instead: a full mark adds as many points as its weight, and a missing mark
    adds nothing.
    """

    code: str
    name: Label
    parts: tuple[tuple[int, Node], ...]
    out_of: int = 100
    summed: bool = False

    def factor(self, known_weight: int) -> Fraction:
        """Return the multiplier that turns the sum of weight × mark into this node's mark.

        `known_weight` is the total weight of the child nodes that have a mark.
        """
        return Fraction(1, 100) if self.summed else Fraction(self.out_of, 100 * known_weight)


@dataclass(frozen=True, slots=True)
class Mean:
    """A node that averages the marks of `part` over the months or quarters in which it has a mark."""

    code: str
    name: Label
    part: Node
    by: PeriodKind
    # Periods that begin after this day are left out, even if some of their work is done already.
    until: date | None = None
    published: ByCount | None = None  # Replaces `part` in a period whose results are published.

    def periods(self, period: Period) -> tuple[Period, ...]:
        """Return the months or quarters of `period` whose marks are averaged.

        Those that begin after `until` are left out, except for the first.
        """
        first, *later = period.split(self.by)
        return first, *(sub_period for sub_period in later if self.until is None or sub_period.first <= self.until)


@dataclass(frozen=True, slots=True)
class Least:
    """A node of a scoring tree whose mark is the lowest mark among its parts. Unmarked parts are ignored."""

    code: str
    name: Label
    parts: tuple[Node, ...]


@dataclass(frozen=True, slots=True)
class Adjusted:
    """A scoring node that adds bonuses to the mark of its child `part`, and subtracts deductions.

    All amounts are in integer score units. The bonuses total at most `most_bonus`, and the deductions at most
    `most_deducted`. The result is kept between `floor` and `most`.
    """

    code: str
    name: Label
    part: Node
    bonuses: tuple[Amount, ...] = ()
    deductions: tuple[Amount, ...] = ()
    most_bonus: int = 0
    most_deducted: int | None = None
    floor: int = 0
    most: int = FULL


Amount = ByCount | ByLine
Leaf = ByRate | ByCount | ByLine | ByVotes
Node = Leaf | Weighted | Mean | Least | Adjusted


def published_leaf(part: Node, by: PeriodKind, most: int) -> ByCount:
    """Build a scoring leaf that uses a month's or quarter's published score instead of recalculating `part`.

    The leaf has the same code and name as `part`.
    """
    return ByCount(part.code, part.name, PUBLISHED + by.value, each=1, most=most, as_is=True)


def as_of(node: Node, on: date) -> Node:
    """Return the scoring tree with every mean limited to the periods that have begun by the day `on`."""
    match node:
        case Weighted():
            return replace(node, parts=tuple((weight, as_of(part, on)) for weight, part in node.parts))
        case Mean():
            return replace(node, part=as_of(node.part, on), until=on)
        case Least():
            return replace(node, parts=tuple(as_of(part, on) for part in node.parts))
        case Adjusted():
            return replace(node, part=as_of(node.part, on))
        case _:
            return node


def children(node: Node) -> tuple[Node, ...]:
    """Return the direct children of a node in a scoring tree, in order."""
    match node:
        case Weighted():
            return tuple(part for _weight, part in node.parts)
        case Mean():
            return (node.part, node.published) if node.published else (node.part,)
        case Least():
            return node.parts
        case Adjusted():
            return (node.part, *node.bonuses, *node.deductions)
        case _:
            return ()


def ceiling(node: Node) -> int:
    """Return the highest mark, in units, that `node` can have, or `UNCAPPED` if it has no limit."""
    match node:
        case ByCount(as_is=True):
            return node.most
        case Weighted():
            return _weighted_ceiling(node)
        case Adjusted():
            return node.most if node.most > FULL or ceiling(node.part) != FULL else FULL
        case _:
            return max(map(ceiling, children(node)), default=FULL)


def _weighted_ceiling(node: Weighted) -> int:
    """Return the highest mark that a `Weighted` node can have.

    A sum adds up the ceilings of its parts. A weighted mean takes the highest, as that part may be the only one that
    applies.
    """
    parts = [(weight, ceiling(part)) for weight, part in node.parts if weight]
    highest = max((most for _weight, most in parts), default=FULL)
    if highest == UNCAPPED:
        return UNCAPPED
    total = sum(weight * most for weight, most in parts) if node.summed else node.out_of * highest
    return min(UNCAPPED, divided(total, 100))


def rounded(units: Fraction) -> int:
    """Round a non-negative fraction of units to a whole number, halves up."""
    return divided(units.numerator, units.denominator)


def walk(node: Node) -> Iterator[Node]:
    """Yield the node and all below it, from the top down."""
    yield node
    for child in children(node):
        yield from walk(child)


def measures(node: Node) -> frozenset[str]:
    """Return every measure read at or below a node."""
    return frozenset(measure for each in walk(node) if isinstance(each, Leaf) for measure in each.measures)


class Facts(Protocol):
    """The interface through which the evaluator reads the measures of one organisation."""

    def read(self, measure: str, period: Period) -> Measure | None:
        """Return the value of `measure` in `period`.

        It is Measure(0, 0) if the measure does not apply, and None if it is not known yet.
        """
