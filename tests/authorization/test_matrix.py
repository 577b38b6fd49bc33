"""Every role is refused what is not its own, wherever it lies in the tree; a route without a row fails."""

import pytest

from tests.authorization.matrix import ROWS
from tests.authorization.matrix_requests import (
    apps,
    divide_cells,
    list_cases,
    list_wrong,
    routes,
    sign_in_roles,
)
from tests.authorization.matrix_requests import built as built

pytestmark = pytest.mark.django_db


def test_every_route_has_its_row():
    named = {one.name for one in routes()}
    assert not named - ROWS.keys(), f"without a row in tests/authorization/apps: {sorted(named - ROWS.keys())}"
    assert not ROWS.keys() - named, f"rows of routes that do not exist: {sorted(ROWS.keys() - named)}"


@pytest.mark.parametrize("app", list_cases())
def test_every_role_is_refused_the_routes_that_are_not_its_own(app, built):
    """One permitted request to each route shows that the refusals are not those of a route that refuses everybody."""
    there, _mixed = built
    clients = sign_in_roles(there)
    wrong = [line for one in apps()[app] for line in list_wrong(there, one, divide_cells(one)[0], clients)]
    assert not wrong, "\n".join(["", *wrong])
