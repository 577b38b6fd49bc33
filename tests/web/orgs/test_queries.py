"""Organisations, people and histories ask the database no more often when there are more of them."""

import pytest

from tests.web.query_counts_helpers import assert_asked_no_more_often

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ADDRESSES = (
    "/organizations/",
    "/organizations/tree/?under=410103010005",
    "/organizations/410103010005/",
    "/organizations/410103/profile/",
    "/organizations/410103/history/",
    "/people/",
)


def test_more_branches_and_members_cost_no_more_queries(cast):
    visits = [(address, cast.district_officer) for address in ADDRESSES]
    assert_asked_no_more_often(cast, visits, frozenset({200}), branches=6)
