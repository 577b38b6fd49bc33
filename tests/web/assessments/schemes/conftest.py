"""The default scheme of a quarter in force, and a draft of the district office beside it."""

import pytest


@pytest.fixture
def quarter(town):
    """The scheme in force on the last day of May."""
    from tests.support.factories.schemes import published

    return published()


@pytest.fixture
def officer(town):
    """The district office's browser."""
    from tests.support.scenarios.district import browser_of

    return browser_of(town.district_officer)


@pytest.fixture
def visited(town):
    """The first branch was visited in the running quarter, and met nothing else."""
    from tests.support.factories.assessments import mark

    return mark(town.first, period="2018-Q2", measure="mark:visit", numerator=95, denominator=100)


@pytest.fixture
def draft(quarter, town):
    """What the district office works on."""
    from taizhang.domain.assessments.actions.schemes import create_draft
    from taizhang.web.assessments.schemes.content import order_bands
    from tests.support.scenarios.district import MOMENT

    person = town.district_officer.person
    return create_draft(content=order_bands(quarter.content), base=quarter, person=person, at=MOMENT)
