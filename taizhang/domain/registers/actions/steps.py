"""Take the steps of an entry, confirm them, and take them back; deadlines of later steps become duties."""

from collections.abc import Sequence
from datetime import date
from uuid import UUID

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.bulk import update_many
from taizhang.domain.duties.actions.fulfil import unfulfil
from taizhang.domain.orgs.names import REVIEWING, reviewer_of
from taizhang.domain.records.evidence import Upload, keep
from taizhang.domain.registers.actions.deadlines import SUBJECT, follow_deadlines
from taizhang.domain.registers.actions.entries import clean_reason, lock_entry
from taizhang.domain.registers.actions.events import StepState, report_step
from taizhang.domain.registers.actions.membership import change_membership, refuse_undoing
from taizhang.domain.registers.calculation import EntryState, load_states
from taizhang.domain.registers.formula_words import FormulaWords
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.step_definitions import NEAREST, StepDefinition
from taizhang.domain.registers.values import missing, missing_from
from taizhang.domain.reviews.actions.submit import submit
from taizhang.domain.reviews.actions.transitions import apply_move
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import Refused, _
from taizhang.kernel.workflow import Move

LONGEST_NOTE = 1000


@action
def take_step(
    *, entry: Entry, step: str, on: date, words: str = "", files: Sequence[Upload] = (), by: Actor
) -> StepTaken:
    """Take the next step of an entry on a day, with the papers for it; one that needs it waits for an office above."""
    found = lock_entry(entry)
    state = load_states([found], by.on)[0]
    definition = _require_possible(state, step)
    _require_day(state, definition, on, by.on)
    _require_values(state, definition)
    taken = StepTaken.objects.create(
        entry=found,
        step=step,
        place=state.definition.order.index(step),
        on=on,
        note=words.strip()[:LONGEST_NOTE],
        confirmed=not definition.review,
        at=by.at,
        by_person_id=by.person_id,
        by_name=by.name,
    )
    taken.files.set([keep(upload=each, organization=found.organization, draft_id=None, by=by) for each in files])
    details = {"step": step, "on": on.isoformat(), "files": len(files)}
    note(Note("registers.step", found, by, found.organization_id, details=details))
    report_step(found, taken, StepState.WAITING if definition.review else StepState.TAKEN, by)
    if definition.review:
        submit(
            subject_kind=SUBJECT,
            subject_id=taken.pk,
            organization_id=found.organization_id,
            reviewer_id=_find_reviewer(found, definition, by.on),
            label=f"{state.public_name} · {definition.label.zh}",
            by=by,
        )
    else:
        _complete(found, definition, by)
    return taken


def _find_reviewer(entry: Entry, step: StepDefinition, on: date) -> UUID:
    """Return the office that confirms a step."""
    kinds = REVIEWING if step.review == NEAREST else (step.review,)
    return reviewer_of(entry.organization_id, on, kinds)


def _require_possible(state: EntryState, step: str) -> StepDefinition:
    """Return the definition of a step that can be taken now; no step is skipped."""
    possible = state.next_steps
    found = next((each for each in possible if each.code == step), None)
    if found is not None:
        return found
    if state.waiting is not None:
        label = state.definition.steps[state.waiting.step].label
        raise Refused(
            _("“{step}” is waiting for confirmation by the office above."),
            _("Continue when it has been confirmed."),
            code="registers.waiting",
            step=label,
        )
    raise Refused(
        _("This step cannot be taken now."),
        _("Possible now: {known}.") if possible else _("Nothing is left to do here."),
        code="registers.step",
        known=[each.label for each in possible],
    )


def _require_day(state: EntryState, step: StepDefinition, on: date, today: date) -> None:
    """Refuse a day in the future, before the last step, or before the earliest day of the step."""
    last = max((each.on for each in state.taken.values()), default=date.min)
    if on > today or (on < last and not state.definition.any_order):
        raise Refused(
            _("“{step}” cannot have been on {day}."),
            _("Enter a day from {first} to {last}."),
            code="registers.day",
            step=step.label,
            day=on,
            first=max(last, state.entry.opened_on) if last > date.min else state.entry.opened_on,
            last=today,
        )
    if step.earliest and step.earliest.after in state.taken:
        after = state.taken[step.earliest.after]
        first = step.earliest.end(after.on)
        if on < first:
            raise Refused(
                _("“{step}” is possible from {first} at the earliest, counted from “{after}” on {day}."),
                _("Wait until then."),
                code="registers.early",
                step=step.label,
                first=first,
                after=state.definition.steps[after.step].label,
                day=after.on,
            )


