"""Leave that a member has asked for."""

from datetime import date

from taizhang.domain.leaves.actions import ask_for_leave
from taizhang.domain.leaves.models import Leave
from tests.support.factories import orgs


def leave() -> Leave:
    """Private leave for the activity day of June."""
    return ask_for_leave(person=orgs.person(), day=date(2018, 6, 16), reason="2")
