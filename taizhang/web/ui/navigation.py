"""Build the menu that one user sees: a row of subjects, and the tabs of the subject that is open."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission, Role
from taizhang.web.ui.concerns import find_concerns
from taizhang.web.ui.menu_item import Item, Offer, Subject
from taizhang.web.ui.page_request import PageRequest
from taizhang.web.ui.subjects import BRANCH_MENU, MEMBER_MENU, OFFICE_MENU

RECORD_URL = "/records/new/"
BRANCH_ROLES = frozenset({Role.SECRETARY, Role.RECORDER})
SEPARATOR = " › "
# Every page that the menus of the posts name.
MENU = tuple(
    {item.url: item for subject in (*BRANCH_MENU, *OFFICE_MENU) for item in (*subject.items, *subject.linked)}.values()
)


class MenuLine(NamedTuple):
    """An entry or a tab as one user sees it."""

    label: str
    url: str
    icon: str = ""
    current: bool = False
    phone: bool = False
    desk: bool = True


class Menu(NamedTuple):
    """The entries of a user, and the tabs of the page that is open."""

    entries: tuple[MenuLine, ...]
    tabs: tuple[MenuLine, ...]


class ListedPage(NamedTuple):
    """A page that a user may open: its title, and its subject and tab in the menu."""

    title: str
    url: str
    subject: str
    tab: str


@dataclass(frozen=True, slots=True)
class _Reader:
    """What decides the offers to one user, apart from their concerns."""

    permissions: frozenset[Permission]
    month: int
    current: Item | None

    def may(self, permission: Permission | None) -> bool:
        return permission is None or permission in self.permissions

    def list_offers(self, offers: Iterable[Offer]) -> Iterator[Offer]:
        """Yield the permitted offers up to the first that needs no concern, since no later one can count."""
        for offer in offers:
            if self.may(offer.permission):
                yield offer
                if not offer.concern:
                    return

    def list_candidates(self, subject: Subject) -> Iterator[tuple[Item, list[Offer]]]:
        """Yield the pages of a subject that may count, with their offers: all if it is open, else up to a sure one."""
        for item in subject.items:
            is_offered = self.may(item.permission) and (not item.months or self.month in item.months)
            offers = list(self.list_offers(item.offers)) if is_offered else []
            yield item, offers
            if offers and not offers[-1].concern and self.current not in subject.items:
                return

    def list_concerns(self, subject: Subject) -> set[str]:
        """Return the concerns on which the entry of a subject and its tabs depend."""
        offers = [offer for _item, of_item in self.list_candidates(subject) for offer in of_item]
        return {offer.concern for offer in (*offers, *self.list_offers(subject.offers)) if offer.concern and offers}

    def build_tabs(self, subject: Subject, concerns: frozenset[str]) -> list[MenuLine]:
        """Build the tabs that are offered; the page that is open always has one."""
        is_offered = _choose(self.list_offers(subject.offers), concerns) is not None
        tabs = {}  # by address, as one page may stand in for another
        for item, offers in self.list_candidates(subject):
            offer, is_current = _choose(offers, concerns) if is_offered else None, item == self.current
            if offer or is_current:
                url = offer.url if offer and offer.url else item.url
                tabs[url] = MenuLine(str(item.tab or item.label), url, current=is_current)
        return list(tabs.values())


def build_menu(request: PageRequest, path: str) -> Menu:
    """Build the menu of today for the user of a request, with the entry and the tab that lead to `path` marked."""
    subjects = choose_subjects(policy.roles(request.account, request.today))
    permissions = policy.permissions(request.account, request.today)
    current = find_current_item((item for _subject, item in _list_permitted(subjects, permissions)), path)
    reader = _Reader(permissions, request.today.month, current)
    concerns = find_concerns(request, {name for subject in subjects for name in reader.list_concerns(subject)})
    entries, shown_tabs = [], []
    for subject in subjects:
        if tabs := reader.build_tabs(subject, concerns):
            is_current = current in (*subject.items, *subject.linked)
            entries.append(
                MenuLine(str(subject.label), tabs[0].url, subject.icon, is_current, subject.phone, subject.desk)
            )
            if current in subject.items and len(tabs) > 1:
                shown_tabs = tabs
    return Menu(tuple(entries), tuple(shown_tabs))


def choose_subjects(roles: Iterable[Role]) -> tuple[Subject, ...]:
    """Choose the one menu of a user: that of a branch only if all their posts are in branches."""
    held = set(roles)
    if not held:
        return MEMBER_MENU
    return BRANCH_MENU if held <= BRANCH_ROLES else OFFICE_MENU


def list_pages(account: Account, *, on: date) -> list[ListedPage]:
    """List every page of the menu that an account may open, also those that have no tab for it now; no query."""
    permitted = _list_permitted(choose_subjects(policy.roles(account, on)), policy.permissions(account, on))
    return [
        ListedPage(str(item.label), item.url, str(subject.label), str(item.tab or item.label))
        for subject, item in permitted
    ]


def name_page(url: str, roles: Iterable[Role] = ()) -> str:
    """Name the way to a page in the menu of some roles, else in that of an office: its subject, and then its tab."""
    for subject in (*choose_subjects(roles), *OFFICE_MENU, *BRANCH_MENU):
        for item in (*subject.items, *subject.linked):
            if item.url == url:
                is_first = item == subject.items[0]
                return str(subject.label) if is_first else f"{subject.label}{SEPARATOR}{item.tab or item.label}"
    return url


def find_current_item(items: Iterable[Item], path: str) -> Item | None:
    """Return the item whose URL is the longest beginning of a path; home only for itself."""
    matching = [item for item in items if path == item.url or (item.url != "/" and path.startswith(item.url))]
    return max(matching, key=lambda item: len(item.url), default=None)


def may_record(account: Account, *, on: date) -> bool:
    """Check whether the red plus is shown."""
    return policy.may(account, Permission.RECORDS_WRITE, on=on)


def may_search(account: Account, on: date) -> bool:
    """Check whether an account has the search box: every member and officer, but no administrator."""
    permissions = policy.permissions(account, on)
    return not permissions or Permission.ORGS_VIEW in permissions


def _list_permitted(subjects: Iterable[Subject], permissions: frozenset[Permission]) -> Iterator[tuple[Subject, Item]]:
    for subject in subjects:
        for item in (*subject.items, *subject.linked):
            if item.permission is None or item.permission in permissions:
                yield subject, item


def _choose(offers: Iterable[Offer], concerns: frozenset[str]) -> Offer | None:
    return next((offer for offer in offers if not offer.concern or offer.concern in concerns), None)
