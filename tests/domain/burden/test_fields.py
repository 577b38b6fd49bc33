"""The facts that a form fills in for a branch are counted as the indicators count them."""

from datetime import date, timedelta
from uuid import uuid4

import pytest

from taizhang.domain.burden.fields import load_known_values
from taizhang.domain.duties.actions.seals import JudgedScope, seal_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packs import pack_in_force
from taizhang.kernel.periods import Period
from tests.web.district import MOMENT, actor, district, gathering

pytestmark = pytest.mark.slow
MAY = Period.parse("2018-M05")


@pytest.fixture
def town(db):
    return district()


def read(town, code: str, period: Period = MAY, on: date = MAY.last):
    return load_known_values([code], town.first.pk, period, on)[code]


def test_collecting_dues_is_no_gathering(town):
    gathering(town)
    gathering(town, next(rule.code for rule in pack_in_force(MAY.last).institutions if rule.asks == "dues"))
    assert (read(town, "gatherings"), read(town, "attendance_rate")) == (1, "100.0%")


def test_a_running_year_owes_only_what_is_due_by_the_end_of_the_month(town):
    duties = Duty.objects.filter(organization=town.first, standard__isnull=False)
    assert read(town, "duties_owed", Period.of_year(2018)) == duties.filter(due_on__lte=MAY.last).count() < len(duties)


def test_a_locked_month_is_counted_as_it_was_known_at_the_lock(town):
    gathering(town)
    by = actor(town.street_officer, MOMENT + timedelta(days=20))
    seal_duties(office=town.street, period=MAY, label="5月", source_id=uuid4(), judged=JudgedScope(), by=by)
    gathering(town, "L04", at=by.at + timedelta(days=1))
    assert read(town, "gatherings", on=date(2018, 6, 30)) == 1
