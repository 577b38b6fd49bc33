"""The gatherings held as part of a register entry, such as a themed event, matched by keywords and dates."""

from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from functools import partial
from typing import NamedTuple
from uuid import UUID

from django.db.models import F, Func, Q, TextField, Value
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.personal_numbers.masked_search import MaskedContains
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packs.in_force import find_validities, list_published_rules
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.records.models import Activity
from taizhang.domain.records.models.activity import ActivityQuerySet
from taizhang.domain.records.models.false_record import is_false
from taizhang.domain.records.queries import list_gathered_codes
from taizhang.domain.records.reviews.twins import is_waiting_copy
from taizhang.domain.registers.calculation.past_values import recall_entries
from taizhang.domain.registers.models import Entry
from taizhang.web.additions import ToDo
from taizhang.web.records.occasions import Occasion
from taizhang.web.register_lookups import get_entry
from taizhang.web.ui.formats import format_day, format_number
from taizhang.web.ui.pages import PageRequest, within

LATEST = 5  # The number of gatherings shown on an entry's page.


class Event(NamedTuple):
    """The keywords and the date range by which gatherings are matched to an entry."""

    words: list[str]
    first: date
    last: date


def read_event(entry: Entry, on: date) -> Event | None:
    """Return the keywords and dates that match gatherings to `entry`, or None if its register lists no gatherings."""
    fields = entry.register.definition.gatherings
    if fields is None:
        return None
    [entry] = recall_entries([entry], on)
    texts = (entry.values.get(code) for code in fields.named)
    words = list(dict.fromkeys(text for text in texts if text and isinstance(text, str)))
    first = _read_day(entry, fields.first) or date(entry.year, 1, 1)
    last = _read_day(entry, fields.last) or date(first.year, 12, 31)
    return Event(words, first, last)


def filter_entry_gatherings(records: ActivityQuerySet, entry: Entry, on: date) -> ActivityQuerySet:
    """Filter `records`, which must be annotated with their placement, to the gatherings that belong to `entry`."""
    event = read_event(entry, on)
    if event is None:
        return records.none()
    packs = list_published_rules(find_validities(), on)
    themes = [theme.code for pack in packs for theme in pack.themes if theme.name.zh in event.words]
    topics = Func(F("topics"), Value("\n"), function="array_to_string", output_field=TextField())
    is_named = Q(theme__in=themes)
    for word in event.words:
        is_named |= Q(title__icontains=word) | Q(MaskedContains(topics, word))
    held = records.active_on(on).exclude(is_false(on) | is_waiting_copy(on))
    held = held.filter(institutions__overlap=list_gathered_codes(packs))
    place = find_nearest_place(entry.organization_id, on)
    return held.filter(is_named, held_on__range=(event.first, event.last)).under(place.path)


def get_occasion(request: PageRequest, key: UUID) -> Occasion:
    """Return an `Occasion`, a named filter for the gatherings that belong to the register entry `key`.

    Give a 404 if the user may not see the entry.
    """
    entry = get_entry(request, key)
    return Occasion(entry.name, partial(filter_entry_gatherings, entry=entry, on=request.on))


def list_gathering_lines(request: PageRequest, entry: Entry) -> Iterator[ToDo]:
    """Yield a line with the number of a register entry's gatherings, then a line for each recent gathering."""
    event = read_event(entry, request.on)
    if event is None or not policy.may(request.account, Permission.RECORDS_VIEW, on=request.today):
        return
    records = filter_entry_gatherings(
        within(request, Activity.objects.all(), Permission.RECORDS_VIEW), entry, request.on
    )
    count = records.count()
    title = gettext("Gatherings held under it: {count}") if count else gettext("No gathering is on record under it")
    rule = gettext("Gatherings from {first} to {last} count if their theme, title or topics name {words}.").format(
        first=format_day(event.first),
        last=format_day(event.last),
        words=gettext(" or ").join(f"“{word}”" for word in event.words),
    )
    day = {"on": request.on.isoformat()} if request.on != request.today else {}
    url = reverse("ledger:ledger", query={"view": "records", "entry": entry.pk, **day})
    yield ToDo(title.format(count=format_number(count)), rule, url, "ledger")
    if not count:
        return
    for record in records[:LATEST]:
        note = f"{format_day(record.held_on, 'short')} · {record.org_name}"
        yield ToDo(record.title, note, reverse("records:record", args=[record.pk]), "calendar")


def _read_day(entry: Entry, code: str) -> date | None:
    """Return the date in the entry's field `code`, or None if it is empty or holds imported text that is no date."""
    with suppress(ValueError):
        return date.fromisoformat(str(entry.values.get(code)))
    return None
