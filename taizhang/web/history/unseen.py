"""Tell a user whose form was refused what has changed since they opened its page."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from html import unescape
from typing import Any, cast
from uuid import UUID

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils import timezone
from django.utils.text import Truncator
from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.language import join_sentences
from taizhang.core.models import AuditEntry
from taizhang.core.personal_numbers.masking import list_masked_edits, mask_for_reader
from taizhang.core.safeguards.unseen import Unseen, describe_unseen_with, find_unseen, select_unseen
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_, Refused
from taizhang.web.history.entries import Change, HistoryEvent, build_history_page
from taizhang.web.history.registers import EntryFormatter
from taizhang.web.history.sealed import ENTRY
from taizhang.web.history.subjects import Subject, filter_by_subject, find_subject
from taizhang.web.register_lookups import log_sealed_views
from taizhang.web.ui import clock
from taizhang.web.ui.formats import NOTHING, format_moment
from taizhang.web.ui.http import UNPROCESSABLE, is_htmx, list_typed_texts, redirect_back, return_refusal, wants_json
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.requests.programs import is_from_program

MOST_SUBJECTS = 3
MOST_EVENTS = 3
MOST_CHANGES = 6
LONGEST_VALUE = 60
EMPTY = ("", NOTHING)

View = Callable[[HttpRequest], HttpResponseBase]


def describe_unseen_changes(get_response: View) -> View:
    """Middleware that puts the unseen changes into the refusal of a page's action.

    After such changes, a page that is shown again may no longer have the form. The refusal and the typed texts then
    become a message on the form's page.
    """

    def respond(request: HttpRequest) -> HttpResponseBase:
        if is_from_program(request):
            return get_response(request)
        refusals: list[Refused] = []

        def describe(refusal: Refused) -> Refused:
            described = _describe(cast(PageRequest, request), refusal)
            if described is not refusal or isinstance(refusal, Unseen):
                refusals.append(described)
            return described

        with describe_unseen_with(describe):
            response = get_response(request)
        if not refusals or not _has_lost_text(request, response):
            return response
        return_refusal(request, refusals[0].sentence(gettext))
        return redirect_back(request)

    return respond


def _has_lost_text(request: HttpRequest, response: HttpResponseBase) -> bool:
    """Check whether `response` shows a refused form's page again, but without the longest text that was typed."""
    is_page = isinstance(response, HttpResponse) and not is_htmx(request) and not wants_json(request)
    if not is_page or response.status_code != UNPROCESSABLE:
        return False
    words = max(list_typed_texts(request.POST), key=len, default="").split()
    page = unescape(cast(HttpResponse, response).text)
    return not all(word in page for word in words)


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
    events = sorted(_omit_generated_records(events), key=lambda event: event.at)
    sentences = [_write_event(event) for event in events[-MOST_EVENTS:]]
    if names := gettext(", ").join(dict.fromkeys(event.by for event in events[:-MOST_EVENTS])):
        sentences.append(gettext("The history has earlier changes by {names}.").format(names=names))
    values: dict[str, Any] = {
        "changes": join_sentences(*dict.fromkeys(sentences)),
        "cause": gettext(refusal.remedy) if isinstance(refusal, Unseen) else refusal.sentence(gettext),
        "citation": "",  # The cause has it.
    }
    return Refused(
        N_("Nothing was saved, because this changed after you opened it. {changes}"),
        "{cause}",
        code=refusal.code,
        **refusal.values | values,
    )


def _omit_generated_records(events: list[HistoryEvent]) -> list[HistoryEvent]:
    """Leave out what a step of an election did to the record of its meeting, which only repeats that step."""
    steps = {(event.at, event.by) for event in events if event.verb.startswith("elections.")}
    return [event for event in events if not (event.verb.startswith("records.") and (event.at, event.by) in steps)]


def _list_events(request: PageRequest, key: UUID, by: Actor) -> Iterator[HistoryEvent]:
    """Yield the unseen events about a row, or none if the user may not read the history that has them.

    A row without a history of its own, such as a session of a course, is told from that under which it was noted.
    """
    changes = select_unseen(key, by)
    with suppress(Refused):
        subject = _find_history(request, key, changes)
        rows = filter_by_subject(request, subject)
        formatter = None
        if subject.kind == ENTRY and subject.detailed:
            entry = Entry.objects.select_related("register").get(pk=subject.key)
            formatter = EntryFormatter(request, entry, rows, detailed=True)
            log_sealed_views(request, [entry])
        readable = rows.filter(number__in=changes.values("number"))
        for event in build_history_page(request, readable, detailed=subject.detailed, formatter=formatter).events:
            yield replace(event, what=_quote_subject(event.what))


def _find_history(request: PageRequest, key: UUID, changes: QuerySet[AuditEntry]) -> Subject:
    """Find the history of the row `key`, or else that of the subject of its last change. Refuse an unreadable one."""
    try:
        return find_subject(request, key)
    except Refused:
        owner_id = changes.order_by("number").values_list("subject_id", flat=True).last()
        if owner_id is None:
            raise
        return find_subject(request, owner_id)


def _quote_subject(what: str) -> str:
    """Put the name that follows the colon of a history's line into quotes, so that a sentence can go on after it."""
    verb, colon, name = what.partition(gettext(": "))
    if not colon or "“" in what:
        return what
    return gettext("{action} “{name}”").format(action=verb, name=name) if name else verb


def _write_event(event: HistoryEvent) -> str:
    """Write an event as a sentence, with its first changed values and its reason."""
    changes = [clause for change in event.changes for clause in _write_change(change)]
    if further := changes[MOST_CHANGES:]:
        changes[MOST_CHANGES:] = [gettext("further changes: {count}").format(count=len(further))]
    if event.note:
        changes.append(gettext("the reason given is “{reason}”").format(reason=_shorten(event.note)))
    time = format_moment(event.at, "time" if timezone.localdate(event.at) == clock.today() else "short")
    values = {"name": event.by, "event": event.what, "time": time, "details": gettext("; ").join(changes)}
    if changes:
        return gettext("At {time}, {name} {event}: {details}.").format_map(values)
    return gettext("At {time}, {name} {event}.").format_map(values)


def _write_change(change: Change) -> Iterator[str]:
    """Yield a clause for each place at which a value was changed."""
    label, before, after = change
    if before == after:  # The reader may not see the values.
        yield gettext("{label} was changed").format(label=label)
    elif before in EMPTY:
        yield gettext("{label} is now “{after}”").format(label=label, after=_shorten(after))
    elif after in EMPTY:
        yield gettext("{label} “{before}” was removed").format(label=label, before=_shorten(before))
    else:
        for edit in list_masked_edits(before, after):
            values = {"label": label, "before": _shorten(edit.before), "after": _shorten(edit.after)}
            yield gettext("{label} went from “{before}” to “{after}”").format_map(values)


def _shorten(value: str) -> str:
    return Truncator(mask_for_reader(value)).chars(LONGEST_VALUE)
