"""A random round from the plan to the list of those drawn, which somebody outside draws again."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page

from tests.journeys.browser.draws_helpers import DRAWN_ON, draw, drawn_again, open_round, publish
from tests.support.factories.inspections import plan
from tests.support.scenarios.district import enter
from tests.web.axe import too_small, violations

pytestmark = [pytest.mark.browser, pytest.mark.slow]
WITHIN_LATER_STATES = {"draw-published", "draw-made"}  # "draw-due" and "draw-for-everybody" show their content too


@pytest.fixture
def look(screen: Page, photograph) -> Callable[[str], None]:
    """Takes a picture, and asks axe-core and a thumb."""

    def at(name: str) -> None:
        photograph(name)
        assert name in WITHIN_LATER_STATES or violations(screen) == [], name
        assert screen.viewport_size["width"] > 400 or too_small(screen) == [], name

    return at


def test_from_the_plan_to_a_list_that_anybody_draws_again(district, live: str, screen: Page, look, settings, tmp_path):
    enter(screen, live, district.district_officer)
    screen.goto(live + f"/visits/plans/{plan(district.district).pk}/")
    open_round(screen, look)
    publish(screen, look)
    settings.TODAY = DRAWN_ON
    draw(screen, look)
    screen.context.clear_cookies()
    screen.reload()
    look("draw-for-everybody")
    shown = [cell.inner_text() for cell in screen.get_by_role("rowheader").all()]
    assert drawn_again(screen, tmp_path) == [name for name in shown if "支部" in name]
