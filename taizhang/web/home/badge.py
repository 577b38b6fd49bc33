"""Give every page the length of the reader's to-do list, without reading that list.

Reading the list takes longer than most pages do, so a page shows the count only while the cache still holds it.
Otherwise the browser fetches the badge after the page has loaded.
"""

from datetime import date, datetime
from uuid import UUID

from taizhang.core.cache import cached_as, find_cached
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.notices.queries import find_notices_to_act_on
from taizhang.domain.records.models import Draft
from taizhang.web.ui import clock


def find_badge_count(account: Account) -> int | None:
    """Return the length of a user's list today, or None if the list must be read again; one small query at most."""
    now = clock.now()
    if not policy.held(account, now.date()):
        return find_notices_to_act_on(account.person_id, now).count()
    count: int | None = find_cached(_build_key(account, now.date()), lambda: read_version(account.person_id, now))
    return count


def remember_count(account: Account, today: date, version: str, count: int) -> None:
    """Cache the length of a list that was just read, until the next action or another version."""
    cached_as(_build_key(account, today), lambda: count, version=version)


def read_version(person_id: UUID, now: datetime) -> str:
    """Name the rows of a list that come and go without an action: messages and drafts."""
    messages = find_notices_to_act_on(person_id, now).order_by().values_list("pk", flat=True)
    drafts = Draft.objects.filter(person=person_id).order_by().values_list("pk", flat=True)
    return repr(sorted(messages.union(drafts, all=True)))


def _build_key(account: Account, today: date) -> tuple[object, ...]:
    return "to-do count", account.pk, policy.held(account, today), today
