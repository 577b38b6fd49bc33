"""Workbooks of a small register as offices send them, read and taken in as on the page of imports."""

import io
from collections.abc import Sequence
from typing import Any

import xlsxwriter
from xlsxwriter.utility import xl_cell_to_rowcol

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.import_runs import apply_in_transaction
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Organization
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.values.written_texts import list_misfits, mask_values_for_output
from tests.support.factories import registers
from tests.support.factories.orgs import SEED
from tests.support.scenarios.people import Cast, assemble
from tests.support.snapshots import built_once

WELLS = """
register: wells
version: 1
title: {zh: 机井台账, en: Wells}
basis: {document: 机井管理办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [district, street, unit]
key: name
fields:
  name: {type: text, required: true, label: {zh: 机井名称}}
  code: {type: text, label: {zh: 编号}}
  cost: {type: money, label: {zh: 造价（元）}}
  loan: {type: money, label: {zh: 借款}}
  rate: {type: decimal, label: {zh: 完成率（%）}}
  share: {type: decimal, label: {zh: 占比}}
  due: {type: day, label: {zh: 完工期限}}
  depth: {type: whole, label: {zh: 深度}}
  state: {type: text, label: {zh: 工程状态}}
steps:
  begun: {label: {zh: 开工}}
  tested: {label: {zh: 试水}}
  closed: {label: {zh: 销号}, closes: true}
logs:
  water: {label: {zh: 抽水}, every: month, fields: {litres: {type: whole, label: {zh: 抽水量}}}}
  money:
    label: {zh: 资金}
    every: month
    fields: {planned: {type: money, label: {zh: 计划支出（元）}}, paid: {type: money, label: {zh: 实际支出（元）}}}
"""
PAY = """
register: pay
version: 1
title: {zh: 工资表}
basis: {document: 补贴发放办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [district, street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 姓名}}
  village: {type: text, label: {zh: 村名}}
  pay: {type: money, label: {zh: 实发（元）}}
  way: {type: choice, label: {zh: 发放方式}, options: {bank: {zh: 转账}, cash: {zh: 现金}}}
"""


@built_once
def assemble_with_wells() -> Cast:
    """The cast, with the register of wells published."""
    cast = assemble()
    registers.register(text=WELLS)
    return cast


def workbook(
    *rows: Sequence[Any], merged: Sequence[str] = (), hidden: int = 0, **sheets: Sequence[Sequence[Any]]
) -> io.BytesIO:
    """A workbook of one sheet, or of several by their names; a cell may be a pair of value and number format.

    `merged` names areas such as B1:C1, each with its first value, and `hidden` a row from 1.
    """
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True, "default_date_format": "yyyy-mm-dd"}) as book:
        for title, lines in (sheets or {"Sheet1": rows}).items():
            sheet = book.add_worksheet(title)
            for number, line in enumerate(lines):
                for column, cell in enumerate(line):
                    value, shown = cell if isinstance(cell, tuple) else (cell, None)
                    sheet.write(number, column, value, book.add_format({"num_format": shown}) if shown else None)
            for area in merged:
                row, column = xl_cell_to_rowcol(area.partition(":")[0])
                sheet.merge_range(area, rows[row][column])
            if hidden:
                sheet.set_row(hidden - 1, None, None, {"hidden": True})
    file.seek(0)
    file.name = "机井台账.xlsx"
    return file


def offer(file: io.BytesIO, office: Organization | None = None, register: str = "wells", **answers: str) -> ImportRun:
    """Read a workbook for an office, and return what it would do."""
    given: dict[str, Any] = {"where": WholeTree(), "by": SEED}
    said = {"register": register, "organization": office.code if office else "", **answers}
    return import_runs.preview(kind="register", file=file, name=file.name, answers=said, **given).run


def take_in(file: io.BytesIO, office: Organization | None = None, register: str = "wells", **answers: str) -> ImportRun:
    """Take a workbook in that raises neither a question nor an objection."""
    run = offer(file, office, register, **answers)
    assert run.refused == [] and keys(run) == []
    return apply_in_transaction(run=run, where=WholeTree(), by=SEED)


def entries(code: str = "wells") -> dict[str, dict[str, Any]]:
    """The values of the standing entries by their names, without the name and the texts of their cells."""
    rows = Entry.objects.of(code).active().order_by("serial")
    return {
        row.name: {key: value for key, value in mask_values_for_output(row.values).items() if value != row.name}
        for row in rows
    }


def misfits(code: str = "wells") -> dict[str, dict[str, str]]:
    """The marked texts of the entries that have some, by their names."""
    return {row.name: texts for row in Entry.objects.of(code).active() if (texts := list_misfits(row.values))}


def keys(run: ImportRun) -> list[str]:
    """The keys of the questions that a file leaves open."""
    return [question["key"] for question in run.questions]
