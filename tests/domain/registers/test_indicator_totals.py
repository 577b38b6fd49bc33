"""The total of a register's indicator is the same by place, by month and by the values of a field."""

from datetime import date

import pytest

from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.places import Area
from taizhang.domain.indicators.terms import Term
from taizhang.domain.orgs.actions.placements import close_organization, move_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.actions.entries import change_entry
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows
from taizhang.domain.registers.actions.publishing import publish_register
from taizhang.kernel.periods import Period
from tests.everywhere.indicators.agreement import compare_with_naive
from tests.support.factories import orgs
from tests.support.factories.definitions import define
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.registers import entry, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
YEAR = Period.of_year(2018)
MONTHS = [Period.parse(f"2018-M0{month}") for month in range(1, 6)]
MARCH = MONTHS[2]
FIELDS = (
    "size: {type: choice, label: {zh: 规模}, options: {small: {zh: 小}, large: {zh: 大}, huge: {zh: 特大}}}",
    "urgent: {type: flag, label: {zh: 紧急}}",
    "grant: {type: money, label: {zh: 补助（元）}}",
)
REST = """
steps:
  begun: {label: {zh: 开工}}
  ended: {label: {zh: 完工}, closes: true}
logs:
  work:
    label: {zh: 进度}
    fields: {cost: {type: money, label: {zh: 支出（元）}}, done: {type: percent, label: {zh: 完成}}}
measures:
  big: {label: {zh: 大额}, count: true, where: grant > 2}
"""


def add(trial, keeper, cost, **values):
    """An entry of March, which spends the same in March and in April."""
    made = entry(trial, keeper, MARCH.first, name=f"工程{cost}", grant=cost, **values)
    rows = [LogInput(date(2018, month, 9), {"cost": cost, "done": 10 * month}) for month in (3, 4)]
    add_log_rows(entry=made, log="work", rows=rows, by=SEED)
    return made


@pytest.fixture
def streets():
    """Since March one village has moved, one has closed, an entry was corrected, and an option was dropped."""
    east = orgs.street()
    west = orgs.street()
    moved = orgs.organization(Kind.COMMUNITY, east)
    closed = orgs.organization(Kind.COMMUNITY, east)
    trial = publish_register(definition=define(*FIELDS, rest=REST), by=SEED)
    corrected = add(trial, east, 1, size="small", urgent=True)
    step_taken(corrected, "begun", date(2018, 4, 2))
    step_taken(corrected, "ended", date(2018, 5, 2))
    change_entry(entry=corrected, values={"size": "large"}, by=SEED)
    add(trial, moved, 10, size="small")
    add(trial, closed, 100)
    add(trial, west, 1000, size="huge")
    move_organization(organization=moved, under=west, on=date(2018, 4, 1), because="调整", by=SEED)
    close_organization(organization=closed, on=date(2018, 5, 1), because="撤销", by=SEED)
    narrower = define(FIELDS[0].replace(", huge: {zh: 特大}", ""), *FIELDS[1:], rest=REST, version=2)
    publish_register(definition=narrower, follow=False, by=SEED)
    return [street.placements.get() for street in (east, west)]


def calculate(place):
    return Calculation(Viewer(None, DAY, DAY), place, by_place=True)


def list_terms():
    subjects = [subject for subject in Catalogue(DAY) if subject.code.startswith("register.trial")]
    return [Term(subject, indicator) for subject in subjects for indicator in subject.indicators]


def list_splits(term):
    """List for each dimension the terms of its rows."""
    dimensions = [dimension for dimension in term.subject.dimensions if dimension.values]
    return [[term.narrow(value.code) for value in (*row.values, row.missing) if value] for row in dimensions]


def add_up(numbers):
    return sum(number.part for number in numbers), sum(number.whole or 0 for number in numbers)


def test_places_and_values_add_up_to_the_total(streets):
    district = calculate(orgs.district().placements.get())
    terms = list_terms()
    assert len(terms) == 8
    narrowed = [row for term in terms for split in list_splits(term) for row in split]
    district.load((term, days) for term in (*terms, *narrowed) for days in (MARCH, YEAR))
    for term in terms:
        for days in (MARCH, YEAR):
            total = add_up([district.read(term, days)])
            assert add_up(district.read_column(term, days, [Area.of(place.path) for place in streets])) == total
            for split in list_splits(term):
                assert add_up([district.read(row, days) for row in split]) == total, split[0].code


def test_the_months_add_up_to_the_year_in_each_street_and_under_each_condition(streets):
    flows = [term for term in list_terms() if not term.subject.is_stock and not term.code.endswith(".kept")]
    terms = [*flows, *(row for term in flows for split in list_splits(term) for row in split)]
    costs = []
    for place in streets:
        street = calculate(place)
        street.load((term, days) for term in terms for days in (*MONTHS, YEAR))
        for term in terms:
            months = [street.read(term, month) for month in MONTHS]
            assert add_up(months) == add_up([street.read(term, YEAR)]), term.code
        costs.append(compare_with_naive(place, MARCH, DAY, ["registers"])["register.trial.log.work.cost"].value)
    assert costs == [101, 1010]
