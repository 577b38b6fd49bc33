"""Render the most used pages once in a new web worker, so that their SQL statements are prepared for visitors.

The pages are read as one user of each common kind, and discarded. No session is opened, and nothing is written.
"""

import logging
from collections.abc import Callable, Iterator
from datetime import date
from time import monotonic
from uuid import UUID

from django.conf import settings
from django.db import connection
from django.test import RequestFactory
from django.urls import resolve
from django.utils import translation
from django_htmx.middleware import HtmxDetails

from taizhang.domain.access.models import Grant
from taizhang.domain.access.policy import find_account
from taizhang.domain.access.roles import Role
from taizhang.kernel import trees
from taizhang.web.ui import clock

PAGES = {
    Role.SECRETARY: (
        "/",
        "/records/new/",
        "/ledger/",
        "/ledger/?view=duties",
        "/ledger/?view=records",
        "/people/",
        "/points/",
        "/calendar/",
    ),
    Role.OFFICE: ("/", "/inbox/", "/ledger/", "/ledger/?view=records", "/wall/"),
}
FEWEST_USERS = 10  # Pages are rendered only for a role and depth in the tree that has at least this many users.
LONGEST = 10  # The most seconds for which this warm-up competes with the worker's first visitors.

log = logging.getLogger(__name__)


def rehearse(is_wanted: Callable[[], bool]) -> None:
    """Warm up a new web worker by rendering the most used pages, for as long as `is_wanted()` is true.

    A failure is only logged, and does not stop the worker.
    """
    end = monotonic() + LONGEST
    try:
        for account_id, address in _list_visits(clock.today()):
            if monotonic() > end or not is_wanted():
                break
            if target := _render(account_id, address):
                _render(account_id, target)
    except Exception as failure:
        log.warning("A web worker could not prepare the daily pages: %s", type(failure).__name__)
    finally:
        connection.close()


def _list_visits(today: date) -> Iterator[tuple[UUID, str]]:
    grants = Grant.objects.on(today).placed(today).filter(role__in=PAGES, person__account__is_active=True)
    users = grants.filter(org_path__isnull=False).values_list("role", "org_path", "person__account")
    alike: dict[tuple[Role, int], list[UUID]] = {}
    for role, path, account_id in users:
        alike.setdefault((Role(role), trees.depth(path)), []).append(account_id)
    for (role, _depth), accounts in sorted(alike.items(), key=lambda group: -len(group[1])):
        if len(accounts) >= FEWEST_USERS:
            yield from ((accounts[-1], address) for address in PAGES[role])


def _render(account_id: UUID, address: str) -> str:
    """Call the view of the URL `address` as the account `account_id`, and return its redirect target, or ""."""
    request = RequestFactory(SERVER_NAME="localhost").get(address)
    vars(request).update(user=find_account(account_id, clock.today()), session={}, htmx=HtmxDetails(request))
    request.resolver_match = resolve(request.path)
    with translation.override(settings.LANGUAGE_CODE):
        return str(request.resolver_match.func(request).get("Location", ""))
