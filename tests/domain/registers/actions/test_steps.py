"""What is done to an entry or one of its steps concerns no other entry, and no other step."""

from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.placements import rename_organization
from taizhang.domain.registers.actions.entries import EntryInput, change_entry, remove_entry
from taizhang.domain.registers.actions.naming import rename_entries
from taizhang.domain.registers.actions.recording import StepInput, begin_entry
from taizhang.domain.registers.actions.reviewing import get_submission
from taizhang.domain.registers.actions.steps import confirm_step, return_step, undo_step
from taizhang.domain.registers.actions.takeover import EntryProgress, take_over_progress
from taizhang.domain.registers.actions.withdrawal import withdraw_register
from taizhang.domain.registers.models import Entry, StepMeeting, StepTaken, Turn
from tests.domain.refusals import refused
from tests.domain.registers.actions.helpers import (
    REPAIRS,
    Works,
    build_works,
    change_text,
    duty_of,
    next_repairs,
    reload,
)
from tests.domain.registers.helpers import state
from tests.domain.registers.offices import acting, standing
from tests.support.factories.orgs import DAY, SEED, branch
from tests.support.factories.records import false_record
from tests.support.factories.registers import entry, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def works(db) -> Works:
    return build_works()


def test_a_new_entry_has_the_next_number_of_this_year_and_its_first_step(works):
    Entry.objects.filter(pk=works.door.pk).update(year=2017, serial=40)
    pipe = EntryInput(works.street, {"name": "水管"})

    added = begin_entry(register=works.repairs, entry=pipe, steps=[StepInput("reported", DAY)], by=SEED)

    assert (added.number, reload(added).step) == ("2018-0002", "reported")


def test_a_removed_entry_takes_only_its_own_open_duty_and_waiting_step_with_it(works):
    remove_entry(entry=works.lamp, because="重复", by=SEED)

    assert set(Duty.objects.unfinished()) == {duty_of(works.door, "visited"), duty_of(works.hedge, "mended")}
    assert Duty.objects.get(waiver__lapsed=True) == duty_of(works.lamp, "mended")
    assert {turn.entry for turn in Turn.objects.all()} == {works.door, works.hedge}
    assert StepTaken.objects.waiting().get().entry == works.hedge


def test_an_undone_step_reopens_only_its_own_duty_and_its_successor_counts_from_then_on(works):
    mended = standing(works.lamp, "mended")
    confirm_step(step=mended, by=SEED)
    assert Duty.objects.filter(fulfilment__isnull=False).count() == 3

    undo_step(step=mended, because="填错", by=SEED)

    met = Duty.objects.filter(fulfilment__isnull=False)
    assert set(met) == {duty_of(works.lamp, "visited"), duty_of(works.hedge, "visited")}
    with refused("registers.undone"):
        undo_step(step=mended, because="填错", by=SEED)
    assert (mended.since, step_taken(works.lamp, "mended").since) == (None, SEED.at)


def test_a_return_confirms_only_the_step_that_it_brings_about(works):
    given_up = "  dropped: {label: {zh: 不修}, between: [visited], closes: true}\nlogs:"
    register(text=next_repairs(("review: district", "review: district, if_returned: dropped"), ("logs:", given_up)))
    mended = standing(works.lamp, "mended")
    reviewer = get_submission(mended).reviewer

    return_step(step=mended, because="不必修理", by=SEED)

    assert StepTaken.objects.get(confirmed_for=reviewer) == standing(works.lamp, "dropped")
    assert StepTaken.objects.waiting().get().entry == works.hedge


def test_a_later_book_goes_on_after_a_step_unless_that_waits_for_its_confirmation(works):
    with refused("registers.waiting"):
        take_over_progress(changes={works.lamp.pk: EntryProgress({"filed": DAY})}, by=SEED)

    take_over_progress(changes={works.door.pk: EntryProgress({"visited": DAY})}, by=SEED)
    visited = standing(works.door, "visited")
    assert (visited.on, visited.since) == (DAY, None)

    # A step that takes the place of an undone one counts from now on.
    undo_step(step=visited, because="填错", by=SEED)
    take_over_progress(changes={works.door.pk: EntryProgress({"visited": DAY})}, by=SEED)
    assert standing(works.door, "visited").since == SEED.at


def test_a_new_round_ends_only_the_steps_that_are_repeated(works):
    again = ("days: 10}}", "days: 10}, again: {after: mended, log: rounds}}")
    log = ("logs:", "logs:\n  rounds: {label: {zh: 以往维修}, fields: {visited: {type: day, label: {zh: 查看日期}}}}")
    register(text=next_repairs(again, log, (", review: district, rests_on: [cost]", "")))
    step_taken(works.door, "visited", date(2018, 5, 26))
    step_taken(works.door, "mended", date(2018, 5, 27))

    step_taken(works.door, "visited", date(2018, 5, 28))

    steps = works.door.steps_taken.standing().values_list("step", "on")
    assert list(steps) == [("reported", date(2018, 5, 25)), ("visited", date(2018, 5, 28))]


def test_the_entries_that_name_a_renamed_organisation_follow_it_unless_their_register_was_withdrawn(works):
    renamed = branch(works.street, name="汇金一支部")
    visits = change_text(REPAIRS, ("name: {type: text", "name: {type: organization"))
    named = [
        entry(register(text=visits.replace("repairs", code)), works.street, name=renamed.code)
        for code in ("visits", "former-visits")
    ]
    withdraw_register(code="former-visits", because="重复发布", by=SEED)

    names = {"name": "汇金东支部", "short_name": "汇金东支部"}
    rename_organization(organization=renamed, on=DAY, because="更名", by=SEED, **names)
    rename_entries(by=SEED)

    assert [reload(each).name for each in named] == ["汇金东支部", "汇金一支部"]
    assert [reload(each).name for each in (works.lamp, works.hedge)] == ["路灯", "绿篱"]


def test_corrections_of_two_entries_wait_side_by_side_and_each_ends_with_its_own_step(cast):
    by = acting(cast.district_officer)
    repairs = register(text=REPAIRS)
    lamp, door = (entry(repairs, cast.street, name=name, cost=100) for name in ("路灯", "单元门"))
    for each, cost in ((lamp, 120), (door, 90)):
        step_taken(each, "reported")
        step_taken(each, "visited")
        confirm_step(step=step_taken(each, "mended"), by=by)
        change_entry(entry=each, values={"cost": cost}, by=by)
    assert [state(each).correction.proposed_values["cost"] for each in (lamp, door)] == ["120", "90"]

    undo_step(step=standing(lamp, "mended"), because="填错", by=by)

    assert StepTaken.objects.proposals().get().entry == door


def test_a_false_record_holds_up_only_the_step_that_rests_on_it(works):
    for each, record_id in ((works.lamp, None), (works.hedge, false_record().activity_id)):
        meeting = StepMeeting.objects.create(held_on=DAY, record_id=record_id)
        each.steps_taken.filter(step="mended").update(meeting=meeting)

    with refused("records.false"):
        confirm_step(step=standing(works.hedge, "mended"), by=SEED)
    confirm_step(step=standing(works.lamp, "mended"), by=SEED)

    assert StepTaken.objects.waiting().get().entry == works.hedge
