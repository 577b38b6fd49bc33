"""A change on the day on which an organisation ends never takes effect, and is no discrepancy."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.placements import merge_organizations, reclassify_organization, rename_organization
from taizhang.domain.orgs.comparisons import organizations
from taizhang.domain.orgs.kinds import Category, Kind
from tests.support.factories.orgs import SEED

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("day", [9, 10])
def test_an_ended_organisation_is_compared_with_what_was_recorded_for_its_last_day(cast, day):
    change = {"organization": cast.first, "because": "调整", "by": SEED}
    rename_organization(name="先锋支部", short_name="", on=date(2018, 5, day), **change)
    reclassify_organization(kind=Kind.BRANCH, category=Category.NON_PUBLIC, on=date(2018, 5, day), **change)
    merge_organizations(into=cast.second, on=date(2018, 5, 10), **change)
    assert list(organizations()) == []
    cast.first.placements.update(name="别的支部")
    [discrepancy] = organizations()
    assert "别的支部" in str(discrepancy)
