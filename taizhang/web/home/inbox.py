"""Build a person's single to-do list across all their posts, ordered by day."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from uuid import UUID

from django.http import HttpResponse
from django.utils.translation import pgettext

from taizhang.core.cache import is_caching
from taizhang.web.additions import FACTS, Section, ToDo, home_page, members_without_post, read_lines
from taizhang.web.home.administrator import describe_tasks
from taizhang.web.home.duty_lines import add_duties
from taizhang.web.home.sources.notices import list_messages
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.menus.badge import read_list_state, remember_badge
from taizhang.web.ui.pages import PageRequest

LISTED = (Section.ALERT, Section.WAITING, Section.OTHERS, Section.NEWS)
HOME_LINES = 6  # The lines of the to-do list that an office's home page shows.


@dataclass(frozen=True, slots=True)
class Inbox:
    """A person's current to-do items, together with later work, news, and items that wait for other people.

    `of_desks` holds all items before filtering, keyed by the code of each organisation for which the person works.
    """

    lines: list[ToDo]
    later: list[ToDo]
    news: list[ToDo]
    of_desks: dict[str, list[ToDo]]
    state: str = ""  # The data version at which the list was read, or "" if the badge must not remember its length.
    others: Sequence[ToDo] = ()
    desks: Sequence[Desk] = ()

    @property
    def count(self) -> int:
        """The number of matters on the list, which the badge, the home page and the to-do page all show."""
        return sum(line.count for line in self.lines)

    @property
    def is_of_office(self) -> bool:
        """Whether the user has a post at an organisation with others below it."""
        return any(desk.view in (DeskView.BELOW, DeskView.DISTRICT) for desk in self.desks)

    @property
    def work(self) -> list[ToDo]:
        """The current and later to-do lines, which the list of messages need not repeat."""
        return [*self.lines, *self.later]

    @property
    def context(self) -> dict[str, object]:
        """The template context with the current lines, the later lines, the news and the to-do count."""
        lists = {"to_do": self.lines, "later": self.later, "news": self.news}
        return {**lists, "to_do_count": self.count, "home_lines": HOME_LINES}

    def update_badge(self, response: HttpResponse) -> HttpResponse:
        """Store the to-do count with `response` for the badge on later pages, unless the count must not be cached."""
        if self.state:
            remember_badge(response, self.count, self.state)
        return response

    def select(self, desk: Desk, section: Section) -> list[ToDo]:
        """Return the to-do items for `section` of the home page of one of the user's organisations (`desk`)."""
        return [line for line in self.of_desks[desk.code] if line.section is section]


def read_inbox(request: PageRequest, desks: Sequence[Desk]) -> Inbox:
    """Build the user's to-do list across all organisations for which they work (`desks`).

    A user without a post gets only messages and personal tasks.
    """
    if not desks:
        return _read_without_post(request)

    state = _read_badge_state(request, desks)
    of_desks = {desk.code: _read(request, desk) for desk in desks}
    distinct_lines = drop_repeated(_merge(desks, of_desks))
    lines = sort_by_day(map(_with_act, distinct_lines), request.on)

    current = _list_current_lines(lines, desks, request.on)
    news = [line for line in lines if line.section is Section.NEWS]
    others = [line for line in lines if line.section is Section.OTHERS]
    later = [line for line in lines if line.section is Section.WAITING and not line.is_current(request.on)]
    return Inbox(current, later, news, of_desks, state, others, desks)


def _read_without_post(request: PageRequest) -> Inbox:
    """Build the to-do list of a user without a post, which holds their personal tasks and unread messages."""
    lines = sort_by_day(read_lines([*members_without_post.collect(request, None), *list_messages(request)]), request.on)
    to_do = [line for line in lines if line.section is not Section.NEWS]
    news = [line for line in lines if line.section is Section.NEWS]
    return Inbox(to_do, [], news, {})


def _read_badge_state(request: PageRequest, desks: Sequence[Desk]) -> str:
    """Return the cache version for the to-do count in the page badge, or "" if it must not be cached."""
    # An administrator's tasks change with accounts and with the time of day, which the cached state does not track.
    is_administrator = any(desk.view is DeskView.ADMINISTRATOR for desk in desks)
    if is_caching() and request.on == request.today and not is_administrator:
        return read_list_state(request.account, request.by.at)
    return ""


