"""Let registers follow what changed elsewhere: the day, the tree, the holidays, and who floats."""

from datetime import date
from typing import cast

from django.db.models import Q

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.orgs.waiting import find_ended
from taizhang.domain.procedures.roster.actions.floating_members import find_step
from taizhang.domain.registers.actions.effects.deadlines import follow_deadlines
from taizhang.domain.registers.actions.effects.names import rename_entries
from taizhang.domain.registers.actions.effects.sealing import replace_sealed_names
from taizhang.domain.registers.actions.effects.turns import update_turns
from taizhang.domain.registers.actions.entries.entries import EntryInput
from taizhang.domain.registers.actions.steps.takeover import EntryHistory, insert_histories
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.domain.registers.models import Entry, EntryQuerySet, Register, Turn


@action
def follow_registers(*, by: Actor) -> None:
    """Bring every register up to date; it is safe to repeat."""
    rename_entries(by=by)
    replace_sealed_names(by=by)
    for register in Register.objects.on(by.on):
        definition = register.readable
        if definition is None:
            continue
        if any(step.within and step.within.working_days for step in definition.steps.values()):
            follow_deadlines(load_states(list(_find_open(register)), by.on), by)
        if left := find_step(definition, Change.LEAVES):
            _add_floating(register, left, by)


@action
def follow_all_turns(*, by: Actor) -> None:
    """Calculate the turns of all entries, as after an upgrade; it is safe to repeat."""
    update_turns(Entry.objects.all(), by)


def follow_day(by: Actor) -> None:
    """Let turns follow a new day. The audit entry makes cached lists expire."""
    if count := update_turns(Entry.objects.all(), by):
        note(Note("registers.turns", None, by, details={"count": count}))


def follow_tree(by: Actor) -> None:
    """Let turns follow the organisations that have moved, ended or come back, and their parties."""
    places = Placement.objects.on(by.on)
    has_moved = ~Q(path__in=places.values("path")) | Q(owner_id__in=find_ended(by.on))
    turns = Turn.objects.filter(has_moved | Q(is_party=True))
    if turns.exists():
        update_turns(Entry.objects.filter(pk__in=turns.values("entry")), by)


def _find_open(register: Register) -> EntryQuerySet:
    closing = [step.code for step in register.definition.steps.values() if step.closes]
    return (
        Entry.objects.of(register.code)
        .standing()
        .filter(ending="")
        .exclude(step__in=closing)
        .select_related("register")
    )


def _add_floating(register: Register, left: StepDefinition, by: Actor) -> None:
    """Add the floating members who have no open entry, where the definition asks for nothing else."""
    definition = register.definition
    place = left.membership.to if left.membership else ""
    if any(field.required for code, field in definition.typed_fields.items() if code != definition.key):
        return
    keepers = Placement.objects.on(by.on).filter(kind__in=definition.kept_by).values("organization")
    floating = Membership.objects.on(by.on).filter(person__floating_since__isnull=False, organization__in=keepers)
    histories = []
    for row in floating.exclude(person__in=_find_open(register).values("person")).select_related(
        "person", "organization"
    ):
        where = {place: row.person.floating_to} if place and row.person.floating_to else {}
        since = cast(date, row.person.floating_since)
        entry = EntryInput(row.organization, {definition.key: str(row.person_id), **where}, since)
        histories.append(EntryHistory(entry, {left.code: since}))
    if histories:
        insert_histories(register=register, entries=histories, by=by)
