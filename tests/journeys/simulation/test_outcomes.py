"""All parts of the product agree when each kind of decision has changed the outcome of some duty."""

import pytest

from tests.journeys.simulation.events import load_events
from tests.journeys.simulation.life import live
from tests.journeys.simulation.script import OF_OUTCOMES, Script, Step

pytestmark = pytest.mark.slow
SEED = 1
STORY = {
    "2018-09-10": "approve_empty_record complete_record approve_records find_false_record",
    "2018-09-12": "replace_false_record withdraw_false_record",
    "2018-09-14": "request_waiver refuse_waiver request_waiver confirm_waiver request_waiver find_false_record",
    "2018-10-20": "make_up_duty assess_quarter excuse_lateness withdraw_excuse excuse_lateness",
    "2018-10-21": "begin_month approve_empty_record uphold_doubted_record approve_empty_record",
}


def test_ledger_points_light_score_and_documents_read_one_outcome(committing):
    steps = [
        Step(f"{day} {hour}:00", name) for day, line in STORY.items() for hour, name in enumerate(line.split(), 10)
    ]
    script = Script(SEED, "2018-09-01", max(STORY), steps)
    outcome = live(script, only=["check_outcomes", "check_hours", "check_audit_trail"])
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
    assert outcome.happened.total() == len(steps), (outcome.happened, outcome.refused)
    assert all(outcome.happened[name] for name, event in load_events().items() if event.is_of(OF_OUTCOMES))