def _list_current_lines(lines: Sequence[ToDo], desks: Sequence[Desk], on: date) -> list[ToDo]:
    """Return the items of `lines` that belong on the current to-do list, with overdue items sorted towards the top."""
    current = [line for line in lines if line.is_current(on)]
    if any(desk.view is DeskView.OWN for desk in desks):
        return put_overdue_first(current, on)
    return show_prompt_work(sorted(current, key=lambda line: not line.is_late(on)))


def show_prompt_work(lines: Sequence[ToDo]) -> list[ToDo]:
    """Move the first prompt line of each subject up into the lines of an office's home page, however long the list is.

    Lines with the same icon have the same subject.
    """
    firsts: dict[str, int] = {}
    for position, line in enumerate(lines):
        if line.is_prompt:
            firsts.setdefault(line.icon, position)
    others = [position for position in range(len(lines)) if position not in firsts.values()]
    room = HOME_LINES - len(firsts)
    shown = sorted([*others[:room], *firsts.values()])
    return [lines[position] for position in (*shown, *others[room:])]


def drop_repeated(lines: Iterable[ToDo]) -> Iterator[ToDo]:
    """Yield only the first of the to-do lines with the same `about`, marked as a draft if any of them is."""
    listed = list(lines)
    drafted = {line.about for line in listed if line.about and line.is_draft}
    seen: set[UUID] = set()
    for line in listed:
        if line.about not in seen:
            yield replace(line, is_draft=True) if line.about in drafted else line
        if line.about:
            seen.add(line.about)


def sort_by_day(lines: Iterable[ToDo], on: date) -> list[ToDo]:
    """Sort to-do lines: due today, then alerts, urgent lines and drafts, then by day. Ties keep their order."""

    def rank(line: ToDo) -> tuple[bool, bool, bool, bool, date]:
        is_alert = line.section is Section.ALERT
        day = line.due_on or (on if line.is_prompt else date.max)
        return line.due_on != on, not is_alert, not line.urgent, not line.is_draft, day

    return sorted(lines, key=rank)


def put_overdue_first(lines: Iterable[ToDo], on: date) -> list[ToDo]:
    """Sort a branch's to-do lines: today's appointments, then urgent, then overdue, then the rest unchanged."""

    def rank(line: ToDo) -> tuple[bool, bool, bool]:
        is_held_today = line.is_appointment and line.due_on == on
        return not is_held_today, not (line.urgent or line.section is Section.ALERT), not line.is_late(on)

    return sorted(lines, key=rank)


def _read(request: PageRequest, desk: Desk) -> list[ToDo]:
    # An office's work can come from organisations that are no longer below it.
    own_facts = (desk.place.path,) if desk.view is DeskView.OWN else FACTS
    lines = home_page.read(request, desk, ("home", desk.code), own_facts)
    if desk.view is DeskView.ADMINISTRATOR:
        return [*describe_tasks(request, desk), *lines]
    return add_duties(request, desk, lines)


def _merge(desks: Sequence[Desk], of_desks: dict[str, list[ToDo]]) -> Iterable[ToDo]:
    """Merge the to-do items of all organisations for which the user works (`desks`).

    If there are several, each item is labelled with its organisation. An item that several of them share, such as a
    personal one, appears once without a label.
    """
    merged: dict[tuple[str, str, str], ToDo] = {}
    for desk in desks:
        for line in of_desks[desk.code]:
            if line.section in LISTED:
                key = line.what, line.url, desk.code if line.split else ""
                merged[key] = line if len(desks) == 1 or key in merged else name_desk(line, desk)
    return merged.values()


def _with_act(line: ToDo) -> ToDo:
    return line if line.action else replace(line, action=pgettext("inbox", "View"), action_url="")


def name_desk(line: ToDo, desk: Desk) -> ToDo:
    """Prefix the note of a to-do item with the name of the organisation for which the user must do it."""
    return replace(line, note=" · ".join(filter(None, (desk.place.short_name, line.note))))
