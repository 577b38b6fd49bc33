"""A pytest plugin with the scenarios that tests of every folder may ask for.

The scenarios are imported inside the fixtures, because pytest loads its plugins before Django is set up.
"""

from datetime import date

import pytest


@pytest.fixture
def demo_day(settings) -> date:
    """Make 31 May 2018 the product's present day."""
    settings.TODAY = date(2018, 5, 31)
    return settings.TODAY


@pytest.fixture
def cast(db: None):
    """A small tree of organisations with one user of each role, and no rules or duties yet."""
    from tests.support.scenarios.people import assemble
    from tests.support.snapshots import once_built

    return once_built("cast", assemble)


@pytest.fixture
def town(db: None, demo_day: date):
    """The cast on 31 May 2018, with the default rule pack in force and the duties of April and May issued."""
    from tests.support.scenarios.district import district

    return district()
