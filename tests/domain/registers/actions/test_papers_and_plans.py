"""A certificate, a Word form or a plan takes the place only of the one that is about the same thing."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from taizhang.domain.procedures.admission.actions.plans import set_admission_plan
from taizhang.domain.registers.actions.entries.certificates import count_hours, issue_certificate
from taizhang.domain.registers.actions.entries.entries import remove_entry
from taizhang.domain.registers.models import AdmissionPlan, Certificate
from tests.domain.registers.actions.helpers import build_works
from tests.domain.registers.helpers import activity, station
from tests.support.factories.orgs import DAY, SEED, district
from tests.support.factories.registers import word_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
STATIONS = "volunteer-stations"


def test_hours_count_up_to_a_day_and_a_certificate_is_reused_only_if_it_says_the_same():
    volunteer = build_works().reader
    here, closed = station(volunteer), station(volunteer, "政通路志愿者服务站")
    activity(here, [volunteer], "9:00", "11:00", date(2018, 4, 1))
    activity(here, [volunteer], "9:00", "10:00")
    activity(closed, [volunteer], "14:00", "18:00")
    remove_entry(entry=closed, because="重复", by=SEED)
    yesterday = DAY - timedelta(days=1)
    assert [count_hours(volunteer.pk, day)[STATIONS].hours for day in (yesterday, DAY)] == [2, 3]

    issued = issue_certificate(person=volunteer, register=here.register, by=SEED)
    for difference in ({"register_code": "repairs"}, {"until": yesterday}, {"hours": Decimal(4)}, {"activities": 3}):
        Certificate.objects.filter(pk=issued.pk).update(**difference)
        earlier, issued = issued, issue_certificate(person=volunteer, register=here.register, by=SEED)
        assert issued != earlier, difference


def test_the_same_word_form_is_published_once_for_each_register_and_office():
    office = build_works().street
    first = word_form("repairs", office)

    assert word_form("repairs", office) == first
    assert word_form("gardens", office) != first
    assert word_form("repairs", district()).organization == district()


def test_an_office_sets_and_deletes_only_its_own_plan_of_this_year():
    works = build_works()
    own = {"register_code": "repairs", "organization": works.street, "year": 2018}
    differences = ({"register_code": "gardens"}, {"organization": district()}, {"year": 2017})
    others = {AdmissionPlan.objects.create(**(own | difference), number=12) for difference in differences}

    set_admission_plan(register=works.repairs, office=works.street, number=12, by=SEED)
    assert AdmissionPlan.objects.get(**own).number == 12

    set_admission_plan(register=works.repairs, office=works.street, number=None, by=SEED)
    assert set(AdmissionPlan.objects.all()) == others
