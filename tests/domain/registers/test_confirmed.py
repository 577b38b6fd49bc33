"""What an office confirmed is closed for those below; its own corrections reopen the step."""

from datetime import date

import pytest

from taizhang.domain.notices.models import Notice
from taizhang.domain.registers.actions.confirmed import find_locked_fields
from taizhang.domain.registers.actions.entries import EntryInput, add_entry, change_entry, remove_entry, restore_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.registers.actions.takeover import EntryProgress, take_over_progress
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import Refused
from tests.domain.registers.offices import Offices, acting, standing
from tests.domain.registers.test_entries import state
from tests.factories.orgs import DAY
from tests.factories.registers import entry, register
from tests.snapshots import once_built

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JUNE = date(2018, 6, 5)
GRANTS = """
register: grants
version: 1
title: {zh: 补助}
basis: {document: 补助办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [community]
key: name
fields:
  name: {type: text, required: true, label: {zh: 名称}}
  amount: {type: money, required_from: granted, label: {zh: 金额}}
  account: {type: text, label: {zh: 账户}}
  remark: {type: text, label: {zh: 备注}}
logs: {costs: {label: {zh: 支出}, fields: {amount: {type: money, label: {zh: 支出金额}}}}}
steps: {granted: {label: {zh: 批准}, review: true, requires: total(costs.amount) > 0, rests_on: [account]}}
"""


@pytest.fixture
def offices() -> Offices:
    return once_built("offices", Offices.of)


@pytest.fixture
def centre(offices) -> Entry:
    """A centre that the district has graded."""
    return once_built("graded centre", offices.grade_centre)


@pytest.mark.parametrize(
    "values", [{"grade": "A"}, {"audited": 2_500_000}, {"payee": "别人"}, {"kind": "non_public"}, {"audited": ""}]
)
def test_the_street_changes_nothing_that_the_grade_rests_on(offices, centre, values):
    with pytest.raises(Refused, match="is closed: 二七区委 confirmed “Graded by the district”"):
        change_entry(entry=centre, values=values, by=acting(offices.street))
    assert state(centre).value("subsidy") == 720_000


def test_the_street_neither_undoes_the_grade_nor_pays_nor_removes_the_centre(offices, centre):
    street = acting(offices.street)
    with pytest.raises(Refused, match="only they can undo it"):
        undo_step(step=standing(centre, "graded"), because="重来", by=street)
    with pytest.raises(Refused, match="is filled in by"):
        add_log_rows(entry=centre, log="payments", rows=[LogInput(DAY, {"amount": 1})], by=street)
    with pytest.raises(Refused, match="is closed"):
        remove_entry(entry=centre, because="重来", by=street)
    change_entry(entry=centre, values={"name": "汇金党群服务中心"}, by=street)
    add_log_rows(entry=centre, log="costs", rows=[LogInput(DAY, {"amount": 5})], by=street)
    assert "graded" in state(centre).taken
    remove_entry(entry=centre, because="重复", by=acting(offices.district))
    with pytest.raises(Refused, match="is closed"):
        restore_entry(entry=centre, by=street)


def test_the_grade_is_the_districts_from_the_beginning_through_every_door(offices):
    centre = offices.check_centre()
    street = acting(offices.street)
    new = EntryInput(offices.cast.street, {"name": "乙", "kind": "community", "grade": "A"})
    for act in (
        lambda: change_entry(entry=centre, values={"grade": "A"}, by=street),
        lambda: add_entry(register=centre.register, entry=new, by=street),
        lambda: take_step(entry=centre, step="graded", on=DAY, by=street),
    ):
        with pytest.raises(Refused, match="is filled in by"):
            act()
    with pytest.raises(Refused, match="cannot be imported"):
        take_over_progress(changes={centre.pk: EntryProgress({"graded": DAY})}, by=street)
    assert set(find_locked_fields([state(centre)], street)[centre.pk]) == {"grade", "audited"}


