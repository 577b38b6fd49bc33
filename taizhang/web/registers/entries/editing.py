"""Helpers for editing register entries and log rows: convert stored values to form data, and lock the entries."""

from collections.abc import Mapping, Sequence
from typing import Any

from taizhang.core.language import active_language
from taizhang.domain.registers.actions.effects.proposals import read_changes
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PROTECTED, REFERENCES, FieldDefinition
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.cells import print_value
from taizhang.domain.registers.values.units import find_typed_unit
from taizhang.domain.registers.values.written_texts import (
    apply_changes,
    find_content,
    find_misfit,
    has_no_figure,
    print_cell,
)
from taizhang.web.ui.pages import PageRequest

SPELLED_IN_CELLS = frozenset({FieldType.CHOICES, FieldType.MOMENT})


def list_own_waiting(request: PageRequest, state: EntryState) -> Sequence[str]:
    """List the codes of the fields of an entry for which the user's own correction awaits a second person."""
    waiting = state.correction
    if waiting is None or waiting.by_person_id != request.account.person_id:
        return ()
    return waiting.proposed_fields or ()


def find_edited_values(request: PageRequest, state: EntryState) -> Mapping[str, Any]:
    """Return the values with which a form of an entry opens: the stored ones, with the user's waiting correction."""
    if state.correction and list_own_waiting(request, state):
        return apply_changes(state.entry.values, read_changes(state.correction))
    values: Mapping[str, Any] = state.entry.values
    return values


def write_initial(
    fields: Mapping[str, FieldDefinition], values: Mapping[str, Any], names: Mapping[str, str], *, cells: bool = False
) -> dict[str, Any]:
    """Convert stored values to a form's initial data, with references as names and protected numbers masked.

    With `cells`, multiple choices and times become single lines of text, for a grid.
    """
    spelled = REFERENCES | PROTECTED | (SPELLED_IN_CELLS if cells else frozenset())
    initial = {}
    for code, field in fields.items():
        if isinstance(value := values.get(code), bool):
            initial[code] = "yes" if value else "no"
        elif has_no_figure(values, code):
            initial[code] = print_cell(field, values)
        elif value is not None and find_typed_unit(field):
            initial[code] = print_value(field, value)
        elif value is not None:
            initial[code] = field.words(value, active_language(), names) if field.type in spelled else value
    return initial


def find_sealed(fields: Mapping[str, FieldDefinition], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return, by field code, the stored values that a form's inputs do not show as they are.

    These are protected numbers, and imported texts that are not valid for their field's type.
    """
    hidden = (code for code, field in fields.items() if field.type in PROTECTED or find_misfit(values, code))
    return {code: find_content(values, code) for code in hidden}


def lock_entries_for_post(request: PageRequest, entries: Sequence[Entry]) -> None:
    """On POST, lock `entries` against concurrent changes and reload their values."""
    if request.method == "POST":
        rows = Entry.objects.select_for_update().filter(pk__in=[entry.pk for entry in entries]).order_by("pk")
        values = dict(rows.values_list("pk", "values"))
        for entry in entries:
            entry.values = values[entry.pk]
