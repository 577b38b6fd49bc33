"""A winter of the simulation in which every kind of event is drawn, and which ends with a restored backup."""

import pytest

from tests.years.checks.storage import BACKUP_ONE_IN
from tests.years.events import load_events
from tests.years.life import live
from tests.years.script import draw_tour

pytestmark = pytest.mark.slow


def test_the_rules_hold_when_most_kinds_of_event_meet(committing):
    outcome = live(draw_tour(seed=BACKUP_ONE_IN))
    assert [str(failure) for failure in outcome.failures] == []
    assert outcome.happened["lock_results"]  # test_indicators.py locks its year in the other way.
    assert len(outcome.happened) > len(load_events()) * 2 / 3  # The others find no subject within four months.
