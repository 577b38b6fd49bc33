"""A draft of April that the officer of the street wrote."""

import pytest


@pytest.fixture
def draft(town, settings, tmp_path):
    from taizhang.domain.reports.actions.reports import draft_report
    from taizhang.kernel.periods import Period
    from tests.web.district import actor

    settings.MEDIA_ROOT = tmp_path
    april = Period.parse("2018-M04")
    return draft_report(kind="monthly-report", office=town.street, period=april, by=actor(town.street_officer))
