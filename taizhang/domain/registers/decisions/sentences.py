"""Sentences that describe corrections of decided values, shared by pages and printed documents."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import UUID

from django.utils.timezone import localdate
from django.utils.translation import gettext, pgettext

from taizhang.core.language import active_language, in_words, join_unit, localized
from taizhang.domain.registers.calculation.states import UNREADABLE, EntryState, round_money
from taizhang.domain.registers.catalogue.sealing import is_sealed
from taizhang.domain.registers.decisions.changes import Change, FieldChange, LogChange, Values
from taizhang.domain.registers.decisions.history import redo_changes, undo_changes
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.models import LogRow
from taizhang.domain.registers.values.paired_texts import list_paired_fields
from taizhang.domain.registers.values.queries import find_all_names
from taizhang.domain.registers.values.units import (
    Quantity,
    find_own_size,
    find_quantity,
    groups_thousands,
    label_without_unit,
)
from taizhang.domain.registers.values.written_texts import find_misfit, is_same
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel.identity import mask_numbers

# An entry's state as it is shown, its corrections, and the codes of the fields that the reader is shown.
Corrected = tuple[EntryState, Sequence[Change], Collection[str]]


def describe_corrections(corrected: Sequence[Corrected], on: date) -> dict[UUID, list[str]]:
    """Return, by entry ID, sentences that describe corrections, one for each group of changes saved together.

    A sentence also states what the group has done to the calculated fields that are shown.
    """
    parts = [part for state, changes, _shown in corrected for change in changes for part in _list_values(state, change)]
    names = find_all_names(parts, on) if parts else {}
    return {state.entry.pk: _Writer(state, names).describe(changes, shown) for state, changes, shown in corrected}


def _list_values(state: EntryState, change: Change) -> Iterator[tuple[list[FieldDefinition], list[Values]]]:
    if isinstance(change, FieldChange):
        yield [state.definition.fields[change.code]], [change.before, change.after]
    else:
        rows = [row.values for row in (change.before, change.after) if row]
        yield list(state.definition.logs[change.code].typed_fields.values()), rows


@dataclass(frozen=True, slots=True)
class _Writer:
    """A writer of the sentences on one entry's corrections.

    `names` has the names of the objects that values refer to.
    """

    state: EntryState
    names: Mapping[str, str]

    def describe(self, changes: Sequence[Change], shown: Collection[str]) -> list[str]:
        """Return a sentence for each group of `changes` that were saved together.

        If the entry is confidential, personal numbers in the sentences are masked.
        """
        paired = {field.code: field.filled_from for field in list_paired_fields(self.state.definition.fields)}
        changed = {(change.moment, change.code) for change in changes}
        groups: dict[tuple[Any, ...], list[Change]] = {}
        for change in changes:
            groups.setdefault((change.moment.at, change.by_name, change.reason), []).append(change)
        clauses = {}
        before = undo_changes(self.state, changes)
        for key, group in groups.items():
            # The text field from which a field is filled already reports the change.
            own = (change for change in group if (change.moment, paired.get(change.code)) not in changed)
            after = redo_changes(before, group)
            clauses[key] = [*map(self._describe_change, own), *self._compare_calculated(before, after, shown)]
            before = after
        sentences = [
            gettext("Correction: {changes} ({day}, {name}, {reason}).").format(
                changes=gettext("; ").join(texts),
                day=_write_day(localdate(at)),
                name=name or gettext("name not recorded"),
                reason=_write_reason(reason),
            )
            for (at, name, reason), texts in clauses.items()
        ]
        return list(map(mask_numbers, sentences)) if is_sealed(self.state.entry.register_id) else sentences

    def _compare_calculated(self, before: EntryState, after: EntryState, shown: Collection[str]) -> Iterator[str]:
        for code, field in self.state.definition.fields.items():
            if field.formula and code in shown:
                old, new = ({code: _store_result(state.value(code))} for state in (before, after))
                if old != new:
                    yield self._compare(field, old, new)

    def _describe_change(self, change: Change) -> str:
        if isinstance(change, LogChange):
            return self._describe_rows(self.state.definition.logs[change.code], change.before, change.after)
        return self._compare(self.state.definition.fields[change.code], change.before, change.after)

    def _describe_rows(self, log: LogDefinition, before: LogRow | None, after: LogRow | None) -> str:
        fields = log.typed_fields.values()
        if before and after:
            days = [(gettext("Date"), _write_day(before.on), _write_day(after.on))] if before.on != after.on else []
            texts = [_write_difference(*difference) for difference in days]
            changed = (field for field in fields if not is_same(before.values, after.values, field.code))
            texts += [self._compare(field, before.values, after.values) for field in changed]
            template = gettext("in the row of {day} in “{log}”, {values}")
        elif after:
            texts = self._list_cells(log, after)
            template = gettext("a row of {day} was added to “{log}”: {values}")
        else:
            texts = self._list_cells(log, before) if before else []
            template = gettext("the row of {day} was removed from “{log}”: {values}")
        on = next(row.on for row in (before, after) if row)
        period = log.find_period(on)
        day = period.words(active_language()) if period else _write_day(on)
        return template.format(day=day, log=in_words(log.label), values=localized(zh="，", en=", ").join(texts))

    def _list_cells(self, log: LogDefinition, row: LogRow) -> list[str]:
        cells = ((field, self._write_value(field, row.values)) for field in log.typed_fields.values())
        return [join_unit(_write_label(field), text) for field, text in cells if text]

    def _compare(self, field: FieldDefinition, before: Values, after: Values) -> str:
        empty = pgettext("corrected value", "empty")
        texts = (self._write_value(field, values) or empty for values in (before, after))
        return _write_difference(_write_label(field), *texts)

    def _write_value(self, field: FieldDefinition, values: Values) -> str:
        """Format a value: a number with its unit, a date as in documents, and other text in quotation marks."""
        value = values.get(field.code)
        if value is None:
            misfit = find_misfit(values, field.code)
            return f"“{misfit}”" if misfit else ""
        if isinstance(value, bool):
            return f"“{gettext('Yes') if value else gettext('No')}”"
        try:
            if field.type in NUMBERS:
                return _write_number(field, Decimal(str(value)))
            if field.type is FieldType.DAY:
                return _write_day(date.fromisoformat(value))
        except UNREADABLE:
            return f"“{value}”"
        return f"“{' '.join(field.words(value, active_language(), self.names).split())}”"


def _store_result(value: object) -> object:
    """Convert the result of a formula to the form of a stored value. A number is rounded to two decimal places."""
    if isinstance(value, Decimal):
        return round_money(value)
    return value.isoformat() if isinstance(value, date) else value


def _write_difference(label: str, before: str, after: str) -> str:
    return gettext("{field} was changed from {before} to {after}").format(field=label, before=before, after=after)


def _write_label(field: FieldDefinition) -> str:
    return label_without_unit(field.label, find_quantity(field))


def _write_number(field: FieldDefinition, number: Decimal) -> str:
    quantity = find_quantity(field)
    if field.type is FieldType.MONEY:
        number /= find_own_size(field)
    text = f"{number.normalize():,f}" if groups_thousands(field) else f"{number.normalize():f}"
    if quantity is Quantity.PERCENT:
        return f"{text}%"
    return join_unit(text, field.unit or (gettext("yuan") if quantity is Quantity.YUAN else ""))


def _write_day(day: date) -> str:
    return localized(zh=format_day(day), en=day.isoformat())


def _write_reason(reason: str) -> str:
    if not reason:
        return gettext("no reason given")
    return gettext("reason: {reason}").format(reason=" ".join(reason.split()).rstrip("。."))
