"""Ask about a number or day of an unusual magnitude, which suggests a wrong unit or a mistyped year.

A number is unusual if it differs from comparable ones by a factor of 1,000, and a day if it lies decades ahead.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import UUID

from taizhang.core.safeguards.doubts import Doubt
from taizhang.domain.registers.calculation.past_values import select_values
from taizhang.domain.registers.calculation.states import UNREADABLE
from taizhang.domain.registers.catalogue.sealing import label_openly
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.domain.registers.values.cells import print_value
from taizhang.domain.registers.values.units import Quantity, find_quantity, name_yuan, pair_with_plans
from taizhang.kernel.errors import N_

FACTOR = 1000
SAMPLE = 30  # The number of latest entries with which a value is compared.
FEWEST = 3  # The fewest numbers of other entries that establish what is usual.
MOST_YEARS_AHEAD = 30
DATED = frozenset({FieldType.DAY, FieldType.MONTH, FieldType.MOMENT})
FAR_FROM_EARLIER = N_("{name}: “{field}” is {number}, which differs from earlier values by a factor of 1,000 or more.")
FAR_FROM_PLAN = N_("{name}: “{field}” is {number}, which differs from its plan by a factor of 1,000 or more.")

Values = Mapping[str, Any]


def find_row_doubts(rows: Sequence[LogRow]) -> Iterator[Doubt]:
    """Yield a warning for each number or day in newly saved rows of one log that is of an unusual magnitude.

    A number is compared with its planned value, or else with the entry's other rows, or else with other entries' rows.
    """
    for row in rows:
        fields = row.entry.register.definition.logs[row.log].typed_fields
        yield from _find_far_days(row.entry, fields, row.values, row.replaces.values if row.replaces else {}, row.on)
    changes = [(row, field) for row in rows for field in _list_changed_in_row(row)]
    if not changes:
        return
    histories = _load_other_rows(rows)
    latest_rows = [history[-1] for history in histories.values()]
    for row, field in changes:
        planned = _list_planned(row, field)
        neighbours = planned or _list_sizes(field, histories[row.entry_id]) or _list_usual(field, latest_rows, {})
        if _is_far(field, row.values, neighbours) and not _repeats_returned_row(row, field):
            yield _build_doubt(row.entry, field, row.values, FAR_FROM_PLAN if planned else FAR_FROM_EARLIER)


def _load_other_rows(rows: Sequence[LogRow]) -> defaultdict[UUID, list[Values]]:
    """Load the values of other rows of the same log, for comparison with the new `rows`, keyed by entry id.

    They come from the entries of `rows` and from the register's latest entries. Rows that `rows` replace are left out.
    """
    excluded_ids = [row.pk for row in rows] + [row.replaces_id for row in rows if row.replaces_id]
    latest_entries = Entry.objects.of(rows[0].entry.register_code).active().values_list("pk", flat=True)[:SAMPLE]
    entry_ids = {*latest_entries, *(row.entry_id for row in rows)}
    other_rows = LogRow.objects.active().filter(log=rows[0].log).exclude(pk__in=excluded_ids)
    histories = defaultdict[UUID, list[Values]](list)
    for entry_id, values in other_rows.filter(entry__in=entry_ids).values_list("entry", "values"):
        histories[entry_id].append(values)
    return histories


def find_entry_doubts(entry: Entry, before: Values, today: date) -> Iterator[Doubt]:
    """Yield a warning for each changed number or day of `entry` that is of an unusual magnitude.

    A number is compared with the register's latest entries or, if those are too few, with its value in `before`.
    """
    yield from _find_far_days(entry, entry.register.definition.typed_fields, entry.values, before, today)
    others = Entry.objects.of(entry.register_code).active().exclude(pk=entry.pk)
    sample = others.values_list(select_values(entry.register_code, today), flat=True)[:SAMPLE]
    for field in _list_changed(entry.register.definition.typed_fields, entry.values, before):
        if _is_far(field, entry.values, _list_usual(field, sample, before)):
            yield _build_doubt(entry, field, entry.values)


def _find_far_days(
    entry: Entry, fields: Mapping[str, FieldDefinition], values: Values, before: Values, today: date
) -> Iterator[Doubt]:
    """Yield a warning for each day or month in `values` that differs from `before`, and lies decades ahead."""
    for code, field in fields.items():
        value = values.get(code)
        is_changed_day = field.type in DATED and value not in (None, before.get(code))
        if is_changed_day and int(str(value)[:4]) > today.year + MOST_YEARS_AHEAD:
            yield Doubt(
                N_("{name}: “{field}” is {day}, which is more than {years} years ahead."),
                N_("Check the year."),
                code="registers.magnitude",
                name=label_openly(entry),
                field=field.label,
                day=print_value(field, value),
                years=MOST_YEARS_AHEAD,
            )


def _repeats_returned_row(row: LogRow, field: FieldDefinition) -> bool:
    """Return whether a log row for the same day, with the same number in `field`, was sent back earlier.

    In that case the user has already been warned about the number.
    """
    returned = LogRow.objects.filter(entry=row.entry_id, log=row.log, on=row.on, returned_at__isnull=False)
    return any(values.get(field.code) == row.values[field.code] for values in returned.values_list("values", flat=True))


def _list_planned(row: LogRow, field: FieldDefinition) -> list[Decimal]:
    """Return the planned value that corresponds to `field` in the log `row`, as a list of at most one number.

    The list is empty if the row has no such value, or if the two fields have different units.
    """
    pairs = pair_with_plans(row.entry.register.definition.logs[row.log])
    plan = next((plan for actual, plan in pairs if actual.code == field.code), None)
    return _list_sizes(plan, [row.values]) if plan and (plan.type is FieldType.MONEY or plan.unit == field.unit) else []


def _list_changed_in_row(row: LogRow) -> list[FieldDefinition]:
    log = row.entry.register.definition.logs[row.log]
    return _list_changed(log.typed_fields, row.values, row.replaces.values if row.replaces else {})


def _list_changed(fields: Mapping[str, FieldDefinition], values: Values, before: Values) -> list[FieldDefinition]:
    numbers = (field for field in fields.values() if field.type in NUMBERS - {FieldType.PERCENT} and field.summed)
    return [field for field in numbers if values.get(field.code) not in (None, before.get(field.code))]


def _list_usual(field: FieldDefinition, others: Iterable[Values], before: Values) -> list[Decimal]:
    sizes = _list_sizes(field, others)
    return sizes if len(sizes) >= FEWEST else _list_sizes(field, [before])


def _list_sizes(field: FieldDefinition, rows: Iterable[Values]) -> list[Decimal]:
    """Return the absolute values of `field` in `rows`, leaving out zeros and non-numbers."""
    sizes = []
    for values in rows:
        try:
            size = abs(Decimal(str(values.get(field.code))))
        except UNREADABLE:
            continue
        if size and size.is_finite():
            sizes.append(size)
    return sizes


def _is_far(field: FieldDefinition, values: Values, neighbours: Sequence[Decimal]) -> bool:
    """Return whether the number in `field` differs from most `neighbours` by a factor of 1,000 or more."""
    ratios = [max(size / other, other / size) for size in _list_sizes(field, [values]) for other in neighbours]
    return 2 * sum(ratio >= FACTOR for ratio in ratios) > len(ratios)


def _build_doubt(entry: Entry, field: FieldDefinition, values: Values, sentence: str = FAR_FROM_EARLIER) -> Doubt:
    """Build the warning about an unusual number. It omits the compared values, which the user may not see."""
    unit = field.unit or (name_yuan() if find_quantity(field) is Quantity.YUAN else "")
    return Doubt(
        sentence,
        N_("Check the number and its unit."),
        code="registers.magnitude",
        name=label_openly(entry),
        field=field.label,
        number=print_value(field, values[field.code]) + unit,
    )
