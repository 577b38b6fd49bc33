"""Compare a step of a register entry with its attempt that was sent back."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.forms.models import model_to_dict

from taizhang.core.models import AuditEntry
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.changes import LogChange, Moment, Values, load_field_changes, load_log_changes
from taizhang.domain.registers.models import StepTaken
from taizhang.domain.registers.values.written_texts import is_same


@dataclass(frozen=True, slots=True)
class StepChanges:
    """What has changed in a step and its entry since the step was sent back."""

    parts: Sequence[str]  # The parts of the step itself: "on", "meeting", "note" and "files".
    fields: Sequence[tuple[str, Values, Values]] = ()  # The code of each field, with the values before and after.
    rows: Sequence[LogChange] = ()
    steps: Sequence[StepTaken] = ()  # The other steps that were recorded or corrected in between.

    def __bool__(self) -> bool:
        return any((self.parts, self.fields, self.rows, self.steps))


def asks_for_changes(state: EntryState, returned: StepTaken) -> bool:
    """Check whether the step `returned` must change, or get a reply, before it is submitted again.

    It need not if its office had approved it, and has merely revoked that decision.
    """
    return not (returned.confirmed and state.definition.steps[returned.step].review)


def compare_attempts(state: EntryState, returned: StepTaken, taken: StepTaken) -> StepChanges:
    """Compare the step or proposal `taken` with its earlier attempt `returned`."""
    old_parts = _read_parts(returned)
    parts = [name for name, value in _read_parts(taken).items() if value != old_parts[name]]
    if taken.proposes:
        before = returned.proposed_values or {}
        after = taken.proposed_values or {}
        codes = [code for code in state.definition.typed_fields if not is_same(before, after, code)]
        return StepChanges(parts, [(code, before, after) for code in codes])
    entry = state.entry
    since = Moment(returned.returned_at or returned.at, returned.pk)
    earlier: dict[str, Values] = {}
    for change in load_field_changes([entry])[entry.pk]:
        if change.moment > since and change.code in state.definition.fields:
            earlier.setdefault(change.code, change.before)
    fields = [(code, old, entry.values) for code, old in earlier.items() if not is_same(old, entry.values, code)]
    row_changes = load_log_changes([entry.pk] if state.definition.logs else []).get(entry.pk, ())
    rows = [change for change in row_changes if change.moment > since and change.code in state.definition.logs]
    others = (row for row in state.steps if row.step != taken.step and row.step in state.definition.steps)
    steps = [row for row in others if row.pk < taken.pk and Moment(row.since or row.at, row.pk) > since]
    return StepChanges(parts, fields, rows, steps)


def find_reply(taken: StepTaken) -> str:
    """Return the sentence with which a step was submitted again, which is kept in its audit entry, or ""."""
    entries = AuditEntry.objects.filter(subject_id=taken.entry_id, verb="registers.step", at=taken.at)
    details = entries.filter(details__step=taken.step).order_by("number").values_list("details", flat=True).last()
    return str((details or {}).get("because", ""))


def _read_parts(taken: StepTaken) -> dict[str, object]:
    return {
        "on": taken.day,
        "meeting": model_to_dict(taken.meeting) if taken.meeting else None,
        "note": taken.note,
        "files": {file.sha256 for file in taken.files.all()},
    }
