"""Describe the reader of a page to prepared statements, the cache and the indicators."""

from dataclasses import dataclass
from datetime import date
from types import SimpleNamespace
from typing import Any
from uuid import UUID

from django.http import HttpRequest

from taizhang.core.cache import Sources, find_cached
from taizhang.core.statements.arguments import NotPreparable, Parameters, Restorable, find_shape
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission, Reach
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.web.ui.page_request import PageRequest
from taizhang.web.ui.pages import identify_reader


@dataclass(frozen=True, slots=True)
class Reader(Restorable):
    """All that the functions of a statement can know of a request; readers with the same roles share one."""

    account_id: UUID
    person_id: UUID
    grants: tuple[policy.Held, ...]
    today: date
    permission: Permission | None

    def restore(self) -> object:
        """Build a request without address, session or clock, so that a function which needs one fails at once."""
        account = Account(pk=self.account_id, person_id=self.person_id)
        account.held[self.today] = self.grants
        days = {"today": self.today, "on": self.today, "period_end": date.max}
        return SimpleNamespace(account=account, permission=self.permission, **days)


def find_viewer(request: PageRequest) -> Viewer:
    """Return the user of a request as the viewer of indicators; after `find_shown_day`, of the view that it chose."""
    return Viewer(request.account, request.today, request.on, ignores_locks=getattr(request, "ignores_locks", False))


def register_readers() -> None:
    """Make requests known as arguments of statements."""
    find_shape.register(HttpRequest, _find_reader)


def find_own_subtree(account: Account, today: date) -> Sources:
    """Return the source of a cached count of what a reader sees: the subtree of their one post, else all facts."""
    paths = {grant.part.path for grant in policy.held(account, today)}
    return tuple(paths) if len(paths) == 1 else ()


def is_branch_reader(request: PageRequest, organization_id: UUID, kind: str) -> bool:
    """Check whether the user reads a page of an organisation as one who does its work, and does not supervise it.

    The home page gives such a user the only verdict, so other pages leave out rates, provisional grades and the dates
    of the rules. A committee's secretary whose post reaches no further is treated like that of a branch.
    """
    grants = policy.held(request.account, request.today)
    own = [grant.part for grant in grants if grant.organization_id == organization_id]
    if not own:
        return False
    reaching = [grant.part.path for grant in grants if grant.part.reach is not Reach.OWN]
    if kind in BRANCHES:
        reaching = [path for path in reaching if path != own[0].path]
    return not any(own[0].path.startswith(path) for path in reaching)


def find_cached_for_user(request: PageRequest, key: tuple[object, ...], sources: Sources) -> Any:
    """Return what `cached_for_user` has stored under a key if it is still valid, else None; it never counts."""
    return find_cached((key, identify_reader(request)), sources)


def _find_reader(request: PageRequest, parameters: Parameters) -> Reader:
    """Find the shape of a request. Those of other days, and those with an API key, are too rare to be prepared."""
    account = request.account
    today = request.today
    if account.key or request.on != today or getattr(request, "period_end", date.max) < today:
        raise NotPreparable(request)
    grants = tuple(_find_grant(grant, parameters) for grant in policy.held(account, today))
    account_id, person_id = find_shape((account.pk, account.person_id), parameters)
    return Reader(account_id, person_id, grants, today, request.permission)


def _find_grant(grant: policy.Held, parameters: Parameters) -> policy.Held:
    organization_id, path = find_shape((grant.organization_id, grant.part.path), parameters)
    return policy.Held(grant.role, organization_id, "", policy.Reachable(path, grant.part.reach))
