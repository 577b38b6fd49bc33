"""The former office of a branch that has moved reads nothing of the time since, whatever day it asks for."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.placements import move_organization
from tests.everywhere.authorization.sweeps import add_query, build_address, list_reading_routes, read
from tests.everywhere.authorization.world import world
from tests.support.factories.orgs import DAY, SEED
from tests.support.scenarios.district import browser_of, seen_lately
from tests.support.site_routes import Address
from tools.surface import UUID

pytestmark = pytest.mark.slow
MOVED_ON = date(2018, 1, 15)  # before everything that the matrix records
EARLIER = "on=2018-01-10"


def list_viewing_routes() -> list[Address]:
    """List the routes that need at most a permission to view, since no other permission reaches into the past."""
    readable = (route for route in list_reading_routes() if not route.gate.public)
    return [route for route in readable if route.gate.permission is None or route.gate.permission.endswith(".view")]


@pytest.mark.usefixtures("db")
def test_no_earlier_day_opens_or_lists_a_later_record_of_a_branch_that_has_left(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = DAY
    there = world()
    cast = there.cast
    asked = dict.fromkeys(build_address(there, route, cast.first) for route in list_viewing_routes())
    members = {str(key) for key in cast.first.memberships.values_list("person", flat=True)}
    records = set(UUID.findall(" ".join(asked))) - members
    move_organization(
        organization=cast.community, under=there.places["other_street"], on=MOVED_ON, because="区划调整", by=SEED
    )
    client = seen_lately(browser_of(cast.street_officer))

    def find_records(address: str) -> set[str]:
        text = read(client, address)
        return records & set(UUID.findall(address + text)) if text else set()

    earlier = {address: found for address in asked if (found := find_records(add_query(address, EARLIER)))}
    leaks = [address for address, found in earlier.items() if found - find_records(address)]
    assert len(records) > 20
    assert not leaks, "\n".join(leaks)
