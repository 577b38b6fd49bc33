"""The events of a street's list, of members from elsewhere and of certificates all take effect."""

from datetime import date, timedelta

import pytest

from tests.journeys.simulation.events import load_events
from tests.journeys.simulation.life import live
from tests.journeys.simulation.script import OF_LISTS, Script, Step

pytestmark = pytest.mark.slow
SEED = 1
FIRST_DAY = date(2018, 9, 1)
# One line is one day.
STORY = """
submit_list return_list submit_list_again withdraw_list submit_list_again approve_list withdraw_published_list
submit_list approve_list add_row_to_list add_row_to_list add_row_to_list register_guest register_guest
merge_branches fill_vacancies add_row_to_list see_off_guest leave issue_certificate issue_certificate
"""


def test_a_list_is_drafted_returned_approved_filled_and_withdrawn(committing):
    steps = [
        Step(f"{FIRST_DAY + timedelta(days=number)} {hour}:00", name)
        for number, line in enumerate(STORY.splitlines())
        for hour, name in enumerate(line.split(), start=10)
    ]
    script = Script(SEED, str(FIRST_DAY), "2018-09-05", steps)
    outcome = live(script, only=["check_lists", "check_guests", "check_members", "check_to_do_list"])
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
    kinds = {name for name, event in load_events().items() if event.is_of(OF_LISTS)}
    assert kinds <= set(outcome.happened), outcome.refused
