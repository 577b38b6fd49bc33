"""Pages of a person's notices."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any
from urllib.parse import urlencode
from uuid import UUID

from django.http import HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.urls import reverse
from django.utils.dateparse import parse_datetime
from django.utils.translation import ngettext

from taizhang.core.statements import prepare_all
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.models.notice import NoticeQuerySet
from taizhang.domain.notices.queries import (
    count_unread_by_kind,
    find_kind_name,
    mark_all_read,
    mark_unread,
    open_notice,
)
from taizhang.domain.notices.retention import RETENTION_PERIODS
from taizhang.domain.notices.wording import RULES
from taizhang.web.notices.lists import INBOX_LISTING, InboxFilter
from taizhang.web.ui.http import show_message
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, page, render_page


def render_messages(request: PageRequest, context: Mapping[str, Any]) -> HttpResponseBase:
    """List the user's own notices, newest first; read ones too, as long as they are kept."""
    rows = prepare_all(Notice).then(NoticeQuerySet.of, request.account.person_id)
    chosen = InboxFilter.from_query(request.GET)
    unread = count_unread_by_kind(request.account.person_id)
    kinds = [(kind.value, find_kind_name(kind)) for kind in Kind if kind.value in unread or kind is chosen.kind]
    context = {**context, "unread": sum(unread.values())}
    return render_list(request, INBOX_LISTING, chosen, rows, options={"kind": kinds}, context=context)


@page(signed_in=True)
def open_notice_page(request: PageRequest, key: UUID) -> HttpResponseBase:
    """Open one: it is read from now on, and leads to what it is about."""
    notice = open_notice(key=key, person_id=request.account.person_id, now=request.by.at)
    return HttpResponseRedirect(notice.link or reverse("inbox"))


@page(signed_in=True, methods=("POST",))
def mark_read_page(request: PageRequest) -> HttpResponse:
    """Mark everything as read."""
    count = mark_all_read(person_id=request.account.person_id, now=request.by.at)
    if count:
        undo = reverse("notices:unreading") + "?" + urlencode({"at": request.by.at.isoformat()})
        message = ngettext("%(n)s notice marked as read.", "%(n)s notices marked as read.", count) % {"n": count}
        show_message(request, message, undo=undo)
    return HttpResponseRedirect(reverse("inbox", query={"view": "messages"}))


@page(signed_in=True, methods=("POST",))
def mark_unread_page(request: PageRequest) -> HttpResponse:
    """Take that back."""
    moment = _parse_moment(request.GET.get("at", ""))
    if moment is not None:
        mark_unread(person_id=request.account.person_id, read_at=moment)
    return HttpResponseRedirect(reverse("inbox", query={"view": "messages"}))


@page(signed_in=True)
def kind_list(request: PageRequest) -> HttpResponse:
    """List the kinds of notice, and which may be sent at once, with the reason."""
    rules = [(find_kind_name(kind), rule) for kind, rule in RULES.items()]
    return render_page(request, "notices/kinds.html", {"rules": rules, "terms": RETENTION_PERIODS})


def _parse_moment(text: str) -> datetime | None:
    try:
        moment = parse_datetime(text)
    except ValueError:
        return None
    return moment if moment is not None and moment.tzinfo is not None else None
