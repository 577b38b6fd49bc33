"""Count the duties of each cell, and say with one mark where they stand."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Case, Count, F, IntegerField, Min, QuerySet, TextField, Value, When
from django.db.models.functions import Cast, ExtractMonth
from django.utils.translation import gettext, pgettext_lazy

from taizhang.core.statements import Statement
from taizhang.domain.duties.explanations import explained, handed_in, past_last_day
from taizhang.domain.duties.models import DutyQuerySet, met, waived
from taizhang.domain.duties.timeliness import Timeliness, select_timeliness
from taizhang.web.duties.ledger.grid.marks import Mark

DUE_MONTH = "month"
MOSTLY_DONE = 0.8  # the share of a cell's duties from which it is not coloured
SIGNS = {
    Mark.DONE: "✓",
    Mark.MADE_UP: pgettext_lazy("mark in a cell", "made up"),
    Mark.ENTERED_LATE: pgettext_lazy("mark in a cell", "late entry"),
    Mark.WAITING: pgettext_lazy("mark in a cell", "waits"),
    Mark.OWED: pgettext_lazy("mark in a cell", "owed"),
    Mark.OPEN: "○",
    Mark.EXPLAINED: pgettext_lazy("mark in a cell", "explained"),
    Mark.WAIVED: pgettext_lazy("mark in a cell", "waived"),
    Mark.NOT_APPLICABLE: "–",
    Mark.NOT_YET: "·",
}
MEANINGS = {
    Mark.DONE: pgettext_lazy("meaning of a mark", "done"),
    Mark.MADE_UP: pgettext_lazy("meaning of a mark", "done after the due day"),
    Mark.ENTERED_LATE: pgettext_lazy("meaning of a mark", "done, recorded after the deadline"),
    Mark.WAITING: pgettext_lazy("meaning of a mark", "recorded, awaiting review"),
    Mark.OWED: pgettext_lazy("meaning of a mark", "overdue, no record"),
    Mark.OPEN: pgettext_lazy("meaning of a mark", "to do, still in time"),
    Mark.EXPLAINED: pgettext_lazy("meaning of a mark", "cannot be made up, reason given"),
    Mark.WAIVED: pgettext_lazy("meaning of a mark", "waived"),
    Mark.NOT_APPLICABLE: pgettext_lazy("meaning of a mark", "nothing due"),
    Mark.NOT_YET: pgettext_lazy("meaning of a mark", "not yet"),
}
REASONS = {  # why some duties of a cell are not done, or were not done on time
    Mark.OWED: pgettext_lazy("reason in a cell", "%(count)s overdue"),
    Mark.OPEN: pgettext_lazy("reason in a cell", "%(count)s to do"),
    Mark.WAITING: pgettext_lazy("reason in a cell", "%(count)s waiting"),
    Mark.EXPLAINED: pgettext_lazy("reason in a cell", "%(count)s explained"),
    Mark.ENTERED_LATE: pgettext_lazy("reason in a cell", "%(count)s entered late"),
    Mark.MADE_UP: pgettext_lazy("reason in a cell", "%(count)s made up"),
}


@dataclass(frozen=True, slots=True)
class Counts:
    """The duties of a cell by state; `due` leaves out the waived ones."""

    due: int = 0
    done: int = 0
    waiting: int = 0
    overdue: int = 0
    explained: int = 0
    waived: int = 0
    not_begun: int = 0
    made_up: int = 0  # of those done, as are the next
    entered_late: int = 0

    def __add__(self, other: "Counts") -> "Counts":
        return Counts(*(getattr(self, name) + getattr(other, name) for name in self.__match_args__))

    @property
    def unfinished(self) -> dict[Mark, int]:
        """Those that have begun and are not done, by their marks; first those that need a hand most."""
        to_do = self.due - self.done - self.waiting - self.overdue - self.explained - self.not_begun
        counts = {Mark.OWED: self.overdue, Mark.OPEN: to_do, Mark.WAITING: self.waiting, Mark.EXPLAINED: self.explained}
        return {mark: count for mark, count in counts.items() if count}

    @property
    def late(self) -> dict[Mark, int]:
        """Those that are done, but not on time, by their marks."""
        counts = {Mark.ENTERED_LATE: self.entered_late, Mark.MADE_UP: self.made_up}
        return {mark: count for mark, count in counts.items() if count}

    def choose_mark(self, *, is_ahead: bool) -> Mark:
        """Return the mark of the duty that needs a hand most; `is_ahead`: the cell's month has not begun."""
        finished = (*self.late.items(), (Mark.DONE, self.done), (Mark.WAIVED, self.waived))
        ranked = (*self.unfinished.items(), (Mark.NOT_YET, self.not_begun), *finished)
        empty = Mark.NOT_YET if is_ahead else Mark.NOT_APPLICABLE
        return next((mark for mark, count in ranked if count), empty)


