"""Keep the stored `Turn` rows, which record who must act next on each entry, up to date."""

import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from operator import attrgetter
from uuid import UUID

from django.db.models import Exists

from taizhang.core.actions import Note
from taizhang.core.actor import Actor
from taizhang.core.database.bulk import insert_many
from taizhang.core.statements import bind_keys
from taizhang.core.tracking import Changes, find_handed_over, hand_over
from taizhang.domain.orgs.waiting import READDRESS
from taizhang.domain.registers.actions.effects.deadlines import SUBJECT, update_duties
from taizhang.domain.registers.actions.effects.outlooks import replace_outlooks
from taizhang.domain.registers.actions.effects.postponed_turns import postpone_turns
from taizhang.domain.registers.calculation.past_values import recall_entries
from taizhang.domain.registers.calculation.states import BATCH, EntryState, load_states
from taizhang.domain.registers.catalogue.versions import attach_versions, list_all_versions
from taizhang.domain.registers.models import (
    Correction,
    Entry,
    EntryQuerySet,
    LogRow,
    Register,
    Rollover,
    StepTaken,
    Turn,
)
from taizhang.domain.registers.steps.refusals import find_open_refusal
from taizhang.domain.registers.turns.stored_outlooks import stores_outlooks
from taizhang.domain.registers.turns.turns import calculate_turns
from taizhang.domain.reviews.models import Submission

STATE_SOURCES = (StepTaken, LogRow)  # The models whose rows an `EntryState` holds besides its entry.
PARTS = (StepTaken, LogRow, Correction)  # The child models of an entry on which its turns depend.
CONTENT = attrgetter(*(field.attname for field in Turn._meta.concrete_fields if field.name not in ("id", "roles")))


def update_changed_turns(changes: Changes, notes: Sequence[Note]) -> set[UUID]:
    """Update the turns (who must act next) and outlooks of all entries that an action changed, and return their ids.

    A large import may leave those of its new entries to a job.
    """
    on = notes[-1].by.on
    written = set(map(str, _list_written(changes)))
    keys = written | set(map(str, _list_readdressed(notes)))
    if Rollover._meta.db_table in changes:
        keys.update(map(str, Entry.objects.filter(opened_on__year__lt=on.year).values_list("pk", flat=True)))
    cached_state = find_handed_over(changes, *STATE_SOURCES)
    for batch in _split(map(UUID, keys - postpone_turns(changes, notes))):
        states = _load(batch, on, cached_state if isinstance(cached_state, EntryState) else None)
        _store(batch, states, on)
        # The other entries are not locked, and their outlooks stay the same.
        changed = {key for key in batch if str(key) in written}
        replace_outlooks(changed, (state for state in states if state.entry.pk in changed))
    return set(map(UUID, keys))


def hand_over_state(state: EntryState) -> None:
    """Cache the state of a locked entry, so that `update_changed_turns` need not load it again.

    The cached state is discarded if a step or a log row changes afterwards.
    """
    if not (state.definition.has_outside_values or state.outdated_plans):
        hand_over(state, *STATE_SOURCES)


def update_turns(entries: EntryQuerySet, by: Actor) -> int:
    """Recalculate the turns (who must act next) of `entries`, and return how many entries were outdated.

    The duties of the outdated entries are updated too.
    """
    versions = [register.pk for register in list_all_versions() if _can_have_turns(register)]
    count = 0
    for batch in _split(entries.active().filter(register__in=versions).values_list("pk", flat=True)):
        stored = _identify(Turn.objects.filter(entry__in=batch))
        calculated = _identify(calculate_turns(_load(batch, by.on), by.on))
        if outdated := {content[0] for content in stored ^ calculated}:
            keys = _lock_free(Entry.objects.filter(pk__in=outdated))
            states = _load(keys, by.on)
            _store(keys, states, by.on)
            update_duties(states, by)
            count += len(keys)
    return count


