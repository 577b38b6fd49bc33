"""Build the database queries with which indicators select the entries of a register and read their values."""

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
from taizhang.domain.registers.calculation.expressions import EntryExpressions, NotExpressibleInSql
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


class EntryQueries:
    """A builder of the querysets, filters and numeric expressions behind the indicators of one register.

    The last argument of each method is an `Extent` (the days and the subtree of organisations), so that `partial` can
    turn the method into an indicator's filter or amount.

    If `rows` is given, formulas that need Python are evaluated only for those entries. With `is_guarded=False`, values
    are not checked against a regular expression, which is faster. A malformed value then makes the query fail instead
    of counting as unknown.
    """

    def __init__(
        self, definition: RegisterDefinition, rows: EntryQuerySet | None = None, *, is_guarded: bool = True
    ) -> None:
        self.definition = definition
        self._rows = rows
        self._is_guarded = is_guarded

    def select(self, extent: Extent) -> EntryQuerySet:
        """Select the register's entries in `extent`, annotated with their names and steps as of its day."""
        entries = find_entries(self.definition.code, extent.day, extent.path)
        return self.annotate_distinct(annotate_past(entries, self.definition, extent.day, date.max), extent.day)

    def annotate_distinct(self, entries: EntryQuerySet, day: date) -> EntryQuerySet:
        """Annotate `entries` with each field whose distinct values a measure of the register counts."""
        counted = {measure.distinct for measure in self.definition.measures.values()} & self.definition.fields.keys()
        expressions = self._build_expressions(day)
        return entries.annotate(**{self.name_column(code): expressions.value(code) for code in counted})

    def name_column(self, distinct: str) -> str:
        """Return the queryset column for counting the distinct values of `distinct`.

        A field of the register gets the prefix `distinct_`. Any other name is returned unchanged.
        """
        return f"distinct_{distinct}" if distinct in self.definition.fields else distinct

    def select_value(self, source: FieldDefinition | Formula, extent: Extent) -> Built:
        """Return an SQL expression for each entry's value of a field or formula.

        If the database cannot calculate it, the values are calculated in Python and passed in as JSON, keyed by entry
        id.
        """
        expressions = self._express(extent)
        with suppress(NotExpressibleInSql):
            return expressions.number(source) if isinstance(source, Formula) else expressions.value(source.code)
        kind = NUMBER if isinstance(source, Formula) else OF_FORMULAS.get(source.type, TEXT)
        values = {}
        for state in self._list_states(extent):
            value = source.value(state) if isinstance(source, Formula) else state.value(source.code)
            if isinstance(value, kind):  # An entry can keep an earlier version, in which the field has another type.
                values[str(state.entry.pk)] = str(value)
        return build_sql(f"({{}} ->> {{}}::text)::{SQL_TYPES[kind]}", kind, Value(values, JSONField()), F("pk"))

    def select_amount(self, source: FieldDefinition | Formula, factor: Decimal, extent: Extent) -> Built:
        """Return an SQL expression for a numeric field or formula, multiplied by `factor` into the indicator's unit."""
        return multiply(self.select_value(source, extent), factor)

    def match_measured(self, measure: MeasureDefinition, extent: Extent) -> Q:
        """Return a filter for the entries that `measure` counts."""
        counts = _match_countable(self.definition, measure, extent.day)
        if measure.where is None:
            return counts & Q(pk__isnull=False)
        with suppress(NotExpressibleInSql):
            return counts & self._express(extent).test(measure.where)
        return counts & Q(pk__in=[state.entry.pk for state in self._list_states(extent) if measure.where.holds(state)])

    def match_skipped(self, measure: MeasureDefinition, extent: Extent) -> Q:
        """Return a filter for the entries that `measure` skips because a cell holds text instead of a value."""
        is_counted = self.match_measured(measure, extent)
        lacks_number = is_counted & self._match_texts(measure.of, extent)
        return lacks_number | (self._match_texts(measure.where, extent) & ~is_counted)

    def select_gaps(self, formulas: Iterable[Formula | None], extent: Extent) -> MissingByLog:
        """Return an SQL expression for the missing reports of each periodic log that `formulas` read."""
        return select_read_gaps(self._express(extent), formulas)

    def may_skip(self, measure: MeasureDefinition) -> bool:
        """Return whether `measure` reads any cell that could hold text instead of a valid value."""
        return any(
            self.definition.list_read_cells(formula) or list_converted_fields(self.definition, formula)
            for formula in filter(None, (measure.of, measure.where))
        )

    def match_empty(self, source: FieldDefinition | Formula, extent: Extent) -> Q:
        """Return a filter for the entries in which a field or formula has no value."""
        return Q(IsNull(self.select_value(source, extent), True))

    def match_option(self, field: FieldDefinition, option: str | bool, extent: Extent) -> Q:
        """Return a filter for the entries whose choice or yes/no `field` has the value `option`."""
        literal = build_literal(option, FLAG if field.type is FieldType.FLAG else TEXT)
        if field.type is FieldType.CHOICES:
            return is_true(build_sql("{} ? {}", FLAG, self._select_chosen(field.code, extent), literal))
        return is_true(build_sql("{} = {}", FLAG, self.select_value(field, extent), literal))

    def match_no_option(self, field: FieldDefinition, extent: Extent) -> Q:
        """Return a filter for the entries that have none of the current options of `field`.

        An entry on an earlier version of the register may hold an option that has since been dropped.
        """
        if field.type is FieldType.FLAG:
            return self.match_empty(field, extent)
        options = Value(list(field.options), ArrayField(TextField()))
        if field.type is FieldType.CHOICES:
            chosen = self._select_chosen(field.code, extent)
            return ~is_true(build_sql("{} ?| {}::text[]", FLAG, chosen, options))
        return ~is_true(build_sql("{} = ANY({}::text[])", FLAG, self.select_value(field, extent), options))

    def match_done(self, step: str, extent: Extent) -> Q:
        """Return a filter for the entries that have taken `step`, whatever their current step is."""
        return Q(Exists(self._express(extent).find_taken(step)))

    def match_latest(self, extent: Extent) -> Q:
        """Return a filter for the entries of the latest period in `extent`, if the register has a period field.

        For any other register, the filter matches all entries.
        """
        if not self.definition.period:
            return Q(pk__isnull=False)
        field = self.definition.fields[self.definition.period]
        return any_of(self.match_stored(field, text, extent) for text in extent.call_once(self._find_latest, extent))

    def match_stored(self, field: FieldDefinition, text: str, extent: Extent) -> Q:
        """Return a filter for the entries whose stored value of `field` is exactly `text`."""
        return Q(Exact(self._select_stored(field.code, extent), text))

    def _find_latest(self, extent: Extent) -> list[str]:
        """Return the stored texts that denote the register's latest period within `extent`.

        The period is chosen across all organisations, so that their numbers add up.
        """
        field = self.definition.fields[self.definition.period]
        stored = find_entries(self.definition.code, extent.day).values_list(self._select_stored(field.code, extent))
        firsts = {}
        for (text,) in stored.order_by().distinct():
            days = _read_days(field, text) if text else None
            if days and days.first <= extent.day and extent.days.first <= days.last:
                firsts[text] = days.first
        return sorted(text for text, first in firsts.items() if first == max(firsts.values()))

    def _match_texts(self, formula: Formula | None, extent: Extent) -> Q:
        """Return a filter for the entries in which `formula` reads unparsed text or a value of the wrong type."""
        if formula is None:
            return Q(pk__in=())
        expressions = self._express(extent)
        conditions = [expressions.has_misfits(self.definition.list_read_cells(formula))]
        # Without the guard, a value of the wrong type makes the query fail, so there is no need to look for one.
        if not self._is_guarded:
            return any_of(conditions)
        for field, log in list_converted_fields(self.definition, formula):
            if log:
                conditions.append(Q(Exists(expressions.find_rows(log).filter(is_unreadable(field)))))
            else:
                is_stored = Q(IsNull(self._select_stored(field.code, extent), False))
                conditions.append(is_stored & self.match_empty(field, extent))
        return any_of(conditions)

    def _select_stored(self, code: str, extent: Extent) -> Any:
        return Cast(KeyTextTransform(code, self._express(extent).values_for(code)), TextField())

    def _select_chosen(self, code: str, extent: Extent) -> KeyTransform:
        return KeyTransform(code, self._express(extent).values_for(code))

    def _find_day(self, extent: Extent) -> date:
        """Return the day as of which the values and steps of entries are read."""
        return extent.day

    def _express(self, extent: Extent) -> EntryExpressions:
        return extent.call_once(self._build_expressions, self._find_day(extent))

    def _build_expressions(self, day: date) -> EntryExpressions:
        return EntryExpressions(self.definition, day, guarded=self._is_guarded)

    def _list_states(self, extent: Extent) -> list[EntryState]:
        """Return the states of all relevant entries, loaded only once.

        They are not limited to the extent's part of the tree, so that no filter or amount depends on the organisation.
        """
        return extent.call_once(self._load_states, self._find_day(extent), extent.on)

    def _load_states(self, day: date, on: date) -> list[EntryState]:
        entries = Entry.objects.of(self.definition.code)
        rows = entries.active(day) | entries.active(on) if self._rows is None else self._rows
        return list(iterate_states(rows, day))


def _match_countable(definition: RegisterDefinition, measure: MeasureDefinition, day: date) -> Q:
    """Return a filter for the entries that `measure` may count on `day`.

    Entries that were closed as duplicates are excluded. If the measure counts only open entries, all that were closed
    without a closing step are excluded.
    """
    if not can_end(definition):
        return Q()
    means_open = measure.where and awaits_step(definition, measure.where)
    return ~(has_ended(day) & (Q() if means_open else Q(ending=DUPLICATE)))


def multiply(number: Built, factor: Decimal) -> Built:
    """Return an SQL expression that multiplies `number` by `factor`, rounded to 12 decimal places."""
    return build_sql("trim_scale(round({} * {}, 12))", NUMBER, number, build_literal(factor, NUMBER))


def _read_days(field: FieldDefinition, stored: str) -> Days | None:
    """Parse a stored value of the period field into a range of days. Return None if it names no dated period."""
    with suppress(Refused, ValueError):
        if field.type is FieldType.DAY:
            return Span(date.fromisoformat(stored), date.fromisoformat(stored))
        return read_period(field.options[stored].zh if stored in field.options else stored)
    return None
