"""Counts with conditions. The code `members+female+age:-35+share` joins a measure and what narrows it."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from django.utils.formats import date_format
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.access.roles import Permission
from taizhang.domain.filling.context import Context
from taizhang.domain.filling.sources.conditions import Condition, Conditions, has_present_details, meets_all
from taizhang.domain.filling.sources.source import Counted, Missing, Row, Source, divide
from taizhang.domain.indicators.movements import find_roster_start
from taizhang.kernel import period_kind
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.filling.fitting import Kind
from taizhang.kernel.periods import Period

AND, SHARE, DURING = "+", "share", "in:"
RUNNING = {"month": period_kind.Kind.MONTH, "quarter": period_kind.Kind.QUARTER, "year": period_kind.Kind.YEAR}
NO_RECORDS = Missing(N_("The period has not begun, or lies before the first records."))


@dataclass(frozen=True, slots=True)
class Measure:
    """A number about an organisation and all below it: `find` gets its rows by path and period."""

    code: str
    label: str
    definition: str
    find: Callable[[str, Period], Sequence[Row]]
    calculate: Callable[[Sequence[Row]], Counted | Missing]
    permissions: tuple[Permission, ...]
    subject: str = ""  # of the conditions that can narrow it
    words: tuple[str, ...] = ()
    kind: Kind = Kind.NUMBER
    is_added: bool = True
    is_dated: bool = False  # whether it covers a period, rather than a day


@dataclass(frozen=True, slots=True)
class Count:
    """A measure of the rows that meet some conditions, or their share of all rows."""

    measure: Measure
    conditions: Sequence[Condition]
    period: Period
    is_share: bool

    def calculate(self, places: Sequence[Row]) -> Counted | Missing:
        """Calculate it for organisations of which none is below another."""
        rows = [row for place in places for row in self.measure.find(place.path, self.period)]
        if not self.conditions:
            return self.measure.calculate(rows)
        results = [meets_all(self.conditions, row) for row in rows]
        part = self.measure.calculate([row for row, is_met in zip(rows, results, strict=True) if is_met])
        whole = self.measure.calculate(rows) if self.is_share else None
        if isinstance(part, Missing):
            return part
        if isinstance(whole, Counted):
            part = part._replace(value=divide(int(part.value or 0), int(whole.value or 0)))
        return part._replace(unknown=results.count(None))


class Counts:
    """Builds the source of a count from its code."""

    def __init__(self, context: Context, measures: Mapping[str, Measure], conditions: Conditions) -> None:
        self.context, self.measures, self.conditions = context, measures, conditions
        self._first_day = find_roster_start()

    def find(self, code: str) -> Source | None:
        """Return the source of a code; None if its parts are unknown or do not fit together."""
        name, *parts = code.split(AND)
        times = [part.removeprefix(DURING) for part in parts if part.startswith(DURING)]
        tests = [part for part in parts if part != SHARE and not part.startswith(DURING)]
        measure, is_share = self.measures.get(name), SHARE in parts
        conditions = self.find_conditions(tests, measure.subject) if measure else None
        if measure is None or conditions is None or len(times) > measure.is_dated:
            return None
        if is_share and not (conditions and measure.is_added):
            return None
        period = self._find_period(times[0]) if times else self.context.period
        if times and period is None:
            return None
        count = Count(measure, conditions, period or Period.of_year(self.context.day.year), is_share)
        return self._build_source(code, count, period)

    def find_conditions(self, codes: Sequence[str], subject: str) -> list[Condition] | None:
        """Return the conditions of some codes; None unless each is about another fact of this subject."""
        conditions = [condition for condition in map(self.conditions.find, codes) if condition]
        facts = {condition.fact for condition in conditions if condition.subject == subject}
        return conditions if len(facts) == len(codes) else None

    def _find_period(self, code: str) -> Period | None:
        """Read `month` as the month of the form's day, `M05` as May of its year, and `2018-M05` as it is."""
        day = min(self.context.day, self.context.period.last) if self.context.period else self.context.day
        if code in RUNNING:
            return Period.containing(day, RUNNING[code])
        with suppress(Refused):
            return Period.parse(code if code[:1].isdigit() else f"{day.year}-{code}")
        return None

    def _build_source(self, code: str, count: Count, period: Period | None) -> Source:
        measure = count.measure
        labels = [measure.label, *(condition.label for condition in count.conditions)]
        labels += [in_words(count.period)] if DURING in code else []
        labels += [gettext("Share of all")] if count.is_share else []
        is_recorded = self._first_day <= count.period.last and count.period.first <= self.context.known_on
        combine = count.calculate if is_recorded or not measure.is_dated else lambda _rows: NO_RECORDS
        return Source(
            code,
            " · ".join(labels),
            self._define(count, period),
            partial(_read_one, combine),
            Kind.RATE if count.is_share else measure.kind,
            permissions=measure.permissions,
            is_added=measure.is_added and not count.is_share,
            combine=combine,
            lacks_period=measure.is_dated and period is None,
            caution=self._warn(period) if measure.is_dated and period else "",
            by_present_details=has_present_details(count.conditions),
        )

    def _warn(self, period: Period) -> str:
        text = gettext("The records begin on {day}, so {period} is counted only from that day.")
        is_partial = period.first < self._first_day <= period.last
        return text.format(day=date_format(self._first_day), period=in_words(period)) if is_partial else ""

    def _define(self, count: Count, period: Period | None) -> str:
        sentences = [count.measure.definition]
        if count.conditions:
            words = gettext(", ").join(condition.label for condition in count.conditions)
            sentences.append(gettext("Only: {conditions}.").format(conditions=words))
        if count.is_share:
            sentences.append(gettext("Divided by the same number without conditions."))
        if not count.measure.is_dated:
            sentences.append(gettext("Counted on {day}.").format(day=date_format(self.context.day)))
        elif period:
            sentences.append(gettext("Period: {period}.").format(period=in_words(period)))
        return " ".join(sentences)


def count_rows(noun: str, rows: Sequence[Row]) -> Counted:
    """Count rows of a model."""
    return Counted(len(rows), noun, [row.key for row in rows])


def _read_one(combine: Callable[[Sequence[Row]], Counted | Missing], row: Row) -> Counted | Missing:
    return combine([row])
