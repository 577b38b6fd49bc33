"""The shortest scripts of faults that the simulation has found, as `./dev simulate` prints them."""

import pytest

from tests.journeys.simulation.life import live
from tests.journeys.simulation.script import Script, Step

pytestmark = pytest.mark.slow


@pytest.fixture
def replay(committing):
    def list_failures(seed, first_day, last_day, steps, check):
        script = Script(seed, first_day, last_day, [Step(*step) for step in steps])
        return [str(failure) for failure in live(script, only=[check]).failures]

    return list_failures


def test_a_branch_cannot_accept_an_invitation_for_a_member_who_has_left(replay):
    steps = [
        ("2018-12-03 09:00", "offer_course"),
        ("2018-12-03 13:00", "leave"),
        ("2018-12-03 15:00", "answer_invitation"),
    ]
    assert not replay(1, "2018-12-01", "2018-12-03", steps, "check_queues")
