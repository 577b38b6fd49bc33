"""An office, a branch, and a visit on which something was not as it should be."""

import pytest


@pytest.fixture
def office(town):
    """The officer of the district, whose office visited the first branch in April."""
    from tests.support.scenarios.district import browser_of

    return browser_of(town.district_officer)


@pytest.fixture
def branch(town):
    """The recorder of the first branch."""
    from tests.support.scenarios.district import browser_of

    return browser_of(town.recorder)


@pytest.fixture
def visit(town):
    """Of two items one was not met and one was met in part."""
    from tests.support.factories import inspections
    from tests.support.snapshots import once_built

    def build():
        visit = inspections.visited(town.first)
        inspections.assignment(visit, town.street_officer.person)
        inspections.observation(visit, "K2.1", "unmet")
        inspections.observation(visit, "K2.2", "partly")
        return visit

    return once_built("visit with shortfalls", build)
