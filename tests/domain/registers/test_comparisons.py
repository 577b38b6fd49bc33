"""No act on a register, a membership or a duty is a discrepancy; each row changed past the program is one."""

from datetime import date, timedelta

import pytest
from django.db import connection, transaction
from django.db.models import QuerySet

from taizhang.core.retention import clear_expired
from taizhang.core.row_comparison import compare_rows
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.workdays import undo_workdays
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization
from taizhang.domain.orgs.models import Membership, Post
from taizhang.domain.registers.actions import entries, log_reviews, logs, steps
from taizhang.domain.registers.actions.withdrawal import withdraw_register
from taizhang.domain.registers.comparisons import compare_definitions
from taizhang.domain.registers.models import (
    Certificate,
    Correction,
    Deadline,
    Entry,
    LogRow,
    Participation,
    Register,
    StepTaken,
)
from tests.domain.duties.helpers import BEFORE, free, publish_moving
from tests.domain.registers.imports.offering import WELLS, take_in, workbook
from tests.support.factories import duties, registers
from tests.support.factories.access import account, actor, grant
from tests.support.factories.audit import accept_factory_rows
from tests.support.factories.orgs import DAY, SEED, branch, district, person, post, street

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

ROOMS = """
register: rooms
version: 1
title: {zh: 活动室}
basis: {document: 活动室管理办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 名称}}
  area: {type: whole, label: {zh: 面积}}
steps:
  begun: {label: {zh: 开工}}
  checked: {label: {zh: 验收}, review: true}
logs:
  payments: {label: {zh: 拨付}, review: true, fields: {amount: {type: money, label: {zh: 金额}}}}
  visits: {label: {zh: 接待}, every: month, fields: {guests: {type: whole, label: {zh: 人数}}}}
"""
CHANGES = (
    (Register, "ends_on = ends_on + 1"),
    (Entry, """values = values || '{"name": "别的"}'"""),
    (Entry, "organization_id = (SELECT organization_id FROM orgs_placement WHERE parent_id IS NULL)"),
    (Entry, "removed_at = now()"),
    (Correction, "before = '{}'"),
    (StepTaken, '"on" = "on" - 100'),
    (StepTaken, "confirmed = NOT confirmed"),
    (Deadline, "step = 'other'"),
    (LogRow, "values = '{}'"),
    (Participation, "during = tstzrange(lower(during), upper(during) + interval '9 hours')"),
    (Certificate, "hours = 9999"),
    (Membership, "organization_id = (SELECT organization_id FROM orgs_placement WHERE parent_id IS NULL)"),
    (Post, "starts_on = starts_on - 1"),
    (Duty, "due_on = due_on + 30"),
)


def differences() -> list[str]:
    return [str(each) for each in (*compare_rows(), *compare_definitions())]


def officer():
    return actor(grant(account(person()), Role.DISTRICT_OFFICE, district(), Reach.SUBTREE).person.account)


def test_no_act_on_a_register_is_a_discrepancy():
    place = street()
    first = officer()
    second = officer()
    accept_factory_rows()
    room = registers.entry(registers.register("rooms", text=ROOMS), place, name="一号", area=30)
    entries.change_entry(entry=room, values={"area": 40}, by=SEED)
    steps.undo_step(step=registers.step_taken(room, "begun"), because="填错", by=SEED)
    registers.step_taken(room, "begun")
    steps.return_step(step=registers.step_taken(room, "checked"), because="缺材料", by=first)
    steps.confirm_step(step=registers.step_taken(room, "checked"), by=first)
    paid = logs.add_log_rows(entry=room, log="payments", rows=[logs.LogInput(DAY, {"amount": 100})] * 3, by=first)
    log_reviews.confirm_log_row(row=paid[0], by=second)
    log_reviews.return_log_row(row=paid[1], because="重复", by=second)
    log_reviews.withdraw_log_row(row=paid[2], because="重复", by=first)
    [month] = logs.fill_periods(log="visits", rows={room.pk: logs.LogInput(DAY, {"guests": 3})}, by=SEED)
    month = logs.correct_log_row(row=month, given=logs.LogInput(DAY, {"guests": 4}), because="少算", by=SEED)
    logs.remove_log_row(row=month, because="填错", by=SEED)
    other = registers.entry(room.register, place, name="二号")
    entries.remove_entry(entry=other, because="重复", by=SEED)
    entries.restore_entry(entry=other, by=SEED)
    registers.register("rooms", text=ROOMS.replace("version: 1", "version: 2").replace("type: whole", "type: decimal"))
    assert Entry.objects.get(pk=room.pk).values["area"] == "40"
    withdraw_register(code="rooms", because="停用", by=SEED)
    registers.deadline()
    registers.certificate()
    assert differences() == []


