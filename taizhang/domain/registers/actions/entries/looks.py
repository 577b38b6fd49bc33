"""Record who looked at entries with personal details."""

from collections.abc import Sequence

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.registers.models import Entry

LOOK = "registers.look"


@action
def log_access(*, entries: Sequence[Entry], by: Actor) -> None:
    """Record one look at entries: it stands in the history of each, and names none but by its number."""
    versions = {each.register_id: each for each in entries}
    titles = "、".join(dict.fromkeys(version.register.title_zh for version in versions.values()))
    details = {"registers": titles, "count": len(entries)}
    if len(entries) == 1:
        entry = entries[0]
        note(Note(LOOK, entry, by, label=f"{titles} {entry.number}", details=details))
    else:
        note(Note(LOOK, None, by, label=titles, details=details, subjects=[each.pk for each in entries]))
