"""Count the answers of experts that stand."""

from taizhang.core.days import end_of_day
from taizhang.modules.experts.models import Diagnosis


def count(case):
    end = end_of_day(case.on)
    answered = [
        row.consultation
        for row in Diagnosis.objects.select_related("consultation")
        if row.given_at < min(end, end_of_day(case.day)) and end <= (row.taken_back_at or end)
    ]
    return {"consultations.answered": sum(bool(case.locate(row.organization_id, row.asked_on)) for row in answered)}
