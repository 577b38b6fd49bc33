"""Show identity and telephone numbers of entries whole, with a logged reason."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.orgs.actions.people import MOST_REVEALED
from taizhang.domain.orgs.disclosure import require_daily_allowance
from taizhang.domain.orgs.fields import require_reason
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.protected import is_encrypted, open_protected
from taizhang.domain.registers.sealing import label_openly
from taizhang.kernel.errors import N_, Refused

ITEMS = {FieldType.IDENTITY: "id_number", FieldType.PHONE: "phone"}  # as the trail calls those of members

Stored = tuple[FieldDefinition, Any]


@action
def reveal_numbers(*, numbers: Mapping[Entry, Sequence[Stored]], because: str, by: Actor) -> dict[str, str]:
    """Return whole numbers by their stored form; the trail of each entry records who read which, and why."""
    because = require_reason(because)
    _require_few(numbers)
    require_daily_allowance([entry.pk for entry in numbers], by)
    whole: dict[str, str] = {}
    for entry, stored in numbers.items():
        sealed = [(field, value) for field, value in stored if field.type in ITEMS and is_encrypted(value)]
        whole |= {value: open_protected(value) for _field, value in sealed}
        for what in sorted({ITEMS[field.type] for field, _value in sealed}):
            details, person = {"what": what, "because": because}, [entry.person_id] if entry.person_id else []
            note(
                Note(
                    "people.reveal",
                    entry,
                    by,
                    label=label_openly(entry),
                    details=details,
                    subjects=person,
                )
            )
    return whole


def _require_few(entries: Collection[Entry]) -> None:
    if len(entries) > MOST_REVEALED:
        raise Refused(
            N_("Unmasked numbers are shown for up to {most} entries at a time."),
            N_("Narrow the list with a filter."),
            code="registers.reveal-many",
            most=MOST_REVEALED,
        )
