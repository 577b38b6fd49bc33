"""Define the import kind `register`, and write the changes that an imported workbook makes to a register."""

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any
from uuid import UUID

from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.cache import request_cache
from taizhang.core.language import in_site_language
from taizhang.core.undo.row_log import watch
from taizhang.domain.imports.comparison import BroughtRow
from taizhang.domain.imports.kinds import ImportKind, ImportSummary, Step
from taizhang.domain.orgs.advisory_locks import is_previewing
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.registers.actions.entries.entries import EntryInput, change_entries, remove_entries
from taizhang.domain.registers.actions.steps.takeover import (
    EntryHistory,
    EntryProgress,
    insert_histories,
    take_over_progress,
)
from taizhang.domain.registers.actions.versions.publication import publish_register
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.decisions.history import load_decisions
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.changes.continuation import FINISH, GONE, REMOVE, find_last_step
from taizhang.domain.registers.imports.changes.corrected_cells import identify_row
from taizhang.domain.registers.imports.changes.progress import list_log_inputs
from taizhang.domain.registers.imports.files import read_entries
from taizhang.domain.registers.imports.layouts import save_layout
from taizhang.domain.registers.imports.plan import EntryChange, EntryPlan, plan_entries
from taizhang.domain.registers.imports.preview import list_meanings, show_entries
from taizhang.domain.registers.imports.results import list_entry_results
from taizhang.domain.registers.imports.revisions import refuse_revision
from taizhang.domain.registers.imports.rows import NEW, STEP, EntryRow
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.steps.beginnings import list_implied_steps
from taizhang.domain.registers.values.refusals import EntriesRefused
from taizhang.domain.registers.values.written_texts import is_given, is_same
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7

BUILT_ON_BY = ("registers.step", "registers.confirm", "registers.log-confirm")


def write_entries(plan: EntryPlan, by: Actor, step: Step) -> ImportSummary:
    """Apply an import plan: add and update the entries, and save the workbook's layout.

    If an entry is refused, the refusal is recorded as a fault of its row and then re-raised.
    """
    reading = plan.reading
    definition = plan.reading.definition
    if definition is None or not reading.tables:
        return ImportSummary({"register": reading.answers.get("register", "")}, [])
    register = _find_or_publish(plan, definition, by)
    changes = {change.entry.pk if change.entry else uuid7(): change for change in (*plan.added, *plan.changed)}
    rows = {key: change.typed for key, change in changes.items()}
    try:
        plan.by_procedure.write_before(rows, by)
        # Each row looks up its issuer and its parties in the tree, which saving entries does not change.
        with request_cache(tables=TREE_TABLES):
            _write(plan, register, changes, by)
        plan.by_procedure.write_after(rows, by)
    except EntriesRefused as refused:
        for key, fault in refused.faults.items():
            if key in changes:
                row = changes[key].typed.row
                reading.faults.append(row.refuse(_find_column(definition, row, fault), fault))
        raise
    for _key in changes:
        step()
    save_layout(plan, definition, [*changes, *_list_untouched_entries(plan)], by)
    listed = changes | {change.entry.pk: change for change in plan.unchanged if change.entry}
    brought = [
        BroughtRow(key, change.brought, identify_row(definition, change.typed)) for key, change in listed.items()
    ]
    return ImportSummary({"register": register.code}, list(changes), brought)


def _list_untouched_entries(plan: EntryPlan) -> list[UUID]:
    """Return the ids of the entries that the import leaves unchanged, but that the office's `Layout` must list."""
    keys = [change.entry.pk for change in plan.unchanged if change.entry]
    # Missing entries without an answer stay in the layout, so that the next import asks about them again.
    if GONE not in plan.reading.answers:
        keys += [entry.pk for entry in plan.gone]
    return keys


def _find_or_publish(plan: EntryPlan, definition: RegisterDefinition, by: Actor) -> Register:
    """Return the register version for which the rows were read, publishing it first if the file creates it."""
    versions = Register.objects.filter(code=definition.code)
    if not plan.reading.answers.get(NEW):
        return versions.get(version=definition.version)
    # An office that cannot publish previews its draft before it asks for approval.
    if not (plan.may_publish or (is_previewing() and definition.issued_by)):
        raise refuse_revision()
    if versions.exists():
        rule = N_("Another register has been given the code “{name}” meanwhile.")
        remedy = N_("Upload the file again.")
        raise Refused(rule, remedy, code="registers.code-taken", name=definition.code)
    watch(versions, new=True)
    return publish_register(definition=definition, by=by)


