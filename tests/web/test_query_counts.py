"""No page asks the database more often because there is more in it, and none asks more often than the budget allows."""

import pytest

from tests.support.scenarios.district import district
from tests.web.query_counts_helpers import assert_asked_no_more_often, grow, pages

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_no_page_asks_more_often_when_there_is_four_times_as_much(demo_day):
    cast = district()
    grow(cast, "甲", branches=10)  # With fewer, nothing stands out, and the digest does not look for its cause.
    assert_asked_no_more_often(cast, pages(cast).items(), branches=30)
