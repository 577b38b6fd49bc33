"""The supplied registers refuse impossible numbers, and their lights and figures say what they seem to."""

from datetime import date

import pytest

from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.definitions.fields import NUMBERS
from taizhang.domain.registers.measures import find_counted_entries, measure_register
from taizhang.domain.registers.reader.files import load_definition
from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from tests.support.factories.orgs import DAY, SEED, district, person
from tests.support.factories.registers import entry, log_row, participation, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PROJECT = {"tier": "provincial", "investment": 240_000_000, "planned_year": 1000}


def test_only_a_payment_that_is_claimed_back_may_be_negative():
    unlimited = {
        f"{path.stem}.{owner.code}.{field.code}"
        for path in REGISTERS.glob("*.yaml")
        for definition in [load_definition(path)]
        for owner in (definition, *definition.logs.values())
        for field in owner.typed_fields.values()
        if field.type in NUMBERS and field.least is None
    }
    assert unlimited == {"building-sites.payments.amount"}


def test_there_are_at_least_as_many_volunteers_as_members_among_them():
    first = participation()
    row = first.row
    colleague = person(first.person.memberships.get().organization)
    values = {**row.values, "begins": "14:00", "ends": "15:00", "volunteers": 1}
    values = {code: value for code, value in values.items() if code != "hours"}
    values["members"] = [*values["members"], str(colleague.pk)]
    with pytest.raises(Refused, match="the volunteers include the members"):
        add_log_rows(entry=row.entry, log="activities", rows=[LogInput(DAY, values)], by=SEED)


def test_no_more_is_invested_than_the_whole_project_costs():
    with pytest.raises(Refused, match="no more than the total investment"):
        log_row(entry(name="道路改造", **PROJECT), planned=100, actual=999_999_999_999)


def test_a_project_that_reports_nothing_is_not_green():
    project = entry(opened_on=date(2018, 1, 1), name="道路改造", **PROJECT)
    log_row(project, date(2018, 3, 1), planned=100, actual=100)
    days = (date(2018, 2, 28), date(2018, 4, 30), DAY)
    assert [load_states([project], day)[0].light for day in days] == ["yellow", "green", "yellow"]


def test_the_least_completion_is_that_of_a_row_to_which_it_opens():
    project = entry(name="道路改造", **PROJECT)
    entry(project.register, project.organization, name="尚未填报", **PROJECT)
    log_row(project, planned=500, actual=370)
    definition = project.register.definition
    counted = find_counted_entries(definition.code, definition.measures["key_completion"], DAY)
    assert [state.value("pace") for state in load_states(list(counted), DAY)] == [74]
    assert measure_register(definition.code, DAY).values["key_completion"] * 100 == 74
    assert "pace" in definition.columns


def test_the_day_of_a_target_is_its_deadline():
    values = {"name": "按期换届", "owner": "组织部", "due_on": "2018-09-30"}
    target = entry(register("annual-targets"), district(), **values)
    step_taken(target, "agreed")
    assert [deadline.step for deadline in target.deadlines.all()] == ["met"]
    assert load_states([target], DAY)[0].deadlines == [date(2018, 9, 30)]
