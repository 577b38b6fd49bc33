"""A deciding action must rest on a row that its actor has seen, and a refusal must be able to name each change.

See docs/developing/invariants.md.
"""

from functools import cache

from tests.everywhere.invariants.action_kinds import list_actions
from tests.everywhere.invariants.audit_rules import Call

UNBOUND = {
    "exams.apply_import": "It only adds questions, and only its uploader sees the file.",
}
# These rest on rows about which no audit entry need exist yet.
BOUND_OTHERWISE = {
    "assessments.close_period": "It compares a hash of the calculated results.",
    "forms.submit_answer": "It is the user's own answer, which only a colleague's answer changes.",
    "inspections.raise_visit_findings": "The form names observations, which are replaced instead of changed.",
    "learning.answer_invitation": "Only an answer to the invitation is noted under it.",
    "registers.acknowledge_refusal": "It only takes note, in the name of the system.",
}


@cache
def list_bound_actions() -> set[str]:
    return set(list_actions("decides")) - UNBOUND.keys()


def describe_raw_field(call: Call) -> str | None:
    """Describe a changed field that a history, and so a refusal, would show by its name in the code."""
    from taizhang.core.actions import audit_kind
    from taizhang.web.history.entries import find_item_label

    for note in call.notes:
        before, after = (note.details.get(side) for side in ("before", "after"))
        if note.subject is not None and isinstance(before, dict) and isinstance(after, dict):
            kind = audit_kind(note.subject)
            if raw := [name for name in before if name in after and not find_item_label(name, kind)]:
                return f"{note.verb} notes {raw} without a label. Add it in web/history/entries.py."
    return None


def describe_fault(call: Call) -> str | None:
    """Describe a decision whose audit notes rest on no row, so that no change could ever refuse it."""
    notes = [*call.notes, *call.inner_notes.values()]
    if call.name not in list_bound_actions() or not notes or any(note.list_bases() for note in notes):
        return None
    return f"{call.name} decides, but its notes rest on no row. Give one `rests_on`, or a reason in seen_rules.py."
