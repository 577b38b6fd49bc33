"""Find the periods that an office can report on, and the reports that it promised and has not signed."""

from __future__ import annotations

from collections.abc import Collection, Container, Iterable, Sequence
from datetime import date

from django.db.models import QuerySet

from taizhang.core.cache import cached
from taizhang.domain.assessments.models import Assessment
from taizhang.domain.indicators.subjects.programme import find_records_start
from taizhang.domain.orgs.kinds import Kind as Organization
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reports.documents import DocumentKind
from taizhang.domain.reports.models import KeyItem, Report, ReportQuerySet
from taizhang.domain.reports.states import ReportMove
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.kernel.trees import ROOT

WEEKLY_KINDS = ("weekly-bulletin",)
MONTHLY_KINDS = ("key-items", "monthly-report", "regular-meeting")
QUARTERLY_KINDS = ("observation-tour", "quarterly-review")
POLICY_KIND = "policy"
MOST_PERIODS = 60  # that are offered for a kind: more than the weeks of a year


def list_periods(kind: DocumentKind, offices: Collection[str], on: date) -> list[Period]:
    """List the periods for which some offices, named by their codes, can write a kind of report; the latest first."""
    if kind.results:
        published = Assessment.objects.filter(organization__code__in=offices, published_at__isnull=False)
        assessed = {Period.parse(code) for code in published.values_list("period", flat=True)}
        return sorted((period for period in assessed if period.kind is kind.period), reverse=True)
    period, begun = kind.due(on), min(find_records_start(), on)
    periods: list[Period] = []
    while period.last >= begun and len(periods) < MOST_PERIODS:
        periods.append(period)
        period = period.previous
    if kind.opens_on(kind.due(on).next) <= on:  # The period that is due stays the one that is proposed
        periods.insert(1, kind.due(on).next)
    return periods


def count_weeks_without_bulletin(on: date, path: str = ROOT) -> int:
    """Finished weeks of the year without a signed bulletin."""
    return _count_missing(
        Period.containing(date(on.year, 1, 4), Kind.WEEK), WEEKLY_KINDS, on, path
    )  # ISO 8601: it holds 4 January


def count_incomplete_months(on: date, path: str = ROOT) -> int:
    """Finished months without list of key items, monthly report or regular meeting."""
    return _count_missing(Period.containing(date(on.year, 1, 1), Kind.MONTH), MONTHLY_KINDS, on, path)


def count_incomplete_quarters(on: date, path: str = ROOT) -> int:
    """Finished quarters without observation tour or review."""
    return _count_missing(Period.containing(date(on.year, 1, 1), Kind.QUARTER), QUARTERLY_KINDS, on, path)


def find_issued_items(on: date, path: str = ROOT) -> QuerySet[KeyItem]:
    """Key items of this year's issued lists."""
    lists = _reports_after_move(ReportMove.ISSUE, on, path).filter(kind="key-items", period__startswith=str(on.year))
    return KeyItem.objects.filter(report__in=lists)


def count_key_items(on: date, path: str = ROOT) -> int:
    """Count these key items."""
    return find_issued_items(on, path).count()


def find_issued_policies(on: date, path: str = ROOT) -> ReportQuerySet:
    """Find this year's policy documents that an office issued and has not recalled."""
    return _reports_after_move(ReportMove.ISSUE, on, path).filter(kind=POLICY_KIND, period__startswith=str(on.year))


def count_policies(on: date, path: str = ROOT) -> int:
    """Count policies."""
    return find_issued_policies(on, path).count()


def find_signed_reports(kinds: Sequence[str], on: date, path: str = ROOT) -> ReportQuerySet:
    """Find an office's signed documents of some kinds in the year."""
    return _reports_after_move(ReportMove.SIGN, on, path).filter(kind__in=kinds, period__startswith=str(on.year))


def _count_missing(first: Period, kinds: Sequence[str], on: date, path: str) -> int:
    """Count the finished periods, from the first on, without one of some kinds of document."""
    reported = _reported_periods(on, path)
    return sum(any((str(period), kind) not in reported for kind in kinds) for period in _finished_periods(first, on))


@cached
def _reported_periods(on: date, path: str) -> Container[tuple[str, str]]:
    """Return the periods of the year that an office has signed for, each with its kind."""
    rows = _reports_after_move(ReportMove.SIGN, on, path).filter(period__startswith=str(on.year))
    return set(rows.values_list("period", "kind"))


def _finished_periods(period: Period, on: date) -> Iterable[Period]:
    while period.last < on:
        yield period
        period = period.next


def _reports_after_move(move: ReportMove, on: date, path: str) -> ReportQuerySet:
    """Find what an office had signed or issued by the end of a day and not recalled; the root means the district."""
    places = Placement.objects.on(on)
    office = places.filter(kind=Organization.DISTRICT) if path == ROOT else places.filter(path=path)
    return Report.objects.moved(move, on).filter(organization__in=office.values("organization"))
