"""Prevent an imported list from replacing a person's details with vaguer ones, or contradicting them unnoticed."""

from collections.abc import Collection
from contextlib import suppress
from typing import Any

from taizhang.domain.orgs.models import Person
from taizhang.domain.procedures.admission.imports.cases import Case
from taizhang.domain.procedures.admission.imports.roster import agree
from taizhang.domain.procedures.admission.person_fields import (
    BIRTH,
    BIRTH_MONTH,
    get_detail,
    map_person_fields,
    read_details,
)
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PEOPLE
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.changes.corrected_cells import CorrectedCells
from taizhang.domain.registers.values.written_texts import find_misfit, mask_values_for_output, select_cell, written_key
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.values import KnownDay


def settle_details(
    definition: RegisterDefinition, case: Case, corrected: CorrectedCells, *, corrects_roster: bool
) -> None:
    """Choose between the imported and the stored value of each personal detail, updating the row in place.

    The imported value is used if the detail is new, or if it corrects an applicant's. A member's stored details are
    replaced only if `corrects_roster` is true. A detail that was corrected since the last list brought it stays.
    """
    values = case.typed.values
    stored = case.entry.values if case.entry else {}
    person_fields = map_person_fields(definition)
    _keep_values_not_improved(definition, case, person_fields)
    if not case.person:
        return
    for name, field in person_fields.items():
        if name == "name" or values.get(field.code) in (None, stored.get(field.code)):
            continue
        if case.entry and corrected.repeats_value(case.entry, values, field.code):
            case.typed.unstored.append(field.code)
            _keep_stored(case, field.code)
        else:
            with suppress(Refused):  # An invalid value is refused later, when it is stored.
                details = read_details(definition, values, [name])
                _compare(case, case.person, name, details, corrects_roster=corrects_roster)


def _keep_values_not_improved(definition: RegisterDefinition, case: Case, detail_names: Collection[str]) -> None:
    """Keep an application's stored values where the imported row `case` would not improve on them.

    That is so if the row has no usable value, or lists the same people in another order.
    """
    values = case.typed.values
    stored = case.entry.values if case.entry else {}
    for code, field in definition.typed_fields.items():
        has_unfit_text = find_misfit(values, code) is not None
        if code in values:
            if field.type is FieldType.PEOPLE and set(values[code]) == set(stored.get(code, ())):
                _keep_stored(case, code)
        elif code in stored and (code in detail_names or (has_unfit_text and field.type in PEOPLE)):
            if has_unfit_text:
                case.typed.unstored.append(code)
            _keep_stored(case, code)


def drop_masked_numbers(case: Case) -> None:
    """Keep the stored full numbers of an applicant where the imported row has only masked ones."""
    shown = mask_values_for_output(case.entry.values) if case.entry and case.typed.masked else {}
    for code in shown.keys() & case.typed.masked.keys():
        if case.typed.masked.pop(code) != shown[code]:
            case.typed.unstored.append(code)
        _keep_stored(case, code)


def _compare(case: Case, person: Person, name: str, details: dict[str, Any], *, corrects_roster: bool) -> None:
    stored_detail = get_detail(person, name)
    if name == BIRTH and person.born and agree(KnownDay(details[BIRTH], details[BIRTH_MONTH]), person.born):
        if details[BIRTH_MONTH]:
            _keep_stored(case, name)
    elif stored_detail == details[name]:
        if case.entry and name != "phone":  # A cell may have further telephone numbers.
            _keep_stored(case, name)
    elif stored_detail and case.membership:
        case.differences.append(name)
        if not (corrects_roster and case.entry):
            _keep_stored(case, name)


def _keep_stored(case: Case, code: str) -> None:
    values = case.typed.values
    values.pop(code, None)
    values.pop(written_key(code), None)
    values.update(select_cell(case.entry.values, code) if case.entry else {})
