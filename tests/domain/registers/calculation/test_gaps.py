"""A period without a report is missing, in Python and in the database, also across the turn of the year."""

from datetime import date

import pytest
from django.utils.translation import override

from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.actions.entries.entries import EntryInput, change_entry
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps.takeover import EntryHistory, take_over_entries
from taizhang.domain.registers.actions.versions.rollovers import continue_register
from taizhang.domain.registers.calculation.expressions import EntryExpressions
from taizhang.domain.registers.calculation.gap_expressions import select_missing
from taizhang.domain.registers.calculation.gaps import list_missing
from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.turns.lights import list_alerts
from taizhang.kernel.periods import Period
from taizhang.packs import REGISTERS
from tests.domain.refusals import refused
from tests.domain.registers.helpers import at, state
from tests.support.factories.orgs import DAY, SEED, street
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CODE = "investment-projects"
JANUARY = date(2019, 1, 8)
STARTED = dict.fromkeys(("signed", "planned", "land", "started"), date(2018, 1, 10))
MONTH = {"planned": 10**7, "actual": 10**7}


def project(of, months, steps=STARTED, tier="provincial") -> Entry:
    values = {"name": "甲园", "kind": "industry", "tier": tier, "investment": 10**9, "planned_year": 12 * 10**7}
    rows = [LogInput(date(2018, month, 1), MONTH) for month in months]
    history = EntryHistory(EntryInput(street(), values, date(2018, 1, 10)), steps, {"progress": rows})
    return take_over_entries(register=of, entries=[history], by=SEED)[0]


def read_missing(entry: Entry, on: date = DAY) -> tuple[list[int], str]:
    """Read the numbers of the missing periods and the light, after checking that the database agrees."""
    known = state(entry, on)
    log = known.definition.logs["progress"]
    periods = list_missing(known, log)
    rows = Entry.objects.filter(pk=entry.pk)
    days = rows.values_list(select_missing(EntryExpressions(known.definition, on), log), flat=True).get()
    assert sorted(days) == [period.first for period in periods]
    return [period.number for period in periods], known.light


def read_completion(entry: Entry, on: date):
    known = state(entry, on)
    value = EntryExpressions(known.definition, on).value("completion")
    assert Entry.objects.filter(pk=entry.pk).values_list(value, flat=True).get() == known.value("completion")
    return known.value("completion")


def test_the_months_between_the_beginning_and_the_end_of_the_work_are_missing_until_they_are_reported():
    projects = register()
    skipping = project(projects, [1, 5])
    late = project(projects, [4, 5], {**STARTED, "started": date(2018, 4, 20)})
    given_up = project(projects, [1, 2], {**STARTED, "abandoned": date(2018, 3, 9)})
    only_may = project(projects, [5], tier="district")

    assert read_missing(skipping) == ([2, 3, 4], "yellow")
    assert read_missing(only_may) == ([1, 2, 3, 4], "yellow")
    assert read_missing(late) == read_missing(given_up) == ([], "green")
    assert read_missing(late, date(2018, 6, 29)) == ([], "green")
    assert read_missing(late, date(2018, 6, 30)) == ([6], "green")  # The register's own rule allows until 15 July.
    assert [alert.sentence.zh for alert in list_alerts(state(skipping))] == ["2018年2月至4月的“每月投资”未填报"]
    assert [period.number for period in measure_register(CODE, DAY).missing["key_completion"]] == [2, 3, 4]

    district = Placement.objects.on(DAY).order_by("path").first()
    term = Catalogue(DAY).parse(f"register.{CODE}.log.progress.actual")
    number = Calculation(Viewer(None, DAY, DAY), district).read(term, Period.parse("2018-Q2"))
    with override("zh-hans"):
        assert number.notes[0].text == "数据不完整：2018年4月有未填报的，涉及2条。"

    rows = [LogInput(date(2018, month, 1), MONTH) for month in (2, 3, 4)]
    add_log_rows(entry=skipping, log="progress", rows=rows, by=SEED)
    assert read_missing(skipping) == ([], "green")
    assert not measure_register(CODE, DAY).missing


@pytest.mark.parametrize(("every", "missing"), [("quarter", [1]), ("half_year", []), ("year", [])])
def test_an_offices_own_register_lacks_periods_of_its_own_length(every, missing):
    text = (REGISTERS / f"{CODE}.yaml").read_text("utf-8").replace("every: month", f"every: {every}")
    entry = project(register(text=text), [5])
    assert read_missing(entry)[0] == missing
    read_missing(entry, date(2019, 3, 1))


def test_a_new_year_is_compared_with_its_own_plan_and_december_with_that_of_the_year_before(settings):
    entry = project(register(), range(1, 6))
    settings.TODAY = JANUARY
    by = at(JANUARY)
    assert read_missing(entry, date(2019, 3, 1))[0] == [*range(6, 13)]  # The register has ended.

    with refused("registers.check"):
        rows = [LogInput(date(2018, 12, 1), {"planned": 8 * 10**7, "actual": 0})]
        add_log_rows(entry=entry, log="progress", rows=rows, by=by)
    add_log_rows(entry=entry, log="progress", rows=[LogInput(date(2018, 12, 1), MONTH)], by=by)
    continue_register(code=CODE, year=2018, by=by)
    assert read_missing(entry, date(2019, 3, 1))[0] == [*range(6, 12), 1, 2]

    add_log_rows(entry=entry, log="progress", rows=[LogInput(JANUARY, {"planned": 0, "actual": 6 * 10**6})], by=by)
    assert read_completion(entry, JANUARY) is None
    change_entry(entry=entry, values={"planned_year": 12 * 10**7}, by=by)  # The same plan is entered again.
    assert read_completion(entry, JANUARY) == 5
    change_entry(entry=entry, values={"planned_year": 6 * 10**7}, by=by)
    assert (read_completion(entry, JANUARY), read_completion(entry, date(2018, 12, 31))) == (10, 50)
