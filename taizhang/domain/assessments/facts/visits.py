"""Calculate monthly and quarterly marks from the conclusions of inspection visits."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Any
from uuid import UUID

import numpy as np
from django.db.models import (
    CharField,
    QuerySet,
    Sum,
    Value,
)
from django.db.models.functions import Cast, ExtractMonth

from taizhang.core.days import end_of_day
from taizhang.domain.assessments.facts.table import (
    CountBuilder,
    FactQuery,
    PeriodCounts,
)
from taizhang.domain.inspections.models import Visit
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import MONTHS_OF_KIND

UNITS_PER_POINT = 100  # A visit's conclusion is stored in hundredths of a point.
HELD_ON = "held"  # Stands in the measure's column to identify a row of visit sums. No real measure has this name.

VisitSum = tuple[UUID, int, int, int]  # An organisation, a month, and the points earned and possible.


def sum_visits(query: FactQuery) -> QuerySet[Any, tuple[Any, ...]]:
    """Sum the points earned and possible at inspection visits, by organisation and month, as of the query's day.

    The rows have the same columns as the query for manually entered marks, so that one UNION query can read both.
    """
    visits = Visit.objects.filter(
        conclusion__held_on__year=query.year,
        conclusion__concluded_at__lt=end_of_day(query.on),
        conclusion__possible__gt=0,
    )
    month = Cast(ExtractMonth("conclusion__held_on"), CharField())
    months = query.within(visits).order_by().values_list(Value(HELD_ON), month, "organization_id")
    sums: QuerySet[Any, tuple[Any, ...]] = months.annotate(
        earned=Sum("conclusion__earned"), possible=Sum("conclusion__possible")
    )
    return sums


def fill_marks_from_visits(
    typed: Sequence[PeriodCounts], visit_sums: Iterable[VisitSum], counts: CountBuilder
) -> tuple[PeriodCounts, ...]:
    """Return the inspection scores, using those entered by hand (`typed`) and filling the gaps from `visit_sums`.

    Gaps are filled for months and quarters. A half-year or year without an entered score is later read from its
    quarters.
    """
    visit_rows = _round_to_points(visit_sums)
    if not visit_rows:
        return tuple(typed)
    kinds = {period_counts.kind: period_counts for period_counts in typed}
    months = _fill_missing_marks(
        kinds.pop(PeriodKind.MONTH, None), counts.of(PeriodKind.MONTH, visit_rows, known=False)
    )
    quarters = _fill_missing_marks(kinds.pop(PeriodKind.QUARTER, None), _by_quarter(months))
    return (
        *(
            period_counts
            for kind, period_counts in kinds.items()
            if MONTHS_OF_KIND[kind] > MONTHS_OF_KIND[PeriodKind.QUARTER]
        ),
        quarters,
        months,
    )


def _round_to_points(sums: Iterable[VisitSum]) -> list[VisitSum]:
    """Convert the earned and possible units in `sums` to whole points.

    If any month of an organisation earned a fraction of a point, all its months are converted to half points instead.
    """
    by_organization: dict[UUID, list[tuple[int, int, int]]] = defaultdict(list)
    for key, month, earned, possible in sums:
        by_organization[key].append((month, earned, possible))
    rounded = []
    for key, rows in by_organization.items():
        unit = (
            UNITS_PER_POINT
            if all(earned % UNITS_PER_POINT == 0 for _month, earned, _possible in rows)
            else UNITS_PER_POINT // 2
        )
        rounded += [(key, month, earned // unit, possible // unit) for month, earned, possible in rows]
    return rounded


def _by_quarter(months: PeriodCounts) -> PeriodCounts:
    """Add up the three months of each quarter."""
    shape = (4, 3, months.known.shape[1])
    numerator, denominator = (values.reshape(shape).sum(axis=1) for values in (months.numerator, months.denominator))
    return PeriodCounts(
        PeriodKind.QUARTER, numerator, denominator, np.logical_or.reduce(months.known.reshape(shape), axis=1)
    )


def _fill_missing_marks(typed: PeriodCounts | None, counts: PeriodCounts) -> PeriodCounts:
    """Return the hand-entered marks in `typed`, with the calculated `counts` wherever no mark was entered."""
    if typed is None:
        return counts
    return PeriodCounts(
        typed.kind,
        np.where(typed.known, typed.numerator, counts.numerator),
        np.where(typed.known, typed.denominator, counts.denominator),
        typed.known | counts.known,
    )
