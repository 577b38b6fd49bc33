"""Recognise the register in which changes of branches and their secretaries are requested and approved."""

from taizhang.domain.registers.definitions.register import RegisterDefinition

REQUESTED = "requested"
APPROVED = "approved"
CHANGED = "changed"
REFUSED = "refused"
WITHDRAWN = "withdrawn"
REPLY_NUMBER = "reply_number"
CHANGES = frozenset({"founding", "split", "merger", "closure", "appointment"})


def is_about_branch_changes(definition: RegisterDefinition) -> bool:
    """Check whether a register names a branch and one of the known changes, and has the step that makes it."""
    change = definition.fields.get("change")
    if change is None or "branch" not in definition.fields or CHANGED not in definition.steps:
        return False
    return bool(change.options) and CHANGES.issuperset(change.options)
