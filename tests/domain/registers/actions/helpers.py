"""Two registers side by side, so that a test sees whether an action on one of them leaves the other alone."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Model

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.models import Entry, Layout, Register
from tests.support.factories.orgs import DAY, SEED, branch, person, street
from tests.support.factories.registers import entry, register, step_taken
from tests.support.snapshots import built_once

REPAIRS = """\
register: repairs
version: 1
title: {zh: 设施维修}
basis: {document: 维修办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 设施}}
  cost: {type: money, label: {zh: 费用}}
  worker: {type: text, label: {zh: 维修人}}
  size: {type: text, label: {zh: 尺寸}}
steps:
  reported: {label: {zh: 报修}}
  visited: {label: {zh: 查看}, within: {after: reported, days: 10}}
  mended: {label: {zh: 修复}, within: {after: visited, days: 30}, review: district, rests_on: [cost]}
  filed: {label: {zh: 归档}, closes: true}
logs:
  payments: {label: {zh: 付款}, fields: {amount: {type: money, label: {zh: 金额}}}}
"""
# Its steps and its log have the same codes under other labels. It begins earlier and has a higher version.
GARDENS = """\
register: gardens
version: 7
title: {zh: 绿地养护}
basis: {document: 绿化办法}
valid: {from: 2017-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: plant
fields:
  plant: {type: text, required: true, label: {zh: 植物}}
  area: {type: decimal, label: {zh: 面积}}
steps:
  reported: {label: {zh: 发现}}
  visited: {label: {zh: 踏勘}, within: {after: reported, days: 10}}
  mended: {label: {zh: 补种}, within: {after: visited, days: 30}, review: district, rests_on: [area]}
  filed: {label: {zh: 结案}, closes: true}
logs:
  payments: {label: {zh: 账单}, fields: {amount: {type: money, label: {zh: 金额}}}}
"""
LAMP_MENDED = date(2018, 5, 20)


@dataclass
class Works:
    """The repairs and the gardens of a street, and somebody who can get notices.

    The lamp and the hedge have a payment, and their step `mended` waits for the district. The door is only reported.
    """

    street: Organization
    reader: Person
    repairs: Register
    gardens: Register
    lamp: Entry
    door: Entry
    hedge: Entry


@built_once
def build_works() -> Works:
    office = street()
    repairs = register(text=REPAIRS)
    gardens = register(text=GARDENS)
    lamp = entry(repairs, office, date(2018, 5, 1), name="路灯", cost=100, worker="王师傅")
    door = entry(repairs, office, date(2018, 5, 1), name="单元门")
    hedge = entry(gardens, office, date(2018, 4, 1), plant="绿篱", area=20)
    step_taken(door, "reported", date(2018, 5, 25))
    for each, mended_on in ((lamp, LAMP_MENDED), (hedge, date(2018, 4, 20))):
        step_taken(each, "reported", each.opened_on)
        step_taken(each, "visited", each.opened_on)
        add_log_rows(entry=each, log="payments", rows=[LogInput(DAY, {"amount": 50})], by=SEED)
        step_taken(each, "mended", mended_on)
    return Works(office, person(branch(office)), repairs, gardens, lamp, door, hedge)


def change_text(text: str, *changes: tuple[str, str]) -> str:
    """Replace some passages of a definition, each of which must be there."""
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    return text


def next_repairs(*changes: tuple[str, str]) -> str:
    """The second version of the repairs."""
    return change_text(REPAIRS, ("version: 1", "version: 2"), *changes)


def reload[M: Model](row: M) -> M:
    return type(row)._default_manager.get(pk=row.pk)


def duty_of(of: Entry, step: str) -> Duty:
    return Duty.objects.get(source_id=of.deadlines.get(step=step).pk)


def layout_of(code: str, office: Organization, *columns: list[Any]) -> Layout:
    """What was kept of the last workbook that an office sent for a register."""
    look = {"sheet": "汇总", "above": [], "columns": list(columns)}
    return Layout.objects.create(register_code=code, organization=office, kept_at=SEED.at, **look)
