"""The default run and continuous integration stay within their budgets, so a new slow test has to pay for itself."""

import pytest

from tests.support.plugins.budget import BUDGETS, list_faults
from tests.support.plugins.durations import Cost, count_tests, read_costs
from tests.support.plugins.selection import DEFAULT, RELEASE, REST, ROOT, find_part, list_test_files

OF_DEFAULT, OF_ALL = (budget for budget, _parts in BUDGETS.values())
# Continuous integration runs all other files, so moving one out of it needs a reason here.
RELEASE_FILES = {
    "it needs programs that only a release installs": """
        bundle/test_old_server config/test_database_pooler domain/assessments/engine/test_spark releases/test_restoring
    """,
    "it repeats what other tests check, with more pages, users or rows": """
        browser/test_every_page browser/test_twelve_lists invariants/test_visibility_of_similar_roles
        web/api/test_generated_requests domain/registers/test_actions_thousand_acts
        domain/inspections/test_observations_concurrency
    """,
    "tests of the same pages without a browser cover its rules": """
        browser/test_confirming browser/test_election_year browser/test_interrupted_exam browser/test_supervision
        browser/test_two_editors browser/test_year_end web/wall/test_legible
    """,
}


@pytest.fixture(scope="module")
def parts() -> dict[str, str]:
    return {str(path.relative_to(ROOT)): find_part(path) for path in list_test_files()}


def test_every_file_is_measured_and_both_runs_are_within_their_budgets(parts, pytestconfig):
    if pytestconfig.option.record_durations:
        pytest.skip("This run is measuring the files.")
    faults = list_faults(parts, {file: count_tests(file) for file in parts}, read_costs())
    assert not faults, "\n".join(faults)


def test_no_file_leaves_continuous_integration_without_a_reason(parts):
    listed = {f"tests/{name}.py" for names in RELEASE_FILES.values() for name in names.split()}
    assert {file for file, part in parts.items() if part == RELEASE} == listed


@pytest.mark.parametrize(
    ("part", "cost", "fault"),
    [
        (DEFAULT, Cost(OF_DEFAULT, 2), ""),
        (DEFAULT, Cost(OF_DEFAULT + 1, 2), "the default run"),
        (REST, Cost(OF_ALL, 3), ""),
        (REST, Cost(OF_ALL + 1, 2), "continuous integration"),
        (REST, Cost(1, 1), "--record-durations new.py"),
        (REST, None, "--record-durations new.py"),
        (RELEASE, None, ""),
    ],
)
def test_a_file_with_two_tests_must_be_measured_and_fit(part, cost, fault):
    faults = list_faults({"new.py": part}, {"new.py": 2}, {"new.py": cost} if cost else {})
    assert [fault in line for line in faults] == ([True] if fault else [])
