"""Entries of a register: what may stand in them, their steps with deadlines and reviews, and their numbers."""

from datetime import date
from decimal import Decimal

import pytest

from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.registers.actions.entries import EntryInput, add_entries, change_entry, remove_entry, restore_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows, remove_log_row
from taizhang.domain.registers.actions.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused
from taizhang.kernel.workflow import State
from tests.domain.registers.helpers import at, grade, state
from tests.support.factories.orgs import DAY, SEED, branch, street
from tests.support.factories.registers import entry, log_row, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_values_are_stored_as_their_kinds_however_they_are_written():
    made = entry(name=" 智能终端产业园 ", tier="省重点", investment="9,000,000,000", starts_on="2018年6月1日")
    assert made.values == {
        "name": "智能终端产业园",
        "tier": "provincial",
        "investment": "9000000000",
        "starts_on": "2018-06-01",
    }
    assert (made.name, made.number) == ("智能终端产业园", "2018-0001")


@pytest.mark.parametrize(
    ("values", "code", "words"),
    [
        ({"tier": "provincial"}, "name", "“Project” is missing"),
        ({"name": "甲", "tier": "国家级"}, "tier", "“国家级” is not an option of “Tier”"),
        ({"name": "甲", "tier": "provincial", "investment": "很多"}, "investment", "“很多” is not possible"),
        ({"name": "甲" * 201, "tier": "provincial"}, "name", "a shorter text"),
        ({"name": "甲", "tier": "provincial", "starts_on": "2018-13-01"}, "starts_on", "is not a date"),
        ({"name": "甲", "tier": "provincial", "completion": 3}, "completion", "no field “completion”"),
    ],
)
def test_what_cannot_be_is_refused_with_its_field(values, code, words):
    with pytest.raises(Refused) as refused:
        entry(**values)
    assert list(refused.value.faults) == [code]
    assert words in str(refused.value.faults[code])


def test_a_name_is_there_once_and_only_those_who_keep_the_register_add_to_it():
    found = register()
    place = street()
    entry(found, place, name="甲", tier="district")
    with pytest.raises(Refused, match="already in this register"):
        entry(found, place, name="甲", tier="district")
    with pytest.raises(Refused, match="does not maintain this register"):
        entry(found, branch(place), name="乙", tier="district")
    pair = [EntryInput(place, {"name": "丙", "tier": "district"})] * 2
    with pytest.raises(Refused, match="already in this register"):
        add_entries(register=found, entries=pair, by=SEED)
    assert Entry.objects.count() == 1


def test_steps_follow_each_other_with_their_deadlines_as_duties():
    made = entry()
    with pytest.raises(Refused, match="Possible now: Signed"):
        step_taken(made, "planned")
    signed = step_taken(made, "signed", date(2018, 3, 1))
    duty = Duty.objects.get(title__contains="规划实施")
    assert (duty.due_on, duty.organization_id) == (date(2018, 5, 30), made.organization_id)
    assert state(made).due_on(state(made).next_steps[0]) == duty.due_on
    with pytest.raises(Refused, match="cannot have been on February 1, 2018"):
        step_taken(made, "planned", date(2018, 2, 1))
    step_taken(made, "planned", date(2018, 5, 1))
    assert Fulfilment.objects.standing().get().duty == duty
    with pytest.raises(Refused, match="Only the last step"):
        undo_step(step=signed, because="记错了", by=SEED)
    undo_step(step=made.steps_taken.get(step="planned"), because="记错了", by=SEED)
    assert not Fulfilment.objects.standing().exists()
    assert Entry.objects.get().step == "signed"


def test_a_step_that_needs_it_counts_once_the_office_above_confirmed_it():
    made = entry()
    for step in ("signed", "planned", "land"):
        step_taken(made, step)
    started = step_taken(made, "started")
    waiting = Submission.objects.get()
    assert (waiting.state, waiting.subject_id) == (State.SUBMITTED, started.pk)
    assert (state(made).waiting, state(made).next_steps) == (started, [])
    with pytest.raises(Refused, match="waiting for confirmation"):
        step_taken(made, "finished")
    return_step(step=started, because="没有施工许可证", by=at(DAY))
    assert [each.code for each in state(made).next_steps] == ["started", "abandoned"]
    confirm_step(step=step_taken(made, "started"), by=at(DAY))
    assert Entry.objects.get().step == "started"


