"""From what a visit saw to what still holds weeks later: raised, put right, accepted by another, looked at again."""

from datetime import date

import pytest
from playwright.sync_api import Page

from taizhang.domain.inspections.models import Finding, FindingState
from tests.journeys.browser.finding_helpers import accept, look_again, put_right, raise_finding
from tests.support.factories.inspections import assignment, observation, visited
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]


@pytest.fixture
def visit(district):
    """In April two inspectors of the district found one item not met at the first branch."""
    made = visited(district.first)
    assignment(made, district.street_officer.person)
    observation(made, "K2.1", "met")
    observation(made, "K2.2", "unmet")
    return made


def test_a_finding_until_it_holds(district, visit, live: str, screen: Page, photograph, settings):
    enter(screen, live, district.district_officer)
    address = raise_finding(screen, live, visit, photograph)
    enter(screen, live, district.secretary)
    screen.goto(live)
    put_right(screen, live, photograph)
    enter(screen, live, district.district_officer)
    screen.goto(live)
    accept(screen, live, photograph)
    settings.TODAY = date(2018, 8, 1)
    look_again(screen, live, address, photograph)
    found = Finding.objects.told().get()
    assert found.state is FindingState.CLOSED
    assert found.rectification.recheck.holds
    assert found.rectification.submission.submitted_by_name == "周建华"
    assert found.rectification.submission.decided_by_name == "孙丽"
