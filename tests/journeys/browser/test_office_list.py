"""A list of an office becomes a register in a few clicks, and next month's file updates it in a few more."""

import pytest
from playwright.sync_api import expect

from tests.journeys.browser.office_list_helpers import Hand, follow_two_months
from tests.journeys.browser.page_checks import looked
from tests.support.factories.office_lists import DUES, PROJECTS, VOLUNTEERS
from tests.support.scenarios.district import enter

pytestmark = [pytest.mark.browser, pytest.mark.slow]


@pytest.mark.parametrize(("office", "screen"), [(PROJECTS, "page"), (VOLUNTEERS, "phone")], indirect=["screen"])
def test_a_list_becomes_a_register_and_goes_on_next_month(district, live, screen, photograph, settings, office):
    follow_two_months(district, live, screen, photograph, settings, office)


def test_a_wide_draft_is_for_every_eye_and_hand(district, live, page):
    enter(page, live, district.district_officer)
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"{live}/registers/publication/")
    Hand(page).choose("党费.xlsx", DUES.file())
    expect(page.get_by_label("依据文件")).to_be_focused()
    assert {what: wrong for what, wrong in looked(page).items() if wrong} == {}
