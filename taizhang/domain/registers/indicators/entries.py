"""Select the entries of a register in an extent, and their values by the register's own expressions."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from decimal import Decimal
from typing import Any

from django.contrib.postgres.fields import ArrayField
from django.db.models import Exists, F, JSONField, Q, TextField, Value
from django.db.models.fields.json import KeyTextTransform, KeyTransform
from django.db.models.functions import Cast
from django.db.models.lookups import Exact, IsNull

from taizhang.domain.indicators.extents import Days, Extent
from taizhang.domain.registers.calculation.endings import DUPLICATE
from taizhang.domain.registers.calculation.explanations import list_converted_fields
from taizhang.domain.registers.calculation.expressions import EntryExpressions, OnlyOneByOne
from taizhang.domain.registers.calculation.filters import find_entries
from taizhang.domain.registers.calculation.operators import Built, build_literal, build_sql, is_true
from taizhang.domain.registers.calculation.past_values import annotate_past
from taizhang.domain.registers.calculation.states import EntryState, iterate_states
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import OF_FORMULAS, FieldDefinition
from taizhang.domain.registers.definitions.people import awaits_step, can_end
from taizhang.domain.registers.definitions.register import MeasureDefinition, RegisterDefinition
from taizhang.domain.registers.indicators.gaps import MissingByLog, select_read_gaps
from taizhang.domain.registers.models import Entry, EntryQuerySet, has_ended
from taizhang.domain.registers.values.stored_forms import any_of, is_unreadable
from taizhang.kernel.errors import Refused
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Span
from taizhang.kernel.rules.formulas import FLAG, NUMBER, TEXT, Formula

SQL_TYPES = {NUMBER: "numeric", TEXT: "text", FLAG: "boolean"}


class Entries:
    """The queries of one register. Each takes the extent last, so that a partial call is a filter or an amount.

    If only some `rows` will be counted, Python calculates no others. Unless it `is_guarded`, a damaged value stops the
    query instead of counting as unknown, which saves a regular expression for each value.
    """

    def __init__(
        self, definition: RegisterDefinition, rows: EntryQuerySet | None = None, *, is_guarded: bool = True
    ) -> None:
        self.definition = definition
        self._rows = rows
        self._is_guarded = is_guarded

    def select(self, extent: Extent) -> EntryQuerySet:
        """Select the entries that the list had on the day, with their names and steps of that day."""
        entries = find_entries(self.definition.code, extent.day, extent.path)
        return self.annotate_distinct(annotate_past(entries, self.definition, extent.day, date.max), extent.day)

    def annotate_distinct(self, entries: EntryQuerySet, day: date) -> EntryQuerySet:
        """Annotate the fields whose different values a measure counts."""
        counted = {measure.distinct for measure in self.definition.measures.values()} & self.definition.fields.keys()
        known = self._build_expressions(day)
        return entries.annotate(**{self.name_column(code): known.value(code) for code in counted})

    def name_column(self, distinct: str) -> str:
        """Name the column of the selected entries whose different values a measure counts."""
        return f"distinct_{distinct}" if distinct in self.definition.fields else distinct

    def select_value(self, source: FieldDefinition | Formula, extent: Extent) -> Built:
        """Select the value of a field or a formula. What the database cannot calculate is passed to it by entry."""
        expressions = self._express(extent)
        with suppress(OnlyOneByOne):
            return expressions.number(source) if isinstance(source, Formula) else expressions.value(source.code)
        kind = NUMBER if isinstance(source, Formula) else OF_FORMULAS.get(source.type, TEXT)
        values = {}
        for state in self._list_states(extent):
            value = source.value(state) if isinstance(source, Formula) else state.value(source.code)
            if isinstance(value, kind):  # An entry can keep an earlier version, in which the field has another type.
                values[str(state.entry.pk)] = str(value)
        return build_sql(f"({{}} ->> {{}}::text)::{SQL_TYPES[kind]}", kind, Value(values, JSONField()), F("pk"))

    def select_amount(self, source: FieldDefinition | Formula, factor: Decimal, extent: Extent) -> Built:
        """Select such a number in the unit of its indicator."""
        return multiply(self.select_value(source, extent), factor)

    def match_measured(self, measure: MeasureDefinition, extent: Extent) -> Q:
        """Match the entries on which a measure rests."""
        counts = _match_countable(self.definition, measure, extent.day)
        if measure.where is None:
            return counts & Q(pk__isnull=False)
        with suppress(OnlyOneByOne):
            return counts & self._express(extent).test(measure.where)
        return counts & Q(pk__in=[state.entry.pk for state in self._list_states(extent) if measure.where.holds(state)])

    def match_skipped(self, measure: MeasureDefinition, extent: Extent) -> Q:
        """Match the entries in which a measure meets a text in the place of a value."""
        is_counted = self.match_measured(measure, extent)
        lacks_number = is_counted & self._match_texts(measure.of, extent)
        return lacks_number | (self._match_texts(measure.where, extent) & ~is_counted)

    def select_gaps(self, formulas: Iterable[Formula | None], extent: Extent) -> MissingByLog:
        """Select the missing reports of the logs from which some formulas calculate."""
        return select_read_gaps(self._express(extent), formulas)

    def may_skip(self, measure: MeasureDefinition) -> bool:
        """Check whether a measure reads any cell that can hold such a text."""
        return any(
            self.definition.list_read_cells(formula) or list_converted_fields(self.definition, formula)
            for formula in filter(None, (measure.of, measure.where))
        )

    def match_empty(self, source: FieldDefinition | Formula, extent: Extent) -> Q:
        """Match the entries for which a field or a formula has no value."""
        return Q(IsNull(self.select_value(source, extent), True))

    def match_option(self, field: FieldDefinition, option: str | bool, extent: Extent) -> Q:
        """Match the entries that have an option of a choice, or a value of a flag."""
        literal = build_literal(option, FLAG if field.type is FieldType.FLAG else TEXT)
        if field.type is FieldType.CHOICES:
            return is_true(build_sql("{} ? {}", FLAG, KeyTransform(field.code, self._express(extent).values), literal))
        return is_true(build_sql("{} = {}", FLAG, self.select_value(field, extent), literal))

    def match_no_option(self, field: FieldDefinition, extent: Extent) -> Q:
        """Match the entries that have none of them. One that keeps an earlier version can have a dropped option."""
        if field.type is FieldType.FLAG:
            return self.match_empty(field, extent)
        options = Value(list(field.options), ArrayField(TextField()))
        if field.type is FieldType.CHOICES:
            chosen = KeyTransform(field.code, self._express(extent).values)
            return ~is_true(build_sql("{} ?| {}::text[]", FLAG, chosen, options))
        return ~is_true(build_sql("{} = ANY({}::text[])", FLAG, self.select_value(field, extent), options))

    def match_done(self, step: str, extent: Extent) -> Q:
        """Match the entries that have taken a step, wherever they stand now."""
        return Q(Exists(self._express(extent).find_taken(step)))

    def match_latest(self, extent: Extent) -> Q:
        """Match the latest list within the days, if the register has one for each period; otherwise all entries."""
        if not self.definition.period:
            return Q(pk__isnull=False)
        field = self.definition.fields[self.definition.period]
        return any_of(self.match_stored(field, text, extent) for text in extent.call_once(self._find_latest, extent))

    def match_stored(self, field: FieldDefinition, text: str, extent: Extent) -> Q:
        """Match the entries that store a text for a field."""
        return Q(Exact(self._select_stored(field.code, extent), text))

    def _find_latest(self, extent: Extent) -> list[str]:
        """Find the spellings of that period. It is the same for all organisations, so that their numbers add up."""
        field = self.definition.fields[self.definition.period]
        stored = find_entries(self.definition.code, extent.day).values_list(self._select_stored(field.code, extent))
        firsts = {}
        for (text,) in stored.order_by().distinct():
            days = _read_days(field, text) if text else None
            if days and days.first <= extent.day and extent.days.first <= days.last:
                firsts[text] = days.first
        return sorted(text for text, first in firsts.items() if first == max(firsts.values()))

    def _match_texts(self, formula: Formula | None, extent: Extent) -> Q:
        """Match the entries in which a formula reads marked text, or a stored value that has not its field's form."""
        if formula is None:
            return Q(pk__in=())
        expressions = self._express(extent)
        conditions = [expressions.has_misfits(self.definition.list_read_cells(formula))]
        for field, log in list_converted_fields(self.definition, formula) if self._is_guarded else ():
            if log:
                conditions.append(Q(Exists(expressions.find_rows(log).filter(is_unreadable(field)))))
            else:
                is_stored = Q(IsNull(self._select_stored(field.code, extent), False))
                conditions.append(is_stored & self.match_empty(field, extent))
        return any_of(conditions)

    def _select_stored(self, code: str, extent: Extent) -> Any:
        return Cast(KeyTextTransform(code, self._express(extent).values), TextField())

    def _find_day(self, extent: Extent) -> date:
        """Return the day whose values and steps describe an entry."""
        return extent.day

    def _express(self, extent: Extent) -> EntryExpressions:
        return extent.call_once(self._build_expressions, self._find_day(extent))

    def _build_expressions(self, day: date) -> EntryExpressions:
        return EntryExpressions(self.definition, day, guarded=self._is_guarded)

    def _list_states(self, extent: Extent) -> list[EntryState]:
        """List the states of all rows at once, so that no condition or amount depends on the place."""
        return extent.call_once(self._load_states, self._find_day(extent), extent.on)

    def _load_states(self, day: date, on: date) -> list[EntryState]:
        entries = Entry.objects.of(self.definition.code)
        rows = entries.standing(day) | entries.standing(on) if self._rows is None else self._rows
        return list(iterate_states(rows, day))


def _match_countable(definition: RegisterDefinition, measure: MeasureDefinition, day: date) -> Q:
    """Leave out duplicates, and all entries that have ended if a measure means open ones."""
    if not can_end(definition):
        return Q()
    means_open = measure.where and awaits_step(definition, measure.where)
    return ~(has_ended(day) & (Q() if means_open else Q(ending=DUPLICATE)))


def multiply(number: Built, factor: Decimal) -> Built:
    """Convert a number with the factor of its scale."""
    return build_sql("trim_scale(round({} * {}, 12))", NUMBER, number, build_literal(factor, NUMBER))


def _read_days(field: FieldDefinition, stored: str) -> Days | None:
    """Read the period of a list; None if it names no days of a known year."""
    with suppress(Refused, ValueError):
        if field.type is FieldType.DAY:
            return Span(date.fromisoformat(stored), date.fromisoformat(stored))
        return read_period(field.options[stored].zh if stored in field.options else stored)
    return None
