"""Find what has become of a refused letter: whether its member has a later letter, or has left."""

from collections.abc import Sequence
from datetime import date

from django.db.models import Q

from taizhang.domain.orgs.models import Membership
from taizhang.domain.procedures.transfers.letters import Letter
from taizhang.domain.procedures.transfers.shapes import TransferShape, find_shape
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.models import Entry, Turn
from taizhang.domain.registers.steps.refusals import find_open_refusal, find_refusal
from taizhang.domain.registers.values.links import read_uuids


def drop_settled_refusals(turns: Sequence[Turn], states: Sequence[EntryState], on: date) -> list[Turn]:
    """Filter the pending tasks `turns`, dropping those about a refused letter that no longer matters.

    A letter no longer matters if its member has a later letter or has left. No query is made if no letter was refused.
    """
    refusals = [(state, refusal) for state in states if (refusal := find_open_refusal(state))]
    settled = {refusal.pk for state, refusal in refusals if _is_settled(state, on)}
    return [turn for turn in turns if turn.subject_id not in settled]


def _is_settled(state: EntryState, on: date) -> bool:
    entry = state.entry
    shape = find_shape(state.definition)
    if shape is None or not (member := entry.values.get(shape.member)):
        return False
    is_later = Q(year__gt=entry.year) | Q(year=entry.year, serial__gt=entry.serial)
    letters = Entry.objects.of(entry.register_code).active().filter(is_later, values__contains={shape.member: member})
    return letters.exists() or has_member_left(entry, shape, on)


def has_member_left(entry: Entry, shape: TransferShape, on: date) -> bool:
    """Check whether the member of a transfer no longer belongs to the sending branch on the day `on`."""
    members = read_uuids([entry.values.get(shape.member, "")]).values()
    return not Membership.objects.on(on).filter(person__in=members, organization=entry.organization_id).exists()


def find_refused_letter(letter: Letter) -> EntryState | None:
    """Return the member's previous letter from the same sender if the same branch refused it, or else None."""
    entry = letter.state.entry
    shape = letter.shape
    is_earlier = Q(year__lt=entry.year) | Q(year=entry.year, serial__lt=entry.serial)
    own = Entry.objects.of(entry.register_code).active().filter(is_earlier, organization=entry.organization_id)
    previous = own.filter(values__contains={shape.member: letter.member}).order_by("year", "serial").last()
    if previous is None or previous.values.get(shape.branch) != entry.values.get(shape.branch):
        return None
    states = load_states([previous], letter.state.on) if previous.register.readable else []
    return next(filter(find_refusal, states), None)
