"""The completion of duties in the shapes that home pages, an organisation's page and the wall screen draw."""

from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import partial
from operator import add, attrgetter, sub
from typing import NamedTuple, TypeVar

from taizhang.core.cache import cached_as
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.indicators.programme import find_records_start, list_requirements
from taizhang.domain.duties.indicators.subjects import OTHER_UNMET
from taizhang.domain.duties.outcomes import OUTCOME_LABELS, Outcome
from taizhang.domain.indicators.aggregation import TotalsByPath
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Days, Viewer
from taizhang.domain.indicators.numbers import BASIS, PART, WHOLE
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period

RATE = "duties.rate"
T = TypeVar("T")


@dataclass(frozen=True)  # With slots, it would take several times as long to read from the cache.
class Progress:
    """Some duties that are owed. Those that are not `due` were met early."""

    owed: int = 0
    done: int = 0
    waiting: int = 0
    due: int = 0
    doubted: int = 0
    false_record: int = 0
    waiver_pending: int = 0

    def __add__(self, other: "Progress") -> "Progress":
        return Progress(*map(add, _get_counts(self), _get_counts(other)))

    def __sub__(self, other: "Progress") -> "Progress":
        return Progress(*map(sub, _get_counts(self), _get_counts(other)))

    @property
    def judged(self) -> int:
        """Those that are in doubt, have a false record, or await the confirmation of a waiver."""
        return self.doubted + self.false_record + self.waiver_pending

    def list_judged(self) -> list[tuple[str, str, int]]:
        """List the outcome, the label and the number of each of these three that is not zero."""
        outcomes = (Outcome.DOUBTED, Outcome.FALSE, Outcome.WAIVER_PENDING)
        return [(code, str(OUTCOME_LABELS[code]), count) for code in outcomes if (count := getattr(self, code))]

    @property
    def recorded(self) -> int:
        """Those that are met or await review."""
        return self.done + self.waiting

    @property
    def missing_share(self) -> float:
        """The share of those without a record."""
        return self.unrecorded / self.owed if self.owed else 0

    @property
    def is_complete(self) -> bool:
        """Whether all are met."""
        return self.done == self.owed

    @property
    def unrecorded(self) -> int:
        """Those that are neither met nor judged, and do not await review."""
        return self.owed - self.recorded - self.judged

    @property
    def met(self) -> Measure:
        """Those met of those owed; there is no rate while none is due."""
        return Measure(self.done, self.owed) if self.due else Measure(0, 0)


_get_counts = attrgetter(*Progress.__match_args__)


class Parts(NamedTuple):
    """The progress by requirement and by the path of a child; an office's own duties have its own path."""

    cells: dict[tuple[str, str], Progress]
    by_institution: dict[str, Progress]
    by_child: dict[str, Progress]

    @property
    def total(self) -> Progress:
        """All of them together."""
        return sum(self.by_institution.values(), Progress())


def find_rated_year(on: date) -> Period | None:
    """Find the year of the last month that has ended since the records began.

    Until its first month has ended, a year's rate of completion is low only because nothing had to be done yet.
    """
    last_day = on.replace(day=1) - timedelta(days=1)
    return Period.of_year(last_day.year) if find_records_start() <= last_day else None


def count_months(viewer: Viewer, place: Placement) -> dict[Period, Measure]:
    """Count the completion of each month of the viewer's year that has begun and has duties."""
    months = [month for month in Period.of_year(viewer.on.year).split(Kind.MONTH) if month.first <= viewer.on]
    return _cache(viewer, place, "months", partial(_count_months, viewer, place, months))


def count_parts(viewer: Viewer, place: Placement, period: Days) -> Parts:
    """Count the duties of a period by requirement and by the organisation directly below."""
    return _cache(viewer, place, str(period), partial(_count_parts, viewer, place, period))


def build_parts(path: str, sums_by_code: Mapping[str, Mapping[str, TotalsByPath]]) -> Parts:
    """Build the parts below a path from the sums of each requirement's rate, and of the remarks `OTHER_UNMET`."""
    parts = Parts({}, defaultdict(Progress), defaultdict(Progress))
    for code, sums in sums_by_code.items():
        owed = sums[WHOLE].split(path)
        done = sums[PART].split(path)
        waiting, *judged = (sums[remark.code].split(path) for remark in OTHER_UNMET)
        due = sums[BASIS].split(path)
        for child in owed:
            progress = Progress(
                owed[child], done[child], waiting[child], due[child], *(counts[child] for counts in judged)
            )
            parts.cells[code, child] = progress
            parts.by_institution[code] += progress
            parts.by_child[child] += progress
    return Parts(parts.cells, dict(parts.by_institution), dict(parts.by_child))


def _cache(viewer: Viewer, place: Placement, name: str, count: Callable[[], T]) -> T:
    """Cache the finished shape, so that the pages which are opened most do not even build the catalogue."""
    scope = viewer.find_visibility(Permission.DUTIES_VIEW).scope
    return cached_as(("progress", name, place.path, scope, viewer.on, viewer.ignores_locks), count, (place.path,))


def _count_months(viewer: Viewer, place: Placement, months: list[Period]) -> dict[Period, Measure]:
    rate = Catalogue(viewer.on).parse(RATE)
    # No bar shows the remarks, and all duties of a month are due in it. Each would be another count of all rows.
    rate = replace(rate, indicator=replace(rate.indicator, remarks=(), basis=None))
    calculation = Calculation(viewer, place, allow_partial=True)
    calculation.load((rate, month) for month in months)
    numbers = {month: calculation.read(rate, month) for month in months}
    return {month: Measure(int(number.part), int(number.whole)) for month, number in numbers.items() if number.whole}


def _count_parts(viewer: Viewer, place: Placement, period: Days) -> Parts:
    catalogue = Catalogue(viewer.on)
    rate = catalogue.parse(RATE)
    rate = replace(rate, indicator=replace(rate.indicator, remarks=OTHER_UNMET))
    terms = {rule.code: rate.narrow(rule.code) for rule in list_requirements(catalogue)}
    calculation = Calculation(viewer, place, allow_partial=True)
    calculation.group_by_child()
    calculation.load((term, period) for term in terms.values())
    return build_parts(place.path, {code: calculation.read(term, period).column.sums for code, term in terms.items()})
