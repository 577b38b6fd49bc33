"""Save a submitted form atomically: an entry's values with its steps, or a new entry with its first steps."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import chain
from typing import Any

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.core.safeguards.doubts import report_doubts
from taizhang.core.safeguards.repetition import build_saved_refusal
from taizhang.domain.records.actions.evidence import Upload
from taizhang.domain.registers.actions.effects.progress import load_state
from taizhang.domain.registers.actions.entries.entries import EntryInput, add_entry, change_entries, lock_entry
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps.rounds import finish_round
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.actions.steps.takeover import EntryHistory, take_over_entries
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.doubts import find_keeper_doubts
from taizhang.domain.registers.entries.magnitudes import find_entry_doubts
from taizhang.domain.registers.entries.rights import find_own_party
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.models import Entry, Register, StepTaken
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.steps.beginnings import find_needed_days, list_steps_before
from taizhang.domain.registers.steps.history import HistoryRules
from taizhang.domain.registers.steps.meetings.choices import MeetingChoice, Occasion
from taizhang.domain.registers.steps.rules import require_possible, require_values
from taizhang.domain.registers.steps.unapproved import hide_unreadable_decisions
from taizhang.domain.registers.values.memberships import assign_step_days
from taizhang.domain.registers.values.refusals import SeveralRefused
from taizhang.domain.registers.values.validation import InputContext, ParsedCell, ValuesRefused, read_values
from taizhang.domain.registers.values.written_texts import apply_changes, is_same, restore_cells, select_cell
from taizhang.kernel.errors import N_, Refused


@dataclass(frozen=True, slots=True)
class StepInput:
    """The input for taking one step of an entry, with optional remarks (`words`), files and meeting."""

    step: str
    on: date
    words: str = ""
    files: Sequence[Upload] = ()
    meeting: MeetingChoice | None = None
    row: Mapping[str, Any] | None = None  # The values of a row to add to the step's log, dated the same day.
    because: str = ""  # The reply to a return of the step.


@dataclass(frozen=True, slots=True)
class StartingPoint:
    """The step at which a case already in progress is added to a register, with the known dates of earlier steps."""

    step: str
    days: Mapping[str, date] = field(default_factory=dict)


class StepsRefused(SeveralRefused[str]):
    """A refusal of one or more steps, with the reasons keyed by step code."""


@action
def record_steps(*, entry: Entry, steps: Sequence[StepInput], values: Mapping[str, Any], by: Actor) -> list[StepTaken]:
    """Save typed values on an entry, and then take one or more consecutive steps."""
    if values:
        state = load_state(lock_entry(entry), by)
        first = require_possible(state, steps[0].step)
        with _blame_step(first.code):
            finish_round(state, first, steps[0].on, by)
        _save_values(lock_entry(entry), steps, values, by)
    return [_take(entry, step, by) for step in steps]


@action
def begin_entry(
    *,
    register: Register,
    entry: EntryInput,
    steps: Sequence[StepInput] = (),
    start: StartingPoint | None = None,
    by: Actor,
) -> Entry:
    """Add an entry to a register, and take its first `steps`.

    With `start`, the entry begins at a later step. Repeating the same request returns the existing entry.
    """
    days = {**(start.days if start else {}), **{step.step: step.on for step in steps}}
    if days:
        entry = _read_entry(register.definition, entry, days, by)
    if Entry.objects.filter(pk=entry.id).exists():
        return _require_same_days(add_entry(register=register, entry=entry, by=by), days)
    added = _take_over(register, entry, start, by) if start else add_entry(register=register, entry=entry, by=by)
    for step in steps:
        _take(added, step, by)
    report_doubts(find_keeper_doubts(added, by.on))
    return added


def _save_values(entry: Entry, steps: Sequence[StepInput], values: Mapping[str, Any], by: Actor) -> None:
    """Parse and save the field values submitted with `steps`, validating each value as of the day of its step.

    If the user's organisation takes part in the case but does not own the entry, only the fields of `steps` are saved.
    """
    definition = entry.register.definition
    days = assign_step_days(definition, {step.step: step.on for step in steps})
    place = InputContext(entry.organization, by.on, kept=[entry.values], days=days, party=find_own_party(entry, by))
    allowed_codes = days if place.party else values
    fields = {
        code: field for code, field in definition.typed_fields.items() if code in values and code in allowed_codes
    }
    parsed = read_values(fields, values, place)
    # A step's form repeats stored values, which does not take back a waiting correction of them.
    [seen] = hide_unreadable_decisions([entry], by)
    changed = [code for code in fields if not is_same(seen.values, parsed, code)]
    changes = restore_cells(parsed, changed)
    change_entries(changes={entry.pk: changes}, by=by)
    saved = copy(entry)
    saved.values = apply_changes(entry.values, changes)
    of_procedure = find_part(definition, EntryRules).find_doubts(saved, entry.values, by.on)
    report_doubts(chain(find_entry_doubts(saved, entry.values, by.on), of_procedure))


def _read_entry(definition: RegisterDefinition, entry: EntryInput, days: Mapping[str, date], by: Actor) -> EntryInput:
    """Return the input of a new entry with each value parsed as of the day of its step.

    Unless the input has an opening day, the entry opens on the earliest of `days`.
    """
    place = InputContext(entry.organization, by.on, days=assign_step_days(definition, days))
    parsed = read_values(definition.typed_fields, entry.values, place)
    values = {code: ParsedCell(select_cell(parsed, code)) for code in definition.typed_fields if code in parsed}
    return replace(entry, values=values, opened_on=entry.opened_on or min(by.on, *days.values()))


def _take(entry: Entry, given: StepInput, by: Actor) -> StepTaken:
    on = Occasion(given.on, given.meeting) if given.meeting else given.on
    with _blame_step(given.step):
        if given.row:
            log = entry.register.definition.steps[given.step].log
            add_log_rows(entry=entry, log=log, rows=[LogInput(given.on, given.row)], by=by)
        return take_step(
            entry=entry,
            step=given.step,
            on=on,
            words=given.words,
            files=given.files,
            because=given.because,
            by=by,
        )


@contextmanager
def _blame_step(code: str) -> Iterator[None]:
    """Re-raise a refusal as `StepsRefused` for the step `code`, unless it is already about specific fields."""
    try:
        yield
    except ValuesRefused:
        raise
    except Refused as refused:
        raise StepsRefused({code: refused}) from refused


def _require_same_days(entry: Entry, days: Mapping[str, date]) -> Entry:
    if not set(entry.steps_taken.values_list("step", "on")).issuperset(days.items()):
        raise build_saved_refusal()
    return entry


def _take_over(register: Register, entry: EntryInput, start: StartingPoint, by: Actor) -> Entry:
    """Add a half-finished case whose earlier steps were taken outside the system.

    Refuse if the values or conditions that those steps require are missing.
    """
    earlier = {step.code: step for step in list_steps_before(register.definition, start.step)}
    if surplus := sorted(start.days.keys() - earlier.keys()):
        rule = N_("“{name}” is not a step before the one at which the entry begins.")
        raise Refused(rule, N_("Available: {known}."), code="registers.start", name=surplus[0], known=list(earlier))
    lacking = find_needed_days(register.definition, earlier) - start.days.keys()
    if step := next((step for code, step in earlier.items() if code in lacking), None):
        rule = N_("Later steps depend on the day of “{step}”.")
        raise Refused(rule, N_("Enter it."), code="registers.day", step=step.label)
    history = EntryHistory(entry, start.days, before_start=frozenset(earlier))
    added = take_over_entries(register=register, entries=[history], by=by)[0]
    state = load_states([added], by.on)[0]
    for step in earlier.values():
        require_values(state, step)
        find_part(register.definition, HistoryRules).check_earlier_step(state, step)
    report_doubts(find_part(register.definition, EntryRules).find_doubts(added, {}, by.on))
    return added
