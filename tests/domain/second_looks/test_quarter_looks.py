"""A quarter that was entered in its last days waits for a verdict of its own."""

from datetime import date

import pytest

from taizhang.domain.cases.models import QuarterLook, Verdict
from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.orgs.models import Organization
from taizhang.domain.records.models import Activity
from taizhang.domain.second_looks.actions.quarters import judge_quarter, withdraw_quarter_verdict
from taizhang.domain.second_looks.last_days import find_unchecked, find_waiting_quarters
from taizhang.kernel.periods import Period
from tests.domain.refusals import refused
from tests.domain.second_looks.helpers import store_seal
from tests.support.factories import cases
from tests.support.factories.orgs import DAY
from tests.support.scenarios.district import actor, gathering
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow
QUARTER = Period.parse("2018-Q1")


@pytest.fixture
@built_once
def late(town):
    """The town, whose first two branches entered the whole quarter on 28 March, and the joint one each month."""
    cases.enter_quarter(town.first)
    cases.enter_quarter(town.second)
    cases.enter_quarter(town.joint, ("01-20", "02-20", "03-20"))
    return town


def list_waiting() -> set[Organization]:
    return set(
        Organization.objects.filter(pk__in=[row["organization"] for row in find_waiting_quarters([QUARTER], DAY)])
    )


def list_unchecked() -> set[Organization]:
    keys = [key for key, _first_on in find_unchecked(Duty.objects.all(), [QUARTER], DAY)]
    return set(Organization.objects.filter(pk__in=keys))


def judge(town, organization: Organization, verdict: Verdict = Verdict.UPHELD) -> QuarterLook:
    by = actor(town.district_officer)
    return judge_quarter(organization_id=organization.pk, quarter=QUARTER, verdict=verdict, reason="已核对", by=by)


def test_a_quarter_waits_only_with_three_duties_that_records_met_after_their_deadline(late):
    cases.enter_quarter(late.unit_branch, issued="03-20")  # It could not have entered them much earlier.
    assert list_waiting() == list_unchecked() == {late.first, late.second}
    Fulfilment.objects.filter(duty__organization=late.second, held_on=date(2018, 3, 1)).update(source_kind="report")
    assert list_waiting() == list_unchecked() == {late.first}


def test_a_verdict_settles_only_its_own_quarter_and_only_upholding_checks_it(late):
    cases.quarter_look(late.first)  # of the second quarter
    assert list_waiting() == list_unchecked() == {late.first, late.second}
    upheld = judge(late, late.first)
    assert list_waiting() == list_unchecked() == {late.second}
    for organization in (late.first, late.joint):
        with refused("second-looks.not-waiting"):
            judge(late, organization)
    judge(late, late.second, Verdict.OVERTURNED)
    assert (list_waiting(), list_unchecked()) == (set(), {late.second})
    withdraw_quarter_verdict(look=upheld, by=actor(late.district_officer))
    assert list_waiting() == {late.first}


def test_only_a_lock_of_the_quarter_itself_ends_its_waiting(late):
    for period in ("2017-Q4", "2018-Q2"):
        store_seal(late.district, period, cases.AT)
    assert list_waiting() == {late.first, late.second}
    store_seal(late.district, "2018-Q1", cases.AT)
    assert list_waiting() == set()


def test_nobody_judges_the_quarter_of_an_organisation_for_which_they_entered_a_record(late):
    gathering(late, of=late.first, by=late.district_officer)
    gathering(late, of=late.second, by=late.other_secretary)
    Activity.objects.update(held_on=QUARTER.last)
    with refused("second-looks.own"):
        judge(late, late.first)
    assert judge(late, late.second).reviewer == late.street
