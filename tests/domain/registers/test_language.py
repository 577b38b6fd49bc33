"""What formulas can say, calculated alike in Python and in the database."""

import json
from datetime import date
from typing import Any

import pytest

from taizhang.domain.registers.calculation import calculate_row, load_states
from taizhang.domain.registers.definition_file import parse_definition
from taizhang.domain.registers.expressions import EntryExpressions
from taizhang.domain.registers.formula_words import FormulaWords
from taizhang.domain.registers.models import Entry
from tests.factories.orgs import DAY
from tests.factories.registers import entry, register, step_taken

pytestmark = pytest.mark.django_db
REQUESTS = """\
register: requests
version: 1
title: {zh: 申请}
basis: {document: 申请办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 事项}}
  remark: {type: long_text, label: {zh: 备注}}
  born_on: {type: day, label: {zh: 出生日期}}
  ends_on: {type: day, label: {zh: 截止日期}}
  amount: {type: money, label: {zh: 金额}}
  zero: {type: whole, label: {zh: 次数}}
  unknown: {type: decimal, label: {zh: 面积}}
  urgent: {type: flag, label: {zh: 紧急}}
  grade: {type: choice, label: {zh: 等次}, options: {a: {zh: 甲}, b: {zh: 乙}}}
  needs: {type: choices, label: {zh: 需求}, options: {a: {zh: 就业}, b: {zh: 就医}, c: {zh: 就学}}}
  mentors: {type: people, label: {zh: 联系人}}
  half: {type: decimal, label: {zh: 一半}, formula: unknown / 2}
steps:
  applied: {label: {zh: 提出}}
  decided: {label: {zh: 决定}}
logs:
  visits:
    label: {zh: 走访}
    fields:
      present: {type: people, label: {zh: 到场}}
      heads: {type: whole, label: {zh: 人数}, formula: count(present)}
"""
VALUES = {"born_on": "2000-03-02", "amount": 300, "zero": 0, "urgent": False, "grade": "a", "needs": ["a", "c"]}
TESTS = {
    "count(needs) == 2 and count(mentors) == 0 and count(visits) == 0": True,
    "empty(remark) and empty(mentors) and empty(unknown) and empty(half) and empty(ends_on)": True,
    "empty(name) or empty(needs) or empty(zero) or empty(urgent) or empty(born_on)": False,
    "years(born_on, day(applied)) == 17": True,
    "years(day(applied), born_on) == -17": True,
    "years(born_on, day(decided)) < 18": False,
    "day(applied) > born_on": True,
}


def with_checks(*formulas: str) -> str:
    rules = (
        f"  m{n}: {{label: {{zh: 条件{n}}}, count: true, where: {json.dumps(text)}}}" for n, text in enumerate(formulas)
    )
    return "\n".join([f"{REQUESTS}measures:", *rules, ""])


def request(text: str, **values: Any) -> Entry:
    made = entry(register(text=text), opened_on=date(2018, 1, 1), **{"name": "加装电梯", **VALUES, **values})
    step_taken(made, "applied", date(2018, 3, 1))
    return made


def test_conditions_hold_alike_in_python_and_in_the_database_and_can_be_said():
    made = request(with_checks(*TESTS))
    state = load_states([made], DAY)[0]
    formulas = [measure.where for measure in state.definition.measures.values()]
    database = EntryExpressions(state.definition, DAY)
    assert {formula.text: formula.holds(state) for formula in formulas} == TESTS
    assert {formula.text: Entry.objects.filter(database.test(formula)).exists() for formula in formulas} == TESTS
    assert not [words for formula in formulas if "_" in (words := FormulaWords(formula, state).words("zh"))]


def test_a_row_counts_its_people():
    log = parse_definition(REQUESTS.encode(), "requests").logs["visits"]
    assert [calculate_row(log, values) for values in ({}, {"present": ["a", "b"]})] == [{"heads": "0"}, {"heads": "2"}]
