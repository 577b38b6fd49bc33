"""Try an action, or look something up as a user, without the cost of a page."""

from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from zoneinfo import ZoneInfo

from taizhang.domain.access.models import Account
from taizhang.kernel.errors import Refused
from tests.support.scenarios.district import actor

ACCEPTED = "accepted"


def attempt(action: Callable[..., Any], *args: Any, **kwargs: Any) -> str:
    """Call an action, and return the code of its refusal or ACCEPTED."""
    try:
        action(*args, **kwargs)
    except Refused as refusal:
        return refusal.code
    return ACCEPTED


def local_time(text: str) -> datetime:
    """Read a moment in the time zone of the district."""
    return datetime.fromisoformat(text).replace(tzinfo=ZoneInfo("Asia/Shanghai"))


def request_of(account: Account, at: datetime) -> Any:
    """Build as much of a user's request as the lookups of a module read."""
    by = actor(account, at)
    return SimpleNamespace(account=account, by=by, today=by.on, on=by.on, permission=None, GET={})
