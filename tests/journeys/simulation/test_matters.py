"""A vote keeps its amount through every event of a village's matter."""

from datetime import date, timedelta

import pytest

from tests.journeys.simulation.checks.decisions import check_decided_values
from tests.journeys.simulation.events import load_events
from tests.journeys.simulation.life import live
from tests.journeys.simulation.script import OF_MATTERS, Script, Step

pytestmark = pytest.mark.slow
SEED = 1
FIRST_DAY = date(2018, 9, 1)
# One line is one day.
STORY = """
propose_matter change_amount vote_on_matter
change_amount undo_vote change_amount vote_on_matter
change_amount publish_resolution change_amount revise_proposed_amount
"""


def test_the_notice_of_a_vote_keeps_its_amount_and_shows_each_correction(committing):
    steps = [
        Step(f"{FIRST_DAY + timedelta(days=number)} {hour}:00", name)
        for number, line in enumerate(STORY.splitlines())
        for hour, name in enumerate(line.split(), start=10)
    ]
    outcome = live(Script(SEED, str(FIRST_DAY), "2018-09-05", steps), only=[check_decided_values.__name__])
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
    assert outcome.happened.total() == len(steps), outcome.refused
    assert set(outcome.happened) == {name for name, event in load_events().items() if event.is_of(OF_MATTERS)}
