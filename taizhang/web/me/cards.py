"""What modules add to a person's own page and data. Each registers its part in its `extensions.py`."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, NamedTuple

from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest

NEAR = timedelta(weeks=3)  # before and after its day, an event is news

_line_sources: dict[str, tuple[int, bool, "LineSource"]] = {}
_sheet_sources: dict[str, "SheetSource"] = {}


@dataclass(frozen=True, slots=True)
class Line:
    """One line of the page: a subject, where it stands, and the page behind it.

    Lines with an `action` come first. The others appear only while their `day` is near and there is room. All of them
    are listed at /me/more/.
    """

    label: str  # a few characters: "Dues"
    value: str  # a number or a short sentence: "paid until May"
    url: str  # a page that the person may open
    note: str = ""  # in small print: "only you can see this"
    action: str = ""  # the text of a button to `url`, if something waits for the person: "Start"
    is_done: bool = False  # shows a tick
    progress: tuple[float, float] | None = None  # so much of so much, shown as a bar
    day: date | None = None  # the last day for the action, or else the day of the event
    is_urgent: bool = False  # wants an answer at this moment, as a running vote does; stands above everything


class Sheet(NamedTuple):
    """What is stored about a person on one subject: a table of the page, and a worksheet of the export."""

    name: str
    headings: Sequence[str]
    rows: Sequence[Sequence[Any]]  # of texts, numbers and dates
    labels: Sequence[str] = ()  # of the page's columns, where they were reworded; programs rely on the headings


LineSource = Callable[[PageRequest], Iterable[Line]]
SheetSource = Callable[[PageRequest], Iterable[Sheet]]


def register_lines(name: str, source: LineSource, *, order: int, is_permanent: bool = False) -> None:
    """Add lines to the page, lower orders first.

    `source` yields the lines of `request.account.person` as of `request.on` by one prepared statement, and none
    if the subject does not concern the person. A permanent line stands on the page all year, as hours and dues do.
    """
    _line_sources[name] = (order, is_permanent, source)


def register_sheets(name: str, source: SheetSource) -> None:
    """Add to what a person can read and export about themselves; `source` reads of `request.account.person`."""
    _sheet_sources[name] = source


def list_lines(request: PageRequest, *, permanent: bool) -> list[Line]:
    """List either the permanent lines of all modules or the others, in their order."""
    load_extensions()
    sources = sorted(_line_sources.values(), key=lambda entry: entry[0])
    return [line for _order, is_permanent, source in sources if is_permanent == permanent for line in source(request)]


def is_near(day: date | None, on: date) -> bool:
    """Check whether an event is in its weeks."""
    return day is not None and abs(day - on) <= NEAR


def list_module_sheets(request: PageRequest) -> Iterator[Sheet]:
    """Yield the sheets of all modules."""
    load_extensions()
    for name in sorted(_sheet_sources):
        yield from _sheet_sources[name](request)
