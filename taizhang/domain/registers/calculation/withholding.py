"""Withhold a higher office's decision, such as a grade, from every calculation until its step has been approved.

The decision is stored among the entry's values at once. `select_withheld` is the only rule on when it counts, and
`past_values.py` applies it to all values that are read in SQL or loaded into an `EntryState`. Derived data is therefore
the same for every user. `steps/unapproved.py` shows the decision to those who may enter or approve it.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from copy import copy
from datetime import date, timedelta
from functools import reduce
from uuid import UUID

from django.contrib.postgres.fields import ArrayField
from django.db.models import Case, Exists, OuterRef, Q, TextField, Value, When

from taizhang.core.statements import bind_keys
from taizhang.domain.registers.calculation.operators import Built, SqlTemplate
from taizhang.domain.registers.catalogue.versions import find_readable_definition, list_all_versions
from taizhang.domain.registers.definitions.decided_fields import Approval
from taizhang.domain.registers.models import Entry, Register, StepTaken, is_left_behind
from taizhang.domain.registers.values.written_texts import drop_cells, field_code, is_given, written_key

KEYS = ArrayField(TextField())


def select_withheld(register_code: str, on: date, field: str = "") -> Built | None:
    """Return the SQL array of the keys in an entry's values that do not count at the end of the day `on`.

    With `field`, only that field is considered. Return None if the register never withholds it, or any field.
    """
    return _select_keys([version for version in list_all_versions() if version.code == register_code], on, field)


def _select_keys(versions: Collection[Register], on: date, field: str = "") -> Built | None:
    """Return the SQL array of the withheld keys for entries of `versions`, each of which follows its own version."""
    version_ids = defaultdict[tuple[Approval, tuple[str, ...]], list[UUID]](list)
    for version in versions:
        for approval, codes in find_readable_definition(version).decided_fields.items():
            if not field or field in codes:
                version_ids[approval, codes].append(version.pk)
    arrays = []
    for (approval, codes), ids in version_ids.items():
        keys = [key for code in codes for key in (code, written_key(code))]
        is_withheld = Q(register__in=ids) & _match_unapproved(approval, on)
        arrays.append(Case(When(is_withheld, then=Value(keys, KEYS)), default=Value([], KEYS)))
    return reduce(_concatenate, arrays) if arrays else None


def _concatenate(first: Built, second: Built) -> Built:
    return SqlTemplate("({} || {})", first, second, output_field=KEYS)


def _match_unapproved(approval: Approval, on: date) -> Q:
    """Return a filter for the entries that lack `approval` at the end of the day `on`."""
    steps = StepTaken.objects.filter(entry=OuterRef("pk"))
    complete = steps.filter(step__in=approval.steps, confirmed=True)
    is_unapproved = Q(~Exists(complete.active(on)))
    # A year's final list shows the present values of the entries that it left behind, so these must count now too.
    if (on.month, on.day) == (12, 31) and on != date.max:
        is_unapproved |= Q(~Exists(complete.active()), is_left_behind(on + timedelta(days=1)))
    if approval.entered_by:
        # Steps that were sent back, withdrawn or revoked are included, because their values stay in the entry.
        is_unapproved &= Q(Exists(steps.filter(step__in=approval.entered_by, on__lte=on, in_finished_round=False)))
    return is_unapproved


def find_withheld_fields(entries: Sequence[Entry], on: date) -> Mapping[UUID, set[str]]:
    """Return, by entry ID, the codes of the fields whose values would not count on the day `on`, even if empty."""
    keys = _select_keys({entry.register for entry in entries}, on)
    if keys is None:
        return {}
    rows = Entry.objects.filter(pk__in=bind_keys([entry.pk for entry in entries])).order_by()
    return {pk: set(map(field_code, withheld)) for pk, withheld in rows.values_list("pk", keys) if withheld}


def withhold_decisions(entries: Sequence[Entry], on: date) -> list[Entry]:
    """Return `entries`, with a copy in place of each that holds a decision which is unapproved on the day `on`.

    The copy has these values in `withheld` instead of `values`, and must never be saved. Entries without a value in a
    decided field cost no query.
    """
    registers = {entry.register_id: entry.register for entry in entries}
    decided = {key: find_readable_definition(register).decided_codes for key, register in registers.items()}
    holding = [entry for entry in entries if any(is_given(entry.values, code) for code in decided[entry.register_id])]
    withheld = find_withheld_fields(holding, on)
    return [withhold_fields(entry, withheld[entry.pk]) if entry.pk in withheld else entry for entry in entries]


def withhold_fields(entry: Entry, codes: Collection[str]) -> Entry:
    """Return a copy of `entry` that withholds the fields `codes` and no others, or `entry` itself if it does so."""
    stored = {**entry.values, **entry.withheld}
    counted = drop_cells(stored, codes)
    if counted.keys() == entry.values.keys():
        return entry
    changed = copy(entry)
    changed.values = counted
    changed.withheld = {key: value for key, value in stored.items() if key not in counted}
    return changed


def list_withheld(entry: Entry) -> set[str]:
    """Return the codes of the fields whose values were taken out of the copy `entry`."""
    return set(map(field_code, entry.withheld))
