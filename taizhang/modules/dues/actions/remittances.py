"""Pass dues up the tree or return them, and confirm that they arrived."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from uuid import UUID

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.safeguards.doubts import report_doubts
from taizhang.core.safeguards.repetition import require_same
from taizhang.core.waiting_requests import report_waiting
from taizhang.domain.access import policy
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission, Reach
from taizhang.domain.notices.actions.notifications import notify, withdraw_notices
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import (
    find_booking_day,
    find_first_open_day,
    find_receiver,
    find_remittances,
    find_senders,
    load_accounts,
    load_affected_totals,
)
from taizhang.modules.dues.actions.checks import (
    check_available,
    check_day,
    check_positive,
    check_spendable,
    clear_decision,
    find_repeated,
    lock_account,
    lock_accounts,
    lock_unwithdrawn,
    lock_waiting,
    mark_withdrawn,
    rebook_remittance,
    report_booking,
    store_decision,
)
from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.calculation.balances import NOTHING, Balance
from taizhang.modules.dues.deciders import find_remittance_obstacles, is_on_receiving_side, sender_error
from taizhang.modules.dues.doubts import find_undoing_doubts
from taizhang.modules.dues.entries import RemittanceEntry
from taizhang.modules.dues.models import CashEntry, Collection, Remittance, State


@action
def remit_dues(*, entry: RemittanceEntry, by: Actor) -> Remittance:
    """Record dues that are remitted to the committee above, or returned to a lower organisation.

    Refuse more than the organisation holds, and a return of what it owes upward. Money that leaves the district
    needs no confirmation.
    """
    if repeated := find_repeated(Remittance, entry.id, entry.organization_id):
        return require_same(repeated, entry, return_to=repeated.receiver_id if repeated.is_return else None)
    check_day(entry.sent_on, by)
    check_positive(entry.amount)
    place = placement(entry.organization_id, by.on)
    is_return = entry.return_to is not None
    receiver = _find_sender(place, entry.return_to, by) if entry.return_to else find_receiver(place, by.on)
    booked_on = find_booking_day(entry.sent_on, find_first_open_day(entry.organization_id, by.on))
    if is_return:
        check_spendable(entry.organization_id, entry.amount, entry.sent_on, booked_on)
        central = ZERO
    else:
        totals = load_affected_totals(entry.organization_id, booked_on or entry.sent_on)
        check_available(entry.amount, _find_remittable(totals), entry.sent_on)
        central = min(entry.amount, *(total.central for total in totals))
    if booked_on:
        report_booking(entry.organization_id, entry.sent_on)
    remittance = Remittance(
        id=entry.id,
        organization_id=entry.organization_id,
        receiver_id=receiver.organization_id if receiver else None,
        is_return=is_return,
        amount=entry.amount,
        central=central,
        sent_on=entry.sent_on,
        booked_on=booked_on,
    ).sign(by)
    if receiver is None:
        remittance.state = State.ACCEPTED
        remittance.decided_on = entry.sent_on
        remittance.decided_by_name = by.name
    remittance.save(force_insert=True)
    if receiver is not None:
        _notify_receiver(remittance, place, receiver, by)
        report_waiting(remittance.pk)
    note(Note("dues.return" if is_return else "dues.remit", remittance, by))
    return remittance


@action
def take_over_dues(*, organization_id: UUID, sender_code: str, by: Actor) -> Remittance:
    """Transfer to a committee all dues still held by a lower organisation that was merged or closed.

    Nobody is left there to remit them.
    """
    senders = find_senders(placement(organization_id, by.on), by.on)
    ended = {row.organization.code: row.organization_id for row in senders if not row.holds(by.on)}
    balance = NOTHING
    if key := ended.get(sender_code):
        lock_account(key)
        balance = load_accounts([key], by.on)[key].total
    if key is None or balance.held <= 0:
        raise Refused(
            N_("Dues are taken over only from an organisation that has ended and still holds some."),
            N_("Open the page again to see where things stand."),
            code="dues.nothing-left",
        )
    sent_on = _find_undone_day(key, organization_id, balance.held) or by.on
    remittance = Remittance(
        organization_id=key,
        receiver_id=organization_id,
        is_return=False,
        amount=balance.held,
        central=min(balance.held, balance.central),
        sent_on=sent_on,
        booked_on=find_booking_day(sent_on, find_first_open_day(key, by.on)),
        state=State.ACCEPTED,
        decided_on=by.on,
        decided_by_name=by.name,
    ).sign(by)
    # The amount is calculated, so the actor must have seen each entry that adds up to it.
    collections = Collection.objects.filter(organization=key).values_list("pk", flat=True)
    cash_entries = CashEntry.objects.filter(organization=key).values_list("pk", flat=True)
    entries = [*collections, *cash_entries, *find_remittances(key).values_list("pk", flat=True)]
    remittance.save(force_insert=True)
    note(Note("dues.confirm", remittance, by, rests_on=entries))
    return remittance


@action
def withdraw_remittance(*, remittance: Remittance, by: Actor) -> None:
    """Withdraw a remittance that its receiver has not confirmed."""
    if remittance.receiver_id is None:
        lock_unwithdrawn(remittance)
    else:
        lock_waiting(remittance)
    report_booking(remittance.organization_id, remittance.booked_on or remittance.sent_on)
    mark_withdrawn(Remittance.objects.filter(pk=remittance.pk), by)
    withdraw_notices(kind=Kind.DUES_REMITTED, about_ids=[remittance.pk])
    note(Note("dues.unremit", remittance, by))


@action
def decide_remittance(*, remittance: Remittance, accept: bool, answer: str = "", by: Actor) -> None:
    """Confirm that a remittance arrived in full, or dispute it, which puts it back in the sender's balance."""
    if not is_on_receiving_side(remittance, Authority(by, Permission.DUES_REMIT)):
        raise sender_error()
    if not accept:
        rebook_remittance(remittance, by)
    store_decision(remittance, accept, answer, by)
    withdraw_notices(kind=Kind.DUES_REMITTED, about_ids=[remittance.pk])
    if not accept:
        _notify_sender(remittance, by, answer.strip())
    note(Note("dues.confirm" if accept else "dues.dispute", remittance, by))


