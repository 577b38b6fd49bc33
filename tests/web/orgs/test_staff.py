"""A large office shows the first of its staff and leads to everybody."""

import pytest

from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.web.orgs.views.overview import MOST_STAFF
from tests.support.factories.orgs import FOUNDED, SEED, person

pytestmark = pytest.mark.slow


def test_a_large_office_shows_the_first_of_its_staff_and_leads_to_everybody(signed_in, cast):
    district = cast.district
    people = [person(cast.first) for _number in range(MOST_STAFF + 3)]
    for one in people:
        appoint_person(person=one, organization=district, kind=PostKind.OFFICE_STAFF, starts_on=FOUNDED, by=SEED)
    client = signed_in("district_officer")
    address = f"/organizations/{district.code}/profile/"
    some = client.get(address).content.decode()
    everybody = client.get(f"{address}?everybody=1").content.decode()
    assert sum(f"/people/{one.pk}/" in some for one in people) <= MOST_STAFF
    assert 'href="?everybody=1"' in some
    assert all(f"/people/{one.pk}/" in everybody for one in people)
    assert 'href="?everybody=1"' not in everybody
