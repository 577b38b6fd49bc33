"""Sort a list by a field or by the summary of a log. Rows without a value come last, in both directions."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from sys import maxsize
from typing import Any

from django.db import DataError, transaction
from django.db.models import F, JSONField, Value
from django.db.models.functions import Cast, Coalesce

from taizhang.domain.registers.calculation.expressions import EntryExpressions, NotExpressibleInSql
from taizhang.domain.registers.calculation.operators import COLUMNS, Built, build_literal, build_sql
from taizhang.domain.registers.calculation.states import iterate_states
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import OF_FORMULAS, FieldDefinition
from taizhang.domain.registers.definitions.reader.values import MEASURED
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.logs.summaries import LogSummary, SummaryKind
from taizhang.domain.registers.models import EntryQuerySet
from taizhang.kernel.rules.formulas import DAY, NUMBER, TEXT
from taizhang.web.ui.lists.paging import SIZE, Slice, slice_list
from taizhang.web.ui.lists.views import read_conditions
from taizhang.web.ui.pages import PageRequest, cached_for_user

SORT_VALUE = "sort_value"
KEYS_AT_ONCE = 1000
SORTED_TYPES = frozenset({*MEASURED, FieldType.DAY, FieldType.MOMENT, FieldType.MONTH})
# The substitutes for a missing value that sort last, in ascending and in descending order.
LAST: dict[type, tuple[object, object]] = {
    NUMBER: (Decimal(10**30), Decimal(-(10**30))),
    DAY: (date.max, date.min),
    TEXT: ("z" * 41, ""),  # Only months, moments and the codes of options are sorted as text.
}


def as_sorted(field: FieldDefinition) -> FieldDefinition:
    """Return `field` with the type by which it is sorted.

    A date-and-time field is sorted as text, because formulas read only its date.
    """
    return replace(field, type=FieldType.TEXT) if field.type is FieldType.MOMENT else field


def annotate_sort_value(rows: Any, value: Built, kind: type, sort: str) -> Any:
    """Annotate `rows` with the expression `value` as `SORT_VALUE`, so that missing values come last."""
    last = build_literal(LAST[kind][sort.startswith("-")], kind)
    return rows.annotate(**{SORT_VALUE: Coalesce(value, last, output_field=COLUMNS[kind])})


@dataclass(frozen=True)
class EntrySorting:
    """The order of a register's entries by the field or log summary that `?sort=` names."""

    request: PageRequest
    definition: RegisterDefinition
    by: FieldDefinition | LogSummary
    sort: str

    @property
    def _kind(self) -> type:
        by = self.by
        if isinstance(by, FieldDefinition):
            return OF_FORMULAS.get((as_sorted(by) if by.typed else by).type, TEXT)
        if by.field:
            return OF_FORMULAS[by.field.type]
        return DAY if by.kind is SummaryKind.DAY else NUMBER

    def annotate(self, rows: EntryQuerySet, *, guarded: bool = True) -> Any:
        """Annotate `rows` with `SORT_VALUE`. Without `guarded`, the SQL does not test the format of stored values."""
        expressions = EntryExpressions(self.definition, self.request.on, guarded)
        by = self.by
        value = by.select(expressions) if isinstance(by, LogSummary) else self._select_field(by, expressions, rows)
        return annotate_sort_value(rows, value, self._kind, self.sort)

    def _select_field(self, field: FieldDefinition, expressions: EntryExpressions, rows: EntryQuerySet) -> Built:
        if field.typed:
            return expressions.read(as_sorted(field), expressions.values_for(field.code))
        try:
            return expressions.value(field.code)
        except NotExpressibleInSql:
            values = ((state.entry.pk, state.value(field.code)) for state in iterate_states(rows, expressions.on))
            texts = {str(key): str(value) for key, value in values if isinstance(value, self._kind)}
            return Cast(build_sql("({} ->> {}::text)", TEXT, Value(texts, JSONField()), F("pk")), COLUMNS[self._kind])

    def find_page(self, rows: EntryQuerySet, order: Sequence[str]) -> Slice[Any]:
        """Return the requested page of `rows` in sorted order.

        No index has this order, so the sorted keys are cached until the next change. Pages are found by offset, because
        a condition on the sort value would calculate it several times for each entry.
        """
        request = self.request
        end = max(slice_list(range(maxsize), request.GET, SIZE).rows, default=0) + 1
        limit = (end // KEYS_AT_ONCE + 1) * KEYS_AT_ONCE
        key = "sorted entries", self.definition.sha256, read_conditions(request.GET), limit
        page = slice_list(cached_for_user(request, key, lambda: self._sort(rows, order, limit)), request.GET, SIZE)
        entries = rows.in_bulk(page.rows)
        return replace(page, rows=[entries[key] for key in page.rows if key in entries])

    def _sort(self, rows: EntryQuerySet, order: Sequence[str], limit: int) -> list[Any]:
        """Return the primary keys of the first `limit` entries in sorted order.

        Testing the format of each stored value is slow, so it is done only if the query fails without that test.
        """
        with suppress(DataError), transaction.atomic():
            return list(self.annotate(rows, guarded=False).order_by(*order).values_list("pk", flat=True)[:limit])
        return list(self.annotate(rows).order_by(*order).values_list("pk", flat=True)[:limit])
