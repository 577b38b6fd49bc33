"""Question a number that is thousands of times off its neighbours, as one typed in the wrong unit is."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any

from taizhang.core.doubts import Doubt
from taizhang.domain.registers.calculation.states import UNREADABLE
from taizhang.domain.registers.catalogue.sealing import label_openly
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.domain.registers.values.cells import print_value
from taizhang.domain.registers.values.units import Quantity, find_quantity, name_yuan, pair_with_plans
from taizhang.kernel.errors import N_

FACTOR = 1000
SAMPLE = 30  # the latest entries of a register, with which a first value is compared
FEWEST = 3  # numbers of other entries that say what is usual
FAR_FROM_EARLIER = N_("{name}: “{field}” is {number}, which differs from earlier values by a factor of 1,000 or more.")
FAR_FROM_PLAN = N_("{name}: “{field}” is {number}, which differs from its plan by a factor of 1,000 or more.")

Values = Mapping[str, Any]


def find_row_doubts(rows: Sequence[LogRow]) -> Iterator[Doubt]:
    """Compare the stored new rows of one log with their own plans, the other rows of their entries, or others'."""
    changes = [(row, field) for row in rows for field in _list_changed_in_row(row)]
    if not changes:
        return
    left_out = [key for row in rows for key in (row.pk, row.replaces_id) if key]
    earlier = LogRow.objects.standing().filter(log=rows[0].log).exclude(pk__in=left_out)
    latest = Entry.objects.of(rows[0].entry.register_code).standing().values_list("pk", flat=True)[:SAMPLE]
    by_entry = defaultdict(list)
    for key, values in earlier.filter(entry__in={*latest, *(row.entry_id for row in rows)}).values_list(
        "entry", "values"
    ):
        by_entry[key].append(values)
    others = [history[-1] for history in by_entry.values()]
    for row, field in changes:
        planned = _list_planned(row, field)
        neighbours = planned or _list_sizes(field, by_entry[row.entry_id]) or _list_usual(field, others, {})
        if _is_far(field, row.values, neighbours) and not _repeats_returned_row(row, field):
            yield _build_doubt(row.entry, field, row.values, FAR_FROM_PLAN if planned else FAR_FROM_EARLIER)


def find_entry_doubts(entry: Entry, before: Values) -> Iterator[Doubt]:
    """Compare the changed numbers of an entry with those of the latest entries, else with what it had before."""
    others = Entry.objects.of(entry.register_code).standing().exclude(pk=entry.pk)
    sample = others.values_list("values", flat=True)[:SAMPLE]
    for field in _list_changed(entry.register.definition.typed_fields, entry.values, before):
        if _is_far(field, entry.values, _list_usual(field, sample, before)):
            yield _build_doubt(entry, field, entry.values)


def _repeats_returned_row(row: LogRow, field: FieldDefinition) -> bool:
    """Check whether a number was questioned already, in a row of the same day that was sent back."""
    returned = LogRow.objects.filter(entry=row.entry_id, log=row.log, on=row.on, returned_at__isnull=False)
    return any(values.get(field.code) == row.values[field.code] for values in returned.values_list("values", flat=True))


def _list_planned(row: LogRow, field: FieldDefinition) -> list[Decimal]:
    """List the size of the plan that the same row has for a number, if both are stored in the same unit."""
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
    """List the numbers of a field without their signs; zero has no size."""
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
    """Return whether a number is far from most of its neighbours."""
    ratios = [max(size / other, other / size) for size in _list_sizes(field, [values]) for other in neighbours]
    return 2 * sum(ratio >= FACTOR for ratio in ratios) > len(ratios)


def _build_doubt(entry: Entry, field: FieldDefinition, values: Values, sentence: str = FAR_FROM_EARLIER) -> Doubt:
    """Build the question. It names no neighbour, which its reader may not be allowed to see."""
    unit = field.unit or (name_yuan() if find_quantity(field) is Quantity.YUAN else "")
    return Doubt(
        sentence,
        N_("Check the number and its unit."),
        code="registers.magnitude",
        name=label_openly(entry),
        field=field.label,
        number=print_value(field, values[field.code]) + unit,
    )
