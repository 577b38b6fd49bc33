"""The values that the steps of an entry have decided, and the later changes that count as corrections of them.

A step is a decision if it has a meeting (a vote) or a printed document, or finishes the entry. `scope.py` says which
fields and logs it fixes. No copy of their values is stored. `load_decisions` instead loads all changes (`changes.py`),
and `Decisions.recall` undoes those that came after the decision. Both are ordered by `Moment`, the time of storing, and
not by the day of the step.

For example, a meeting votes on an amount of 500, and a user later changes it to 600. The document of the vote still
prints 500, and `list_corrections` returns the change. If the field was empty at the vote and belongs to a later step,
filling it in is ordinary progress instead.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, replace
from datetime import date, datetime
from operator import attrgetter
from typing import Any
from uuid import UUID

from taizhang.core.days import end_of_day
from taizhang.core.statements import bind_keys
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.changes import (
    Change,
    FieldChange,
    LogChange,
    Moment,
    load_field_changes,
    load_log_changes,
)
from taizhang.domain.registers.decisions.scope import is_deciding, list_fixed_codes, list_fixed_empty_fields
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import LogRow, Register, StepTaken
from taizhang.domain.registers.values.written_texts import drop_cells, find_content, select_cell


@dataclass(frozen=True, slots=True)
class Decision:
    """A step of a register entry that made the values of some fields and logs final. `kept` holds their codes.

    The values become final when the step is recorded, whatever its date. `released` maps a field to the time at which
    the form of a later step asked for a new value, after which changes are no longer corrections. The fields of a vote
    are never released.
    """

    step: StepDefinition
    taken: StepTaken
    moment: Moment
    kept: frozenset[str]
    released: Mapping[str, datetime]

    def precedes(self, change: Change) -> bool:
        """Check whether `change` happened after this decision.

        Log rows that were imported together with the step do not count as later, although they are stored after it.
        """
        is_imported_together = isinstance(change, LogChange) and change.moment.at == self.taken.at and not change.reason
        return change.moment > self.moment and not is_imported_together

    def is_corrected_by(self, change: Change) -> bool:
        """Return whether `change` corrects a value on which this decision was based.

        Adding a log row is not a correction if the row is dated after the decision's step, or if that step was taken
        before the entry was added to the system.
        """
        if change.code not in self.kept or not self.precedes(change):
            return False
        if isinstance(change, FieldChange):
            return change.code not in self.released or change.moment.at < self.released[change.code]
        # Changing a row that existed at the decision is always a correction. A row added later is one only if its old
        # or new day is on or before that of the step.
        is_concerned = min(row.on for row in (change.before, change.after) if row) <= self.taken.on
        was_there = Moment(change.first.at, change.first.pk) < self.moment or change.first.at == self.taken.at
        return was_there or (is_concerned and not self.taken.before_start)


@dataclass(frozen=True, slots=True)
class Decisions:
    """The decisions of one entry and the changes to its values, both in chronological order."""

    state: EntryState
    decisions: Sequence[Decision] = ()
    changes: Sequence[Change] = ()

    @property
    def kept_fields(self) -> set[str]:
        """The codes of the fields whose values have been decided, so that changing them would be a correction."""
        kept = {code for decision in self.decisions for code in decision.kept - decision.released.keys()}
        return kept & self.state.definition.typed_fields.keys()

    def find_last_day(self, log: str) -> date | None:
        """Return the latest date that a new row in `log` can have and still count as correcting a decision.

        Return None if there is no such date.
        """
        keeping = (decision.taken for decision in self.decisions if log in decision.kept)
        return max((taken.on for taken in keeping if not taken.before_start), default=None)

    def list_corrections(self, step: str = "") -> list[Change]:
        """List the changes to the entry that correct a value which a step had made final.

        If a `step` code is given, list only the changes to values that this step's documents print.
        """
        return [
            change
            for change in self.changes
            if any(decision.is_corrected_by(change) for decision in self._list_concerned(change.code, step))
        ]

    def list_corrections_of(self, steps: Collection[str]) -> list[Change]:
        """List the changes that correct a value decided by any of the steps with the codes `steps`."""
        decisions = [decision for decision in self.decisions if decision.step.code in steps]
        return [change for change in self.changes if any(decision.is_corrected_by(change) for decision in decisions)]

    def recall(self, step: str = "") -> EntryState:
        """Return the entry's state with the values as they were decided, for printing the documents of `step`.

        Without `step`, return the state for the documents that belong to no step.
        """
        entry = copy(self.state.entry)
        logs = dict(self.state.logs)
        for code in {change.code for change in self.changes}:
            decision = self._find_printed(code, step)
            later = [
                change for change in self.changes if change.code == code and decision and decision.precedes(change)
            ]
            if not (decision and later):
                continue
            # The first later change of a field has the decided value as its `before`. For a log, the step's own
            # documents omit all later changes, and other documents only the corrections.
            if isinstance(later[0], FieldChange):
                entry.values = drop_cells(entry.values, [code]) | select_cell(later[0].before, code)
            else:
                undone = [change for change in later if decision.step.code == step or decision.is_corrected_by(change)]
                logs[code] = _undo_changes(logs.get(code, ()), undone)
        return replace(self.state, entry=entry, logs=logs)

    def find_reassignment(self, step: str, addressed: Collection[str]) -> Moment | None:
        """Return the time of the last correction to the task that `step` assigned, or None unless it was reassigned.

        A task counts as reassigned if its addressee, or the deadline of an organisation involved, was corrected.
        `addressed` holds the codes of the fields that name the addressee. Votes, approvals and finishing steps assign
        no task, so corrections of their values are ignored.
        """
        if not addressed:
            return None
        reassigning_fields = set(addressed)
        for other in self.state.definition.steps.values():
            if other.party and other.due:
                reassigning_fields.add(other.due)
        changes = self._list_instruction_changes(step)
        if any(change.code in reassigning_fields for change in changes):
            return changes[-1].moment
        return None

    def _list_instruction_changes(self, step: str) -> list[Change]:
        """List the corrections of values that `step` made final.

        Values that a vote, an approval or a finishing step also made final are left out.
        """
        finishing = self.state.definition.finishing_steps
        final = [row for row in self.decisions if row.step.meeting or row.step.review or row.step.code in finishing]
        changes = []
        for change in self.list_corrections_of([step]):
            if not any(decision.is_corrected_by(change) for decision in final):
                changes.append(change)
        return changes

    def move(self, step: str, moment: Moment) -> Decisions:
        """Return a copy of these decisions in which `step` counts as recorded at the later `moment`."""
        moved = (replace(row, moment=moment) if row.step.code == step else row for row in self.decisions)
        return replace(self, decisions=sorted(moved, key=attrgetter("moment")))

    def _list_concerned(self, code: str, step: str) -> list[Decision]:
        """List the decisions that fixed the value of the field or log `code` for the documents of `step`.

        These are the last vote up to that step, and the step's own decision. If `step` is "", list all decisions about
        `code`.
        """
        decisions = [decision for decision in self.decisions if code in decision.kept]
        if not step:
            return decisions
        step_decision = self._find_decision(step)
        concerned = [step_decision] if step_decision and code in step_decision.kept else []
        if self.state.definition.steps[step].meeting:
            return concerned
        votes = [decision for decision in decisions if decision.step.meeting]
        if step_decision:
            votes = [vote for vote in votes if vote.moment <= step_decision.moment]
        return votes[-1:] + concerned

    def _find_decision(self, step: str) -> Decision | None:
        return next((decision for decision in self.decisions if decision.step.code == step), None)

    def _find_printed(self, code: str, step: str) -> Decision | None:
        """Return the decision that supplies the value of the field or log `code` in the documents of `step`.

        A value decided by a vote takes precedence, unless a later vote or an office's approval decided it again.
        """
        decisions = self._list_concerned(code, step)
        if step and self.state.definition.steps[step].review:
            return next((decision for decision in decisions if decision.step.code == step), None)
        # Documents without a step show the current value of a field that a later step has asked for again.
        standing = [decision for decision in decisions if step or code not in decision.released]
        votes = [decision for decision in standing if decision.step.meeting]
        return next(reversed(votes or standing), None)


def load_decisions(states: Sequence[EntryState]) -> dict[UUID, Decisions]:
    """Load the decisions of each entry as of its state's day, by entry ID. Entries without decisions cost no query."""
    deciding = [state for state in states if _list_deciding_steps(state)]
    loaded = {state.entry.pk: Decisions(state) for state in states}
    if not deciding:
        return loaded
    field_changes = load_field_changes([state.entry for state in deciding])
    originals = _find_originals(deciding)
    versions = _load_versions(deciding)
    decisions = {
        state.entry.pk: _build_decisions(state, field_changes[state.entry.pk], originals, versions)
        for state in deciding
    }
    log_changes = load_log_changes(
        [
            state.entry.pk
            for state in deciding
            if any(decision.kept & state.definition.logs.keys() for decision in decisions[state.entry.pk])
        ]
    )
    for state in deciding:
        key = state.entry.pk
        changes: list[Change] = [*field_changes[key], *log_changes.get(key, ())]
        known = [change for change in changes if change.moment.at < end_of_day(state.on)]
        loaded[key] = Decisions(state, decisions[key], sorted(known, key=attrgetter("moment")))
    return loaded


