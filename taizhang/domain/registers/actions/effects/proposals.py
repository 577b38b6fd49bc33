"""Ask a second person to allow a change of what was confirmed; until then everything counts as it was."""

from collections.abc import Mapping
from typing import Any

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.bulk import insert_many
from taizhang.core.waiting_requests import report_waiting
from taizhang.domain.access.roles import Permission
from taizhang.domain.registers.actions.effects.submissions import submit_step, withdraw_step
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.steps.closures import Closure
from taizhang.domain.registers.steps.rules import refuse_while_proposed
from taizhang.domain.registers.turns.audiences import find_holders
from taizhang.domain.registers.values.refusals import EntriesRefused
from taizhang.domain.registers.values.written_texts import apply_changes, field_code, is_same, restore_cells

VERBS = {
    Proposal.CORRECTION: "registers.propose-correction",
    Proposal.REVOCATION: "registers.propose-revocation",
    Proposal.REMOVAL: "registers.propose-removal",
}
CORRECTED_COLUMNS = ("on", "day_unknown", "meeting_id")  # those of a step that a correction can change


def has_second_person(closure: Closure, by: Actor) -> bool:
    """Return whether the office that confirmed a step has another reviewer; its only one decides alone."""
    return any(person != by.person_id for person in find_holders(Permission.RECORDS_REVIEW, closure.office_id, by))


def propose(entry: Entry, closure: Closure, proposal: Proposal, by: Actor, **columns: Any) -> StepTaken:
    """Submit a proposal to the office of a confirmed step; an entry has one at a time."""
    if waiting := entry.steps_taken.proposals().first():
        if waiting.proposes == proposal != Proposal.CORRECTION and waiting.reopens_id == closure.taken.pk:
            report_waiting(waiting.pk)
            return waiting
        raise EntriesRefused({entry.pk: refuse_while_proposed(waiting)})
    kept = {name: getattr(closure.taken, name) for name in ("step", "place", *CORRECTED_COLUMNS)}
    row = StepTaken(
        entry=entry,
        proposes=proposal.value,
        reopens=closure.taken,
        confirmed=False,
        confirmed_for_id=closure.office_id,
        since=by.at,
        at=by.at,
        by_person_id=by.person_id,
        by_name=by.name,
        **{"proposed_fields": [], "proposed_values": {}, **kept, **columns},
    )
    insert_many(StepTaken, [row])
    submit_step(row, closure.office_id, by)
    note_proposal(VERBS[proposal], row, row.note, by)
    return row


def propose_values(entry: Entry, closure: Closure, changes: Mapping[str, Any], because: str, by: Actor) -> StepTaken:
    """Propose changed cells. They replace the author's own waiting correction, whose cells they must include."""
    fields = list(dict.fromkeys(map(field_code, changes)))
    waiting = entry.steps_taken.proposals().filter(proposes=Proposal.CORRECTION).first()
    if waiting and waiting.proposed_fields:
        if all(code in waiting.proposed_fields and is_same(changes, read_changes(waiting), code) for code in fields):
            report_waiting(waiting.pk)
            return waiting
        if waiting.by_person_id == by.person_id:
            because = because or waiting.note
            withdraw_step(waiting, "", by)
    values = apply_changes({}, changes)
    return propose(
        entry, closure, Proposal.CORRECTION, by, note=because, proposed_fields=fields, proposed_values=values
    )


def read_changes(proposal: StepTaken) -> dict[str, Any]:
    """Return the cells that a correction would write, with None for those that it empties."""
    return restore_cells(proposal.proposed_values or {}, proposal.proposed_fields or ())


def read_columns(proposal: StepTaken) -> dict[str, Any]:
    """Return the columns of its step that a correction would change."""
    columns = {name: getattr(proposal, name) for name in CORRECTED_COLUMNS}
    return {name: value for name, value in columns.items() if value != getattr(proposal.reopens, name)}


def note_proposal(verb: str, proposal: StepTaken, because: str, by: Actor) -> None:
    """Record what was done with a proposal, without its values."""
    details = {"step": proposal.step, "fields": proposal.proposed_fields, "because": because}
    note(Note(verb, proposal.entry, by, details={key: value for key, value in details.items() if value}))
