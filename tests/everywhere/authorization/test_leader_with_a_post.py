"""A permission held somewhere must not open what its holder may merely view: a leader who also holds a small post."""

from datetime import date

import pytest

from taizhang.domain.access.actions.grants import GrantEntry, give_grants
from taizhang.domain.access.roles import Reach, Role
from tests.everywhere.authorization import cheap_requests
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.matrix_requests import DENIED, build_request, routes, send_request
from tests.everywhere.authorization.rights import BELOW
from tests.everywhere.authorization.world import world
from tests.support.factories.orgs import FOUNDED, SEED
from tests.support.scenarios.district import browser_of, seen_lately

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
POSTS = ((Role.SECRETARY, "second"), (Role.OFFICE, "other_street"), (Role.DISTRICT_OFFICE, "other_street"))


def test_posts_elsewhere_open_no_route_of_a_branch_that_a_leader_only_views(settings, caplog, monkeypatch, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = date(2018, 5, 18)
    there = world()
    leader = there.cast.leader.person
    give_grants(
        entries=[GrantEntry(leader, role, there.places[at], Reach.SUBTREE, FOUNDED) for role, at in POSTS], by=SEED
    )
    cheap_requests.enable(settings, caplog, monkeypatch)
    client = seen_lately(browser_of(there.account("leader")))
    opened = []
    for route in routes():
        row = ROWS[route.name]
        if row.right.over != "place" or row.right.allows("L", BELOW):
            continue
        asked = build_request(route, row, there, "first")
        for method in route.gate.methods if route.gate else ("GET",):
            if (status := send_request(client, method, *asked, json=row.json)) not in DENIED:
                opened.append(f"{route.name} {method}: {status}")
    assert opened == []
