"""Find the month in which a district began, and the months since then whose duties were not issued."""

from datetime import date, datetime
from typing import NamedTuple

from django.db.models import Min, Q
from django.utils import timezone

from taizhang.core.cache import cached
from taizhang.core.models import AuditEntry
from taizhang.domain.duties.packs import find_validities
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period


class _Issuances(NamedTuple):
    first_month: Period | None
    periods: list[Period]


def find_first_month() -> Period | None:
    """Return the month in which duties were first issued, or the later one for which they were; None before that.

    Earlier months that an office issues to enter old records do not move it.
    """
    return _load_issuances().first_month


def list_months_in_use(on: date) -> list[Period]:
    """List the months from the first to that of a day in which a pack was in force; before the first, the current."""
    month, months = find_first_month() or Period.containing(on, Kind.MONTH), []
    while month.first <= on:
        months.append(month)
        month = month.next
    validities = [days for _pack, days in find_validities()]
    return [month for month in months if any(days.overlaps(month.span) for days in validities)]


def find_unissued_months(on: date) -> list[Period]:
    """Find the months that have begun and were not issued, since the district's first duties."""
    first_month, periods = _load_issuances()
    if first_month is None:
        return []
    return [month for month in list_months_in_use(on) if not any(period.contains(month) for period in periods)]


@cached
def _load_issuances() -> _Issuances:
    """Load what was issued from the audit trail: duties cannot tell, as none need begin in a month that was issued."""
    entries = AuditEntry.objects.filter(verb="duties.issue", subject_id=None).not_undone().order_by()
    rows = entries.values_list("subject_label").annotate(first=Min("at", filter=Q(details__created__gt=0)))
    issued: dict[Period, datetime | None] = {Period.parse(label): at for label, at in rows}
    with_duties = {period: at for period, at in issued.items() if at}
    if not with_duties:
        return _Issuances(None, list(issued))
    first_day = max(timezone.localdate(min(with_duties.values())), min(period.first for period in with_duties))
    return _Issuances(Period.containing(first_day, Kind.MONTH), list(issued))
