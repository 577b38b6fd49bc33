"""A key with all permissions opens what a session of its owner opens, whatever the owner's post.

tests/everywhere/crawls/api/scopes.py checks that a key without a permission opens none of its endpoints.
"""

import re
from collections.abc import Iterator
from uuid import uuid4

import pytest

from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.web.api.endpoint import Endpoint
from taizhang.web.api.routes import ENDPOINTS
from tests.support.scenarios.district import browser_of, gathering
from tests.web.api.programs import ROOT, TODAY

pytestmark = pytest.mark.slow
PARTS = (
    *("secretary", "recorder", "street_officer", "district_officer", "leader"),
    *("system_admin", "security_admin", "audit_admin"),
)
VALUES = {
    "uuid:key": str(uuid4()),
    **dict.fromkeys(("uuid:picture", "uuid:item", "uuid:exemption", "uuid:into"), str(uuid4())),
    "kind": "monthly-report",
    "code": "HJ1",
    "slug:code": "erqi-2018",
    "slug:log": "progress",
    "int:version": "1",
    "slug:institution": "L05",
}


def address(call: Endpoint) -> str:
    """The address of a call, about something that may not be there."""
    return re.sub(r"\{([^}]+)\}", lambda found: VALUES[found[1]], call.path)


def choose_calls(account: Account) -> Iterator[Endpoint]:
    """Choose one reading call of each permission, and all whose view may find rows for the account."""
    held = {None, *policy.permissions(account, TODAY)}
    tried = set()
    for call in ENDPOINTS:
        may_find_rows = call.permission in held and "{uuid:" not in call.path
        if call.reads and (may_find_rows or call.permission not in tried):
            tried.add(call.permission)
            yield call


@pytest.mark.parametrize("part", PARTS)
def test_a_whole_key_opens_exactly_what_its_person_opens(cast, program, part):
    gathering(cast, of=cast.second, by=cast.other_secretary)  # The first branch must not see it.
    whole = program(part)
    account = cast.reloaded(part)
    browser = browser_of(account)
    differing = {}
    for call in choose_calls(account):
        through_key = whole.get(address(call))
        through_session = browser.get(ROOT + address(call), headers={"Accept-Language": "en"})
        is_comparable = through_key.status_code == 200 and call.name != "me"  # which also describes the key
        if through_key.status_code != through_session.status_code or (
            is_comparable and through_key.content != through_session.content
        ):
            differing[call.name] = (through_key.status_code, through_session.status_code)
    assert differing == {}