def _list_deciding_steps(state: EntryState) -> list[StepTaken]:
    """List the recorded steps that make some of the entry's values final.

    A step must be confirmed, unless it is taken at a meeting.
    """
    if state.entry.cleared_on:
        return []
    steps = state.definition.steps
    deciding = (taken for taken in _list_open_steps(state) if is_deciding(state.definition, steps[taken.step]))
    return [taken for taken in deciding if taken.confirmed or steps[taken.step].meeting]


def _list_open_steps(state: EntryState) -> Iterator[StepTaken]:
    """Yield an entry's recorded steps, except unconfirmed ones that are restricted to certain roles.

    The values of such a step may not be visible to everybody yet.
    """
    definition = state.definition
    for taken in state.steps:
        if step := definition.steps.get(taken.step):
            is_reserved = step.filled_by or any(definition.fields[code].filled_by for code in step.fields)
            if taken.confirmed or not is_reserved:
                yield taken


def _find_originals(states: Sequence[EntryState]) -> dict[UUID, StepTaken]:
    """Map the ID of each step whose day or meeting was corrected to its `StepTaken` row before any correction.

    The original row gives the time at which the step made its values final, which such a correction does not change.
    """
    copies = [taken for state in states for taken in state.steps if taken.since]
    if not copies:
        return {}
    keys = bind_keys({taken.entry_id for taken in copies})
    removed = StepTaken.objects.filter(entry__in=keys, proposes="").exclude(removed_at=None)
    originals: dict[tuple[UUID, str, datetime], StepTaken] = {}
    for row in removed.order_by("id"):
        key = (row.entry_id, row.step, row.at)
        if row.removed_because or row.in_finished_round:  # The step was taken again in the next row.
            originals.pop(key, None)
        else:
            originals.setdefault(key, row)
    return {taken.pk: originals.get((taken.entry_id, taken.step, taken.at), taken) for taken in copies}


