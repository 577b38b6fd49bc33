"""Count the key items that have become duties."""

from taizhang.core.days import end_of_day
from taizhang.domain.duties.models import Duty, Fulfilment, Waiver
from taizhang.domain.reports.models import KeyItem
from taizhang.kernel.periods import Period


def count(case):
    end = end_of_day(case.on)
    months = {item.pk: Period.parse(item.report.period) for item in KeyItem.objects.select_related("report")}
    listed = {key for key, month in months.items() if month.first <= case.days.last and case.days.first <= month.last}
    issued = {
        duty.pk
        for duty in Duty.objects.filter(source_id__in=listed)
        if duty.issued_at < end and case.locate(duty.organization_id, min(duty.due_on, case.day))
    }
    issued -= {row.about_id for row in Waiver.objects.all() if row.at < end <= (row.undone_at or end)}
    fulfilments = [row for row in Fulfilment.objects.all() if row.learnt_at < end <= (row.undone_at or end)]
    met = {row.about_id for row in fulfilments if row.held_on <= case.on}
    unmet = Duty.objects.filter(pk__in=issued - met)
    overdue = sum(duty.due_on < case.on and not duty.explanations.exists() for duty in unmet)
    counts = {"issued": len(issued), "met": len(issued & met), "open": len(unmet), "overdue": overdue}
    return {f"key_items.{name}": count for name, count in counts.items()}
