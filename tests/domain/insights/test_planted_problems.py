"""A problem that is planted in a simulated district is among its first three, and an ordinary month has none.

`-s` prints the results. `PLANTED_SEEDS=100-139` simulates other districts, one of each size for each seed.
"""

import os
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import product
from random import Random
from statistics import mean

import pytest
from django.db import connection, transaction

from taizhang.domain.insights.insight import Insight, Section
from taizhang.domain.orgs.kinds import Kind
from tests.domain.insights import simulation
from tests.domain.insights.ledger import Record, add_records, find
from tests.domain.insights.simulation import District, Size
from tests.support.factories.duties import pack

pytestmark = pytest.mark.slow

SIZES = (
    Size("15 branches", Kind.DISTRICT, 15, 4),
    Size("80 branches", Kind.DISTRICT, 80, 10),
    Size("400 branches", Kind.DISTRICT, 400, 25),
    Size("a street of 45", Kind.STREET, 45, 12),
)
PLANTS = {
    "slow reviewer": simulation.plant_slow_reviewer,
    "neglected requirement": simulation.plant_neglected_requirement,
    "unit that stops": simulation.plant_stopped_unit,
    "overdue findings": simulation.plant_overdue_findings,
}
ORDINARY = "no false problem"
SPARED = "branches not blamed"
ABOUT_BRANCHES = ("silent", "behind", "gap", "widespread")
TABLES = (
    "orgs_organization, orgs_placement, duties_duty, duties_fulfilment, records_activity, records_claim, "
    "reviews_submission"
)


def test_a_planted_problem_is_among_the_first_three_and_none_is_made_up(own_database):
    pack()
    results = defaultdict(lambda: defaultdict(list))
    for seed, size in list_districts():
        with rolled_back():
            for check, is_right, details in check_district(District(size, Random(f"{size.name} {seed}"))):
                results[check][size].append(is_right)
                if not is_right:
                    print(f"Seed {seed}, {size.name}, {check}: {details}")
        with connection.cursor() as cursor:
            cursor.execute(f"VACUUM {TABLES}")  # Else the rows that were rolled back slow down each later seed.
    print(f"\n{'':24}" + "".join(f"{size.name:>16}" for size in SIZES))
    for check, by_size in results.items():
        print(f"{check:24}" + "".join(f"{sum(cases)} of {len(cases)}".rjust(16) for cases in by_size.values()))
    passed = {check: [is_right for cases in results[check].values() for is_right in cases] for check in results}
    assert mean(is_right for check in PLANTS for is_right in passed[check]) >= 0.9
    assert all(passed[SPARED])
    # This allows no false problem among the usual seeds. Among many, chance makes a few real gaps.
    assert mean(passed[ORDINARY]) >= 0.95


def list_districts() -> list[tuple[int, Size]]:
    """List the seed and the size of each district. By default, there is one small district and one street."""
    if seeds := os.environ.get("PLANTED_SEEDS"):
        first, last = map(int, seeds.split("-"))
        return list(product(range(first, last + 1), SIZES))
    return [(1, size) for size in SIZES if size.branches < 50]


def check_district(district: District) -> Iterator[tuple[str, bool, str]]:
    """Yield each check, whether the district passes it, and what is needed to understand a failure."""
    with rolled_back():
        ordinary = find_problems(district, district.records)
    yield ORDINARY, not ordinary, describe(district, ordinary)
    for name, plant in PLANTS.items():
        with rolled_back():
            case = plant(district)
            problems = find_problems(district, case.records)
        details = f"{case.description}; {describe(district, problems)}"
        yield name, any(map(case.is_told, problems[:3])), details
        if plant is simulation.plant_slow_reviewer:
            yield SPARED, list_blame(problems) == list_blame(ordinary), details


def find_problems(district: District, records: Sequence[Record]) -> list[Insight]:
    add_records(records)
    with connection.cursor() as cursor:
        cursor.execute(f"ANALYZE {TABLES}")  # Else the queries are planned for empty tables.
    return find(Section.PROBLEMS, district.office, district.month, district.on)


def list_blame(problems: Sequence[Insight]) -> list[tuple[str, Sequence[object]]]:
    return [(problem.key, problem.units) for problem in problems if problem.kind in ABOUT_BRANCHES]


def describe(district: District, problems: Sequence[Insight]) -> str:
    sizes = {problem.key: [len(district.branches[unit]) for unit in problem.units] for problem in problems}
    return f"{district.month} has {sizes or 'no problem'}"


@contextmanager
def rolled_back() -> Iterator[None]:
    with transaction.atomic():
        yield
        transaction.set_rollback(True)
