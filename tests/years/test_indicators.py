"""Enumerate the catalogue in a district that has lived through transfers, mergers and a lock."""

from dataclasses import replace

import pytest

from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.kernel.period_kind import Kind
from tests.indicators.agreement import compare_with_naive
from tests.years.checks.indicators import compare_outlets, find_place, list_periods
from tests.years.district import LASTING_BRANCH, STREETS, TOP
from tests.years.life import live
from tests.years.script import Step, draw_tour

pytestmark = pytest.mark.slow


def check_catalogue(district):
    assert district.locks
    catalogue = Catalogue(district.today)
    counted = set()
    for code in (TOP, STREETS[0], LASTING_BRANCH):
        for period in list_periods(district)[:2]:
            numbers = compare_with_naive(find_place(code, period, district), period, district.today)
            counted |= {number.term.subject.code for number in numbers.values() if number.part}
    uncounted = [term.code for term in catalogue.list_terms() if term.code not in numbers]
    assert not uncounted, f"These indicators have no naive count: {uncounted}"
    assert counted >= {"members", "members.changes", "organizations.changes", "gatherings", "duties"}
    return ()


def check_outlets(district):
    [year] = [period for period in district.locks if period.kind is Kind.YEAR]
    place = find_place(TOP, year, district)
    compare_outlets(district, place, year, list(compare_with_naive(place, year, district.today).values()))
    return ()


def test_every_indicator_equals_its_naive_count_and_its_rows_everywhere(committing):
    script = draw_tour(seed=10)
    steps = [step for step in script.steps if "unlock" not in step.event and not step.event.startswith("assess_year")]
    script = replace(script, steps=sorted([*steps, Step("2019-01-25 07:30", "lock_year")]))
    checks = [check_catalogue, check_outlets]
    outcome = live(script, only=[check.__name__ for check in checks], more_checks=checks)
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
