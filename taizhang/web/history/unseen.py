"""Tell a user whose form was refused what others have changed since they opened its page."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import Any, cast
from uuid import UUID

from django.http import HttpRequest, HttpResponseBase
from django.utils.text import Truncator
from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.language import join_sentences
from taizhang.core.unseen import HARMLESS_VERBS, Unseen, describe_unseen_with, find_unseen
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_, Refused
from taizhang.web.history.entries import HistoryEvent, build_history_page
from taizhang.web.history.registers import EntryFormatter
from taizhang.web.history.sealed import ENTRY
from taizhang.web.history.subjects import filter_by_subject, find_subject
from taizhang.web.registers.lookups import log_sealed_views
from taizhang.web.ui.pages import PageRequest

MOST_SUBJECTS = 3
MOST_EVENTS = 3
MOST_CHANGES = 6
LONGEST_VALUE = 40

View = Callable[[HttpRequest], HttpResponseBase]


def describe_unseen_changes(get_response: View) -> View:
    """Middleware that puts the unseen changes into the refusal of a page's action."""

    def respond(request: HttpRequest) -> HttpResponseBase:
        if request.path.startswith("/api/"):
            return get_response(request)
        with describe_unseen_with(partial(_describe, cast(PageRequest, request))):
            return get_response(request)

    return respond


def _describe(request: PageRequest, refusal: Refused) -> Refused:
    """Build a refusal that lists the unseen changes, as far as the user may read them in a history.

    Another rule often refuses first, because the subject is in a new state. The changes of the rows that the address
    names then explain why.
    """
    if isinstance(refusal, Unseen):
        request.knows_changes = True
        keys, by = refusal.keys, refusal.by
    elif hasattr(request, "by") and request.resolver_match and not request.knows_changes:
        keys, by = [key for key in request.resolver_match.kwargs.values() if isinstance(key, UUID)], request.by
    else:
        return refusal
    changed = sorted(find_unseen(keys, by))[:MOST_SUBJECTS]
    events = [event for key in changed for event in _list_events(request, key, by)][::-1]
    if not events:
        return refusal
    request.knows_changes = True
    latest = sorted(events, key=lambda event: event.at)[-MOST_EVENTS:]
    values: dict[str, Any] = {
        "names": list(dict.fromkeys(event.by for event in events)),
        "changes": join_sentences(*dict.fromkeys(map(_write_event, latest))),
        "cause": gettext(refusal.remedy) if isinstance(refusal, Unseen) else refusal.sentence(gettext),
        "citation": "",  # The cause has it.
    }
    return Refused(
        N_("{names} changed this after you opened it, so nothing was saved. {changes}"),
        "{cause}",
        code=refusal.code,
        **refusal.values | values,
    )


def _list_events(request: PageRequest, key: UUID, by: Actor) -> Iterator[HistoryEvent]:
    """Yield the unseen events in the history of a row, or none if the user may not read that history."""
    with suppress(Refused):
        subject = find_subject(request, key)
        rows = filter_by_subject(request, subject)
        formatter = None
        if subject.kind == ENTRY and subject.detailed:
            entry = Entry.objects.select_related("register").get(pk=subject.key)
            formatter = EntryFormatter(request, entry, rows, detailed=True)
            log_sealed_views(request, [entry])
        later = rows.filter(number__gt=by.seen).exclude(actor_id=by.person_id)
        changes = later.exclude(verb__in=HARMLESS_VERBS)
        yield from build_history_page(request, changes, detailed=subject.detailed, formatter=formatter).events


def _write_event(event: HistoryEvent) -> str:
    """Write an event as a sentence, with its first changed values."""
    changes = [
        f"{change.label} {_shorten(change.before)} → {_shorten(change.after)}"
        if change.before or change.after
        else str(change.label)
        for change in event.changes[:MOST_CHANGES]
    ]
    if len(event.changes) > MOST_CHANGES:
        changes.append("…")
    if not changes:
        return gettext("Change: {event}.").format(event=event.what)
    return gettext("Change: {event} ({values}).").format(event=event.what, values=gettext("; ").join(changes))


def _shorten(value: str) -> str:
    return Truncator(value).chars(LONGEST_VALUE)
