"""A small district on a working day, served; screens of both sizes; screenshots where one asks for them."""

import os
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest
from playwright.sync_api import Error, Page

from tests.journeys.browser.loading import omit_badge


@pytest.fixture
def district(live: str, settings):
    """The cast with the duties of April and May, two days after the activity day, on a served site."""
    from tests.support.scenarios.district import district

    settings.TODAY = date(2018, 5, 18)
    return district()


@pytest.fixture
def page(page: Page, request: pytest.FixtureRequest) -> Page:
    """A desktop page, which does not fetch the badge during a procedure in the district."""
    return omit_badge(page) if "district" in request.fixturenames else page


@pytest.fixture
def phone(phone: Page, request: pytest.FixtureRequest) -> Page:
    """The same for a phone."""
    return omit_badge(phone) if "district" in request.fixturenames else phone


@pytest.fixture(params=[pytest.param("page", marks=pytest.mark.repetition), "phone"], ids=["1280x800", "390x844"])
def screen(request: pytest.FixtureRequest) -> Page:
    """A desk, then a hand."""
    return request.getfixturevalue(request.param)


@pytest.fixture
def photograph(screen: Page) -> Callable[[str], None]:
    """Keeps a picture of the screen in the folder that TAIZHANG_SCREENSHOTS names, if it is set."""
    if not os.environ.get("TAIZHANG_SCREENSHOTS"):
        return lambda _name: screen.wait_for_load_state()
    folder = Path(os.environ["TAIZHANG_SCREENSHOTS"])
    folder.mkdir(parents=True, exist_ok=True)
    width = screen.viewport_size["width"]

    def take(name: str) -> None:
        picture = folder / f"{name}-{width}.png"
        try:
            screen.screenshot(path=picture)
        except Error:  # there is nothing to see while one page gives way to the next
            screen.wait_for_load_state()
            screen.screenshot(path=picture)

    return take
