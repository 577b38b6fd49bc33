"""Apply what an author does to points: reword, drop, swap, add, or hide the names."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from enum import StrEnum

from taizhang.domain.reports.points.point import Choice, Point
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period

LAST_DAY = re.compile(r"(?:(\d{4})年)?(\d{1,2})月(?:(\d{1,2})日|底|末)(?:之|以)?前")
LONGEST_TERM = timedelta(days=300)  # A day without a year that lies further ahead is taken for one that has passed.


class PointMove(StrEnum):
    """What one click does to a point."""

    DROP = "drop"
    SWAP = "swap"
    ADD = "add"
    HIDE_NAMES = "hide-names"
    SHOW_NAMES = "show-names"
    RESET = "reset"  # back to the drafted text

    @property
    def is_about_names(self) -> bool:
        """Whether it hides or shows the names of units."""
        return self in (PointMove.HIDE_NAMES, PointMove.SHOW_NAMES)


@dataclass(frozen=True, slots=True)
class PointEdits:
    """New texts and moves, by the identifiers of points."""

    texts: Mapping[str, str] = field(default_factory=dict)
    moves: Mapping[str, PointMove] = field(default_factory=dict)


def apply_edits(points: Sequence[Point], edits: PointEdits, today: date) -> tuple[Point, ...]:
    """Return the points after some edits; drafting then decides which of them are shown."""
    if {*edits.texts, *edits.moves} - {point.id for point in points}:
        raise Refused(
            N_("This point is no longer in the draft."),
            N_("The draft has been recalculated. Open the report again."),
            code="reports.point-gone",
        )
    reworded = (_reword(point, edits.texts.get(point.id, point.text), today) for point in points)
    moved = [_move(point, edits.moves.get(point.id)) for point in reworded]
    # A problem and its demand name their units alike.
    renamed = {point_id for point_id, move in edits.moves.items() if move.is_about_names}
    hidden = {point.key: point.is_anonymous for point in moved if point.id in renamed}
    return tuple(replace(point, is_anonymous=hidden.get(point.key, point.is_anonymous)) for point in moved)


def _move(point: Point, move: PointMove | None) -> Point:
    if move and move.is_about_names:
        return replace(point, is_anonymous=move is PointMove.HIDE_NAMES)
    if move is PointMove.RESET:
        return replace(point, is_reworded=False)
    choices = {PointMove.DROP: Choice.DROPPED, PointMove.SWAP: Choice.SWAPPED, PointMove.ADD: Choice.ADDED}
    return replace(point, choice=choices[move]) if move else point


def _reword(point: Point, text: str, today: date) -> Point:
    """Give a point the author's text; deleting all of it drops the point. A demand gets the day that it names."""
    text = " ".join(text.split())
    if text == " ".join(point.text.split()):
        return point
    if not text:
        return replace(point, choice=Choice.DROPPED)
    demand = point.demand
    if demand and LAST_DAY.search(point.text + text):  # One that is overdue already needs no new day.
        demand = replace(demand, due_on=_read_last_day(text, demand.due_on, today))
    return replace(point, text=text, demand=demand, is_reworded=True)


def _read_last_day(text: str, before: date, today: date) -> date:
    days = {_read_day(match, before, today) for match in LAST_DAY.finditer(text)}
    if len(days) == 1 and (day := days.pop()):
        return day
    raise Refused(
        N_("The demand “{text}” must name one last day that has not passed."),
        N_("Write it as in the drafted text. The organisations find this day on their to-do lists."),
        code="reports.requirement-day",
        text=text.partition("。")[0][:60],
    )


def _read_day(match: re.Match[str], before: date, today: date) -> date | None:
    """Return the day that lies ahead, or that the demand had already; None for any other."""
    for year in [int(match[1])] if match[1] else [before.year, today.year, today.year + 1]:
        with suppress(ValueError, Refused):
            first = date(year, int(match[2]), 1)
            day = first.replace(day=int(match[3])) if match[3] else Period.containing(first, Kind.MONTH).last
            if day == before or (today <= day and (match[1] or day <= today + LONGEST_TERM)):
                return day
    return None
