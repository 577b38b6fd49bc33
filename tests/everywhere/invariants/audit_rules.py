"""An action that changes rows must leave an audit entry of its own. See docs/developing/invariants.md."""

from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

import yaml

if TYPE_CHECKING:  # A plugin imports this file before Django is set up.
    from taizhang.core.actions import Note

EXEMPTIONS = Path(__file__).with_name("audit_exemptions.yaml")


@dataclass
class Call:
    """What one call of an action did itself, apart from the actions that it called."""

    name: str
    pending_notes: list[Note] | None = None  # of the whole act, while this call's body runs
    changed_models: set[str] = field(default_factory=set)
    notes: list[Note] = field(default_factory=list)
    # The notes are kept as values, because a note of a rolled-back attempt would leave its identity to a new one.
    inner_notes: dict[int, Note] = field(default_factory=dict)

    def keep_own_notes(self, notes: list[Note], caller: Call | None) -> None:
        """Keep this action's own notes, out of all that were left while it ran."""
        self.notes = [note for note in notes if id(note) not in self.inner_notes]
        if caller:
            caller.inner_notes.update({id(note): note for note in notes})


@cache
def list_exempt_actions() -> set[str]:
    """List the actions that may change rows without an entry. The file groups them by their reason."""
    reasons = yaml.safe_load(EXEMPTIONS.read_text("utf-8"))
    return {name for names in reasons.values() for name in names.split()}


def describe_fault(call: Call) -> str | None:
    """Describe the change that a call left without an audit entry, if there is one."""
    needs_entry = call.name and call.changed_models and call.name not in list_exempt_actions()
    if not needs_entry or call.notes:
        return None
    models = ", ".join(sorted(call.changed_models))
    return f"{call.name} changed {models} without an audit entry. Add a note, or a reason to {EXEMPTIONS.name}."