def store_turns(entries: EntryQuerySet, on: date) -> int:
    """Store the turns (who must act next) and outlooks of `entries`, and return the number of these entries."""
    keys = _lock_free(entries)
    for batch in _split(keys):
        states = _load(batch, on)
        _store(batch, states, on)
        replace_outlooks(batch, states)
    return len(keys)


def _lock_free(entries: EntryQuerySet) -> list[UUID]:
    """Lock `entries` and return their ids, except those that another action is changing, which updates their turns."""
    return list(entries.select_for_update(no_key=True, skip_locked=True).values_list("pk", flat=True))


def _list_written(changes: Changes) -> Iterator[UUID | str]:
    """Yield the ids of the entries that were added, changed or deleted, or whose child rows were."""
    if entries := changes.get(Entry._meta.db_table):
        yield from entries.before
    for model in PARTS:
        if rows := changes.get(model._meta.db_table):
            yield from (json.loads(row)["entry_id"] for row in rows.earlier.values())
            for added in _split(map(UUID, rows.before.keys() - rows.earlier.keys())):
                parts = model._base_manager.filter(pk__in=bind_keys(added)).order_by()
                yield from parts.values_list("entry_id", flat=True).distinct()


def _list_readdressed(notes: Sequence[Note]) -> Iterable[UUID]:
    subjects = (note.subject for note in notes if note.verb == READDRESS)
    steps = [row.subject_id for row in subjects if isinstance(row, Submission) and row.subject_kind == SUBJECT]
    return StepTaken.objects.filter(pk__in=steps).values_list("entry_id", flat=True) if steps else ()


def _split(keys: Iterable[UUID]) -> Iterator[list[UUID]]:
    ordered = sorted(keys, key=attrgetter("int"))
    return (ordered[start : start + BATCH] for start in range(0, len(ordered), BATCH))


def _can_have_turns(register: Register) -> bool:
    definition = register.readable
    return bool(definition and (definition.steps or definition.logs))


def _is_calculated(register: Register) -> bool:
    return _can_have_turns(register) or stores_outlooks(register.readable)


def _load(keys: list[UUID], on: date, cached_state: EntryState | None = None) -> list[EntryState]:
    """Load the states of the register entries with the ids `keys`, skipping those without tasks or a light.

    `cached_state` is reused if its entry is the only one to load.
    """
    entries = Entry.objects.filter(pk__in=bind_keys(keys), opened_on__lte=on).active().order_by()
    rows = entries.annotate(has_rollover=Exists(Rollover.objects.all()))
    eligible = [entry for entry in attach_versions(rows) if _is_calculated(entry.register)]
    if any(row.has_rollover and row.opened_on.year < on.year for row in rows):
        listed = set(entries.listed(on).values_list("pk", flat=True))
        eligible = [entry for entry in eligible if entry.pk in listed]
    if (
        cached_state
        and eligible == [cached_state.entry]
        and (cached_state.definition, cached_state.on) == (eligible[0].register.definition, on)
    ):
        return [replace(cached_state, entry=recall_entries(eligible, on)[0])]
    return load_states(eligible, on) if eligible else []


def _store(keys: list[UUID], states: Sequence[EntryState], on: date) -> None:
    unsettled = [state for state in states if _can_have_turns(state.entry.register) and not _is_settled(state)]
    missing = {_describe(turn): turn for turn in calculate_turns(unsettled, on)}
    stored = Turn.objects.filter(entry__in=bind_keys(keys))
    outdated = [turn.pk for turn in stored if missing.pop(_describe(turn), None) is None]
    if outdated:
        Turn.objects.filter(pk__in=outdated).delete()
    insert_many(Turn, list(missing.values()))


def _is_settled(state: EntryState) -> bool:
    """Return whether an entry is closed with nothing pending, so that its turns need not be calculated."""
    if state.definition.logs or not state.closed:
        return False
    return not (state.next_steps or state.waiting or state.correction or find_open_refusal(state))


def _identify(turns: Iterable[Turn]) -> set[tuple[UUID, object]]:
    return {(turn.entry_id, _describe(turn)) for turn in turns}


def _describe(turn: Turn) -> object:
    return (CONTENT(turn), *turn.roles)
