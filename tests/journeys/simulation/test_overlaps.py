"""The simulation finds a fault of each kind once its rule is taken out: unseen, built on, and waiting."""

from datetime import date, timedelta
from unittest.mock import patch

import pytest

from taizhang.core import actions
from taizhang.core.verification.audit_trail import Probe
from taizhang.web.additions import home_page
from taizhang.web.ui.discovery import load_extensions
from tests.journeys.simulation.life import live
from tests.journeys.simulation.script import Script, Step
from tests.support.dependants import without_dependant

pytestmark = pytest.mark.slow
SEED = 1
FIRST_DAY = date(2018, 9, 3)
# One line is one day.
STORY = """
raise_finding rectify_finding record_gathering
adopt_procedures issue_letter_inside revise_letter revise_record
press_open_pages accept_rectification
collect_dues
remit_dues remit_dues withdraw_remitted_collection
open_appraisal announce_grades withdraw_graded_record
"""


def live_story():
    steps = [
        Step(f"{FIRST_DAY + timedelta(days=number)} {hour}:00", name)
        for number, line in enumerate(STORY.splitlines())
        for hour, name in enumerate(line.split(), start=10)
    ]
    return live(Script(SEED, "2018-09-01", "2018-09-10", steps), only=["check_laws", "check_dependants"])


def test_with_the_rules_nothing_is_found_and_the_undoings_are_refused(committing):
    outcome = live_story()
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
    assert set(outcome.refused) >= {
        ("withdraw_remitted_collection", "dues.overdrawn"),
        ("withdraw_graded_record", "appraisal.graded"),
    }


def test_without_the_rules_a_fault_of_each_kind_is_found(committing):
    load_extensions()
    with (
        patch.object(actions, "build_probe", lambda _keys, _by: Probe("false", [])),
        without_dependant("dues.overdrawn"),
        without_dependant("appraisal.graded"),
        patch.dict(home_page.sources),
    ):
        del home_page.sources["decisions: acceptances"]
        failures = live_story().failures
    assert {(failure.source, failure.topic) for failure in failures} == {
        ("press_open_pages", "AssertionError in press_open_pages"),
        ("check_laws", "negative cash"),
        ("check_laws", "grade without a meeting"),
        ("accept_rectification", "AssertionError in from_to_do_page"),
    }
    [unseen] = (failure.details for failure in failures if failure.source == "press_open_pages")
    assert "/reviews/*/approval/" in unseen and "/registers/steps/*/receiving/" in unseen
