"""A key reads what a session of its owner reads, and opens no endpoint whose permission it does not name."""

from collections.abc import Iterator
from functools import cache

from taizhang.domain.access.actions.keys import CreatedKey
from taizhang.domain.access.roles import Permission
from taizhang.web.api.endpoint import PERMISSIONS
from tests.everywhere.crawls.api.crawl import Exchange, rolled_back
from tests.support.scenarios.district import browser_of
from tests.web.api.programs import ROOT, key_of, problem

ABOUT_THE_KEY = ("me",)


def check_narrow_keys(exchanges: list[Exchange]) -> Iterator[str]:
    """Repeat each accepted request with a key that lacks only its permission."""
    for permission in PERMISSIONS:
        concerned = [exchange for exchange in exchanges if exchange.call.permission is permission]
        with rolled_back():  # An account may have only a few keys.
            narrow = _create_key_without(permission, concerned[0].key)
            for exchange in concerned:
                response = exchange.repeat(narrow)
                if response.status_code != 403 or problem(response) != (403, "api.scope"):
                    yield f"{exchange.call.name} answers {response.status_code} to a key without {permission.value}"


def check_sessions(exchanges: list[Exchange]) -> Iterator[str]:
    sign_in = cache(browser_of)
    for exchange in exchanges:
        if exchange.call.reads:
            browser = sign_in(exchange.key.key.account)
            response = browser.get(ROOT + exchange.build_address(), headers={"Accept-Language": "en"})
            is_same = exchange.call.name in ABOUT_THE_KEY or response.json() == exchange.response.json()
            if response.status_code != exchange.response.status_code or not is_same:
                yield f"{exchange.call.name} answers a session otherwise than a key"


def _create_key_without(permission: Permission, whole: CreatedKey) -> CreatedKey:
    return key_of(whole.key.account, *(Permission(name) for name in whole.key.permissions if name != permission.value))