def _require_values(state: EntryState, step: StepDefinition) -> None:
    """Refuse a step while a value that it needs is missing, or its condition does not hold."""
    after = frozenset({*state.taken, step.code})
    empty = missing_from(state.definition.typed_fields.values(), state.entry.values, after)
    if empty:
        raise missing(empty[0])
    if step.requires is not None and not step.requires.holds(state):
        raise Refused(
            _("“{step}” is not possible yet. It needs that {condition}."),
            _("Complete the values and the logs first."),
            code="registers.requires",
            step=step.label,
            condition=FormulaWords(step.requires, state),
        )


@action
def confirm_step(*, step: StepTaken, by: Actor) -> None:
    """Confirm a step as the office above: it counts from now on."""
    found, taken = _lock_step(step)
    apply_move(submission_id=_submission(taken), move=Move.APPROVE, by=by)
    taken.confirmed = True
    taken.save(update_fields=["confirmed"])
    note(Note("registers.confirm", found, by, found.organization_id, details={"step": taken.step}))
    report_step(found, taken, StepState.CONFIRMED, by)
    _complete(found, found.register.definition.steps[taken.step], by)


@action
def return_step(*, step: StepTaken, because: str, by: Actor) -> None:
    """Send a step back as the office above: it has not been taken."""
    found, taken = _lock_step(step)
    apply_move(submission_id=_submission(taken), move=Move.RETURN, because=because, by=by)
    _remove(found, taken, clean_reason(because), by)


@action
def undo_step(*, step: StepTaken, because: str, by: Actor) -> None:
    """Take the last step back, with the reason; the duties that followed from it lapse."""
    found, taken = _lock_step(step)
    later = StepTaken.objects.standing().filter(entry=found, place__gt=taken.place).exists()
    if later and not found.register.definition.any_order:
        raise Refused(
            _("Only the last step can be undone."), _("Undo the later ones first."), code="registers.last-step"
        )
    if taken.confirmed:
        refuse_undoing(found.register.definition.steps[taken.step])
    else:
        apply_move(submission_id=_submission(taken), move=Move.WITHDRAW, by=by)
    _remove(found, taken, clean_reason(because), by)
    unfulfil(source_ids=[taken.pk], by=by)
    follow_steps(found, by)


def _lock_step(step: StepTaken) -> tuple[Entry, StepTaken]:
    """Lock the entry of a step; refuse a step that was taken back."""
    found = lock_entry(step.entry)
    taken = StepTaken.objects.standing().filter(pk=step.pk).first()
    if taken is None:
        raise Refused(_("This step was undone."), _("Open the entry again."), code="registers.undone")
    return found, taken


def _submission(taken: StepTaken) -> UUID:
    return Submission.objects.get(subject_kind=SUBJECT, subject_id=taken.pk).pk


def _remove(entry: Entry, taken: StepTaken, because: str, by: Actor) -> None:
    taken.removed_at, taken.removed_because = by.at, because
    taken.save(update_fields=["removed_at", "removed_because"])
    note(Note("registers.unstep", entry, by, entry.organization_id, details={"step": taken.step, "because": because}))
    report_step(entry, taken, StepState.UNDONE, by)


def _complete(entry: Entry, step: StepDefinition, by: Actor) -> None:
    """Let a step count from now on."""
    change_membership(load_states([entry], by.on)[0], step, by)
    follow_steps(entry, by)


def follow_steps(entry: Entry, by: Actor) -> None:
    """Store the last step with the entry, and bring the duties of deadlines in line with the steps."""
    follow_entries([entry], by)


def follow_entries(entries: Sequence[Entry], by: Actor) -> None:
    """Do so for many entries; the number of queries does not grow with them."""
    states = load_states(entries, by.on)
    for state in states:
        last = max(state.taken.values(), key=lambda each: each.place, default=None)
        state.entry.step, state.entry.step_on = (last.step, last.on) if last else ("", None)
    update_many(Entry, entries, ("step", "step_on"))
    follow_deadlines(states, by)
