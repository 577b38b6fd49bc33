"""Turn the to-do list into the rows of its page, and find the row that is open."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from hashlib import sha256

from django.utils.translation import gettext, pgettext

from taizhang.domain.reviews.models import LATE_AFTER
from taizhang.web.additions import Section, ToDo
from taizhang.web.decision_kinds import begin_with_verb
from taizhang.web.ui.formats import format_number
from taizhang.web.ui.onward import MARK, NEXT, set_parameters
from taizhang.web.ui.pages import PageRequest

FIRST_OF_KIND = slice(20)  # the matters of one kind that have rows of their own in the whole list
KEY_LENGTH = 10  # hexadecimal digits


@dataclass(frozen=True, slots=True)
class Row:
    """A line at its position on a page."""

    line: ToDo
    position: int
    page_address: str

    @property
    def title(self) -> str:
        """What the reader is to do, beginning with its verb unless the line already has it."""
        line = self.line
        has_verb = line.action.casefold() in line.what.casefold() or line.action == pgettext("inbox", "View")
        return line.what if has_verb or line.has_verb else begin_with_verb(line.action, line.what)

    @property
    def key(self) -> str:
        """What tells the matter from others. The title of a line that has its own page may count what is left there."""
        line = self.line
        identity = line.url, line.about, (line.what, line.note) if line.decide else ()
        return sha256(repr(identity).encode()).hexdigest()[:KEY_LENGTH]

    @property
    def mark(self) -> str:
        """The value of `?todo=`. When the matter is finished, the position finds the one that followed it."""
        return f"{self.key}-{self.position}"

    @property
    def address(self) -> str:
        """The address of the to-do page with this row open."""
        return self.add_mark(self.page_address)

    @property
    def link(self) -> str:
        """Where the row leads: directly to the matter's own page, unless there is something to choose beside it."""
        line = self.line
        if line.split:
            return line.url
        if line.decide or line.links or line.post is not None:
            return self.address
        return self.add_mark(line.action_url or line.url)

    def add_mark(self, address: str) -> str:
        """Mark an address, so that finishing the matter there opens the next one."""
        return set_parameters(address, {MARK: self.mark, NEXT: None})


def number_rows(request: PageRequest, lines: Sequence[ToDo]) -> list[Row]:
    """Give each line its position."""
    return [Row(line, position, request.get_full_path()) for position, line in enumerate(lines)]


def split_lines(request: PageRequest, lines: Sequence[ToDo]) -> Iterator[ToDo]:
    """Replace each line that counts matters by the lines of the first of them, and by one for the rest."""
    for line in lines:
        if line.split is None:
            yield line
            continue
        first = line.split(request, FIRST_OF_KIND)
        yield from first
        rest = line.count - sum(matter.count for matter in first)
        if rest > 0:
            what = gettext("{count} more of this kind").format(count=format_number(rest))
            yield replace(line, what=what, note=line.what, decisions=rest, due_on=None, when="")


def sort_by_urgency(lines: Iterable[ToDo], on: date) -> list[ToDo]:
    """Order the lines by deadline. What came back counts as due today, and what holds somebody up within a week."""

    def find_day(line: ToDo) -> date:
        if line.section is Section.ALERT:
            return min(line.due_on or on, on)
        return line.due_on or (on + LATE_AFTER if line.urgent else date.max)

    return sorted(lines, key=find_day)


def split_page(request: PageRequest, lines: Sequence[ToDo], part: slice) -> Iterator[ToDo]:
    """Yield the lines of a range of matters, counted through all the lines of one kind."""
    passed = 0
    for line in lines:
        start = max(part.start - passed, 0)
        stop = min(part.stop - passed, line.count)
        if start < stop:
            yield from line.split(request, slice(start, stop)) if line.split else [line]
        passed += line.count


def find_marked(rows: Sequence[Row], mark: str) -> Row | None:
    """Find the row of a mark; None if its matter is finished."""
    key = mark.partition("-")[0]
    matching = [row for row in rows if row.key == key]
    return next((row for row in matching if row.mark == mark), matching[0]) if matching else None


def find_following(rows: Sequence[Row], mark: str) -> Row | None:
    """Find the row that has taken the place of a finished matter. After the last, the list begins again."""
    position = mark.partition("-")[2][:6]
    following = rows[int(position) :] if position.isdecimal() else rows
    return next(iter(following or rows), None)
