"""A draft of April that the officer of the street wrote, and signatures that write no files."""

import pytest


@pytest.fixture
def draft(town, settings, tmp_path):
    from taizhang.domain.reports.actions.reports import draft_report
    from taizhang.kernel.periods import Period
    from tests.support.scenarios.district import actor
    from tests.support.snapshots import once_built

    settings.MEDIA_ROOT = tmp_path  # for signing; a draft has no files
    values = {"kind": "monthly-report", "office": town.street, "period": Period.parse("2018-M04")}
    return once_built("the street's draft of April", lambda: draft_report(**values, by=actor(town.street_officer)))


@pytest.fixture
def without_files(monkeypatch):
    """Typesetting takes most of the time of a signature."""
    monkeypatch.setattr("taizhang.domain.reports.actions.reports.save_files", lambda _report: None)