def _load_versions(states: Sequence[EntryState]) -> Mapping[str, list[Register]]:
    """Load the versions, latest first, of each register that was republished after a step in `states` was recorded."""
    codes = set()
    for state in states:
        if state.definition.version > 1 and any(taken.at < state.entry.register.published_at for taken in state.steps):
            codes.add(state.entry.register_code)
    versions = defaultdict(list)
    if codes:
        for version in Register.objects.filter(code__in=codes).order_by("-version"):
            versions[version.code].append(version)
    return versions


def _build_decisions(
    state: EntryState,
    changes: Sequence[FieldChange],
    originals: Mapping[UUID, StepTaken],
    versions: Mapping[str, Sequence[Register]],
) -> list[Decision]:
    """Build a `Decision` for each step that made some of an entry's values final, in chronological order."""
    definition = state.definition
    recorded = {taken.step: originals.get(taken.pk, taken) for taken in _list_open_steps(state)}
    decisions = []
    for taken in _list_deciding_steps(state):
        step = definition.steps[taken.step]
        original = recorded[taken.step]
        # A vote decides when it is recorded. Any other step decides when it takes effect, which may be later.
        moment = Moment(original.at if step.meeting else original.since or original.at, original.pk)
        # These are the steps that had been recorded by then, including this one.
        reached = {code for code, row in recorded.items() if (row.at, row.pk) <= moment}
        # A field that was empty then is not fixed, unless the step decided that it is empty (`kept_empty`). A step from
        # before the entry was created decides that for no field.
        kept_empty = set[str]() if taken.before_start else list_fixed_empty_fields(definition, step, reached)
        kept_empty &= _list_fields_then(state, versions.get(state.entry.register_code, ()), moment)
        kept = list_fixed_codes(definition, step, reached) - (_list_empty(state, changes, moment) - kept_empty)
        later = (row for code, row in recorded.items() if code not in reached and not step.meeting)
        released = {code: row.at for row in later for code in definition.steps[row.step].fields}
        decisions.append(Decision(step, taken, moment, frozenset(kept), released))
    return sorted(decisions, key=attrgetter("moment"))


