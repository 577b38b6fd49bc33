"""Read periods, and ranges of years or scores, as clerks say them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

from taizhang.kernel.asking.vocabulary import SHARED, Meaning, Role
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period, Span, add_months, add_years
from taizhang.kernel.tables.values import in_digits

WORDS = SHARED["periods"]
PARTS = {
    name: "|".join(sorted(WORDS[name], key=len, reverse=True)) for name in ("years", "months", "quarters", "parts")
}
PATTERNS = {
    name: re.compile(pattern.format(**PARTS, **SHARED["pieces"])) for name, pattern in SHARED["patterns"].items()
}
RANGES = [
    (Role(role), re.compile(entry["pattern"].format_map(SHARED["pieces"] | unit)), entry)
    for role, unit in SHARED["units"].items()
    for entry in SHARED["ranges"]
]
MONTHS = 12
NEAR_MONTHS = 5  # a month further ahead than this is last year's to a subject that looks back
FAR_MONTHS = 9  # a month further back than this is next year's to a subject that looks ahead
MOST_MONTHS = 60

Match = tuple[int, Meaning]  # where it ends, and what it means


class Bounds(NamedTuple):
    """The least and the most full years, or hundredths of a mark, both included."""

    least: int | None
    most: int | None

    @classmethod
    def meet(cls, ranges: list["Bounds"]) -> "Bounds":
        """Return what several ranges have in common."""
        least = max((bounds.least for bounds in ranges if bounds.least is not None), default=None)
        return cls(least, min((bounds.most for bounds in ranges if bounds.most is not None), default=None))

    def includes(self, number: int) -> bool:
        """Check whether a number lies within the bounds."""
        return (self.least is None or number >= self.least) and (self.most is None or number <= self.most)


@dataclass(frozen=True)
class PeriodReader:
    """A reader of the periods in one text. A year that the text names holds for its months too."""

    text: str
    today: date
    lean: int = 0

    def match(self, start: int) -> Iterator[Match]:
        """Yield the periods and ranges that begin at a place."""
        yield from _match_bounds(self.text, start)
        for read in (self._match_counted, self._match_stretch):
            if match := read(start):
                yield match[0], Meaning(Role.PERIOD, match[1])

    def _match_counted(self, start: int) -> tuple[int, Span] | None:
        """Match the last or the next months; the last ones include the running month."""
        match = PATTERNS["recent"].match(self.text, start) or PATTERNS["coming"].match(self.text, start)
        if match is None:
            return None
        months = WORDS["lengths"][match["unit"]] * (read_number(match["count"]) if match["count"] else 1)
        if not 0 < months <= MOST_MONTHS:
            return None
        if match.re is PATTERNS["coming"]:
            return match.end(), Span(self.today, add_months(self.today, months))
        return match.end(), Span(add_months(self._month.first, 1 - months), self._month.last)

    def _match_stretch(self, start: int) -> tuple[int, Span] | None:
        """Match a period by itself, up to another one, up to now, or from the start of its year."""
        opening = PATTERNS["opening"].match(self.text, start)
        point = self._match_point(opening.end() if opening else start)
        if point is None:
            return None
        end, span = point
        if (to := PATTERNS["to"].match(self.text, end)) and (other := self._match_point(to.end())):
            return self._join(self.text[start:end], span, *other)
        if since := PATTERNS["since"].match(self.text, end):
            return since.end(), Span(span.first, max(span.last, self._month.last))
        if before := PATTERNS["before"].match(self.text, end):
            last = span.last if before["end"] else span.first - timedelta(days=1)
            return before.end(), Span(date(last.year, 1, 1), last)
        return end, Span(date(span.last.year, 1, 1), span.last) if opening and opening["until"] else span

    def _join(self, typed: str, first: Span, end: int, last: Span) -> tuple[int, Span]:
        """Join the ends of a range; one that runs over New Year begins in the year that was typed, or the last."""
        if last.last >= first.first:
            return end, Span(first.first, last.last)
        if PATTERNS["year"].search(typed):
            return end, Span(first.first, max(first.last, add_years(last.last, 1)))
        return end, Span(min(add_years(first.first, -1), last.first), last.last)

    def _match_point(self, start: int) -> tuple[int, Span] | None:
        if relative := PATTERNS["relative"].match(self.text, start):
            kind, size = (Kind.MONTH, 1) if relative["months"] else (Kind.QUARTER, 3)
            steps = WORDS[relative.lastgroup][relative[0]]
            return relative.end(), Period.containing(add_months(self.today, steps * size), kind).span
        year = PATTERNS["year"].match(self.text, start)
        part = PATTERNS["dated" if year and year["dated"] else "part"].match(self.text, year.end() if year else start)
        if part and (months := _read_months(part)):
            return part.end(), self._place(months, self._read_year(year) if year else None)
        return (year.end(), Period.of_year(self._read_year(year)).span) if year and not year["dated"] else None

    def _place(self, months: tuple[int, int], year: int | None) -> Span:
        """Put months into their year: the typed one, the only one in the text, or the one that the subject prefers."""
        named = {self._read_year(match) for match in PATTERNS["year"].finditer(self.text)}
        first, last = months
        if year is None and len(named) == 1:
            year = named.pop()
        if year is None:
            is_last = self.lean < 0 and first - self.today.month > NEAR_MONTHS
            is_next = self.lean > 0 and self.today.month - last > FAR_MONTHS
            year = self.today.year - is_last + is_next
        return Span(date(year, first, 1), Period(Kind.MONTH, year, last).last)

    def _read_year(self, match: re.Match[str]) -> int:
        return self.today.year + WORDS["years"][match["word"]] if match["word"] else read_number(match["number"])

    @property
    def _month(self) -> Period:
        return Period.containing(self.today, Kind.MONTH)


def read_number(written: str) -> int:
    """Read a number in digits or Chinese numerals."""
    return int(WORDS["numbers"].get(written) or in_digits(written))


def merge_spans(spans: list[Span]) -> list[Span]:
    """Join periods that follow each other, and drop one that only surrounds another, as a year does its month."""
    merged: list[Span] = []
    for span in sorted({span for span in spans if not any(other != span and other in span for other in spans)}):
        if merged and span.first <= merged[-1].last + timedelta(days=1):
            merged[-1] = Span(merged[-1].first, span.last)
        else:
            merged.append(span)
    return merged


def write_span(span: Span) -> str:
    """Return words that are read as the months of a span."""
    ends = (WORDS["written"].format(year=day.year, month=day.month) for day in (span.first, span.last))
    return "-".join(dict.fromkeys(ends))


def _read_months(match: re.Match[str]) -> tuple[int, int] | None:
    """Return the first and the last month of a part of a year; None if there is no such part."""
    groups = match.groupdict()
    if groups.get("word"):
        first, last = WORDS["parts"][groups["word"]]
    elif quarter := groups.get("quarter") or groups.get("short_quarter"):
        first, last = read_number(quarter) * 3 - 2, read_number(quarter) * 3
    else:
        first = last = read_number(groups["month"])
    return (first, last) if first >= 1 and last <= MONTHS else None


def _match_bounds(text: str, start: int) -> Iterator[Match]:
    """Match a range; its entry says how far each bound lies from the number that was typed."""
    for role, pattern, entry in RANGES:
        if match := pattern.match(text, start):
            first, last = (read_number(match.groupdict().get(name) or match["first"]) for name in ("first", "last"))
            steps = SHARED["units"][role].get("steps", 1)
            least = min(first, last) * steps + entry["least"] if "least" in entry else None
            most = (max(first, last) + entry.get("width", 0)) * steps + entry["most"] if "most" in entry else None
            yield match.end(), Meaning(role, Bounds(least, most))
