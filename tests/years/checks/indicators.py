"""Each indicator equals a naive count and the rows that it opens, and is the same wherever it is shown."""

from taizhang.domain.orgs.past_places import find_nearest_place
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from tests.indicators.agreement import compare_with_naive
from tests.years.district import STREETS, TOP, District, load_organization


def check_indicators(district: District):
    """Check all indicators for one organisation, in one locked or recent period."""
    code = district.random.choice([TOP, *STREETS, *district.branches])
    period = district.random.choice(list_periods(district))
    compare_with_naive(find_place(code, period, district), period, district.today)
    return ()


def list_periods(district: District) -> list[Period]:
    month = Period.containing(district.today, Kind.MONTH)
    return [*district.locks, Period.of_year(district.today.year), month, month.previous]


def find_place(code: str, period: Period, district: District):
    return find_nearest_place(load_organization(code).pk, min(period.last, district.today))
