"""The routes, gates and roles agree with the permission matrix. test_whole_matrix.py asks all routes."""

import pytest

from taizhang.domain.access import rights
from taizhang.domain.access.roles import Permission, Role
from tests.everywhere.authorization.cells import list_all_cells
from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.matrix_requests import Browsers, list_wrong, routes
from tests.everywhere.authorization.matrix_requests import built as built
from tests.everywhere.authorization.rights import MAY

# Pages and endpoints that read and that write, with and without a record in their address.
SAMPLE = ("people", "person", "organization", "records:draft", "api:people", "api:activity_withdrawal")
LETTERS = {
    Role.SECRETARY: "S",
    Role.RECORDER: "R",
    Role.OFFICE: "O",
    Role.DISTRICT_OFFICE: "D",
    Role.LEADER: "L",
    Role.SYSTEM_ADMIN: "Y",
    Role.SECURITY_ADMIN: "C",
    Role.AUDIT_ADMIN: "A",
}
# These also open for the inspector of a visit or the secretary of a committee, who need not hold the row's right.
WIDER_GATES = {
    "inspections:sheet": "visits.view",
    "inspections:conclusion": "visits.view",
    "inspections:reopening": "visits.view",
    "reviewing:writing": "scores.view",
    "reviewing:taking_back": "scores.view",
}


def test_every_route_has_its_row():
    named = {one.name for one in routes()}
    assert not named - ROWS.keys(), f"without a row in the folder apps: {sorted(named - ROWS.keys())}"
    assert not ROWS.keys() - named, f"rows of routes that do not exist: {sorted(ROWS.keys() - named)}"


def test_every_permission_is_held_by_exactly_the_roles_of_the_table():
    held = {
        permission.value: {LETTERS[role] for role in Role if permission in rights.ROLES[role].permissions}
        for permission in Permission
    }
    assert held == {permission: set(letters) for permission, letters in MAY.items()}


def test_every_gate_asks_for_the_right_of_its_row_or_leaves_the_decision_to_the_view():
    asked = {one.name: "public" if one.gate.public else one.gate.permission for one in routes()}
    differing = {
        name: gate
        for name, gate in asked.items()
        if gate is not None and ROWS[name].right.permission not in (gate, "nobody")
    }
    assert differing == WIDER_GATES


@pytest.mark.django_db
def test_every_role_opens_only_its_own_routes_of_a_sample(built):
    there, mixed = built
    browsers = Browsers(there, mixed)
    sample = [one for one in routes() if one.name in SAMPLE]
    wrong = [line for one in sample for line in list_wrong(there, one, list_all_cells(one), browsers)]
    assert len(sample) == len(SAMPLE)
    assert not wrong, "\n".join(["", *wrong])
