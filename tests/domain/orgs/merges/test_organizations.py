"""A merger or a split of organisations leaves nothing behind that can no longer be read."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organization
from taizhang.domain.orgs.actions.placements import merge_organizations
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Organization
from tests.domain.refusals import refused
from tests.support.factories import orgs
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import district, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
REASON = {"because": "合并", "by": SEED}


def describe_branch(parent: Organization) -> OrganizationEntry:
    return OrganizationEntry(
        code="NEW",
        name="新建党支部",
        short_name="新建支部",
        kind=Kind.BRANCH,
        category=Category("B"),
        parent=parent,
        founded_on=SEED.on,
        because="新建",
    )


def test_a_branch_is_merged_only_after_its_last_gathering():
    cast = district()
    gathering(cast, held_on=date(2018, 5, 16))
    with refused("orgs.later-event"):
        merge_organizations(organization=cast.first, into=cast.second, on=date(2018, 5, 16), **REASON)
    merge_organizations(organization=cast.first, into=cast.second, on=date(2018, 5, 17), **REASON)


def test_a_merger_leaves_no_later_branch_without_a_parent():
    street = orgs.street()
    create_organization(entry=describe_branch(street), by=SEED)
    with refused("orgs.later-change"):
        merge_organizations(organization=street, into=orgs.street(), on=date(2018, 5, 1), **REASON)
