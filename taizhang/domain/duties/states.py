"""The states of a duty on a day. The indicators count by these filters, and the ledger lists by them."""

from collections.abc import Mapping
from datetime import date
from functools import lru_cache

from django.db.models import Q

from taizhang.domain.duties.explanations import accounted_for, handed_in, past_last_day
from taizhang.domain.duties.models import met, waived
from taizhang.domain.duties.timeliness import build_timeliness_filters


@lru_cache(maxsize=8)  # Building the subqueries takes longer than running them.
def build_state_filters(on: date) -> Mapping[str, Q]:
    """Build the filter of each state. A duty is waived or owed; an owed one is met, waiting or unrecorded."""
    owed = ~waived(on)
    unmet = ~met(on) & owed
    return {
        "waived": waived(on),
        "owed": owed,
        "met": met(on) & owed,
        **{code: condition & owed for code, condition in build_timeliness_filters(on).items()},
        "unmet": unmet,
        "waiting": unmet & handed_in(on),
        "recorded": (met(on) | handed_in(on)) & owed,
        "unrecorded": unmet & ~handed_in(on),
        "overdue": past_last_day(on) & unmet & ~accounted_for(on),
    }
