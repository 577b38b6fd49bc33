"""A receiver can return a step, the sender is told, and what was handed over cannot be changed behind its back."""

import re
from datetime import date
from functools import partial

import pytest

from taizhang.core.actions import attempt
from taizhang.core.doubts import collect_doubts
from taizhang.domain.access.roles import Role
from taizhang.domain.registers.actions.entries import EntryInput, add_entries, add_entry, change_entry, remove_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.step_days import correct_step_day
from taizhang.domain.registers.actions.steps import confirm_step, return_step, take_step, undo_step
from taizhang.kernel.errors import Refused
from tests.domain.registers.helpers import read_notices, state
from tests.domain.registers.offices import acting, standing
from tests.support.factories import access, orgs
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TASKS = """
register: tasks
version: 1
title: {zh: 整改任务}
basis: {document: 整改办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 事项}}
  plan: {type: text, required_from: planned, label: {zh: 措施}}
  due_on: {type: day, label: {zh: 时限}}
  remark: {type: text, label: {zh: 备注}}
  lead: {type: organization, party: {steps: [finished]}, label: {zh: 牵头单位}}
steps:
  planned: {label: {zh: 制定方案}}
  finished: {label: {zh: 完成}, due: due_on, within: {after: planned, days: 9}, requires: latest(months.done) >= 100}
  accepted: {label: {zh: 验收}, filled_by: district}
  revisited: {label: {zh: 回头看}, closes: true}
logs:
  months: {label: {zh: 进度}, every: month, fields: {done: {type: whole, label: {zh: 完成进度}}}}
"""


def hand_over(cast, text=TASKS, **values):
    """Return a task that has been finished."""
    task = entry(register(text=text), cast.street, name="甲", plan="走访", due_on="2018-05-01", **values)
    report(task, 100, SEED)
    take_step(entry=task, step="planned", on=DAY, by=SEED)
    take_step(entry=task, step="finished", on=DAY, by=SEED)
    return task


def report(task, percent, by):
    add_log_rows(entry=task, log="months", rows=[LogInput(DAY, {"done": percent})], by=by)


@pytest.mark.parametrize("send_back", [return_step, undo_step])
def test_the_sender_learns_the_reason_and_cannot_move_its_deadline(cast, send_back):
    task = hand_over(cast)
    street = acting(cast.street_officer)
    district = acting(cast.district_officer)
    postpone = partial(change_entry, entry=task, values={"due_on": "2018-09-01"})
    with pytest.raises(Refused, match="cannot return"):
        return_step(step=standing(task, "finished"), because="多给七天", by=street)
    with pytest.raises(Refused, match="was submitted to"):
        postpone(by=street)
    send_back(step=standing(task, "finished"), because="还差两户", by=district)
    assert read_notices(cast.street_officer) == ["孙丽退回了“甲 · 完成”：还差两户"]
    assert [(taken.step, taken.returned_by_name) for taken in state(task).returned] == [("finished", "孙丽")]
    for escape in (postpone, partial(undo_step, step=standing(task, "planned"), because="改日期")):
        with pytest.raises(Refused, match="was submitted to"):
            escape(by=street)
    assert change_entry(entry=task, values={"plan": "再走访"}, by=street).values["plan"] == "再走访"
    assert postpone(by=district).values["due_on"] == "2018-09-01"


def test_the_sender_cannot_move_the_day_from_which_its_time_counts(cast):
    task = hand_over(cast, TASKS.replace("due: due_on, ", ""))
    return_step(step=standing(task, "finished"), because="还差两户", by=acting(cast.district_officer))
    with pytest.raises(Refused, match="was submitted to"):
        correct_step_day(step=standing(task, "planned"), on=date(2018, 5, 30), by=acting(cast.street_officer))


def test_what_the_district_accepted_is_closed_for_the_street(cast):
    task = hand_over(cast)
    street = acting(cast.street_officer)
    accepted = take_step(entry=task, step="accepted", on=DAY, by=acting(cast.district_officer))
    assert read_notices(cast.street_officer) == ["孙丽登记了“甲 · 验收”。"]
    correct = partial(change_entry, entry=task, values={"plan": "开会"})
    for act in (correct, partial(remove_entry, entry=task, because="不要"), partial(report, task, 90)):
        with pytest.raises(Refused, match="二七区委 recorded “验收”"):
            act(by=street)
    with pytest.raises(Refused, match="cannot return"):
        return_step(step=accepted, because="不服", by=street)
    assert change_entry(entry=task, values={"remark": "已归档"}, by=street).values["remark"] == "已归档"
    assert correct(by=acting(cast.district_officer)).values["plan"] == "开会"


