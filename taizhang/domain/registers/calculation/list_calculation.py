"""Calculate a register's indicators over an arbitrary queryset of entries, such as a filtered list page."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.contrib.postgres.aggregates import ArrayAgg
from django.db.models import Aggregate, Count, Max, Min, Sum

from taizhang.core.dimensions import build_filter
from taizhang.domain.indicators.aggregation import TotalsByPath
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.extents import Extent, Viewer
from taizhang.domain.indicators.places import Area
from taizhang.domain.indicators.selections import Selection, select_amount
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.models import EntryQuerySet
from taizhang.kernel.trees import ROOT

EVERYWHERE = Area(frozenset(), is_rest=True)
# Keyed by the `extreme` attribute of an aggregate.
FUNCTIONS: Mapping[object, type[Aggregate]] = {None: Sum, min: Min, max: Max}


class ListCalculation(Calculation):
    """A calculation of indicators over the register entries `rows`, such as those of a filtered list page.

    `rows` must be annotated with their placements, and already be limited to what the user may see. Period locks are
    ignored. The resulting numbers link to the list itself, so callers must not use them to look up the rows counted.
    """

    def __init__(self, rows: EntryQuerySet, on: date) -> None:
        super().__init__(Viewer(None, on, on, ignores_locks=True), Placement(path=ROOT), by_place=True)
        self.area = EVERYWHERE
        self._rows = rows

    def add_up(self, selections: Sequence[Selection]) -> list[TotalsByPath]:
        """Return the totals of each selection by organisation path, with one query for each period."""
        values = self._calculate(selections)
        return [TotalsByPath(by_path, part.aggregate) for part, by_path in zip(selections, values, strict=True)]

    def _calculate(self, selections: Sequence[Selection]) -> list[dict[str, Any]]:
        positions = defaultdict[Extent, list[int]](list)
        for position, selection in enumerate(selections):
            positions[selection.source.extent].append(position)
        values: list[dict[str, Any]] = [{} for _selection in selections]
        for alike in positions.values():
            columns = {f"aggregate_{position}": _aggregate(selections[position]) for position in alike}
            groups = self._rows.order_by().values("org_path").annotate(**columns)
            for path, *amounts in groups.values_list("org_path", *columns):
                for position, amount in zip(alike, amounts, strict=True):
                    if amount is not None:
                        values[position][path or ROOT] = [amount] if selections[position].aggregate.extreme else amount
        return values


def _aggregate(selection: Selection) -> Aggregate:
    aggregate = selection.aggregate
    extent = selection.source.extent
    condition = selection.build_filter()
    if aggregate.where is not None:
        condition &= build_filter(aggregate.where, extent)
    if aggregate.distinct:
        return ArrayAgg(aggregate.distinct, distinct=True, filter=condition or None)
    if not aggregate.amount:
        return Count("pk", filter=condition or None)
    return FUNCTIONS[aggregate.extreme](select_amount(aggregate, extent), filter=condition or None)
