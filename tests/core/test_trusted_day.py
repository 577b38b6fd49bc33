"""Which dates are plausible, and what moves the trusted day."""

from datetime import date, datetime, time, timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from taizhang.core.actor import Actor, system_actor
from taizhang.core.models import AuditEntry, TrustedDay
from taizhang.core.trusted_day import ClockJump, confirm_day, find_clock_jump, update_trusted_day
from taizhang.kernel.errors import Refused
from tests.support.factories import audit

DAY = date(2027, 2, 1)


def after(days: int) -> date:
    return DAY + timedelta(days=days)


def acting(days: int) -> Actor:
    return system_actor(timezone.make_aware(datetime.combine(after(days), time(0, 10))))


@pytest.mark.parametrize(
    ("readings", "trusted"),
    [
        pytest.param([21], 21, id="three weeks switched off"),
        pytest.param([22], 0, id="a day longer"),
        pytest.param([-21], -21, id="set back by three weeks"),
        pytest.param([-22], 0, id="set back a day further"),
        pytest.param([28, 35, 42, 49, 56], 0, id="a month ahead and running on"),
        pytest.param([-31, -24, -17, -10, -3, 4], 0, id="a month behind and running on"),
        pytest.param([1095, 1], 1, id="corrected on the next day"),
        pytest.param([1095, 1115, 1135, 40], 40, id="corrected after six weeks"),
        pytest.param([1095, 1115, 1135, 70], 0, id="corrected after six weeks with the wrong month"),
    ],
)
def test_the_trusted_day_follows_plausible_steps_only(readings, trusted):
    state = TrustedDay(day=DAY)
    for days in readings:
        state.observe(after(days))
    assert state.day == after(trusted)
    assert state.accepts(after(readings[-1])) is (trusted == readings[-1])


def test_an_empty_installation_accepts_any_day_and_remembers_none(db):
    assert update_trusted_day(after(1095)) is None
    assert not TrustedDay.objects.exists()


def test_actions_under_a_wrong_clock_do_not_make_it_trusted_even_before_the_first_job(db):
    for days in (0, 20, 40, 1095, 1096):
        audit.act("access.sign-in", by=acting(days))
    assert update_trusted_day(after(1096)) == ClockJump(after(40), after(1096))
    assert update_trusted_day(after(1096)) == ClockJump(after(40), after(1096))
    assert update_trusted_day(after(41)) is None


def test_an_upgrade_trusts_the_day_of_the_last_entry_whatever_the_clock_shows(db):
    for days in (-300, 0):
        audit.act(by=acting(days))
    import_module("taizhang.core.migrations.0004_trusted_day").trust_day_of_last_entry(apps, None)
    assert find_clock_jump(after(1095)) == ClockJump(DAY, after(1095))


def test_a_day_is_confirmed_only_if_it_is_the_clocks_and_the_audit_trail_says_so(db):
    audit.trusted_day(DAY)
    with pytest.raises(Refused, match=r"February 2, 2027.*March 3, 2027"):
        confirm_day(day=after(1), by=acting(30))
    assert update_trusted_day(after(30))
    confirm_day(day=after(30), by=acting(30))
    assert update_trusted_day(after(30)) is None
    assert AuditEntry.objects.get(verb="clock.confirm").details == {"day": "2027-03-03", "trusted": "2027-02-01"}