def _list_fields_then(state: EntryState, versions: Sequence[Register], moment: Moment) -> set[str]:
    """Return the codes of the fields that the register had at `moment`.

    A field that was added later cannot have been decided to be empty.
    """
    earlier = (version.readable for version in versions if version.published_at <= moment.at)
    return set((next(earlier, None) or state.definition).typed_fields)


def _list_empty(state: EntryState, changes: Sequence[FieldChange], moment: Moment) -> set[str]:
    """Return the codes of the entry's fields that were empty at `moment`."""
    # The changes are reversed so that each field ends up with the values before its first change after `moment`.
    before = {change.code: change.before for change in reversed(changes) if change.moment > moment}
    fields = state.definition.typed_fields
    return {code for code in fields if find_content(before.get(code, state.entry.values), code) is None}


def _undo_changes(rows: Collection[LogRow], changes: Sequence[Change]) -> list[LogRow]:
    """Return the `rows` of a log as they would be if `changes` had not happened."""
    undone = [change for change in changes if isinstance(change, LogChange)]
    added = {change.after for change in undone}
    restored = {*rows, *(change.before for change in undone if change.before)} - added
    return sorted(restored, key=attrgetter("on", "pk"))


def undo_changes(state: EntryState, changes: Sequence[Change]) -> EntryState:
    """Return a copy of an entry's state as it would be without `changes`, which are in chronological order."""
    entry = copy(state.entry)
    logs = dict(state.logs)
    for change in reversed(changes):
        if isinstance(change, FieldChange):
            entry.values = drop_cells(entry.values, [change.code]) | select_cell(change.before, change.code)
        else:
            logs[change.code] = _undo_changes(logs.get(change.code, ()), [change])
    return replace(state, entry=entry, logs=logs)


def redo_changes(state: EntryState, changes: Sequence[Change]) -> EntryState:
    """Return a copy of an entry's state after `changes`, which are in chronological order."""
    opposites: list[Any] = list(reversed(changes))
    return undo_changes(state, [replace(change, before=change.after, after=change.before) for change in opposites])
