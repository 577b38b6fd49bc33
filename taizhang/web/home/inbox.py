"""Read all lines of a home in one query, and put what waits in the order in which it should be done."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.utils.translation import pgettext

from taizhang.web.additions import Addition, Section, ToDo, home_page, read_groups
from taizhang.web.home.concerns import list_own_queue
from taizhang.web.home.desk import Desk
from taizhang.web.ui.pages import PageRequest

FIRST_LINES = 6  # of the inbox, on a home


@dataclass(frozen=True, slots=True)
class HomeLines:
    """The lines of one home by their place; `more` counts those that only the inbox shows."""

    alerts: list[ToDo]
    waiting: list[ToDo]
    more: int
    shortcuts: list[ToDo]


def read_home_lines(request: PageRequest, desk: Desk) -> HomeLines:
    """Ask all sources what they have for a desk; one query."""
    lines = home_page.read(request, desk, ("home", desk.code))
    sections = {section: [line for line in lines if line.section is section] for section in Section}
    waiting = sort_by_urgency(sections[Section.WAITING], request.on)
    return HomeLines(
        alerts=sections[Section.ALERT],
        waiting=[_with_act(line) for line in waiting[:FIRST_LINES]],
        more=len(waiting[FIRST_LINES:]),
        shortcuts=sections[Section.SHORTCUT],
    )


def read_inbox(request: PageRequest, desks: Sequence[Desk]) -> list[ToDo]:
    """Find all that waits for a person, at whichever desk; one query.

    With several desks a line names its own. What is addressed to the person comes from each, and is kept once.
    """
    inbox: dict[tuple[str, str], ToDo] = {}
    for desk, lines in zip(desks, read_groups(_collect(request, desk) for desk in desks), strict=True):
        for line in lines:
            if line.section in (Section.ALERT, Section.WAITING):
                key = line.what, line.url
                inbox[key] = line if len(desks) == 1 or key in inbox else _name_desk(line, desk)
    return sort_by_urgency(map(_with_act, inbox.values()), request.on)


def sort_by_urgency(lines: Iterable[ToDo], on: date) -> list[ToDo]:
    """Put what is late first, then what holds somebody up, then by day; the rest keeps the order of its sources."""
    return sorted(lines, key=lambda line: (not line.is_late(on), not line.urgent, line.due_on or date.max))


def _collect(request: PageRequest, desk: Desk) -> list[Addition]:
    """Add the records to review, which have a card of their own on a home."""
    return [*list_own_queue(request, desk), *home_page.collect(request, desk)]


def _with_act(line: ToDo) -> ToDo:
    return line if line.action else replace(line, action=pgettext("inbox", "View"), action_url="")


def _name_desk(line: ToDo, desk: Desk) -> ToDo:
    return replace(line, note=" · ".join(filter(None, (desk.place.short_name, line.note))))
