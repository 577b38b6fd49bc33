"""Say on the page of a duty how it stands, and which day matters next."""

from datetime import date
from typing import NamedTuple

from django.utils.translation import gettext, pgettext

from taizhang.domain.duties.models import HORIZON
from taizhang.domain.duties.outcomes import Outcome
from taizhang.domain.duties.packfile.definitions import InstitutionRule
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.duties.labels import STATE_LABELS, TO_COMPLETE, DutyDetail
from taizhang.web.ui.formats import format_day


class StateBadge(NamedTuple):
    """The state of a duty in a word, and the kind of kit/badge.html that draws it."""

    word: str
    kind: str


class NextStep(NamedTuple):
    """The state of a duty, and one sentence with the next day, if any day matters."""

    state: StateBadge
    sentence: str
    is_asked: bool  # whether it is on its organisation's to-do list, or will be


def describe_next_step(detail: DutyDetail, rule: InstitutionRule | None, on: date) -> NextStep:
    """Describe a duty from `find_duty` on a day."""
    state = choose_badge(detail, on)
    if detail.finished:
        is_with_office = detail.state in ("submitted", "explained", "noted")
        return NextStep(state, detail.when if is_with_office else "", is_asked=False)
    duty = detail.duty
    if duty.closes_on < on:
        sentence = gettext("Its time ended on {day}. Only what was done by then can still be recorded.")
        return NextStep(state, sentence.format(day=_write(duty.closes_on)), is_asked=False)
    if duty.is_locked:  # type: ignore[attr-defined]  # annotated
        sentence = gettext("{year} is locked. A record no longer changes its results.")
        return NextStep(state, sentence.format(year=duty.due_on.year), is_asked=False)
    return NextStep(state, _describe_open(detail, rule, on), is_asked=True)


def choose_badge(detail: DutyDetail, on: date) -> StateBadge:
    """Choose the word for a duty's state, which is "to do" only while the home page lists it."""
    if can_wait(detail, on):
        return StateBadge(gettext("Due later"), "plain")
    return StateBadge(_name_state(detail), detail.badge)


def can_wait(detail: DutyDetail, on: date) -> bool:
    """Check whether a duty is later work: it can be met already, has no record, and is not on the to-do list yet."""
    is_untouched = detail.outcome is Outcome.UNRECORDED and not (detail.mends or detail.awaited)
    return is_untouched and detail.state in ("open", "soon") and is_due_later(detail.duty.due_on, on)


def is_due_later(due_on: date, on: date) -> bool:
    """Check whether a duty is not on the to-do list yet, which reaches two weeks ahead within the running month."""
    return due_on > min(on + HORIZON, Period.containing(on, Kind.MONTH).last)


def _name_state(detail: DutyDetail) -> str:
    if detail.state == "done" or (detail.outcome is Outcome.FALSE and not detail.finished):
        return detail.when
    if not detail.finished and detail.outcome in (Outcome.DOUBTED, Outcome.WAITING):
        return str(TO_COMPLETE)
    return str(STATE_LABELS["open" if detail.state == "soon" else detail.state])


def _describe_open(detail: DutyDetail, rule: InstitutionRule | None, on: date) -> str:
    """Say what is to be done by when. The note of a returned record has the day for its correction."""
    duty = detail.duty
    if detail.outcome is Outcome.WAITING:
        return detail.news
    if detail.mends or detail.outcome is Outcome.DOUBTED:
        return ""
    if detail.outcome is Outcome.FALSE:
        return gettext("Make up for it, and then record it.")
    if duty.standard_id is None or detail.awaited:
        if detail.state == "overdue":
            return gettext("It was to be done by {day}.").format(day=_write(duty.due_on))
        if _find_next_day(detail, on) == on:
            return gettext("It is due today.")
        return gettext("Do it by {day}.").format(day=_write(_find_next_day(detail, on)))
    if detail.state == "ahead":
        sentence = gettext("Do it between {first} and {last}.")
        return sentence.format(first=_write(duty.starts_on), last=_write(duty.due_on))
    if detail.state == "overdue":
        return _describe_overdue(detail, on)
    if _find_next_day(detail, on) == on:
        sentence = gettext("It is due today. Record it by {deadline}.")
    elif rule is not None and rule.asks == "roll":
        sentence = pgettext("gathering", "Hold it by {day}, and record it by {deadline}.")
    else:
        sentence = gettext("Do it by {day}, and record it by {deadline}.")
    return sentence.format(day=_write(_find_next_day(detail, on)), deadline=_write(detail.recording_deadline))


def _describe_overdue(detail: DutyDetail, on: date) -> str:
    if on <= detail.recording_deadline:
        sentence = gettext("If it was done, record it by {day}. If not, make up for it soon.")
        return sentence.format(day=_write(detail.recording_deadline))
    return gettext("You can still make up for it and record it until {day}.").format(day=_write(detail.duty.closes_on))


def _find_next_day(detail: DutyDetail, on: date) -> date:
    """Return the due day, and once that has passed the last day of grace."""
    duty = detail.duty
    return duty.due_on if on <= duty.due_on else duty.last_day


def _write(day: date) -> str:
    return format_day(day, "short")
