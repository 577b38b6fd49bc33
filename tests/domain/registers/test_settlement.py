"""A rate that changes in July changes nothing that was settled in February."""

from datetime import date

import pytest

from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.reader.files import parse_definition
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JANUARY, FEBRUARY, JUNE, JULY = (date(2018, month, 10) for month in (1, 2, 6, 7))
TABLE = "[{from: 2018-02-01, rates: {a: 400}}, {from: 2018-07-01, rates: {a: 500}}]"
RELIEF = """\
register: relief
version: 1
title: {zh: 困难补助}
basis: {document: 补助办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [street]
key: name
fields:
  name: {type: text, required: true, label: {zh: 户主}}
  kind: {type: choice, label: {zh: 类别}, options: {a: {zh: 甲}}}
  persons: {type: whole, label: {zh: 人口}}
  asked_on: {type: day, label: {zh: 申请日期}}
  due: {type: money, label: {zh: 应发}, formula: persons * standard(kind) + total(costs.amount)}
  unpaid: {type: money, label: {zh: 未发}, formula: due - total(payments.amount)}
steps:
  graded: {label: {zh: 核定}}
  closed: {label: {zh: 办结}, closes: true}
logs:
  costs: {label: {zh: 支出}, fields: {amount: {type: money, label: {zh: 金额}}}}
  payments: {label: {zh: 发放}, fields: {amount: {type: money, label: {zh: 金额}}}}
rates:
  standard: TABLE
measures:
  due: {label: {zh: 应发}, sum: due}
"""


def household(on: str = "") -> Entry:
    table = f"{{on: {on}, since: {TABLE}}}" if on else TABLE
    values = {"name": "赵家", "kind": "a", "persons": 3, "asked_on": FEBRUARY}
    return entry(register(text=RELIEF.replace("TABLE", table)), opened_on=JANUARY, **values)


def pay(of: Entry, on: date, log: str = "payments", amount: int = 1200) -> None:
    add_log_rows(entry=of, log=log, rows=[LogInput(on, {"amount": amount})], by=SEED)


def due(of: Entry, on: date):
    amount = load_states([of], on)[0].value("due")
    assert measure_register("relief", on).values["due"] == (amount or 0)
    return amount


@pytest.mark.parametrize("on", ["graded", "payments", "asked_on"])
def test_rates_are_those_of_the_day_that_the_table_names(on):
    made = household(on)
    step_taken(made, "graded", FEBRUARY)
    pay(made, FEBRUARY)
    assert due(made, JULY) == 1200


@pytest.mark.parametrize("on", ["graded", ""])
def test_until_then_the_day_of_the_page_counts(on):
    made = household(on)
    pay(made, FEBRUARY, "costs", 1)
    assert (due(made, JUNE), due(made, JULY)) == (1201, 1501)


@pytest.mark.parametrize("paid_on", [JANUARY, FEBRUARY])
def test_a_payment_settles_a_table_that_names_no_day(paid_on):
    made = household()
    pay(made, paid_on)
    assert due(made, JULY) == 1200


def test_a_closing_step_settles_it_too():
    made = household()
    step_taken(made, "graded", FEBRUARY)
    step_taken(made, "closed", FEBRUARY)
    assert due(made, JULY) == 1200


def test_a_table_can_follow_the_day_of_the_page_whatever_was_paid():
    made = household("today")
    pay(made, FEBRUARY)
    assert due(made, JULY) == 1500


def test_a_named_day_before_the_table_began_has_no_rate():
    made = household("graded")
    step_taken(made, "graded", JANUARY)
    assert due(made, JULY) is None


def test_a_formula_rests_on_what_is_typed_behind_its_calculated_fields():
    definition = parse_definition(RELIEF.replace("TABLE", f"{{on: graded, since: {TABLE}}}").encode(), "relief")
    formula = definition.fields["unpaid"].formula
    assert formula.mentions == {"due", "payments"}
    assert definition.sources_of(formula) == {"persons", "kind", "costs", "payments", "graded"}
