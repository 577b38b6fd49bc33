"""A new web worker prepares the statements of the daily pages, and leaves no trace."""

from datetime import date

import pytest
from django.db import connection

from taizhang.config import rehearsal
from taizhang.core.statements.writing import find_writer
from tests.support.scenarios.district import district

pytestmark = pytest.mark.slow


@pytest.fixture
def cast(own_database, settings, monkeypatch):
    settings.TODAY = date(2018, 5, 31)
    monkeypatch.setattr(rehearsal, "LONGEST", 3600)
    cast = district()
    find_writer.cache_clear()
    return cast


def test_the_statements_are_written_by_reading_alone(cast, monkeypatch, caplog):
    monkeypatch.setattr(rehearsal, "FEWEST_USERS", 1)
    connection.cursor().execute("SET default_transaction_read_only = on")
    rehearsal.rehearse(lambda: True)
    assert caplog.messages == []
    assert find_writer.cache_info().currsize > 100


@pytest.mark.parametrize(("fewest", "is_alive"), [(10, True), (1, False)])
def test_a_small_district_or_a_stopping_worker_prepares_nothing(cast, monkeypatch, fewest, is_alive):
    monkeypatch.setattr(rehearsal, "FEWEST_USERS", fewest)
    rehearsal.rehearse(lambda: is_alive)
    assert find_writer.cache_info().currsize == 0


def test_a_failing_page_does_not_stop_the_worker(cast, monkeypatch, caplog):
    monkeypatch.setattr(rehearsal, "FEWEST_USERS", 1)
    monkeypatch.setattr(rehearsal, "PAGES", dict.fromkeys(rehearsal.PAGES, ("/no-such-page/",)))
    rehearsal.rehearse(lambda: True)
    assert caplog.messages == ["A web worker could not prepare the daily pages: Resolver404"]