def _write(plan: EntryPlan, register: Register, changes: Mapping[UUID, EntryChange], by: Actor) -> None:
    """Save the new and changed entries of an import, and finish or remove the missing ones as the user chose."""
    definition = register.definition
    histories, values, progress = _split_changes(plan, definition, changes)
    answer_about_missing = plan.reading.answers.get(GONE)
    closing_step = find_last_step(definition)
    if answer_about_missing == FINISH and closing_step:
        progress |= {entry.pk: EntryProgress({closing_step.code: by.on}) for entry in plan.gone}
    is_strict = not plan.by_procedure.doubts_rules
    if histories:
        insert_histories(register=register, entries=histories, by=by, is_strict=is_strict)
    _note_corrections(plan, [change for change in changes.values() if change.values], by)
    proposals = change_entries(changes=values, by=by)
    take_over_progress(changes=progress, by=by, is_strict=is_strict)
    if answer_about_missing == REMOVE:
        proposals += remove_entries(
            keys=[entry.pk for entry in plan.gone], because=in_site_language(N_("Missing in the later file")), by=by
        )
    _note_proposals(plan, len(proposals))


def _split_changes(
    plan: EntryPlan, definition: RegisterDefinition, changes: Mapping[UUID, EntryChange]
) -> tuple[list[EntryHistory], dict[UUID, Mapping[str, Any]], dict[UUID, EntryProgress]]:
    """Split imported `changes` into new entries, changed values, and new steps and log rows of existing entries."""
    histories = []
    values = {}
    progress = {}
    for key, change in changes.items():
        rows = list_log_inputs(definition, change.months)
        implied = _list_undated_steps(change.entry.register.definition if change.entry else definition, change)
        if change.entry is None:
            entry = _build_input(plan, key, change)
            histories.append(EntryHistory(entry, change.steps, rows, implied.union(change.steps)))
            continue
        if change.values:
            values[key] = change.values
        if change.steps or rows or implied:
            progress[key] = EntryProgress(change.steps, rows, implied)
    return histories, values, progress


def _build_input(plan: EntryPlan, key: UUID, change: EntryChange) -> EntryInput:
    """Build the `EntryInput` for an imported row that becomes a new entry.

    The preview has already asked about existing people of the same name, so a row without a matched person means a new
    person.
    """
    typed = change.typed
    person = plan.by_procedure.people.get(typed)
    return EntryInput(typed.place.organization, change.values, plan.opened_on.get(typed), key, person, is_another=True)


def _list_undated_steps(definition: RegisterDefinition, change: EntryChange) -> frozenset[str]:
    undated = change.typed.undated
    return frozenset(undated).union(step.code for step in list_implied_steps(definition, {*change.steps, *undated}))


def _note_corrections(plan: EntryPlan, changes: Sequence[EntryChange], by: Actor) -> None:
    """Add a note to the import with the number of entries in which it changes a value that a step had made final."""
    values = {change.entry: change.values for change in changes if change.entry and change.entry.step}
    loaded = load_decisions(load_states(list(values), by.on)) if values else {}
    count = sum(
        any(is_given(given, code) and not is_same(entry.values, given, code) for code in loaded[entry.pk].kept_fields)
        for entry, given in values.items()
    )
    if count:
        text = gettext("Entries in which a decided value changes, shown as a correction without a reason: %(count)s.")
        plan.reading.notes.append(text % {"count": count})


def _note_proposals(plan: EntryPlan, count: int) -> None:
    if count:
        text = gettext("Entries whose change takes effect only when a second person has approved it: %(count)s.")
        plan.reading.notes.append(text % {"count": count})


def _find_column(definition: RegisterDefinition, row: EntryRow, fault: Refused) -> str:
    """Return the key of the column to blame for a refusal: the step or field that it names, or else the key field."""
    steps = (f"{STEP}{code}" for code, step in definition.steps.items() if step.label == fault.values.get("step"))
    fields = (code for code, field in definition.typed_fields.items() if field.label == fault.values.get("field"))
    return next((key for key in (*steps, *fields) if key in row.table.head.columns), definition.key)


@cache
def get_register_import() -> ImportKind:
    """Return the `ImportKind` that imports a workbook into a register."""
    return ImportKind(
        key="register",
        read=read_entries,
        plan=plan_entries,
        write=write_entries,
        show=show_entries,
        list_results=list_entry_results,
        meanings=list_meanings,
        built_on_by=BUILT_ON_BY,
    )
