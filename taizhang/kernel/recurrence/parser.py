"""Parsing and validation of the rhythms (schedules) in a rule pack."""

from collections.abc import Callable, Mapping
from datetime import date, datetime
from functools import cache
from typing import Any

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period
from taizhang.kernel.recurrence.occurrence import Every, WorkdayRule, months_within
from taizhang.kernel.recurrence.parts import RhythmParts

_Parser = Callable[[str, object], Any]

_DEADLINE = {"due", "grace", "close", "workday"}
_FULL = {"every", "times", "start", "warn"} | _DEADLINE
_DATED = _FULL | {"on_day", "months", "in"}
_KEYS: dict[Every, set[str]] = {
    Every.WEEK: _FULL,
    Every.MONTH: _DATED,
    Every.QUARTER: _DATED,
    Every.HALF_YEAR: _DATED,
    Every.YEAR: _DATED,
    Every.TERM: {"every", "years", "notice_months"} | _DEADLINE,
    Every.ANNIVERSARY: _FULL,
    Every.ONCE: _FULL | {"by"},
    Every.EVENT: _FULL | {"event", "due_months"},
}
_FAR = 3660
_PARTS_OF_YEAR = [
    str(p)[5:]
    for kind in (PeriodKind.HALF, PeriodKind.QUARTER, PeriodKind.MONTH)
    for p in Period.of_year(2000).split(kind)
]
_LEAP_YEAR = 2000


def parse_rhythm(mapping: Mapping[str, object]) -> dict[str, Any]:
    """Parse a rhythm's mapping into keyword arguments for `Rhythm`, except its offsets."""
    every = _every(mapping)
    _require_known_keys(mapping, every)
    parts: dict[str, Any] = {key: _part_parsers()[key](key, mapping[key]) for key in _part_parsers() if key in mapping}
    if "in" in parts:
        parts["months"] = parts.pop("in")
    return {"every": every, **parts}


def parse_offsets(mapping: Mapping[str, object]) -> dict[str, Any]:
    """Parse the offsets in a rhythm's mapping into keyword arguments for `Offsets`."""
    return {key: _offset_parsers()[key](key, mapping[key]) for key in _offset_parsers() if key in mapping}


def _every(mapping: Mapping[str, object]) -> Every:
    if "every" not in mapping:
        raise Refused(
            N_("A frequency needs the key “{key}”."),
            N_("Add it, with one of: {allowed}."),
            code="recurrence.missing_key",
            key="every",
            allowed=[every.value for every in Every],
        )
    return Every(_one_of(*Every)("every", mapping["every"]))


def _require_known_keys(mapping: Mapping[str, object], every: Every) -> None:
    unknown = [str(key) for key in mapping if key not in _KEYS[every]]
    if unknown:
        raise Refused(
            N_("The frequency “{every}” has no key “{keys}”."),
            N_("Use only these keys: {allowed}."),
            code="recurrence.unknown_key",
            every=every.value,
            keys=unknown,
            allowed=sorted(_KEYS[every]),
        )
    if "months" in mapping and "in" in mapping:
        raise Refused(
            N_("“months” and “in” say the same thing."), N_("Keep one of them."), code="recurrence.months_twice"
        )


def _one_of(*allowed: str) -> Callable[[str, object], str]:
    def _choice_read(key: str, value: object) -> str:
        if not isinstance(value, str) or value not in allowed:
            raise Refused(
                N_("“{key}” cannot be “{value}”."),
                N_("Choose one of: {allowed}."),
                code="recurrence.choice",
                key=key,
                value=value,
                allowed=[str(choice) for choice in allowed],
            )
        return value

    return _choice_read


def _whole(low: int, high: int) -> _Parser:
    def _whole_read(key: str, value: object) -> int:
        if isinstance(value, bool) or not isinstance(value, int) or not low <= value <= high:
            raise Refused(
                N_("“{key}” cannot be “{value}”."),
                N_("Enter a whole number from {low} to {high}."),
                code="recurrence.number",
                key=key,
                value=value,
                low=low,
                high=high,
            )
        return value

    return _whole_read


def _months(key: str, value: object) -> tuple[int, ...]:
    if not isinstance(value, (list, tuple)) or not value or len(set(map(str, value))) != len(value):
        raise Refused(
            N_("“{key}” must be a list of different months."),
            N_("Write for example [10, 11, 12]."),
            code="recurrence.months",
            key=key,
        )
    return tuple(sorted(_whole(1, 12)(key, month) for month in value))


def _part_of_year(key: str, value: object) -> tuple[int, ...]:
    """Parse a part of the year, such as "H2", "Q4" or "M11", into the numbers of its months."""
    code = _one_of(*_PARTS_OF_YEAR)(key, value)
    span = Period.parse(f"2000-{code}").span
    return tuple(range(span.first.month, span.last.month + 1))


