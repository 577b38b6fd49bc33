"""Notifications that a step awaits approval, and that somebody else has changed an entry.

These functions only decide who is notified of what. When the action ends, `messages.py` sends each person one message.
"""

from collections.abc import Collection, Sequence
from itertools import chain
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.access.policy import OPERATOR_CHANNELS
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.actions.notifications import notify, withdraw_notices
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import find_filler
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.parties import list_parties
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.domain.registers.steps.closures import find_receiver
from taizhang.domain.registers.steps.handovers import Sides
from taizhang.domain.registers.steps.owners import Owners
from taizhang.domain.registers.turns.audiences import find_holders, find_recipients
from taizhang.domain.registers.turns.messages import queue_news
from taizhang.domain.registers.turns.news import News, Subject, build_link, describe


def is_news(state: EntryState, step: StepDefinition) -> bool:
    """Return whether taking `step` is worth a notification.

    This is so if the step closes the entry, or is restricted to a certain organisation or role. If other organisations
    take part in the entry, every step after the first qualifies too.
    """
    concerns_party = state.taken and list_parties(state.entry, state.on)
    return bool(step.closes or step.party or find_filler(state.definition, step) or concerns_party)


def notify_waiting(state: EntryState, taken: StepTaken, office_id: UUID, by: Actor) -> None:
    """If the waiting step `taken` transfers a member, ask the receiving organisation to confirm it.

    Other waiting steps cause no notification, and only appear in the office's review queue.
    """
    if find_receiver(state, state.definition.steps[taken.step]):
        # This replaces the earlier notice about the transfer letter.
        withdraw_notices(kind=Kind.TO_CONFIRM, about_ids=[state.entry.pk])
        people = find_holders(Permission.PEOPLE_EDIT, office_id, by)
        notify(people=people, kind=Kind.TO_CONFIRM, about=describe(taken), link=build_link(taken), by=by)


def withdraw_waiting_notices(taken: StepTaken) -> None:
    """Withdraw the unread notifications that the step `taken` is waiting for approval."""
    withdraw_notices(kind=Kind.TO_CONFIRM, about_ids=[taken.pk])
    if taken.proposes:
        withdraw_notices(kind=Kind.STEP_REOPENED, about_ids=[taken.pk])


def notify_returned(state: EntryState, taken: StepTaken, by: Actor) -> None:
    """Notify the organisation that took a step, or the author of a proposal, that it was sent back and why."""
    people = {taken.by_person_id}
    if not taken.proposes:
        sender_id = Sides(state, Owners([state], by.on)).find(state.definition.steps[taken.step])
        people.update(find_holders(Permission.REGISTERS_WRITE, sender_id, by))
        people.update([state.entry.added_by_person_id] if sender_id == state.entry.organization_id else [])
    queue_news([News(people, Kind.STEP_RETURNED, taken, by)])


def notify_row_returned(row: LogRow, by: Actor) -> None:
    """Notify the author of a log row that it was sent back, and why."""
    queue_news([News([row.by_person_id], Kind.STEP_RETURNED, row, by)])


def notify_confirmed(subject: StepTaken | LogRow, by: Actor) -> None:
    """Notify the author, the entry's organisation and its parties that a step or log row was approved.

    For a removal or revocation only the author is notified here, because the others get a separate notification.
    """
    has_own = subject.removes if isinstance(subject, LogRow) else subject.proposes not in ("", Proposal.CORRECTION)
    others = () if has_own else _list_others(subject, by)
    queue_news([News({subject.by_person_id, *others}, Kind.ENTRY_CONFIRMED, subject, by)])


def notify_undone(taken: StepTaken, by: Actor) -> None:
    """Notify a step's author that it was undone or its approval revoked, and why.

    The entry's organisation and parties are notified too, unless the step was still waiting for review.
    """
    people = {taken.by_person_id, *(_list_others(taken, by) if taken.confirmed else ())}
    queue_news([News(people, Kind.STEP_REVOKED if taken.returned_at else Kind.STEP_UNDONE, taken, by)])


def notify_meeting_changed(taken: StepTaken, by: Actor) -> None:
    """Notify a step's author and the entry's organisation that the record of the step's meeting has changed."""
    people = {taken.by_person_id, *find_holders(Permission.REGISTERS_WRITE, taken.entry.organization_id, by)}
    queue_news([News(people, Kind.MEETING_CHANGED, taken, by)])


def notify_recorded(subjects: Sequence[Subject], by: Actor) -> None:
    """Notify the entries' organisations and parties that another organisation has recorded `subjects`."""
    _notify_others(subjects, Kind.ENTRY_RECORDED, by)


def notify_removed(subjects: Sequence[Subject], by: Actor) -> None:
    """Tell those involved in register entries that another organisation has removed the entries."""
    _notify_others(subjects, Kind.ENTRY_REMOVED, by)


def notify_proposed(proposals: Sequence[StepTaken], by: Actor) -> None:
    """Notify the entries' organisations and parties that `proposals` are waiting for a second person's approval."""
    _notify_others(proposals, Kind.STEP_REOPENED, by)


def _list_others(subject: Subject, by: Actor) -> Collection[UUID]:
    return list(chain.from_iterable(find_recipients([subject], by)[subject].values()))


def _notify_others(subjects: Sequence[Subject], kind: Kind, by: Actor) -> None:
    """Notify the other organisations involved in `subjects`, unless an operator or the system made the change."""
    if not subjects or by.channel in OPERATOR_CHANNELS or by.is_system:
        return
    for subject, sides in find_recipients(subjects, by).items():
        is_new = isinstance(subject, Entry) and kind is Kind.ENTRY_RECORDED
        queue_news(
            News(people, kind, subject, by, organization_id=key if is_new else None) for key, people in sides.items()
        )