def test_the_street_learns_of_a_decision_only_when_it_is_confirmed(cast):
    task = hand_over(cast, TASKS.replace("filled_by: district", "filled_by: district, review: district"))
    district = acting(cast.district_officer)
    decide = partial(take_step, entry=task, step="accepted", on=DAY, by=district)
    undo_step(step=decide(), because="应为不合格", by=district)
    return_step(step=decide(), because="应为合格", by=SEED)
    confirm_step(step=decide(), by=SEED)
    assert read_notices(cast.street_officer) == [f"{SEED.name}已确认“甲 · 验收”。"]


def test_the_keeper_returns_the_last_step_of_a_party_and_the_party_its_assignment(cast):
    task = hand_over(cast, re.sub(r"  (accepted|revisited):.*\n", "", TASKS), lead="HJ1")
    return_step(step=standing(task, "finished"), because="还差两户", by=acting(cast.street_officer))
    assert read_notices(cast.secretary) == ["赵敏退回了“甲 · 完成”：还差两户"]
    for account in (cast.other_secretary, cast.street_officer):
        with pytest.raises(Refused, match="cannot return"):
            return_step(step=standing(task, "planned"), because="不归我们", by=acting(account))
    return_step(step=standing(task, "planned"), because="不归我们", by=acting(cast.secretary))
    assert read_notices(cast.street_officer) == ["周建华退回了“甲 · 制定方案”：不归我们"]


@pytest.mark.parametrize("at_first", ["", "sensitive: true\n"])
def test_notices_of_a_sealed_register_have_neither_name_nor_reason(cast, at_first):
    text = re.sub(r"  lead:.*\n", "", TASKS)
    task = hand_over(cast, text + at_first)
    district = acting(cast.district_officer)
    return_step(step=standing(task, "finished"), because="张三没来", by=district)
    add_entry(register=task.register, entry=EntryInput(cast.street, {"name": "李四"}), by=district)
    if not at_first:
        register(text=text.replace("version: 1", "version: 2\nsensitive: true"))
    assert read_notices(cast.street_officer) == [
        "孙丽退回了“整改任务 2018-0001 · 完成”：原因请打开该事项查看。",
        "孙丽登记了“整改任务 2018-0002”。",
    ]


def test_an_organisation_is_told_what_others_enter_for_it_and_once_of_many(cast):
    add = partial(add_entries, register=register(text=TASKS), by=acting(cast.district_officer))
    [task] = add(entries=[EntryInput(cast.street, {"name": "甲", "lead": "HJ1"})])
    report(task, 10, acting(cast.district_officer))
    add(entries=[EntryInput(cast.street, {"name": name}) for name in "乙丙丁戊"])
    singles = ["孙丽登记了“甲”。", "孙丽登记了“甲 · 进度 2018-05-01”。"]
    assert read_notices(cast.secretary) == singles
    assert read_notices(cast.street_officer) == [*singles, "孙丽在“整改任务”中更新了4条与本单位有关的记录。"]
    reader = access.account(orgs.person(cast.first))
    access.grant(reader, Role.LEADER, cast.community)
    add(entries=[EntryInput(cast.street, {"name": "己", "lead": cast.community.code})])
    assert read_notices(reader) == ["孙丽登记了“己”。"]


def test_a_correction_that_breaks_a_condition_asks_and_reopens_the_steps_from_there_on(cast):
    task = hand_over(cast)
    district = acting(cast.district_officer)
    take_step(entry=task, step="accepted", on=DAY, by=district)
    june = acting(cast.street_officer, date(2018, 6, 5))
    with collect_doubts() as doubts:
        report(task, 110, district)
        with attempt():
            add_log_rows(entry=task, log="months", rows=[LogInput(june.on, {"done": 80})], by=june)
        assert not doubts
        report(task, 90, district)
    assert [[label.zh for label in doubt.values["steps"]] for doubt in doubts] == [["完成", "验收"]]
    assert (state(task).entry.step, state(task).returned) == ("planned", [])


def test_an_early_end_is_questioned_and_the_office_that_confirmed_a_step_learns_of_it(cast):
    text = TASKS.replace("filled_by: district", "review: district").replace("party: {steps: [finished]}, ", "")
    task = hand_over(
        cast, text.replace("closes: true", "closes: true, earliest: {after: accepted, days: 9, blocks: false}")
    )
    take = partial(take_step, entry=task, on=DAY, by=acting(cast.street_officer))
    confirm_step(step=take(step="accepted"), by=acting(cast.district_officer))
    with collect_doubts() as doubts:
        take(step="revisited")
    assert ["not expected before" in doubt.rule for doubt in doubts] == [True]
    assert ["回头看" in notice for notice in read_notices(cast.district_officer)] == [True]
