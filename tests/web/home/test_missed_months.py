"""The office's home page names the months that were not issued."""

from datetime import date

import pytest

from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow
BUTTON = 'name="missed"'


def test_the_office_reads_which_months_are_missing_and_issues_them_with_one_button(cast, settings):
    office = browser_of(cast.district_officer)
    assert BUTTON not in office.get("/").content.decode()
    settings.TODAY = date(2018, 7, 2)
    page = office.get("/").content.decode()
    assert "2018年6月、2018年7月的任务尚未下达" in page
    assert BUTTON in page
    assert BUTTON not in browser_of(cast.leader).get("/").content.decode()
    assert BUTTON not in office.post("/duties/issuances/", {"missed": 1}, follow=True).content.decode()
