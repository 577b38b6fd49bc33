"""Effort: measured from use, capped where somebody was away, summed per organisation, month and cause; nobody named."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.forms.cost import (
    MAX_SECONDS_PER_INPUT,
    MAX_SECONDS_PER_SITTING,
    Work,
    add_effort,
    add_efforts,
    limit_worked_seconds,
    load_caps,
)
from taizhang.domain.forms.models import Cap, Effort
from taizhang.domain.orgs.kinds import Level
from tests.domain.refusals import refused
from tests.support.factories import burden, orgs
from tests.support.factories.burden import DAY

pytestmark = pytest.mark.slow


def test_the_time_that_counts_is_limited_by_the_clock_the_inputs_and_the_sitting():
    assert [limit_worked_seconds(elapsed, 1) for elapsed in (-5, 95)] == [0, 95]
    assert [limit_worked_seconds(1e9, inputs) for inputs in (0, 2)] == [
        MAX_SECONDS_PER_INPUT,
        2 * MAX_SECONDS_PER_INPUT,
    ]
    assert limit_worked_seconds(1e9, 500) == MAX_SECONDS_PER_SITTING


@pytest.mark.django_db
def test_work_of_a_month_adds_up_in_one_row_that_names_nobody():
    branch = orgs.branch()
    before = AuditEntry.objects.count()
    for day in (1, 31):
        add_effort(organization_id=branch.pk, source="records", inputs=4, seconds=90, filled=20, on=date(2018, 5, day))
    add_effort(organization_id=branch.pk, source="records", inputs=1, seconds=10, on=date(2018, 6, 1))
    rows = Effort.objects.values_list("month", "times", "inputs", "filled", "seconds").order_by("month")
    assert list(rows) == [(date(2018, 5, 1), 2, 8, 40, 180), (date(2018, 6, 1), 1, 1, 0, 10)]
    assert AuditEntry.objects.count() == before
    names = {field.name for field in Effort._meta.get_fields()}
    assert not {name for name in names if "person" in name or "name" in name or name.endswith("_at")}


@pytest.mark.django_db
def test_many_are_added_at_once_and_nothing_ever_shrinks():
    one = orgs.branch()
    other = orgs.branch()
    works = [Work(each.pk, "records", 2, 30, DAY) for each in (one, other, one)]
    add_efforts([*works, Work(one.pk, "form:x", -5, -7, DAY)])
    assert dict(Effort.objects.filter(source="records").values_list("organization_id", "seconds")) == {
        one.pk: 60,
        other.pk: 30,
    }
    assert Effort.objects.get(source="form:x").seconds == 0
    add_efforts([])


@pytest.mark.django_db
def test_half_an_hour_a_month_is_proposed_for_a_branch_until_a_document_says_another():
    assert load_caps(DAY)[Level.BRANCH].minutes == 30
    burden.cap(minutes=20)
    told = load_caps(DAY)[Level.BRANCH]
    assert (told.minutes, told.document, told.since) == (20, "二七办〔2018〕3号", DAY)
    assert load_caps(date(2018, 5, 30))[Level.BRANCH].minutes == 30
    burden.cap(minutes=25)
    assert (load_caps(DAY)[Level.BRANCH].minutes, Cap.objects.count()) == (25, 1)


@pytest.mark.django_db
def test_a_cap_without_a_document_or_back_in_time_is_refused():
    orgs.district()
    for changes, code in (
        ({"document": ""}, "burden.cap-basis"),
        ({"minutes": 0}, "burden.cap"),
        ({"minutes": 601}, "burden.cap"),
        ({"starts_on": date(2018, 5, 30)}, "burden.cap"),
        ({"starts_on": date(2030, 1, 1)}, "orgs.day"),
    ):
        with refused(code):
            burden.cap(**changes)
        assert not Cap.objects.exists()
