"""The permission matrix: every route is asked inside and outside a scope, in the cells that cells.py chooses."""

import pytest

from tests.everywhere.authorization.cells import choose_cells
from tests.everywhere.authorization.matrix_requests import Browsers, apps, list_cases, list_wrong, name_first_of_lookups
from tests.everywhere.authorization.matrix_requests import built as built

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ROUTES_BY_APP = apps()
FIRST_OF_LOOKUPS = name_first_of_lookups()


@pytest.mark.parametrize("app", list_cases())
def test_a_route_opens_only_for_those_who_hold_its_right_at_that_place(app, built):
    there, mixed = built
    browsers = Browsers(there, mixed)
    wrong = []
    for route in ROUTES_BY_APP[app]:
        cells = choose_cells(route, is_first_of_lookup=route.name in FIRST_OF_LOOKUPS)
        wrong += list_wrong(there, route, cells, browsers)
    assert not wrong, "\n".join(["", *wrong])