def test_whoever_entered_a_value_does_not_confirm_it(offices):
    centre = offices.check_centre()
    change_entry(entry=centre, values={"grade": "A", "audited": 100}, by=acting(offices.district))
    graded = take_step(entry=centre, step="graded", on=DAY, by=acting(offices.district_colleague))
    with pytest.raises(Refused, match="You entered Grade, Audited cost"):
        confirm_step(step=graded, by=acting(offices.district))
    with pytest.raises(Refused, match="Another office confirms"):
        confirm_step(step=graded, by=acting(offices.street))
    with pytest.raises(Refused, match="closed while “Graded by the district” is waiting"):
        change_entry(entry=centre, values={"payee": "别人"}, by=acting(offices.street))


def test_a_correction_by_the_district_reopens_the_grade_and_what_was_paid_in_full_no_longer_is(offices, centre):
    offices.pay(centre, 720_000)
    take_step(entry=centre, step="subsidised", on=DAY, by=acting(offices.district))
    change_entry(entry=centre, values={"grade": "A"}, by=acting(offices.district, JUNE))
    now = state(centre, JUNE)
    assert (now.waiting.step, now.waiting.on, "checked" in now.taken) == ("graded", DAY, True)
    told = dict(Notice.objects.filter(about_id=now.waiting.pk).values_list("person_id", "kind"))
    assert told == {offices.street.person_id: "step-reopened", offices.district_colleague.person_id: "to-confirm"}
    with pytest.raises(Refused, match="paid after grading"):
        add_log_rows(
            entry=centre, log="payments", rows=[LogInput(JUNE, {"amount": 1})], by=acting(offices.district, JUNE)
        )
    with pytest.raises(Refused, match="is closed"):
        change_entry(entry=centre, values={"payee": "别人"}, by=acting(offices.street, JUNE))
    with pytest.raises(Refused, match="cannot review"):
        confirm_step(step=now.waiting, by=acting(offices.district, JUNE))
    confirm_step(step=now.waiting, by=acting(offices.district_colleague, JUNE))
    after = state(centre, JUNE)
    assert (after.entry.step, after.value("balance")) == ("graded", 180_000)
    assert [each.step for each in state(centre, DAY).steps][-2:] == ["graded", "subsidised"]


def test_a_correction_that_is_returned_is_taken_back(offices, centre):
    change_entry(entry=centre, values={"grade": "A", "name": "新名"}, by=acting(offices.district, JUNE))
    return_step(step=standing(centre, "graded"), because="没有依据", by=acting(offices.district_colleague, JUNE, 11))
    now = state(centre, JUNE)
    assert (now.waiting, now.value("grade"), now.entry.name, now.entry.step) == (None, "B", "新名", "graded")
    assert measure_register("building-sites", JUNE).values["due"] == 720_000


def test_a_step_that_is_taken_again_counts_once_on_every_day(offices, centre):
    undo_step(step=standing(centre, "graded"), because="日期有误", by=acting(offices.district, JUNE))
    again = take_step(entry=centre, step="graded", on=DAY, by=acting(offices.district, JUNE))
    confirm_step(step=again, by=acting(offices.district_colleague, JUNE))
    for day in (DAY, JUNE):
        assert [each.step for each in state(centre, day).steps].count("graded") == 1


def test_a_needed_value_is_not_emptied(offices, centre):
    with pytest.raises(Refused, match="is missing"):
        change_entry(entry=centre, values={"audited": ""}, by=acting(offices.district))


def test_what_the_district_confirmed_in_the_streets_place_is_closed_for_the_street(offices):
    grant = entry(register(text=GRANTS), offices.cast.community, name="甲", amount=5, account="6222")
    street = acting(offices.street, JUNE)
    add_log_rows(entry=grant, log="costs", rows=[LogInput(DAY, {"amount": 5})], by=street)
    confirm_step(step=take_step(entry=grant, step="granted", on=DAY, by=street), by=acting(offices.district, JUNE))
    assert set(find_locked_fields([state(grant, JUNE)], street)[grant.pk]) == {"amount", "account"}
    add_log_rows(entry=grant, log="costs", rows=[LogInput(JUNE, {"amount": 1})], by=street)
    with pytest.raises(Refused, match="“支出” is closed"):
        add_log_rows(entry=grant, log="costs", rows=[LogInput(DAY, {"amount": 1})], by=street)
    add_log_rows(entry=grant, log="costs", rows=[LogInput(DAY, {"amount": 1})], by=acting(offices.district, JUNE))
    assert state(grant, JUNE).waiting.step == "granted"