def _day(key: str, value: object) -> date:
    """Parse a date that YAML has already converted, or that is given as ISO text."""
    if isinstance(value, date) and not isinstance(value, datetime):
        return value
    try:
        return date.fromisoformat(value if isinstance(value, str) else "")
    except ValueError:
        raise Refused(
            N_("“{key}” cannot be “{value}”."),
            N_("Enter a valid calendar date, written as 2018-06-30."),
            code="recurrence.day",
            key=key,
            value=value,
        ) from None


def _name(key: str, value: object) -> str:
    if not isinstance(value, str) or not value.strip():
        raise Refused(
            N_("“{key}” must contain a name."), N_("Write its name as text."), code="recurrence.name", key=key
        )
    return value.strip()


@cache
def _part_parsers() -> dict[str, _Parser]:
    """Return the parser for each key of a recurring schedule, except its offsets."""
    return {
        "times": _whole(1, 366),
        "months": _months,
        "in": _part_of_year,
        "on_day": _whole(1, 31),
        "years": _whole(1, 50),
        "notice_months": _whole(0, 120),
        "by": _day,
        "event": _name,
    }


@cache
def _offset_parsers() -> dict[str, _Parser]:
    """Return the parser for each key of a rhythm's offsets."""
    return {
        "start": _whole(-_FAR, _FAR),
        "warn": _whole(0, _FAR),
        "due": _whole(-_FAR, _FAR),
        "due_months": _whole(0, 120),
        "grace": _whole(0, _FAR),
        "close": _whole(0, _FAR),
        "workday": lambda key, value: WorkdayRule(_one_of(*WorkdayRule)(key, value)),
    }


def require_consistent(rhythm: RhythmParts) -> None:
    """Refuse a rhythm whose parts contradict each other."""
    _require_own_parts(rhythm)
    _require_consecutive_months(rhythm)
    _require_one_month_for_a_fixed_day(rhythm)
    _require_order_of_offsets(rhythm)


def _require_own_parts(rhythm: RhythmParts) -> None:
    needed = {Every.ONCE: rhythm.by is not None, Every.EVENT: bool(rhythm.event)}
    key = {Every.ONCE: "by", Every.EVENT: "event"}
    if not needed.get(rhythm.every, True):
        raise Refused(
            N_("The frequency “{every}” needs the key “{key}”."),
            N_("Add it."),
            code="recurrence.missing_key",
            every=rhythm.every.value,
            key=key[rhythm.every],
        )
    if rhythm.years and rhythm.notice_months >= 12 * rhythm.years:
        raise Refused(
            N_("The notice of {notice} months is not shorter than the term of {years} years."),
            N_("Reduce the number of months of notice."),
            code="recurrence.notice",
            notice=rhythm.notice_months,
            years=rhythm.years,
        )


def _named_months(rhythm: RhythmParts) -> list[tuple[int, ...]]:
    """Return, for each period of a schedule within a year, the months that its `months` setting allows."""
    if rhythm.every.kind in (None, PeriodKind.WEEK):
        return []
    periods = Period.of_year(_LEAP_YEAR).split(PeriodKind(rhythm.every.value))
    return [months for months in (months_within(period, rhythm.months) for period in periods) if months]


def _require_consecutive_months(rhythm: RhythmParts) -> None:
    if rhythm.months and rhythm.every.kind in (None, PeriodKind.WEEK):
        raise Refused(
            N_("The frequency “{every}” cannot be limited to certain months."),
            N_("Remove “months”."),
            code="recurrence.months_misplaced",
            every=rhythm.every.value,
        )
    for months in _named_months(rhythm):
        if months[-1] - months[0] + 1 != len(months):
            raise Refused(
                N_("The months {months} are not consecutive within one {every}."),
                N_("Enter consecutive months, or choose a shorter frequency."),
                code="recurrence.months_gap",
                months=months,
                every=rhythm.every.value,
            )


def _require_one_month_for_a_fixed_day(rhythm: RhythmParts) -> None:
    if rhythm.on_day is None:
        return
    named_months = _named_months(rhythm)
    if not named_months or any(len(months) > 1 for months in named_months):
        raise Refused(
            N_("Day {day} cannot be fixed: this frequency allows more than one month."),
            N_("Enter only one month for each {every} in “months”."),
            code="recurrence.day_without_month",
            day=rhythm.on_day,
            every=rhythm.every.value,
        )


def _require_order_of_offsets(rhythm: RhythmParts) -> None:
    offsets = rhythm.offsets
    if offsets.start is not None and offsets.start > offsets.due + 28 * offsets.due_months:
        raise Refused(
            N_("The start date (offset {start} days) is after the due date (offset {due} days)."),
            N_("“start” must not be greater than “due”. Write days before as negative numbers."),
            code="recurrence.start_after_due",
            start=offsets.start,
            due=offsets.due,
        )
    if offsets.close is not None and offsets.close < offsets.grace:
        raise Refused(
            N_("It would close {close} days after the due date, before the grace period of {grace} days ends."),
            N_("“close” must not be less than “grace”."),
            code="recurrence.close_before_grace",
            close=offsets.close,
            grace=offsets.grace,
        )
