"""The to-do items for unread notices that call for an action which no other to-do item covers."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from uuid import UUID

from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.queries import write_sentence
from taizhang.domain.notices.waiting import NEWS, annotate_days, find_notices_to_act_on
from taizhang.domain.notices.wording import RULES
from taizhang.web.additions import Addition, Lookup, Section, ToDo
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

# These notices say that the user's work was sent back.
OF_RETURNS = (Kind.CORRECTION_RETURNED, Kind.DEVIATION_RETURNED, Kind.STEP_RETURNED)


@dataclass(frozen=True, slots=True)
class Unread:
    """A notice that was not opened."""

    pk: UUID
    kind: Kind
    about_label: str
    values: dict[str, Any]
    at: datetime
    day: date | None  # The date of the event that the notice is about.


def list_messages(request: PageRequest, _desk: Desk | None = None) -> Iterator[Addition]:
    """Yield to-do lines for the user's recent unread notices that call for an action."""
    if request.on == request.today:
        notices = find_notices_to_act_on(request.account, request.by.at).then(annotate_days)
        yield Lookup(notices, Unread, lambda rows: map(_describe, rows))


def _describe(row: Unread) -> ToDo:
    if row.kind is Kind.CIRCULAR:
        what = row.about_label
        note = gettext("Circular of %(day)s")
    else:
        what = write_sentence(Notice(kind=row.kind, about_label=row.about_label, values=row.values))
        note = gettext("Message of %(day)s")
    url = reverse("notices:notice", args=[row.pk])
    note = note % {"day": format_day(row.at, "short")}
    return ToDo(
        what,
        note,
        url,
        "mail",
        _name_action(row.kind),
        due_on=row.day,
        urgent=RULES[row.kind].urgent,
        section=Section.NEWS if row.kind in NEWS else Section.WAITING,
        is_appointment=row.day is not None,
    )


def _name_action(kind: Kind) -> str:
    if kind in OF_RETURNS:
        return gettext("Correct")
    return gettext("Fill in") if kind is Kind.REGISTER_ISSUED else pgettext("inbox", "Read")
