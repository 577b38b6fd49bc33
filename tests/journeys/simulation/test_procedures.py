"""Procedure and roster agree after every event of admission and transfers."""

from datetime import date, timedelta

import pytest

from tests.journeys.simulation.events import load_events
from tests.journeys.simulation.life import live
from tests.journeys.simulation.script import OF_PROCEDURES, Script, Step

pytestmark = pytest.mark.slow
SEED = 1
FIRST_DAY = date(2018, 9, 1)
# One line is one day.
STORY = """
adopt_procedures enter_probationer apply_to_join take_first_steps withdraw_application
import_applicant undo_imported_applicant
enter_admitted_applicant submit_approval return_approval approve_admission undo_approval
admit_on_roster approve_admission transfer_probationer fill_vacancies
lose_probationer undo_ending fill_vacancies
issue_letter_inside refuse_letter issue_letter_inside accept_letter undo_transfer fill_vacancies
leave_despite_letter undo_ending transfer_despite_letter fill_vacancies
issue_letter_out enter_receipt import_departure undo_imported_departure fill_vacancies
confirm_receipt
arrive_with_letter register_twice_with_case merge_records undo_merge
merge_branches
readmit fill_vacancies approve_confirmation
issue_letter_out enter_receipt leave_despite_receipt confirm_receipt
"""


def test_procedure_and_roster_agree_after_each_kind_of_their_events(committing):
    steps = [
        Step(f"{FIRST_DAY + timedelta(days=2 * number)} {hour}:00", name)
        for number, line in enumerate(STORY.splitlines())
        for hour, name in enumerate(line.split(), start=10)
    ]
    script = Script(SEED, str(FIRST_DAY), "2018-09-29", steps)
    checks = ["check_members", "check_transfers", "check_admissions", "check_audit_trail"]
    outcome = live(script, only=[*checks, "check_transfer_duties", "check_printed_confirmers"])
    assert not outcome.failures, "\n".join(map(str, outcome.failures))
    kinds = [name for name, event in load_events().items() if event.is_of(OF_PROCEDURES)]
    assert not {*STORY.split(), *kinds} - set(outcome.happened), outcome.refused