@action
def reopen_remittance(*, remittance: Remittance, by: Actor) -> None:
    """Undo the receiver's decision on a remittance, so that it is pending again.

    A declined remittance can be reopened only if its sender still holds the money. If the sending organisation no
    longer exists, the remittance is withdrawn instead.
    """
    lock_accounts(filter(None, (remittance.organization_id, remittance.receiver_id)))
    current = lock_unwithdrawn(remittance)
    if obstacle := find_remittance_obstacles([current], Authority(by, Permission.DUES_REMIT)).get(current.pk):
        raise obstacle
    report_doubts(find_undoing_doubts(current))
    is_declined = current.state == State.DECLINED
    if Placement.objects.on(by.on).filter(organization=remittance.organization_id).exists():
        _let_wait(remittance, is_declined, by)
    else:  # Nobody is left to withdraw the remittance. Its amount can be taken over again.
        report_booking(remittance.organization_id, remittance.booked_on or remittance.sent_on)
        mark_withdrawn(Remittance.objects.filter(pk=remittance.pk), by)
    note(Note("dues.reopen", remittance, by))


def _find_remittable(totals: Sequence[Balance]) -> Decimal:
    """Return the most that can be passed up on the first of the days with `totals`.

    What exceeds that day's debt is the organisation's own money, which it must not have spent since.
    """
    own = min(total.spendable for total in totals)
    return min(max(totals[0].owed, ZERO) + own, *(total.remittable for total in totals))


def _find_undone_day(sender_id: UUID, receiver_id: UUID, amount: Decimal) -> date | None:
    """Find the day on which an ended organisation sent `amount`, if the receipt of that money was undone.

    A takeover keeps this day. With a new one, money that the receiver has passed on would be due a second time.
    """
    sent = Remittance.objects.filter(organization=sender_id, receiver=receiver_id, amount=amount)
    undone = sent.filter(state=State.ACCEPTED).exclude(withdrawn_at=None).order_by("withdrawn_at").last()
    if undone is None:
        return None
    first_day = max(undone.sent_on, find_first_open_day(sender_id, date.max))
    is_still_held = all(total.held >= amount for total in load_affected_totals(sender_id, first_day))
    return undone.sent_on if is_still_held else None


def _let_wait(remittance: Remittance, is_declined: bool, by: Actor) -> None:
    if is_declined:
        held = load_accounts([remittance.organization_id], by.on)[remittance.organization_id].total.held
        if remittance.amount > held:
            raise Refused(
                N_("The sender no longer holds this amount, and has probably entered it again."),
                N_("Confirm the new entry instead."),
                code="dues.entered-again",
            )
        if remittance.is_return:
            booked_on = find_booking_day(remittance.sent_on, find_first_open_day(remittance.organization_id, by.on))
            check_spendable(remittance.organization_id, remittance.amount, remittance.sent_on, booked_on)
        withdraw_notices(kind=Kind.DUES_DISPUTED, about_ids=[remittance.pk])
    else:
        _notify_sender(remittance, by)
    if not lock_unwithdrawn(remittance).is_waiting:
        rebook_remittance(remittance, by)
    clear_decision(remittance)


def _find_sender(place: Placement, organization_id: UUID, by: Actor) -> Placement:
    for sender in find_senders(place, by.on):
        if sender.organization_id == organization_id and sender.holds(by.on):
            return sender
    raise Refused(
        N_("Dues are returned only to an organisation that passes its own on to this one."),
        N_("Choose one from the list."),
        code="dues.receiver",
    )


def _notify_receiver(remittance: Remittance, sender: Placement, receiver: Placement, by: Actor) -> None:
    key = receiver.organization_id
    # Dues come from below, of which a role for the committee alone learns nothing. Returned dues come from above.
    reaches = policy.DIRECT_REACHES if remittance.is_return else (Reach.SUBTREE,)
    staff = policy.holders_below(Permission.DUES_REMIT, path=receiver.path, on=by.on, among=[key], reaches=reaches)
    notify(
        people=staff.get(key, []),
        kind=Kind.DUES_REMITTED,
        about=About("remittance", remittance.pk, sender.name),
        link=f"/dues/accounts/{receiver.organization.code}/",
        values={"amount": format_yuan(remittance.amount)},
        by=by,
    )


def _notify_sender(remittance: Remittance, by: Actor, because: str = "") -> None:
    notify(
        people=[remittance.recorded_by_id] if remittance.recorded_by_id else [],
        kind=Kind.DUES_DISPUTED,
        about=About("remittance", remittance.pk, str(remittance)),
        link=f"/dues/accounts/{remittance.organization.code}/remittances/",
        values={"because": because} if because else {},
        by=by,
    )
