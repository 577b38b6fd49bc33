"""Volunteers: hours count once for the same time, and a certificate that anyone can check says how many there were."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from taizhang.domain.registers.actions.certificates import count_hours, find_certificate, issue_certificate
from taizhang.domain.registers.actions.entries import remove_entry, restore_entry
from taizhang.domain.registers.actions.logs import LogInput, correct_log_row, remove_log_row
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import LogRow
from taizhang.kernel.errors import Refused
from tests.domain.registers.helpers import activity, station
from tests.support.factories.orgs import DAY, SEED, branch, person
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_hours_are_calculated_and_the_same_time_counts_once():
    volunteer = person(branch())
    here = station(volunteer)
    there = station(volunteer, "政通路志愿者服务站")
    assert activity(here, [volunteer]).values["hours"] == "25"
    with pytest.raises(Refused, match=r"from 09:00 to 11:30\. The same time counts once"):
        activity(there, [volunteer], "11:00", "12:00")
    activity(there, [volunteer], "11:30", "12:00")
    assert count_hours(volunteer.pk, DAY)["volunteer-stations"].hours == 3
    assert measure_register("volunteer-stations", DAY).values["hours"] == 30
    with pytest.raises(Refused, match="begins and ends at 14:00"):
        activity(here, [], "14:00", "14:00")
    assert activity(here, [volunteer, volunteer], "15:00", "16:00").values["members"] == [str(volunteer.pk)]
    assert LogRow.objects.count() == 3


def test_what_is_taken_out_frees_the_time_and_what_comes_back_takes_it_again():
    volunteer = person(branch())
    here = station(volunteer)
    there = station(volunteer, "政通路志愿者服务站")
    remove_log_row(row=activity(here, [volunteer]), because="填错了", by=SEED)
    row = activity(here, [volunteer])
    remove_entry(entry=here, because="重复", by=SEED)
    assert count_hours(volunteer.pk, DAY) == {}
    elsewhere = activity(there, [volunteer])
    with pytest.raises(Refused, match="The same time counts once"):
        restore_entry(entry=here, by=SEED)
    remove_log_row(row=elsewhere, because="填错了", by=SEED)
    restore_entry(entry=here, by=SEED)
    assert volunteer.participations.get().row == row


def test_a_certificate_says_what_was_recorded_and_its_code_finds_it():
    volunteer = person(branch())
    other = person(branch())
    here = station(volunteer)
    activity(here, [volunteer])
    activity(here, [volunteer], on=date(2018, 4, 1))
    found = register("volunteer-stations")
    issued = issue_certificate(person=volunteer, register=found, by=SEED)
    assert (issued.hours, issued.activities, issued.until) == (Decimal(5), 2, DAY)
    assert issue_certificate(person=volunteer, register=found, by=SEED) == issued
    assert find_certificate(f" {issued.code[:4].lower()}-{issued.code[4:]} ") == issued
    with pytest.raises(Refused, match="no certificate"):
        find_certificate("ABCD-EFGH-2345")
    with pytest.raises(Refused, match="No hours"):
        issue_certificate(person=other, register=found, by=SEED)


def test_a_night_ends_on_the_next_day_and_overlaps_with_both_days():
    volunteer = person(branch())
    eve = DAY - timedelta(days=1)
    here = station(volunteer)
    assert activity(here, [volunteer], "22:00", "02:00", eve).values["hours"] == "40"
    with pytest.raises(Refused, match="The same time counts once"):
        activity(here, [volunteer], "01:00", "03:00")
    activity(here, [volunteer], "02:00", "03:00")
    activity(here, [volunteer], "00:30", "01:00", eve)
    with pytest.raises(Refused, match="The same time counts once"):
        activity(here, [volunteer], "23:00", "00:45", eve - timedelta(days=1))
    activity(here, [volunteer], "23:00", "24:00", eve - timedelta(days=1))
    assert count_hours(volunteer.pk, DAY)["volunteer-stations"].hours == Decimal("6.5")


def test_hours_follow_a_correction_which_does_not_collide_with_its_own_row():
    volunteer = person(branch())
    here = station(volunteer)
    given = LogInput(DAY, {"ends": "10:00", "volunteers": 5})
    correct_log_row(row=activity(here, [volunteer]), given=given, because="多填了", by=SEED)
    assert count_hours(volunteer.pk, DAY)["volunteer-stations"].hours == 1
    assert measure_register("volunteer-stations", DAY).values["hours"] == 5
