"""Which claims count for a duty, take its place, or make a record late."""

from dataclasses import replace
from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.models.judgement import JudgementKind
from taizhang.domain.records.actions.completion import is_completable
from taizhang.domain.records.actions.earlier_entries import count_earlier_entries
from taizhang.domain.records.actions.issuing import issue_period
from taizhang.domain.records.actions.records import revise_record, submit_record
from taizhang.domain.records.duties.claims import load_approved_claims
from taizhang.domain.records.duties.lateness import load_late_shares, load_shares_of_duty
from taizhang.domain.records.entries.context import ClaimableDuties
from taizhang.domain.records.entries.entry import RecordEntry
from taizhang.domain.records.reviews.returns import find_correction_day
from taizhang.kernel.periods import Period
from taizhang.kernel.workflow import State
from tests.domain.records.helpers import (
    HELD_ON,
    evening,
    find_duty,
    publish_yearly_scheme,
    store_false_record,
    store_judgement,
    store_record,
    store_seal,
)
from tests.domain.refusals import refused
from tests.support.factories import duties, records

pytestmark = pytest.mark.slow
MAY_20 = date(2018, 5, 20)
MARCH_16 = date(2018, 3, 16)
AUGUST = evening(date(2018, 8, 20))


def claim(duty, title, state=State.APPROVED, **marks):
    """Store a record that claims a duty."""
    record = store_record(duty.organization, title, state)
    record.claims.create(duty=duty, **marks)
    return record


def test_a_claim_counts_once_it_is_approved_and_neither_declined_nor_false(town):
    duty = find_duty(town.first)
    approved = claim(duty, "approved")
    claim(duty, "waiting", State.SUBMITTED)
    claim(duty, "declined", declined=True)
    store_false_record(claim(duty, "false"))
    claim(find_duty(town.second), "another branch")
    assert [row.activity_id for row in load_approved_claims([duty.pk])] == [approved.pk]


def test_a_duty_is_taken_by_the_standing_claims_of_other_records(town):
    theme_day, committee = find_duty(town.first), find_duty(town.first, "L02")
    revised = claim(theme_day, "being revised", State.SUBMITTED)
    claim(theme_day, "waiting", State.SUBMITTED)
    claim(theme_day, "declined", declined=True)
    store_false_record(claim(theme_day, "false"))
    store_judgement(theme_day, JudgementKind.FALSE, on=MAY_20)
    claim(committee, "doubted", doubted=True)
    store_judgement(committee, JudgementKind.DOUBTED)
    claim(find_duty(town.second), "another branch")
    entry = RecordEntry(
        id=revised.pk, organization_id=town.first.pk, institutions=("L05", "L02"), title="revised", held_on=HELD_ON
    )
    claimable = ClaimableDuties.load([entry])
    assert {key[0] for key in claimable.candidates} == {town.first.pk}
    assert claimable.taken == {theme_day.pk: 1, committee.pk: 0}
    assert claimable.in_doubt == {theme_day.pk: 0, committee.pk: 1}
    assert claimable.found_false_on == {theme_day.pk: MAY_20, committee.pk: None}


@pytest.mark.parametrize("made_up_at_first", [True, False])
def test_a_revision_neither_adds_nor_drops_a_claim_on_a_duty_that_was_locked_since(db, made_up_at_first):
    branch = records.branch()
    held_on = date(2018, 6, 2)
    of_may = Duty.objects.get(organization=branch.id, institution="L05")
    issue_period(period=Period.parse("2018-M06"), on=held_on, by=duties.actor())
    making_up = branch.entry(held_on=held_on, decision_duty_ids=(of_may.pk,))
    usual = replace(making_up, decision_duty_ids=())
    first, revised = (making_up, usual) if made_up_at_first else (usual, making_up)
    submit_record(entry=first, by=replace(branch.recorder, at=evening(held_on)))
    store_seal(branch.street.organization, "2018-M05", on=date(2018, 6, 3))
    by = replace(branch.recorder, at=evening(date(2018, 6, 4)))
    with refused("periods.locked"):
        revise_record(entry=revised, by=by)
    assert revise_record(entry=replace(first, title="六月主题党日"), by=by).title == "六月主题党日"


def test_a_returned_record_is_due_with_its_own_duties_that_are_still_owed(town):
    theme_day, committee = find_duty(town.first), find_duty(town.first, "L02")
    returned = claim(committee, "returned", State.RETURNED)
    claim(theme_day, "another record", State.WITHDRAWN)
    assert theme_day.grace_until < committee.grace_until
    assert find_correction_day(returned, MAY_20) == committee.grace_until

    # A revision no longer names a duty that was waived.
    returned.claims.create(duty=theme_day)
    duties.waiver(theme_day)
    assert RecordEntry.of(returned).decision_duty_ids == (committee.pk,)


def test_an_empty_record_can_be_completed_unless_it_is_confirmed_or_false(town):
    duty = find_duty(town.first)
    doubted = claim(duty, "doubted", doubted=True)
    confirmed = claim(duty, "confirmed", doubted=True, confirmed_at=evening(MAY_20))
    false = claim(duty, "false", doubted=True)
    store_false_record(false)
    for record in (doubted, confirmed, false):
        record.doubts = ["records.no-content"]
    assert [is_completable(record) for record in (doubted, confirmed, false)] == [True, False, False]


def test_a_late_entry_earns_a_share_of_the_points_unless_its_lateness_is_excused(town):
    publish_yearly_scheme()  # It gives a late entry half of the points.
    late, excused, other = (find_duty(branch) for branch in (town.first, town.second, town.joint))
    store_judgement(excused, JudgementKind.EXCUSED)
    records = {}
    for duty in (late, excused, other):
        records[duty] = store_record(duty.organization, "entered in August", recorded_at=AUGUST)
        records[duty].claims.create(duty=duty)
    assert load_late_shares([records[late].pk, records[excused].pk]) == {records[late].pk: {"L05": 50}}

    # The same holds for a duty that other entries have met.
    for duty in (late, excused):
        duties.fulfilment(duty, at=AUGUST)
    assert (load_shares_of_duty(late.pk), load_shares_of_duty(excused.pk)) == ({"L05": 50}, {})


def test_duties_that_are_issued_late_are_claimed_by_the_genuine_records_that_count_for_nothing_yet(town):
    genuine = store_record(town.first, "genuine", State.SUBMITTED, held_on=MARCH_16)
    false = store_record(town.second, "false", State.SUBMITTED, held_on=MARCH_16)
    store_false_record(false)
    counted = store_record(town.joint, "counts for April", State.SUBMITTED, held_on=MARCH_16)
    april = counted.claims.create(duty=find_duty(town.joint, "L05", "2018-M04")).duty
    store_record(town.first, "its duty was issued before", State.SUBMITTED)
    march = Period.parse("2018-M03")
    issue_period(period=march, on=march.first, by=duties.actor())
    claimed = {duty: list(duty.activities.all()) for duty in Duty.objects.filter(claims__isnull=False)}
    assert claimed == {find_duty(town.first, "L05", "2018-M03"): [genuine], april: [counted]}

    # The days of grace end on the 28th, but a gathering counts until the end of the month, whatever else is issued.
    duty = find_duty(town.joint, "L05", "2018-M03")
    after_grace = store_record(town.joint, "after the grace", State.SUBMITTED, held_on=march.last)
    assert duty.grace_until < after_grace.held_on
    count_earlier_entries(Duty.objects.filter(pk=duty.pk), duties.actor())
    assert list(duty.activities.all()) == [after_grace]
