"""The permission matrix: every route is asked by every role, about its own organisation and about others."""

import pytest

from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.matrix_requests import (
    apps,
    list_cases,
    list_wrong,
    list_wrong_for_mixed,
    sign_in_roles,
)
from tests.everywhere.authorization.matrix_requests import built as built
from tests.support.scenarios.district import browser_of, seen_lately

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.mark.parametrize("app", list_cases())
def test_every_role_opens_only_its_own_routes_and_two_roles_open_those_of_either(app, built):
    there, mixed = built
    clients = sign_in_roles(there)
    wrong = [line for one in apps()[app] for line in list_wrong(there, one, clients)]
    clients = {name: seen_lately(browser_of(account)) for name, account in mixed.items()}
    wrong += [line for one in apps()[app] for line in list_wrong_for_mixed(there, one, ROWS[one.name], clients)]
    assert not wrong, "\n".join(["", *wrong])
