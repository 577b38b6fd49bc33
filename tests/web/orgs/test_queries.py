"""Organisations, people and histories ask the database no more often when there are more of them."""

import pytest

from taizhang.domain.orgs.models import Membership
from tests.web.query_counts_helpers import assert_asked_no_more_often, grow

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODES = {"district_officer": ("410103", "410103010005"), "street_officer": ("410103010", "HJ1")}
TAILS = ("", "profile/", "placements/", "history/", "changes/", "?on=2018-04-20", "profile/?on=2018-04-20")
LISTS = (
    "/organizations/", "/organizations/?light=green&street=410103010", "/organizations/?closed=1",
    "/organizations/tree/", "/organizations/tree/?under=410103010005", "/people/",
    "/people/?organization=410103010&post=secretary&age=46-60&exempt=article_23", "/people/?on=2018-04-20",
    "/people/disclosure/?organization=HJ1",
)  # fmt: skip


def test_five_times_as_much_asks_no_more_often(cast):
    person = Membership.objects.filter(organization=cast.first).first().person_id
    common = [*LISTS, *(f"/people/{person}/{tail}" for tail in ("", "history/", "?on=2018-04-20"))]
    visits = [
        (address, getattr(cast, part))
        for part, codes in CODES.items()
        for address in (*(f"/organizations/{code}/{tail}" for code in codes for tail in TAILS), *common)
    ]
    grow(cast, "甲", branches=3)
    assert_asked_no_more_often(cast, visits, frozenset({200}), branches=12)