def test_a_step_needs_its_values_and_its_condition():
    made = entry(name="甲", tier="district")
    with pytest.raises(Refused, match="Total investment"):
        step_taken(made, "signed")
    change_entry(entry=made, values={"investment": 1000}, by=SEED)
    for step in ("signed", "planned", "land", "started"):
        step_taken(made, step)
    confirm_step(step=made.steps_taken.get(step="started"), by=at(DAY))
    log_row(made, date(2018, 4, 3), planned=500, actual=500)
    with pytest.raises(Refused, match="not possible yet"):
        step_taken(made, "finished")
    log_row(made, date(2018, 5, 3), planned=500, actual=450)
    step_taken(made, "finished")
    assert state(made).next_steps == []


def test_a_month_has_one_row_and_the_light_follows_the_numbers():
    made = entry()
    log_row(made, date(2018, 4, 20), planned=100, actual=95)
    assert state(made).light == "green"
    log_row(made, date(2018, 4, 2), planned=100, actual=85)
    assert [row.values["actual"] for row in state(made).logs["progress"]] == ["85"]
    assert state(made).light == "yellow"
    row = log_row(made, date(2018, 5, 1), planned=100, actual=0)
    assert state(made).light == "red"
    remove_log_row(row=row, because="填错了", by=SEED)
    assert state(made).light == "yellow"
    two = [LogInput(date(2018, 5, day), {"planned": 1, "actual": 1}) for day in (1, 2)]
    with pytest.raises(Refused, match="May 2018 appears twice"):
        add_log_rows(entry=made, log="progress", rows=two, by=SEED)
    with pytest.raises(Refused, match="in the future"):
        log_row(made, date(2018, 6, 1))


def test_measures_count_what_was_known_on_a_day():
    found = register()
    place = street()
    one = entry(found, place, date(2018, 1, 5), name="甲", tier="provincial", kind="industry", investment=1000)
    entry(found, place, date(2018, 1, 5), name="乙", tier="district")
    step_taken(one, "signed", date(2018, 4, 1))
    log_row(one, date(2018, 4, 1), planned=800, actual=700)
    now = measure_register(found.code, DAY).values
    assert (now["signed"], now["signed_yuan"], now["planned"], now["key_completion"]) == (1, 1000, 0, Decimal("0.875"))
    assert measure_register(found.code, date(2018, 3, 31)).values["signed"] == 0


def test_payments_stay_within_the_subsidy_and_the_months_within_the_plan():
    values = {"name": "建中街党群服务中心", "kind": "community", "grade": "A", "audited": 1_000_000}
    centre = entry(register("building-sites"), street(), **values)
    with pytest.raises(Refused, match="paid after grading"):
        add_log_rows(entry=centre, log="payments", rows=[LogInput(DAY, {"amount": 1})], by=SEED)
    grade(centre)
    paid = [LogInput(DAY, {"amount": amount}) for amount in (500_000, 200_000)]
    add_log_rows(entry=centre, log="payments", rows=paid, by=SEED)
    with pytest.raises(Refused, match="payments never exceed"):
        add_log_rows(entry=centre, log="payments", rows=[LogInput(DAY, {"amount": 50_001})], by=SEED)
    with pytest.raises(Refused, match="before the grade"):
        change_entry(entry=centre, values={"grade": "B"}, by=SEED)
    assert Entry.objects.get(pk=centre.pk).values["grade"] == "A"
    add_log_rows(entry=centre, log="payments", rows=[LogInput(DAY, {"amount": -100_000})], by=SEED)
    change_entry(entry=centre, values={"grade": "B"}, by=SEED)
    project = entry(register(), street(), name="园区", tier="district", planned_year=1000)
    with pytest.raises(Refused, match="no more than the plan"):
        add_log_rows(entry=project, log="progress", rows=[LogInput(DAY, {"planned": 1001, "actual": 0})], by=SEED)


def test_an_entry_taken_out_comes_back_and_its_history_says_why():
    made = entry()
    remove_entry(entry=made, because="重复", by=SEED)
    assert not Entry.objects.standing().exists()
    with pytest.raises(Refused, match="was removed"):
        take_step(entry=made, step="signed", on=DAY, by=SEED)
    restore_entry(entry=made, by=SEED)
    assert Entry.objects.standing().get() == made
