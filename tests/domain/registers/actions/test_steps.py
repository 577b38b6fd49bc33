"""What is done to an entry or one of its steps concerns no other entry, and no other step."""

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.placements import rename_organization
from taizhang.domain.registers.actions.effects import turns
from taizhang.domain.registers.actions.effects.names import rename_entries
from taizhang.domain.registers.actions.effects.submissions import get_submission
from taizhang.domain.registers.actions.entries.entries import EntryInput, remove_entry
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, undo_step
from taizhang.domain.registers.actions.steps.submissions import StepInput, begin_entry
from taizhang.domain.registers.actions.versions.withdrawal import withdraw_register
from taizhang.domain.registers.models import Entry, StepTaken, Turn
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
from tests.domain.registers.offices import standing
from tests.support.factories.orgs import DAY, SEED, branch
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


def test_a_step_gives_its_entry_the_next_turn_without_loading_it_again(works, monkeypatch):
    monkeypatch.setattr(turns, "load_states", None)
    step_taken(works.door, "visited")
    assert works.door.turns.filter(kind="step").get().code == "mended"


def test_a_return_confirms_only_the_step_that_it_brings_about(works):
    given_up = "  dropped: {label: {zh: 不修}, between: [visited], closes: true}\nlogs:"
    register(text=next_repairs(("review: district", "review: district, if_returned: dropped"), ("logs:", given_up)))
    mended = standing(works.lamp, "mended")
    reviewer = get_submission(mended).reviewer

    return_step(step=mended, because="不必修理", by=SEED)

    assert StepTaken.objects.get(confirmed_for=reviewer) == standing(works.lamp, "dropped")
    assert StepTaken.objects.waiting().get().entry == works.hedge

    undo_step(step=standing(works.lamp, "dropped"), because="点错", by=SEED)

    assert standing(works.lamp, "mended") == mended and get_submission(mended).state == "submitted"
    assert works.lamp.turns.filter(subject_id=mended.pk).get().kind == "confirm_step"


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