def test_neither_an_import_nor_its_undoing_nor_clearing_what_expired_is_a_discrepancy():
    registers.register("wells", text=WELLS)
    office = street()
    headings = ["机井名称", "深度", "开工"]
    wells = [[f"{number}号井", 80, date(2018, 3, 1)] for number in range(12)]
    take_in(workbook(headings, *wells), office)
    wells[1][1] = 95
    second = take_in(workbook(headings, *wells, ["村东机井", 70, date(2018, 4, 1)]), office)
    assert (second.added, second.changed, differences()) == (1, 1, [])
    undo_import(run=second, by=SEED)
    assert clear_expired(by=SEED.later(SEED.at + timedelta(days=400)))
    assert (Entry.objects.count(), differences()) == (12, [])


def test_no_move_of_members_or_organisations_is_a_discrepancy():
    old = branch()
    new = branch()
    moving = person(old)
    leaving = post(old).person
    registers.entry(registers.register("rooms", text=ROOMS.replace("[street]", "[branch]")), old, name="一号")
    transfer_member(person=moving, to=new, on=DAY, because="调动", by=SEED)
    end_membership(person=leaving, on=DAY, because="转出", by=SEED)
    person(old)
    merge_organizations(organization=old, into=new, on=DAY, because="合并", by=SEED)
    move_organization(organization=new, under=street(), on=DAY, because="调整", by=SEED)
    assert differences() == []


def test_duties_that_move_with_a_holiday_are_no_discrepancy():
    publish_moving()
    duties.stand("B1")
    accept_factory_rows()
    issue_duties(period=duties.MAY, on=duties.MAY.first, by=duties.actor())
    change, moves = free()
    assert (bool(moves), differences()) == (True, [])
    undo_workdays(change=change, by=BEFORE)
    assert differences() == []


def test_each_changed_or_deleted_row_is_named_by_its_key():
    def named(rows: QuerySet, statement: str) -> list[tuple[str, str]]:
        with transaction.atomic(), connection.cursor() as cursor:
            cursor.execute(f"{statement} WHERE id = %s", [rows[0].pk])
            parts = [(each.key, each.part) for each in compare_rows()]
            transaction.set_rollback(True)
        return parts

    project = registers.deadline().entry
    registers.correction(project)
    registers.certificate()
    post()
    for model, change in CHANGES:
        rows = model.objects.order_by("pk")
        table = model._meta.db_table
        assert named(rows, f"UPDATE {table} SET {change}") == [(str(rows[0].pk), "content")], change
        assert named(rows, f"DELETE FROM {table}") == [(str(rows[0].pk), "deleted")], table


def test_a_row_is_named_by_its_number_and_never_by_its_values():
    row = registers.log_row()
    LogRow.objects.update(values={})
    assert [each.name for each in compare_rows()] == [f"investment-projects 2018 1 progress {row.on}"]


def test_a_definition_is_compared_with_its_sha256_even_if_its_row_was_accepted():
    register = registers.register()
    Register.objects.update(text=f"{register.text}\n# x")
    accept_factory_rows()
    assert [(each.key, each.recorded) for each in compare_definitions()] == [(str(register.pk), register.sha256)]
