"""Calculate the fields that add up a measure of another register for the year of their entry."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from django.db.models import Value

from taizhang.core.cache import cached
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.registers.definitions.fields import SumOf
from taizhang.domain.registers.definitions.register import Aggregate, RegisterDefinition
from taizhang.domain.registers.expressions import EntryExpressions, OnlyOneByOne
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.queries import find_version
from taizhang.domain.registers.sealing import is_sealed


class Summand(NamedTuple):
    """What an entry of the other register adds, and the day of the step that decides its year."""

    organization_id: UUID
    day: date
    number: Decimal


def load_sums(entries: Iterable[tuple[Entry, RegisterDefinition]], on: date) -> dict[tuple[UUID, str], Decimal]:
    """Calculate the sums by entry and field; the number of queries does not grow with the entries."""
    wanted = [
        (entry, field.code, str(entry.values.get(definition.period)), summands)
        for entry, definition in entries
        for field in definition.fields.values()
        if field.sum_of and (summands := _find_summands(field.sum_of, on)) is not None
    ]
    organizations = {entry.organization_id for entry, *_rest in wanted}
    organizations |= {summand.organization_id for *_rest, summands in wanted for summand in summands}
    paths = {key: place.path for key, place in find_last_places(organizations, on).items()} if wanted else {}
    return {
        (entry.pk, code): _add_up(summands, year, paths, paths[entry.organization_id])
        for entry, code, year, summands in wanted
        if entry.organization_id in paths
    }


def _add_up(summands: list[Summand], year: str, paths: dict[UUID, str], top: str) -> Decimal:
    below = (summand for summand in summands if paths.get(summand.organization_id, "").startswith(top))
    return sum((summand.number for summand in below if str(summand.day.year) == year), Decimal(0))


@cached
def _find_summands(sum_of: SumOf, on: date) -> list[Summand] | None:
    """Find what the entries of the other register add; None if it is missing or sensitive, or has no such sum."""
    register = find_version(sum_of.register, on, ended=True)
    definition = register.readable if register and not is_sealed(register.pk) else None
    measure = definition.measures.get(sum_of.measure) if definition and sum_of.year_of in definition.steps else None
    if definition is None or measure is None or measure.aggregate not in (Aggregate.SUM, Aggregate.COUNT):
        return None
    expressions = EntryExpressions(definition, on, guarded=True)
    rows = Entry.objects.of(definition.code).standing(on).order_by()
    try:
        rows = rows.filter(expressions.test(measure.where)) if measure.where else rows
        number = expressions.number(measure.of) if measure.of else Value(Decimal(1))
    except OnlyOneByOne:  # Among others, a sum of sums, which could lead in a circle.
        return None
    columns = rows.values_list("organization_id", expressions.day(sum_of.year_of), number)
    return [Summand(*row) for row in columns if None not in row]