@dataclass(frozen=True, slots=True)
class Cell:
    """A cell as it is shown; it opens its duty, or the list of its duties."""

    counts: Counts
    mark: Mark
    url: str = ""

    @property
    def is_share(self) -> bool:
        """Whether it stands for several duties, so that it says how many are done."""
        return self.counts.due > 1 and self.mark is not Mark.NOT_YET

    @property
    def is_mostly_done(self) -> bool:
        """Whether so few of its duties are left that it is no exception; among hundreds, nearly always one is late."""
        return self.is_share and self.counts.done >= MOSTLY_DONE * self.counts.due

    @property
    def sign(self) -> str:
        """What stands in it on a screen."""
        return f"{self.counts.done}/{self.counts.due}" if self.is_share else str(SIGNS[self.mark])

    @property
    def reasons(self) -> list[str]:
        """What stands below a share: why the rest is not done, and how many were done late."""
        counts = self.counts.unfinished | self.counts.late if self.is_share else {}
        return [REASONS[mark] % {"count": count} for mark, count in counts.items()]

    @property
    def meaning(self) -> str:
        """The same in words."""
        if not self.is_share:
            return str(MEANINGS[self.mark])
        share = gettext("%(done)s of %(due)s done") % {"done": self.counts.done, "due": self.counts.due}
        return gettext(", ").join([share, *self.reasons])


def count_cells(duties: Statement, on: date, row: Any, column: str) -> dict[tuple[Any, Any], tuple[Counts, str]]:
    """Count duties, each cell with the identifier of one of its duties; one query.

    `row` is the name of a field or an expression, and `column` is the name of a field or DUE_MONTH.
    """
    numbers = defaultdict[Any, dict[str, int]](dict)
    firsts = dict[Any, str]()
    for row_key, column_key, name, count, first in duties.then(_select_cells, on, row, column).fetch_tuples():
        key = row_key, column_key
        numbers[key][name] = count
        firsts[key] = min(first, firsts.get(key, first))
    return {key: (_add_due(of_cell), firsts[key]) for key, of_cell in numbers.items()}


def _select_cells(duties: DutyQuerySet, on: date, row: Any, column: str) -> QuerySet[Any, Any]:
    state = Case(  # the first that holds, so that each subquery is written and run once
        When(waived(on), then=Value("waived")),
        When(met(on), then=select_timeliness(on)),
        When(handed_in(on), then=Value("waiting")),
        When(explained(on), then=Value("explained")),
        When(past_last_day(on), then=Value("overdue")),
        When(starts_on__gt=on, then=Value("not_begun")),
        default=Value("due"),
    )
    down = F(row) if isinstance(row, str) else row
    across = Cast(ExtractMonth("due_on"), IntegerField()) if column == DUE_MONTH else F(column)
    lines = duties.order_by().annotate(row=down, column=across, state=state).values_list("row", "column", "state")
    return lines.annotate(Count("pk"), first=Min(Cast("pk", TextField())))


def _add_due(numbers: Mapping[str, int]) -> Counts:
    """Count as due all that are not waived, and as done all that are met, however late."""
    due = sum(numbers.values()) - numbers.get("waived", 0)
    done = sum(numbers.get(timeliness, 0) for timeliness in Timeliness)
    states = {state: count for state, count in numbers.items() if state != Timeliness.ON_TIME}
    return Counts(**{**states, "due": due, "done": done})
