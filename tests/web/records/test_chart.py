"""The chart above the list of records shows the last months that have any."""

import re
from datetime import date

import pytest

from taizhang.web.records import lists
from tests.support.scenarios.district import browser_of, gathering


@pytest.mark.parametrize(("held", "shown"), [((1, 3, 5), ["03", "05"]), ((1, 2, 5), ["02", "05"])])
def test_earlier_months_fill_the_chart_only_if_recent_ones_do_not(town, monkeypatch, held, shown):
    monkeypatch.setattr(lists, "MONTHS", 2)
    for month in held:
        gathering(town, held_on=date(2018, month, 1))
    page = browser_of(town.secretary).get("/ledger/?view=records").content.decode()
    assert sorted(set(re.findall(r"period=2018-M(\d\d)", page))) == shown
