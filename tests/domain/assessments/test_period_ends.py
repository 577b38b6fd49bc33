"""The database knows the last day of every kind of period that is assessed."""

from datetime import date

import pytest

from taizhang.domain.assessments.models import Mark
from taizhang.domain.assessments.period_ends import PeriodEnd
from tests.support.factories import assessments


@pytest.mark.django_db
def test_the_last_day_follows_from_the_code_of_the_period():
    days = {
        "2017": date(2017, 12, 31),
        "2018-H1": date(2018, 6, 30),
        "2018-Q3": date(2018, 9, 30),
        "2020-M02": date(2020, 2, 29),
        "2018-M12": date(2018, 12, 31),
    }
    organization = assessments.mark().organization
    for code in days:
        assessments.mark(organization, period=code)
    assert dict(Mark.objects.filter(period__in=days).values_list("period", PeriodEnd("period"))) == days
