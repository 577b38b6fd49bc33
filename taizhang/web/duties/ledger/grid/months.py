"""The year of one organisation: a row for each requirement, with a cell as long as the period of each duty."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cache, partial
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import QuerySet
from django.utils.http import urlencode
from django.utils.translation import gettext, pgettext_lazy
from django_stubs_ext import StrOrPromise

from taizhang.core.statements import Statement, prepare_all
from taizhang.domain.duties.explanations import unanswered
from taizhang.domain.duties.models import Duty, DutyQuerySet
from taizhang.domain.duties.packs import PackRules
from taizhang.domain.duties.shortfalls import falls_short
from taizhang.domain.duties.states import select_state
from taizhang.domain.duties.upcoming import find_upcoming
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period
from taizhang.web.duties.labels import STATE_LABELS, TO_COMPLETE, short_names
from taizhang.web.duties.ledger.grid.grid import name_month
from taizhang.web.duties.ledger.grid.marks import BY_URGENCY, EMPTY, MARKS, MEANINGS, MET, Mark
from taizhang.web.duties.ledger.states import select_of_fulfilment
from taizhang.web.duties.next_step import is_due_later
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

DECEMBER = 12
SHORTEST_MONTH = timedelta(days=27)  # from its first day to its last
QUARTER = 3  # months; a shorter cell has no room for a whole date
LATE = pgettext_lazy("sign in a square", "L"), pgettext_lazy("meaning of a sign", "done, but late")
DONE = "✓", pgettext_lazy("meaning of a sign", "done")
# The sign of each mark and its meaning. On a phone a month has room for one character.
SQUARE_SIGNS: Mapping[Mark, tuple[StrOrPromise, StrOrPromise]] = {
    Mark.DONE: DONE,
    Mark.EXCUSED: DONE,
    Mark.MADE_UP: LATE,
    Mark.ENTERED_LATE: LATE,
    Mark.WAITING: (pgettext_lazy("sign in a square", "…"), MEANINGS[Mark.WAITING]),
    Mark.OPEN: (pgettext_lazy("sign in a square", "○"), STATE_LABELS["open"]),
    Mark.OWED: (pgettext_lazy("sign in a square", "!"), STATE_LABELS["overdue"]),
    Mark.DOUBTED: (pgettext_lazy("sign in a square", "?"), TO_COMPLETE),
    Mark.FALSE: (pgettext_lazy("sign in a square", "F"), MEANINGS[Mark.FALSE]),
    Mark.UNANSWERED: (pgettext_lazy("sign in a square", "E"), STATE_LABELS["explained"]),
    Mark.EXPLAINED: (pgettext_lazy("sign in a square", "N"), STATE_LABELS["noted"]),
    Mark.WAIVER_PENDING: (pgettext_lazy("sign in a square", "P"), MEANINGS[Mark.WAIVER_PENDING]),
    Mark.WAIVED: (pgettext_lazy("sign in a square", "W"), MEANINGS[Mark.WAIVED]),
}
NAMED_AS_IN_KEY = (Mark.DOUBTED, Mark.UNANSWERED, Mark.EXPLAINED)
URGENCY = {mark: rank for rank, mark in enumerate(BY_URGENCY)} | {Mark.UNANSWERED: BY_URGENCY.index(Mark.WAITING)}


@dataclass(frozen=True, slots=True)
class Cell:
    """One or more months with the state of their duties; `day` is when a finished one was held, or one is due."""

    first: int
    last: int
    mark: Mark
    day: date | None = None
    duty_id: UUID | None = None  # the one duty that it opens

    @property
    def months(self) -> int:
        """Its length."""
        return self.last - self.first + 1


class DutyRow(NamedTuple):
    """What the year shows of a duty."""

    id: UUID
    institution: str
    state: str
    first_on: date
    last_on: date
    due_on: date
    held_on: date | None
    falls_short: bool
    is_unanswered: bool


class Square(NamedTuple):
    """A cell as it is drawn: `more` follows the text where there is room, and `words` says all of it."""

    mark: Mark
    months: int
    text: str
    more: str
    words: str
    url: str = ""


class YearLine(NamedTuple):
    """A requirement, the address of its duties, its cells from January to December, and these for screen readers."""

    code: str
    name: str
    url: str
    cells: tuple[Square, ...]
    words: str


class Year(NamedTuple):
    """The lines of a year in the order of the pack, and the marks that occur, each with its sign and meaning."""

    lines: Sequence[YearLine]
    key: Sequence[tuple[Mark, str, str]]
    month: int  # the running one; outside 1 to 12 for another year
    groups: Sequence[tuple[Counter[Mark], bool]]  # the marks of the duties that are due by its end, and of the others


def build_year(request: PageRequest, place: Placement, rules: PackRules) -> Year:
    """Lay out an organisation's duties that are due in the year, and those that are still to be issued; one query."""
    year = request.on.year
    duties = prepare_all(Duty).filter(organization=place.organization_id, standard__isnull=False)
    return build_year_of(request, place, rules, duties.then(DutyQuerySet.in_period, Period.of_year(year)), year)


