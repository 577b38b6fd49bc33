"""Enumerate the catalogue in a district that has lived through transfers, mergers and a lock."""

from collections import Counter
from dataclasses import replace
from random import Random

import pytest

from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.query import parse_days
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from tests.indicators.agreement import compare_with_naive
from tests.indicators.laws.combinations import check_combinations
from tests.indicators.laws.comparisons import check_comparisons
from tests.indicators.laws.tables import list_queries
from tests.indicators.laws.totals import check_totals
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


def check_laws(district):
    """Check the tables of every subject in the running year, and the comparisons of the locked one too."""
    today = district.today
    year = Period.of_year(today.year)
    place = find_place(TOP, year, district)
    random = Random(0)
    counts = Counter()
    for query in list_queries(place, year, today):
        counts["totals"] += check_totals(query, today)
        counts["changes"] += check_comparisons(query, today)
        counts["left out"] += check_combinations(query, today, lambda pairs: random.sample(pairs, 2))
    for query in list_queries(place, parse_days(f"{year.year - 1}-02-15..{year.year - 1}-12-15"), today):
        counts["totals"] += check_totals(query, today, lambda offered: {"children", "month"} & set(offered))
        counts["changes"] += check_comparisons(query, today)
    assert min(counts.values()) > 20, counts
    return ()


def test_every_indicator_equals_its_naive_count_and_its_rows_everywhere(committing):
    script = draw_tour(seed=10)
    steps = [step for step in script.steps if "unlock" not in step.event and not step.event.startswith("assess_year")]
    script = replace(script, steps=sorted([*steps, Step("2019-01-25 07:30", "lock_year")]))
    checks = [check_catalogue, check_outlets, check_laws]
    outcome = live(script, only=[check.__name__ for check in checks], more_checks=checks)
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
