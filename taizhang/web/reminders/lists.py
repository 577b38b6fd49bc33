"""List who owes an office what, by organisation, with whom to ring and a reminder for the chat group.

Each subject describes its own rows as `OwedItem`s. Every page that lists them draws templates/reminders/parts.html.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import F, OuterRef, Subquery
from django.utils.translation import gettext

from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Placement, Post
from taizhang.web.additions import Act
from taizhang.web.orgs.acts import offer_call
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

MOST_LISTED = 500  # items; a longer list is no message


@dataclass(frozen=True, slots=True)
class OwedItem:
    """One thing that an organisation owes."""

    key: UUID
    organization_id: UUID
    what: str
    url: str
    reminder: str  # its words in the message, which name no person; "" if nobody is to be reminded of it
    due_on: date | None = None
    is_overdue: bool = False
    state: str = ""  # words in place of its day


@dataclass(frozen=True, slots=True)
class OwingOrganization:
    """An organisation with what it owes."""

    name: str
    secretary: str
    calls: Sequence[Act]
    items: Sequence[OwedItem]

    @property
    def is_overdue(self) -> bool:
        """Whether one of its deadlines has passed."""
        return any(item.is_overdue for item in self.items)


class ReminderList(NamedTuple):
    """The organisations of one page, and the message about those of all pages."""

    organizations: Sequence[OwingOrganization]
    message: str
    is_too_long: bool = False  # for a message


Describe = Callable[[PageRequest, Collection[UUID]], list[OwedItem]]  # gets the keys of rows that the user may see


def may_remind(request: PageRequest, kind: str, on: date) -> bool:
    """Check whether a list of a day is one to act on: it shows today, for a kind of organisation above branches."""
    return kind not in BRANCHES and on == request.today


def build_reminder_list(
    request: PageRequest, describe: Describe, keys: Sequence[UUID], shown: Collection[UUID]
) -> ReminderList:
    """Build one page of a list of rows. Of `keys`, those of all pages, one more than MOST_LISTED are enough."""
    if len(keys) > MOST_LISTED:
        return ReminderList(group_by_organization(describe(request, shown), request.today), "", is_too_long=True)
    everybody = group_by_organization(describe(request, keys), request.today)
    page = (replace(row, items=[item for item in row.items if item.key in shown]) for row in everybody)
    return ReminderList([row for row in page if row.items], write_reminder(everybody))


def group_by_organization(items: Iterable[OwedItem], today: date) -> list[OwingOrganization]:
    """Group items in the order of the tree; one query. An organisation that has ended is neither rung nor reminded."""
    groups = defaultdict[UUID, list[OwedItem]](list)
    for item in items:
        groups[item.organization_id].append(item)
    rows = with_contacts(Placement.objects.filter(organization__in=groups, starts_on__lte=today), today)
    places = {place.organization_id: place for place in rows.order_by("starts_on")}
    return [
        _describe_organization(place, groups[place.organization_id], today)
        for place in sorted(places.values(), key=lambda place: place.path)
    ]


def write_reminder(organizations: Iterable[OwingOrganization]) -> str:
    """Name each organisation once, with what it has to do; "" if nobody is to be reminded."""
    owed = ((row.name, [_word_item(item) for item in row.items if item.reminder]) for row in organizations)
    lines = [name + gettext(": ") + gettext(", ").join(words) for name, words in owed if words]
    return number_lines(gettext("Please see to these soon, and record what is already done:"), lines)


def number_lines(heading: str, lines: Sequence[str]) -> str:
    """Write a reminder as a heading and numbered lines; "" for none or too many."""
    if not lines or len(lines) > MOST_LISTED:
        return ""
    return "\n".join([heading, *(f"{number}. {line}" for number, line in enumerate(lines, start=1))])


def with_contacts(rows: Any, on: date) -> Any:
    """Annotate the secretary of each row's organisation and its contact; a person's own number stays protected."""
    posts = Post.objects.on(on).filter(organization=OuterRef("organization_id"), kind=PostKind.SECRETARY)
    return rows.annotate(
        secretary=Subquery(posts.values("person__name")[:1]),
        contact_name=F("organization__contact_name"),
        contact_phone=F("organization__contact_phone"),
    )


def list_calls(row: Any) -> list[Act]:
    """Offer to ring the organisation of a row from `with_contacts`, naming the contact unless it is the secretary."""
    return offer_call(row.contact_phone, "" if row.contact_name == row.secretary else row.contact_name)


def _word_item(item: OwedItem) -> str:
    if item.is_overdue or item.due_on is None:
        return item.reminder
    return gettext("{what} (by {day})").format(what=item.reminder, day=format_day(item.due_on, "short"))


def _describe_organization(place: Any, items: list[OwedItem], today: date) -> OwingOrganization:
    if place.ends_on and place.ends_on < today:
        return OwingOrganization(place.name, "", (), [replace(item, reminder="") for item in items])
    return OwingOrganization(place.name, place.secretary or "", list_calls(place), items)