def build_year_of(
    request: PageRequest,
    place: Placement,
    rules: PackRules | None,
    duties: Statement,
    year: int,
    *,
    opens_cells: bool = False,
) -> Year:
    """Do the same with some duties of any year. With `opens_cells`, a cell of one duty has its address."""
    on = request.on
    month = on.month + DECEMBER * (on.year - year)
    cells = defaultdict[str, list[Cell]](list)
    counts = {True: Counter[Mark](), False: Counter[Mark]()}
    for duty in map(DutyRow._make, duties.then(_select_rows, on).fetch_tuples()):
        cells[duty.institution].append(_build_cell(duty, on, duty.id if opens_cells else None))
        counts[duty.due_on.month <= month][MARKS[duty.state]] += 1
    if rules and cells and year == on.year and place.kind in BRANCHES:
        for code, days in find_upcoming(rules, place, on).items():
            last = min(days.last, date(year, DECEMBER, 31))
            first = max(1, min(days.first.month, last.month - QUARTER + 1))
            cells.setdefault(code, [Cell(first, last.month, Mark.NOT_YET, days.last)])
    query = {"view": "duties", "organization": place.organization.code, "period": str(year)}
    rows = {code: lay_out(own, month) for code, own in cells.items()}
    lines = list(_list_lines(request, rows, short_names(rules), query))
    return Year(lines, _build_key(lines), month, [(marks, is_due) for is_due, marks in counts.items()])


def lay_out(cells: Sequence[Cell], month: int) -> list[Cell]:
    """Cover the twelve months with the cells of some duties; `month` is the running one."""
    row: list[Cell] = []
    for cell in sorted(cells, key=lambda cell: cell.first):
        if row and cell.first <= row[-1].last:
            row[-1] = _join(row[-1], cell)
        else:
            row += [*_fill(row[-1].last + 1 if row else 1, cell.first - 1, cell.months, month), cell]
    return [*row, *_fill(row[-1].last + 1, DECEMBER, row[-1].months, month)]


def _list_lines(
    request: PageRequest, rows: dict[str, list[Cell]], names: dict[str, str], query: dict[str, str]
) -> Iterator[YearLine]:
    day = f"?on={request.on}" if request.on != request.today else ""
    describe = cache(partial(_link, day))  # Many requirements have the same cells.
    for code in (*(code for code in names if code in rows), *sorted(rows.keys() - names.keys())):
        squares = [describe(cell) for cell in rows[code]]
        state = {"state": "any"} if any(square.mark is Mark.WAIVED for square in squares) else {}
        url = f"/ledger/?{urlencode({**query, **state})}{day.replace('?', '&')}&{urlencode({'institution': code})}"
        words = gettext("; ").join(square.words for square in squares if square.mark not in EMPTY)
        yield YearLine(code, names.get(code, code), url, tuple(squares), words)


def _build_key(lines: Sequence[YearLine]) -> list[tuple[Mark, str, str]]:
    """List each sign that occurs once, although several marks may share it."""
    shown = {cell.mark for line in lines for cell in line.cells}
    key: dict[str, tuple[Mark, str, str]] = {}
    for mark, (sign, meaning) in SQUARE_SIGNS.items():
        if mark in shown:
            key.setdefault(str(sign), (mark, str(sign), str(meaning)))
    return list(key.values())


def _link(query: str, cell: Cell) -> Square:
    square = _describe(cell.first, cell.last, cell.mark, cell.day)
    return square._replace(url=f"/duties/{cell.duty_id}/{query}") if cell.duty_id else square


def _describe(first: int, last: int, mark: Mark, day: date | None) -> Square:
    """Show the sign, and the day where there is room."""
    months = last - first + 1
    detail = format_day(day, "short") if day else ""
    if day and mark not in MET:
        detail = gettext("by {day}").format(day=detail)
    meaning = SQUARE_SIGNS[mark][1] if mark in NAMED_AS_IN_KEY else MEANINGS[mark]
    words = f"{'–'.join(map(name_month, sorted({first, last})))} {meaning} {detail}".strip()
    sign = "" if mark in EMPTY else str(SQUARE_SIGNS[mark][0])
    if months < QUARTER or not day:
        return Square(mark, months, sign, "", words)
    if not sign:
        return Square(mark, months, detail, "", words)
    return Square(mark, months, sign, f" {detail}", words)


def _join(earlier: Cell, later: Cell) -> Cell:
    """Join duties that share a month, such as weekly ones; the one that needs attention most gives the mark."""
    shown = min(later, earlier, key=lambda cell: URGENCY[cell.mark])
    return replace(shown, first=earlier.first, last=max(earlier.last, later.last), duty_id=None)


def _fill(first: int, last: int, length: int, month: int) -> Iterator[Cell]:
    """Yield empty cells as long as their neighbour."""
    for start in range(first, last + 1, length):
        yield Cell(start, min(start + length - 1, last), Mark.NOT_YET if start > month else Mark.NOT_APPLICABLE)


def _select_rows(duties: DutyQuerySet, on: date) -> QuerySet[Any, Any]:
    rows = duties.annotate(state=select_state(on), held_on=select_of_fulfilment(on, "held_on"))
    return rows.annotate(falls_short=falls_short(on), is_unanswered=unanswered(on)).values_list(*DutyRow._fields)


def _build_cell(duty: DutyRow, on: date, opens: UUID | None) -> Cell:
    """Span the months of a duty's period; one that is shorter than a month, or of another year, stands where due."""
    mark = MARKS[duty.state]
    if mark is Mark.WAITING and duty.falls_short:  # as on the to-do list, the branch acts next
        mark = Mark.DOUBTED
    if mark is Mark.EXPLAINED and duty.is_unanswered:  # It has cost nothing yet.
        mark = Mark.UNANSWERED
    first = max(duty.first_on, date(duty.due_on.year, 1, 1))
    last = min(duty.last_on, date(duty.due_on.year, DECEMBER, 31))
    if last - first < SHORTEST_MONTH:
        first = last = duty.due_on
    day = duty.held_on if mark in MET else {Mark.OPEN: duty.due_on}.get(mark)
    if mark is Mark.OPEN and is_due_later(duty.due_on, on):
        mark = Mark.NOT_YET
    return Cell(first.month, last.month, mark, day, opens)
