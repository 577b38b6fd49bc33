"""The request that a page's view receives. Views import it from `pages`, which prepares it."""

from datetime import date
from typing import TYPE_CHECKING
from uuid import UUID

from django.http import HttpRequest
from django_htmx.middleware import HtmxDetails

from taizhang.core.actor import Actor
from taizhang.core.doubts import Doubt
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Permission


class PageRequest(HttpRequest):
    """A request that passed its gate. `account` and `by` exist unless the page is public."""

    account: Account
    by: Actor  # the person, now, through the web
    today: date  # the business day
    on: date  # the day as of which the page is shown: ?on=YYYY-MM-DD, else today; a form always acts today
    period_end: date  # the last day of the period that a reading page is about, else date.max; see `tree_day`
    lang: str  # "zh-hans", "zh-hant" or "en"
    permission: Permission | None  # what the page's gate asked for
    no_store: bool  # the answer holds personal details, of which no browser may keep a copy
    looked_at: set[UUID]  # records with such details that were noted as seen
    page_view: str  # exists only on pages with views; see `join_views`
    counts_note: str  # exists only if the page shows counts that are not current; see `recent_counts`
    ignores_locks: bool  # exists only if the address asks for the entries that came after a lock
    lock_note: str  # exists only if a locked period is shown otherwise than it was locked
    doubts: list[Doubt]  # exists only if the action of a request to the API has reported some
    if TYPE_CHECKING:
        htmx: HtmxDetails
