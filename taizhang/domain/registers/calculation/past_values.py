"""Read the values of entries that counted at the end of a day, in SQL (`select_values`) or Python (`recall_entries`).

Those of a past day come from the first correction after it. Unapproved decisions are left out (`withholding.py`).
"""

from collections.abc import Sequence
from copy import copy
from datetime import date, timedelta
from typing import Any

from django.conf import settings
from django.db.models import Case, Exists, F, JSONField, OuterRef, QuerySet, Subquery, TextField, Value, When
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Coalesce
from django.utils import timezone

from taizhang.core.cache import cached
from taizhang.core.days import end_of_day
from taizhang.domain.registers.calculation.endings import ENDED
from taizhang.domain.registers.calculation.operators import SqlTemplate
from taizhang.domain.registers.calculation.withholding import select_withheld, withhold_decisions
from taizhang.domain.registers.definitions.fields import REFERENCES
from taizhang.domain.registers.definitions.people import can_end
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Correction, Entry, EntryQuerySet, StepTaken, has_ended, is_left_behind
from taizhang.domain.registers.values.keys import is_named_by_text, name_entry
from taizhang.domain.registers.values.written_texts import is_given, is_same

VALUES_THEN = "values_then"


def has_later_corrections(on: date) -> bool:
    """Return whether any entry was corrected after the day `on`. For today, this is False without a query."""
    return on != (settings.TODAY or timezone.localdate()) and _has_later(on)


@cached
def _has_later(on: date) -> bool:
    return _find_later(on).exists()


def _find_later(on: date) -> QuerySet[Correction]:
    """Return the corrections of entries made after the day `on`, which must be undone to show that day's data.

    If `on` is 31 December, the corrections of entries that were not carried into the next year's list are omitted. A
    year's final list thus shows those entries with all their corrections applied.
    """
    later = Correction.objects.filter(at__gte=end_of_day(on))
    if (on.month, on.day) != (12, 31) or on == date.max:
        return later
    left_behind = Entry.objects.filter(is_left_behind(on + timedelta(days=1)), pk=OuterRef("entry"))
    return later.filter(~Exists(left_behind))


def select_values(register_code: str, on: date, field: str = "") -> Any:
    """Return the SQL expression for an entry's JSON values that counted at the end of the day `on`.

    With `field`, nothing else may be read from the result, which spares the test for other fields' decisions.
    """
    stored = _select_stored(on)
    withheld = select_withheld(register_code, on, field)
    return stored if withheld is None else SqlTemplate("({} - {})", stored, withheld, output_field=JSONField())


def _select_stored(on: date) -> Any:
    if not has_later_corrections(on):
        return F("values")
    first = _find_later(on).filter(entry=OuterRef("pk")).order_by("at", "id")
    return Coalesce(Subquery(first.values("before")[:1]), F("values"), output_field=JSONField())


def annotate_past(entries: EntryQuerySet, definition: RegisterDefinition, on: date, today: date) -> EntryQuerySet:
    """Annotate `entries` with their values, name and step as they were at the end of the day `on`.

    Filter and sort by `values_then`, `name_then` and `step_then`. Never use the column `values`, which holds unapproved
    decisions.
    """
    values = select_values(definition.code, on)
    past: dict[str, Any] = {f"{column}_then": F(column) for column in ("name", "step")}
    if has_later_corrections(on) and is_named_by_text(definition):
        name = KeyTextTransform(definition.key, _select_stored(on))
        past["name_then"] = Coalesce(name, F("name"), output_field=TextField())
    if on < today and definition.steps:
        last = _find_last_steps(definition, on)
        past["step_then"] = Coalesce(Subquery(last.values("step")[:1]), Value(""))
    if can_end(definition):
        past["step_then"] = Case(When(has_ended(on), then=Value(ENDED)), default=past["step_then"])
    return entries.alias(**{VALUES_THEN: values}).annotate(**past)


def _find_last_steps(definition: RegisterDefinition, on: date) -> QuerySet[StepTaken]:
    """Return a subquery of an entry's steps on the day `on`, with its last step first, as in `find_last_step`."""
    counted = [code for code, step in definition.steps.items() if step.closes or not step.between]
    closing = [code for code, step in definition.steps.items() if step.closes]
    taken = StepTaken.objects.active(on).filter(entry=OuterRef("pk"), confirmed=True, step__in=counted)
    return taken.order_by(Case(When(step__in=closing, then=0), default=1), "-place")


def recall_entries(entries: Sequence[Entry], on: date) -> list[Entry]:
    """Return `entries` with the values that counted at the end of the day `on`, as copies where these differ."""
    return withhold_decisions(_undo_later_corrections(entries, on), on)


def _undo_later_corrections(entries: Sequence[Entry], on: date) -> list[Entry]:
    if not entries or not has_later_corrections(on):
        return list(entries)
    first = _find_later(on).filter(entry__in=[entry.pk for entry in entries]).order_by("entry_id", "at", "id")
    earlier = dict(first.distinct("entry_id").values_list("entry_id", "before"))
    return [_recall(entry, earlier[entry.pk]) if entry.pk in earlier else entry for entry in entries]


def _recall(entry: Entry, values: dict[str, Any]) -> Entry:
    recalled = copy(entry)
    definition = entry.register.readable
    recalled.values = values
    recalled.withheld = {}
    if definition is not None and _is_renamed(definition, values, entry.values):
        recalled.name = name_entry(definition, values)
    return recalled


def _is_renamed(definition: RegisterDefinition, then: dict[str, Any], now: dict[str, Any]) -> bool:
    """Return whether the earlier values `then` would give an entry a different name than `now`.

    An entry that is named after a person or organisation always keeps its current name.
    """
    parts = definition.named_by
    if any(definition.fields[code].type in REFERENCES for code in parts):
        return False
    return any(is_given(then, code) for code in parts) and not all(is_same(then, now, code) for code in parts)
