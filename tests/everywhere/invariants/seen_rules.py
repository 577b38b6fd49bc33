"""A deciding action must rest on a row that its actor has seen. See docs/developing/invariants.md."""

from functools import cache

from tests.everywhere.invariants.action_kinds import list_actions
from tests.everywhere.invariants.audit_rules import Call

UNBOUND = {
    "exams.apply_import": "It only adds questions, and only its uploader sees the file.",
    "learning.answer_invitation": "An invitation is answered beside those of others, and does not change.",
}
# These rest on rows about which no audit entry need exist yet.
BOUND_OTHERWISE = {
    "assessments.close_period": "It compares a hash of the calculated results.",
    "exams.judge_answers": "A finished answer does not change, and only a colleague's mark is noted under it.",
    "forms.submit_answer": "It is the user's own answer, which only a colleague's answer changes.",
    "inspections.raise_visit_findings": "The form names observations, which are replaced instead of changed.",
    "registers.acknowledge_refusal": "It only takes note, in the name of the system.",
}


@cache
def list_bound_actions() -> set[str]:
    return set(list_actions("decides")) - UNBOUND.keys()


def describe_fault(call: Call) -> str | None:
    """Describe a decision whose audit notes rest on no row, so that no change could ever refuse it."""
    notes = [*call.notes, *call.inner_notes.values()]
    if call.name not in list_bound_actions() or not notes or any(note.list_bases() for note in notes):
        return None
    return f"{call.name} decides, but its notes rest on no row. Give one `rests_on`, or a reason in seen_rules.py."
