"""Find the periods in a question, with relative words such as 去年 and 以来, and the ranges of years or scores.

`PeriodReader.match` is the entry point. It is asked at a position of the question, and yields every reading that begins
there, for `tokens.py` to choose from. For 去年3月以来 (since March last year), it yields both that March and the time
since then. The patterns and words are in `vocabulary.toml`, and written periods such as 2018年3月 (March 2018) are
parsed by `kernel/period_spellings.py`.

A "point" is a single period. A "stretch" is a point with whatever surrounds it: a second point that makes it a range,
or a word such as "since" or "until". A stretch of whole months gets `Role.PERIOD`, and any other `Role.TIME`, as does
one without a beginning. The "subject" is what the question is about, such as dues.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum, auto
from typing import NamedTuple

from taizhang.kernel.asking.vocabulary import SHARED, Meaning, Role
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.period_spellings import Ambiguity, WrittenPeriod, find_singles, match_single
from taizhang.kernel.periods import Period, Span, add_months, add_years
from taizhang.kernel.tables.values import in_digits

WORDS = SHARED["periods"]
PARTS = {
    name: "|".join(sorted(WORDS[name], key=len, reverse=True))
    for name in ("years", "months", "quarters", "weeks", "days")
}
PATTERNS = {
    name: re.compile(pattern.format(**PARTS, **SHARED["pieces"])) for name, pattern in SHARED["patterns"].items()
}
RANGES = [
    (Role(role), re.compile(entry["pattern"].format_map(SHARED["pieces"] | unit)), entry)
    for role, unit in SHARED["units"].items()
    for entry in SHARED["ranges"]
]
YEARS = range(1920, 2100)  # Other numbers of four digits are quantities.
NEAR_MONTHS = 5  # For a subject that looks back, a month further ahead than this is last year's.
FAR_MONTHS = 9  # For a subject that looks ahead, a month further back than this is next year's.
MOST_MONTHS = 60
WEEK = 7

Match = tuple[int, Meaning]  # The index at which a match ends, and its meaning.


class Bounds(NamedTuple):
    """An inclusive range of full years, or of hundredths of a mark. None leaves an end open."""

    least: int | None
    most: int | None

    @classmethod
    def intersect(cls, ranges: list[Bounds]) -> Bounds:
        """Return the intersection of `ranges`."""
        least = max((bounds.least for bounds in ranges if bounds.least is not None), default=None)
        return cls(least, min((bounds.most for bounds in ranges if bounds.most is not None), default=None))

    def includes(self, number: int) -> bool:
        """Check whether a number lies within the bounds."""
        return (self.least is None or number >= self.least) and (self.most is None or number <= self.most)


class TimeForm(Enum):
    """How a time expression relates to its days: within, since, until or before them, or at their start or end."""

    WITHIN = auto()
    SINCE = auto()  # 3月以来 (since March)
    UNTIL = auto()  # 截至3月 (up to March), 4月以前 (before April)
    BEFORE = auto()  # 2000年以前 (before 2000), which has no beginning
    START = auto()  # 年初 (at the start of the year)
    END = auto()  # 3月底 (at the end of March)


class Time(NamedTuple):
    """A time expression parsed from a question: a range of days (`span`), and a `form` such as within or since.

    If the expression has an open start or end, `span` uses 1 January or the current month in its place. The topic of
    the question then decides how to interpret it.
    """

    span: Span
    form: TimeForm = TimeForm.WITHIN


@dataclass(frozen=True)
class PeriodReader:
    """A matcher of the periods in one question. A year that the text names also applies to its months."""

    text: str
    today: date
    lean: int = 0  # For a month without a year, -1 prefers the past and 1 the future.

    def match(self, start: int) -> Iterator[Match]:
        """Yield the end and the meaning of each period or numeric range that begins at the index `start`."""
        yield from _match_bounds(self.text, start)
        if counted := self._match_counted(start):
            yield counted[0], Meaning(Role.PERIOD, Time(counted[1]))
        if (recent := PATTERNS["recent_days"].match(self.text, start)) and (count := read_number(recent["count"])):
            first = self.today - timedelta(days=count * (WEEK if recent["weeks"] else 1) - 1)
            yield recent.end(), Meaning(Role.TIME, Time(Span(first, self.today)))
        for end, time in self._match_stretches(start):
            # The span consists of whole months if both its first day and the day after it are the first of a month.
            has_months = time.span.first.day == (time.span.last + timedelta(days=1)).day == 1
            yield end, Meaning(Role.PERIOD if has_months and time.form is not TimeForm.BEFORE else Role.TIME, time)

    def _match_counted(self, start: int) -> tuple[int, Span] | None:
        """Match "the last N months" or "the next N months" at `start`. The last months include the running one."""
        match = PATTERNS["recent"].match(self.text, start) or PATTERNS["coming"].match(self.text, start)
        if match is None:
            return None
        months = WORDS["lengths"][match["unit"]] * (read_number(match["count"]) if match["count"] else 1)
        if not 0 < months <= MOST_MONTHS:
            return None
        if match.re is PATTERNS["coming"]:
            return match.end(), Span(self.today, add_months(self.today, months))
        return match.end(), Span(add_months(self._month.first, 1 - months), self._month.last)

    def _match_stretches(self, start: int) -> Iterator[tuple[int, Time]]:
        """Yield the times that begin at `start`: a single period, a range of two periods, or one with an open end."""
        opening = PATTERNS["opening"].match(self.text, start)
        point = self._match_point(opening.end() if opening else start)
        if point is None:
            return
        end, span = point
        is_until = bool(opening and opening["until"])
        yield end, _reach_back(span.last, TimeForm.UNTIL) if is_until else Time(span)
        if beginning := PATTERNS["start"].match(self.text, end):
            end = beginning.end()
            span = Period.containing(span.first, PeriodKind.MONTH).span
            yield end, Time(span, TimeForm.START)
        if (to := PATTERNS["to"].match(self.text, end)) and (run := self._join(self.text[start:end], span, to.end())):
            joined_end, joined = run
            # In a range such as 1月至3月底 (January to the end of March), the word for "end" belongs to the match.
            closing = PATTERNS["before"].match(self.text, joined_end)
            yield closing.end() if closing and closing["end"] else joined_end, Time(joined)
        if since := PATTERNS["since"].match(self.text, end):
            yield since.end(), Time(Span(span.first, max(span.last, self._month.last)), TimeForm.SINCE)
        if before := PATTERNS["before"].match(self.text, end):
            yield before.end(), _read_before(self.text[start:end], span, before, is_until=is_until)

    def _join(self, typed: str, first: Span, start: int) -> tuple[int, Span] | None:
        """Match the second period of a range at the index `start`. Return the end index and the whole span, or None.

        `first` is the range's first period, and `typed` is its text. A range that crosses New Year begins in the year
        that `typed` names, or else in the previous year.
        """
        if self._list_years(typed):
            # The end lies in the typed year or, if it would then precede the start, in the next.
            ends = filter(None, (self._match_point(start, first.last.year + step) for step in (0, 1)))
            return next(((end, Span(first.first, last.last)) for end, last in ends if last.last >= first.first), None)
        point = self._match_point(start)
        if point is None:
            return None
        end, last = point
        if last.last >= first.first:
            return end, Span(first.first, last.last)
        return end, Span(min(add_years(first.first, -1), last.first), last.last)

    def _match_point(self, start: int, year: int | None = None) -> tuple[int, Span] | None:
        """Match a single period at the index `start`, and return its end index and its days, or None.

        `year` is used if the text of the period names no year.
        """
        if relative := PATTERNS["relative"].match(self.text, start):
            return relative.end(), self._read_relative(relative)
        written = self._match_written(start)
        if written is None:
            return None
        # In 去年年底 (the end of last year), the second 年 (year) is part of the period.
        if whole := written.kind is PeriodKind.YEAR and PATTERNS["whole"].match(self.text, written.end):
            written = replace(written, end=whole.end())
        span = written.find_span(written.year or year or self._choose_year(written))
        return (written.end, span) if span else None

    def _match_written(self, start: int) -> WrittenPeriod | None:
        """Match a period at the index `start`, or return None.

        Its year may be written in digits, given by a word such as 去年 (last year), or omitted.
        """
        if word := PATTERNS["year"].match(self.text, start):
            year = self._read_year(word)
            of = PATTERNS["of"].match(self.text, word.end())
            part = match_single(self.text, of.end() if of else word.end())
            if part and part.year is None:
                return replace(part, year=year)
            return WrittenPeriod(start, word.end(), PeriodKind.YEAR, year)
        # A bare 年 before "start" or "end", as in 年底 (the end of the year), stands for all months of a year.
        if whole := PATTERNS["whole"].match(self.text, start):
            return WrittenPeriod(start, whole.end(), PeriodKind.MONTH)
        written = match_single(self.text, start)
        return written if written and self._is_clear(written) else None

    def _read_relative(self, match: re.Match[str]) -> Span:
        """Return the days of a relative word such as 上月 (last month). The name of the matched group is its unit."""
        unit = str(match.lastgroup)
        steps = WORDS[unit].get(match[unit], 0)
        if unit == "days":
            day = self.today + timedelta(days=steps)
            return Span(day, day)
        if unit == "weeks":
            return Period.containing(self.today + timedelta(weeks=steps), PeriodKind.WEEK).span
        kind, size = (PeriodKind.MONTH, 1) if unit == "months" else (PeriodKind.QUARTER, 3)
        return Period.containing(add_months(self.today, steps * size), kind).span

    def _is_clear(self, written: WrittenPeriod) -> bool:
        """Check whether the words of `written` unambiguously name a period in this question."""
        if written.ambiguity is Ambiguity.RECENT:
            # 前3个月 are the first or the last three months, unless these are the same.
            return written.count in (self.today.month - 1, self.today.month)
        if written.kind is PeriodKind.WEEK:  # 4月第2周 is no week of the year, as weekly bulletins number them.
            return not PATTERNS["within_part"].search(self.text, 0, written.start)
        return written.year is None or _names_year(written)

    def _choose_year(self, written: WrittenPeriod) -> int:
        """Choose the year for a period that was written without a year.

        If the question names exactly one year elsewhere, use that year. Otherwise use the current year, or the previous
        or next year if the topic favours the past or the future (`lean`) and the month is far away.
        """
        named = self._list_years(PATTERNS["other_year"].sub(" ", self.text))
        if len(named) == 1:
            return named.pop()
        if written.kind is PeriodKind.WEEK:
            return self.today.year
        is_last = self.lean < 0 and written.first - self.today.month > NEAR_MONTHS
        is_next = self.lean > 0 and self.today.month - (written.first + written.count - 1) > FAR_MONTHS
        # At most one of the two is true, and moves the year back or forward by one.
        return self.today.year - is_last + is_next

    def _list_years(self, text: str) -> set[int]:
        return list_written_years(text) | set(map(self._read_year, PATTERNS["year"].finditer(text)))

    def _read_year(self, word: re.Match[str]) -> int:
        return self.today.year + int(WORDS["years"][word["word"]])

    @property
    def _month(self) -> Period:
        return Period.containing(self.today, PeriodKind.MONTH)


def read_number(written: str) -> int:
    """Parse a number written in digits or Chinese numerals."""
    return int(WORDS["numbers"].get(written) or in_digits(written))


def list_written_years(text: str) -> set[int]:
    """Return the years that a question names by their numbers, as in 2017年, 17年4月 and 201704."""
    return {single.year for single in find_singles(text) if single.year and _names_year(single)}


def _names_year(written: WrittenPeriod) -> bool:
    """Check whether `written` really names a calendar year. 18年 alone is more likely a duration, as in 党龄18年."""
    return written.year in YEARS and written.ambiguity is not Ambiguity.DURATION


def merge_spans(spans: list[Span]) -> list[Span]:
    """Merge adjacent `spans`, and drop any that contains another, as a year contains its month."""
    merged: list[Span] = []
    for span in sorted({span for span in spans if not any(other != span and other in span for other in spans)}):
        if merged and span.first <= merged[-1].last + timedelta(days=1):
            merged[-1] = Span(merged[-1].first, span.last)
        else:
            merged.append(span)
    return merged


def write_span(span: Span) -> str:
    """Return a text for the months of `span` that the question parser understands."""
    ends = (WORDS["written"].format(year=day.year, month=day.month) for day in (span.first, span.last))
    return "-".join(dict.fromkeys(ends))


def _read_before(typed: str, span: Span, ending: re.Match[str], *, is_until: bool) -> Time:
    """Parse a period followed by an ending such as 底 (end of) or 以前 (before).

    The resulting span begins on 1 January only if the wording confines it to one year. Otherwise it has no beginning.
    """
    if ending["end"] and not ending["by"]:
        return _reach_back(span.last, TimeForm.UNTIL if is_until else TimeForm.END)
    # "By the end of March" and "March or earlier" include March, whereas "before March" ends with February.
    last = span.last if ending["end"] or ending["including"] else span.first - timedelta(days=1)
    # There is no beginning before a year or its January, nor before a period whose year is given in numbers.
    is_open = last.year < span.first.year or (list_written_years(typed) and not ending["end"])
    return _reach_back(last, TimeForm.BEFORE if is_open else TimeForm.UNTIL)


def _reach_back(last: date, form: TimeForm) -> Time:
    return Time(Span(date(last.year, 1, 1), last), form)


def _match_bounds(text: str, start: int) -> Iterator[Match]:
    """Yield the ranges of age, Party membership or score that begin at the index `start` of `text`."""
    for role, pattern, entry in RANGES:
        if match := pattern.match(text, start):
            # A pattern with one number uses it for both ends.
            first, last = (read_number(match.groupdict().get(name) or match["first"]) for name in ("first", "last"))
            # Scores are counted in hundredths (`steps`). An entry's `least` and `most` are offsets in those steps, such
            # as -1 for "under". An end whose key is missing is open.
            steps = SHARED["units"][role].get("steps", 1)
            least = min(first, last) * steps + entry["least"] if "least" in entry else None
            most = (max(first, last) + entry.get("width", 0)) * steps + entry["most"] if "most" in entry else None
            yield match.end(), Meaning(role, Bounds(least, most))
