"""Read the findings about false records, for pages, scores and documents."""

from datetime import date

from django.db.models import Count, F, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce

from taizhang.core.days import end_of_day
from taizhang.domain.inspections.models import Finding, FindingQuerySet, Shortfall
from taizhang.domain.records.false_records import FalseRecord
from taizhang.kernel.periods import Period, Span


def find_false_record_findings(path: str, period: Period | Span, on: date) -> FindingQuerySet:
    """Find those below a path that were seen in a period or name one of its records, as known at the end of a day.

    Closed ones are included, and so are those of merged branches. `record_count` is the number of all the records that
    each names, which may be zero.
    """
    end = end_of_day(on)
    named = FalseRecord.objects.standing(on).order_by().values("finding_id")
    count = named.filter(finding_id=OuterRef("pk")).annotate(count=Count("pk")).values("count")
    concerns_period = Q(seen_on__range=(period.first, period.last)) | Q(pk__in=named.in_period(period))
    findings = Finding.objects.filter(concerns_period, shortfall=Shortfall.NOT_TRUE, raised_at__lt=end)
    findings = findings.exclude(withdrawn_at__lt=end).annotate(record_count=Coalesce(Subquery(count), 0))
    return findings.placed(F("seen_on")).under(path)
