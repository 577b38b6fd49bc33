"""Organisations, people and histories ask the database as often for ten times as much, at most fifteen times."""

import pytest

from taizhang.domain.orgs.models import Membership
from tests.web.test_query_counts import assert_asked_no_more_often, grow

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODES = ("410103", "410103010", "410103010005", "HJ1")
TAILS = ("", "profile/", "placements/", "history/", "changes/", "?on=2018-04-20", "profile/?on=2018-04-20")
LISTS = (
    "/organizations/", "/organizations/?light=green&street=410103010", "/organizations/?closed=1",
    "/organizations/tree/", "/organizations/tree/?under=410103010005", "/people/",
    "/people/?organization=410103010&post=secretary&age=46-60&exempt=article_23", "/people/?on=2018-04-20",
    "/people/disclosure/?organization=HJ1",
)  # fmt: skip


@pytest.mark.parametrize("part", ["district_officer", "street_officer"])
def test_ten_times_as_much_asks_no_more_often(cast, part):
    person = Membership.objects.filter(organization=cast.first).first().person_id
    own = [*LISTS, *(f"/people/{person}/{tail}" for tail in ("", "history/", "?on=2018-04-20"))]
    codes = CODES if part == "district_officer" else CODES[1:]
    pages = [*(f"/organizations/{code}/{tail}" for code in codes for tail in TAILS), *own]
    grow(cast, "甲", branches=3)
    assert_asked_no_more_often(cast, dict.fromkeys(pages, getattr(cast, part)), frozenset({200}))
