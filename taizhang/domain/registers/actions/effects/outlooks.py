"""Write the stored outlooks of entries. `turns/stored_outlooks.py` explains when they are valid."""

from collections.abc import Collection, Iterable
from datetime import date, timedelta
from itertools import batched
from uuid import UUID

from django.db import transaction

from taizhang.core.database.bulk import insert_many
from taizhang.core.statements import bind_keys
from taizhang.domain.registers.calculation.states import BATCH, EntryState, load_states
from taizhang.domain.registers.catalogue.versions import attach_versions, list_all_versions
from taizhang.domain.registers.models import Entry, EntryQuerySet, StoredOutlook
from taizhang.domain.registers.turns.stored_outlooks import (
    build_stored_outlooks,
    exclude_stored,
    select_stored_outlooks,
    stores_outlooks,
)

ONE_DAY = timedelta(days=1)


def replace_outlooks(keys: Collection[UUID], states: Iterable[EntryState]) -> None:
    """Delete the outlooks of all days of the locked entries `keys`, and store those of their `states`."""
    StoredOutlook.objects.filter(entry__in=bind_keys(keys)).delete()
    insert_many(StoredOutlook, list(build_stored_outlooks(states)))


def prepare_outlooks(today: date) -> None:
    """Store the missing outlooks of today and tomorrow, so that lists stay fast at midnight, and delete old ones."""
    codes = {version.code for version in list_all_versions()}
    for day in (today, today + ONE_DAY):
        _store_day(exclude_stored(Entry.objects.all(), select_stored_outlooks(codes, day)), day)
    # Yesterday's remain for a machine whose clock is behind.
    StoredOutlook.objects.filter(on__lt=today - ONE_DAY).delete()


def recalculate_outlooks(today: date) -> None:
    """Store all outlooks again, after an upgrade or after entries were written outside an action."""
    StoredOutlook.objects.all().delete()
    _store_day(Entry.objects.all(), today)


def _store_day(entries: EntryQuerySet, on: date) -> None:
    """Store the outlooks of `entries` for the day `on`. Each batch is a transaction, so that no user waits long."""
    versions = [version.pk for version in list_all_versions() if stores_outlooks(version.readable)]
    keys = entries.filter(register__in=versions).listed(on).order_by("pk").values_list("pk", flat=True)
    for batch in batched(keys, BATCH, strict=False):
        with transaction.atomic():
            # An entry that an action is changing is skipped, because the action replaces its outlooks.
            free = Entry.objects.filter(pk__in=bind_keys(batch)).select_for_update(no_key=True, skip_locked=True)
            locked = attach_versions(free)
            StoredOutlook.objects.filter(entry__in=bind_keys([entry.pk for entry in locked]), on=on).delete()
            insert_many(StoredOutlook, list(build_stored_outlooks(load_states(locked, on))))
