"""Circulars that the reader has not opened."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models.notice import Notice, Recall
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.home.desk import Desk
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

OFFERED_FOR = timedelta(days=30)  # nobody has to read one; older ones stay behind the bell


@dataclass(frozen=True, slots=True)
class Unread:
    """The notice of a circular."""

    pk: UUID
    about_label: str
    at: datetime


def list_unread_circulars(request: PageRequest, _desk: Desk) -> Iterator[Addition]:
    """Yield the recent circulars that are still in force."""
    if request.on == request.today:
        notices = Notice.objects.of(request.account.person_id).unread().since(request.by.at - OFFERED_FOR)
        standing = notices.filter(kind=Kind.CIRCULAR).exclude(about_id__in=Recall.objects.values("circular"))
        yield Lookup(standing, Unread, _describe)


def _describe(notices: list[Unread]) -> Iterator[ToDo]:
    for notice in notices:
        note = gettext("Circular of %(day)s") % {"day": format_day(notice.at, "short")}
        url = reverse("notices:notice", args=[notice.pk])
        yield ToDo(notice.about_label, note, url, "mail", pgettext("inbox", "Read"))
