"""The values of entries as they were at the end of a day: those that the first correction after it replaced."""

from collections.abc import Sequence
from copy import copy
from datetime import date
from typing import Any

from django.db.models import F, JSONField, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce

from taizhang.core.cache import cached
from taizhang.domain.duties.revocation import end_of_day
from taizhang.domain.registers.models import Correction, Entry, EntryQuerySet

THEN = "values_then"  # what filters name in place of `values`


@cached
def has_later_corrections(on: date) -> bool:
    """Return whether any entry was corrected after a day; today none was, so its lists read the entries alone."""
    return _find_later(on).exists()


def _find_later(on: date) -> QuerySet[Correction]:
    return Correction.objects.filter(at__gte=end_of_day(on))


def select_values(on: date) -> Any:
    """Return the expression for the values of an entry at the end of a day."""
    if not has_later_corrections(on):
        return F("values")
    first = _find_later(on).filter(entry=OuterRef("pk")).order_by("at", "id")
    return Coalesce(Subquery(first.values("before")[:1]), F("values"), output_field=JSONField())


def alias_values(entries: EntryQuerySet, on: date) -> EntryQuerySet:
    """Let entries be filtered by their values at the end of a day."""
    aliased: EntryQuerySet = entries.alias(**{THEN: select_values(on)})
    return aliased


def recall_entries(entries: Sequence[Entry], on: date) -> list[Entry]:
    """Return the entries as they were at the end of a day: copies of those that were corrected since."""
    if not entries or not has_later_corrections(on):
        return list(entries)
    first = _find_later(on).filter(entry__in=[entry.pk for entry in entries]).order_by("entry_id", "at", "id")
    earlier = dict(first.distinct("entry_id").values_list("entry_id", "before"))
    return [_recall(entry, earlier[entry.pk]) if entry.pk in earlier else entry for entry in entries]


def _recall(entry: Entry, values: dict[str, Any]) -> Entry:
    recalled, definition = copy(entry), entry.register.readable
    recalled.values = values
    if definition is not None and not definition.of_person:
        recalled.name = values.get(definition.key, entry.name)
    return recalled
