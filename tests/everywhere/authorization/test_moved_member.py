"""The former branch of a member who has moved reads nothing that the new one records, whatever day it asks for.

Every response is searched for markers. One that names the member must also be the same as if the new branch had
recorded nothing, which covers what cannot carry a marker: hours, points, posts, exemptions and the ending.
"""

import re
from collections.abc import Iterable, Iterator

import pytest
from django.db import transaction
from django.test import Client

from taizhang.domain.orgs.models import Exemption
from taizhang.modules.experts.models import Expert
from tests.everywhere.authorization import moved_member
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.moved_member import EARLIER, KEPT, NEW, NEW_DUES, NEW_MARKERS, TODAY, get_mover
from tests.everywhere.authorization.sweeps import add_query, build_address, list_reading_routes, read
from tests.everywhere.authorization.world import World, world
from tests.support.plugins.page_cache import clear_caches
from tests.support.response_texts import BADGE, describe_difference
from tests.support.scenarios.district import browser_of, seen_lately
from tests.support.site_routes import Address
from tests.support.snapshots import once_built
from tools.surface import UUID

pytestmark = pytest.mark.slow
ON = f"on={EARLIER}"
PERIODS = ("period=2018-M04", "year=2017")
OF_A_PERSON = re.compile(r"(people|members)/<uuid:key>[^<]*(<str:kind>.*)?$")
# Each names the member as of the earlier day.
CHOSEN = (
    "/api/v1/people",
    "/api/v1/talks",
    "/api/v1/dues/accounts/HJ1/members",
    "/api/v1/organizations/HJ1/member-hours",
    "/api/v1/people/{key}/points/entries",
    "/learning/members/{key}/",
    "/people/{key}/points/",
)


@pytest.fixture
def there(db, settings, tmp_path) -> World:
    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = TODAY
    return once_built("world with a member who will move", build_world)


def build_world() -> World:
    there = world()
    moved_member.record_in_former_branch(there)
    return there


def list_readable_routes() -> list[Address]:
    """List the routes that a secretary may read, apart from those that anybody may."""
    readable = (route for route in list_reading_routes() if not route.gate.public)
    return [route for route in readable if ROWS[route.name].right.allows("S", "own")]


def list_searches(there: World) -> list[str]:
    mover = get_mover(there)
    return [f"/search/?q={mover.name}", f"/history/?subject={mover.pk}", f"/api/v1/people?q={mover.name}"]


def names_mover(there: World, address: str, text: str) -> bool:
    mover = get_mover(there)
    return bool(text) and (mover.name in text or str(mover.pk) in text or str(mover.pk) in address)


def read_variants(there: World, client: Client, address: str) -> Iterator[tuple[str, str]]:
    """Read an address as of the earlier day; a list also today and, if it names her, by periods and as a file."""
    earlier = add_query(address, ON)
    yield earlier, (text := read(client, earlier))
    is_of_a_record = bool(UUID.search(address.replace(str(get_mover(there).pk), "")))
    if not is_of_a_record:
        yield address, read(client, address)
    if names_mover(there, address, text) and not is_of_a_record:
        queries = (*PERIODS, f"{ON}&format=xlsx") if "format=xlsx" in text else PERIODS
        yield from ((other, read(client, other)) for other in (add_query(address, query) for query in queries))


def find_marked(texts: dict[str, str], markers: Iterable[str]) -> list[str]:
    return [f"{address}: {marker}" for address, text in texts.items() for marker in markers if marker in text]


def strip_volatile(text: str) -> str:
    return UUID.sub("", BADGE.sub("", text))


def find_changed(there: World, client: Client, texts: dict[str, str]) -> list[str]:
    """Read again what named the member, and list what differs besides the new identifiers in forms and the bell."""
    clear_caches()
    again = {address: read(client, address) for address, text in texts.items() if names_mover(there, address, text)}
    pairs = {address: (strip_volatile(text), strip_volatile(texts[address])) for address, text in again.items()}
    return [f"{address}: {describe_difference(*pair)}" for address, pair in pairs.items() if pair[0] != pair[1]]


def test_the_former_branch_reads_the_member_as_of_an_earlier_day_and_nothing_that_came_later(there):
    moved_member.move(there)
    client = seen_lately(browser_of(there.cast.secretary))
    asked = [add_query(address.format(key=get_mover(there).pk), ON) for address in CHOSEN]
    before = {address: read(client, address) for address in asked}
    assert [address for address, text in before.items() if not names_mover(there, address, text)] == []
    moved_member.record_in_new_branch(there)
    assert find_changed(there, client, before) == []
    assert [read(client, address.format(key=get_mover(there).pk)) for address in CHOSEN[-3:]] == [""] * 3


def test_no_route_tells_the_former_branch_what_the_new_one_recorded(there):
    asked = [
        *(build_address(there, route, there.cast.first) for route in list_readable_routes()),
        *list_searches(there),
    ]
    Exemption.objects.update(ends_on=EARLIER.replace(day=16))  # else the matrix's exemption would hide the hours
    # The matrix makes her the expert of the branch's own consultation, which rightly needs another once she has left.
    Expert.objects.filter(person=get_mover(there)).update(person=there.cast.member.person)
    moved_member.move(there)
    client = seen_lately(browser_of(there.cast.secretary))
    savepoint = transaction.savepoint()  # An atomic block would switch the cache off.
    moved_member.record_in_new_branch(there)
    texts = dict(pair for address in dict.fromkeys(asked) for pair in read_variants(there, client, address))
    transaction.savepoint_rollback(savepoint)
    assert find_marked(texts, [KEPT])
    leaks = find_marked(texts, NEW_MARKERS) + find_changed(there, client, texts)
    assert not leaks, "\n".join(leaks)


def test_no_route_tells_the_new_branch_what_the_former_one_keeps_to_itself(there):
    moved_member.move(there)
    moved_member.record_in_new_branch(there)
    second = there.cast.second
    routes = [
        route for route in list_readable_routes() if "uuid" not in route.pattern or OF_A_PERSON.search(route.pattern)
    ]
    keys = str(there.member(second).pk), str(get_mover(there).pk)
    asked = [*(build_address(there, route, second).replace(*keys) for route in routes), *list_searches(there)]
    client = seen_lately(browser_of(there.cast.other_secretary))
    texts = {address: read(client, address) for address in dict.fromkeys(asked)}
    earlier = [add_query(address, ON) for address, text in texts.items() if names_mover(there, address, text)]
    texts |= {address: read(client, address) for address in earlier}
    assert all(find_marked(texts, [marker]) for marker in (NEW, NEW_DUES))
    assert find_marked(texts, [KEPT]) == []
