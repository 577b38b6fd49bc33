"""End the sessions and keys of people who have left the district."""

from collections.abc import Collection
from uuid import UUID

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.domain.access.actions.keys import revoke_all_keys
from taizhang.domain.access.models import Account, has_left
from taizhang.domain.access.sessions import end_sessions


@action
def sign_out_departed(*, people: Collection[UUID], by: Actor) -> list[Account]:
    """End the sessions and keys of those of some people who have left; they may still sign in to see their own data."""
    accounts = list(Account.objects.filter(has_left(by.on), person__in=people))
    for account in accounts:
        end_sessions(account)
        revoke_all_keys(account, by)
    return accounts
