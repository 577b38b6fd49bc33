"""Every route has a row in the permission matrix. A sample is asked here, and all in test_whole_matrix.py."""

import pytest

from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.matrix_requests import built as built
from tests.everywhere.authorization.matrix_requests import list_wrong, routes, sign_in_roles

pytestmark = pytest.mark.django_db
# Pages and endpoints that read and that write, with and without a record in their address.
SAMPLE = ("people", "person", "organization", "records:draft", "api:people", "api:activity_withdrawal")


def test_every_route_has_its_row():
    named = {one.name for one in routes()}
    assert not named - ROWS.keys(), f"without a row in the folder apps: {sorted(named - ROWS.keys())}"
    assert not ROWS.keys() - named, f"rows of routes that do not exist: {sorted(ROWS.keys() - named)}"


def test_every_role_opens_only_its_own_routes_of_a_sample(built):
    there, _mixed = built
    clients = sign_in_roles(there)
    routes_by_name = {one.name: one for one in routes()}
    wrong = [line for name in SAMPLE for line in list_wrong(there, routes_by_name[name], clients)]
    assert not wrong, "\n".join(["", *wrong])
