"""What a programmer who adds an indicator must not forget."""

from datetime import date

import pytest

from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.orgs.names import placement
from taizhang.kernel.periods import Period
from tests.everywhere.indicators.agreement import compare_with_naive
from tests.support.scenarios.district import district

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)


def test_every_indicator_has_a_naive_count(db):
    numbers = compare_with_naive(placement(district().district, TODAY), Period.of_year(2018), TODAY)
    uncounted = [term.code for term in Catalogue(TODAY).list_terms() if term.code not in numbers]
    assert not uncounted, f"Add these indicators to tests/everywhere/indicators/naive/: {uncounted}"
