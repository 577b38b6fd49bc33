"""Formulas count as a spreadsheet does, and are told in words."""

from decimal import Decimal

import pytest

from taizhang.domain.registers.actions.entries import change_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.explanations import find_missing
from taizhang.domain.registers.formula_words import FormulaWords
from taizhang.domain.registers.measures import measure_register
from taizhang.kernel.errors import Refused
from tests.domain.registers.test_entries import state
from tests.everywhere.indicators.naive.registers import calculate_measure
from tests.support.factories.orgs import DAY, SEED, street
from tests.support.factories.registers import entry, register, step_taken

pytestmark = pytest.mark.django_db
YARDS = """\
register: yards
version: 1
title: {zh: 楼院改造}
basis: {document: 改造办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 楼院}}
  grade: {type: choice, label: {zh: 等次}, options: {a: {zh: 甲}, b: {zh: 乙}}}
  budget: {type: money, label: {zh: 预算（元）}}
  paid: {type: money, label: {zh: 已付（元）}}
  owed: {type: money, label: {zh: 未付（元）}, formula: budget - paid}
  share: {type: decimal, label: {zh: 已付比例（%）}, formula: paid * 100 / budget}
  bonus: {type: money, label: {zh: 奖补（元）}, formula: budget * ratio(grade) - paid}
steps:
  begun: {label: {zh: 开工}}
  done: {label: {zh: 验收}, requires: paid >= budget and not late(days=30)}
logs:
  visits: {label: {zh: 走访}, fields: {people: {type: whole, label: {zh: 人数}}}}
rates:
  ratio: [{from: 2018-01-01, rates: {a: 0.5, b: 0.1}}]
checks:
  paid: {label: {zh: 付款不超过预算}, refuse_if: paid > budget or total(visits.people) > 100}
measures:
  owed: {label: {zh: 未付合计}, sum: owed}
  least: {label: {zh: 最少未付}, least: budget - paid}
  opposite: {label: {zh: 负数}, sum: -paid}
"""


def test_an_empty_amount_is_nought_in_sums_as_in_a_spreadsheet():
    found = register(text=YARDS)
    place = street()
    yards = ({"name": "菊院", "budget": 300}, {"name": "荷院", "budget": 200, "paid": 50}, {"name": "梅院"})
    states = [state(entry(found, place, **values)) for values in yards]
    assert [each.value("owed") for each in states] == [300, 150, 0]
    in_database = measure_register("yards", DAY).values
    assert in_database == {"owed": 450, "least": 0, "opposite": -50}
    assert in_database == {code: calculate_measure(each, states) for code, each in found.definition.measures.items()}


def test_a_missing_result_names_what_it_needs():
    made = entry(register(text=YARDS), name="菊院", budget=300)
    found = state(made)
    fields = made.register.definition.fields
    assert (found.value("share"), found.value("bonus")) == (None, None)
    assert [each.zh for each in find_missing(found, fields["share"])] == ["已付（元）"]
    assert [each.zh for each in find_missing(found, fields["bonus"])] == ["等次"]
    assert find_missing(found, fields["owed"]) == []
    change_entry(entry=made, values={"grade": "a"}, by=SEED)
    assert state(made).value("bonus") == Decimal(150)


def test_refusals_say_formulas_in_words_with_their_numbers():
    made = entry(register(text=YARDS), name="菊院", budget=1200)
    with pytest.raises(Refused, match=r"Now “已付（元）” \(1,300\) is more than “预算（元）” \(1,200\) or"):
        change_entry(entry=made, values={"paid": 1300}, by=SEED)
    step_taken(made, "begun")
    with pytest.raises(Refused, match="must be met first: “已付（元）” is at least “预算（元）”"):
        step_taken(made, "done")
    add_log_rows(entry=made, log="visits", rows=[LogInput(DAY, {"people": 7})], by=SEED)
    check = made.register.definition.checks[0]
    assert FormulaWords(check.refuse_if, state(made)).words("zh-hans") == (
        "“已付（元）”大于“预算（元）”（1,200），或者“走访”“人数”合计（7）大于100"
    )
