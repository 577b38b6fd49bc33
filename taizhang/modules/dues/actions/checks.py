"""Locks, validation and helpers shared by the actions on Party dues."""

from collections.abc import Iterable
from datetime import date, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

from django.db.models import QuerySet

from taizhang.core.actor import Actor
from taizhang.core.database.bulk import lock_series
from taizhang.domain.duties.late_changes import (
    Effect,
    report_change,
)
from taizhang.domain.duties.models import Seal
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.records.actions.facts import follow_facts
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import find_first_open_day, load_affected_totals
from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.calculation.months import as_period
from taizhang.modules.dues.entries import ANSWER
from taizhang.modules.dues.facts import EVIDENCE
from taizhang.modules.dues.members import select_approvals, temporary_branch_error
from taizhang.modules.dues.models import Decidable, Relief, Remittance, State, Withdrawable


def lock_account(organization_id: UUID) -> None:
    """Lock an organisation's dues account against other changes until the transaction ends."""
    lock_series(f"dues {organization_id}")


def lock_accounts(organization_ids: Iterable[UUID]) -> None:
    """Lock several dues accounts, always in the same order, so that two actions cannot wait for each other."""
    for key in sorted(organization_ids):
        lock_account(key)


def find_repeated[Row: Withdrawable](model: type[Row], key: UUID, organization_id: UUID) -> Row | None:
    """Lock a dues account, and return the row that an earlier submission created with the ID `key`, or None.

    Refuse if that row belongs to another organisation or was withdrawn.
    """
    lock_account(organization_id)
    row: Any = model._default_manager.filter(pk=key).first()
    if row is not None and (row.organization_id != organization_id or row.withdrawn_at):
        raise Refused(
            N_("This form was already used for another entry."),
            N_("Open the page again, and enter it there."),
            code="dues.used",
        )
    repeated: Row | None = row
    return repeated


def lock_unwithdrawn[Row: Withdrawable](row: Row) -> Row:
    """Lock a dues row and return its current state, refusing one that was withdrawn."""
    locked = type(row)._default_manager.select_for_update().get(pk=row.pk)
    if locked.withdrawn_at is not None:
        raise Refused(
            N_("{name} has already withdrawn this entry."),
            N_("Open the page again to see where things stand."),
            code="dues.withdrawn",
            name=locked.withdrawn_by_name,
        )
    return locked


def lock_waiting(row: Decidable) -> None:
    """Lock a request for relief or a remittance, refusing one that was withdrawn or decided."""
    locked = lock_unwithdrawn(row)
    if not locked.is_waiting:
        raise Refused(
            N_("{name} has already decided on this entry."),
            N_("To change it, the decision must be undone first."),
            code="dues.decided",
            name=locked.decided_by_name,
        )


def report_booking(organization_id: UUID, day: date, recorded_at: datetime | None = None) -> None:
    """Tell the user if a change to dues that is dated `day` falls in a locked period.

    If `recorded_at` is given, periods that were locked before that time are ignored.
    """
    seals = Seal.objects.active().of(organization_id).filter(last_on__gte=day)
    if recorded_at:
        seals = seals.filter(at__gte=recorded_at)
    report_change(Effect.BOOKED, seals.order_by("-last_on", "first_on")[:1])


def mark_withdrawn(rows: QuerySet[Any], by: Actor) -> None:
    """Mark as withdrawn by the actor all `rows` that are not withdrawn yet."""
    rows.filter(withdrawn_at=None).update(withdrawn_at=by.at, withdrawn_by_name=by.name)


def store_decision(row: Decidable, accept: bool, answer: str, by: Actor) -> None:
    """Accept a waiting request for relief or remittance, or decline it with a reason.

    Refuse the actor who entered it.
    """
    lock_waiting(row)
    if by.is_one_of(row.recorded_by_id):
        raise Refused(
            N_("You cannot decide on what you entered yourself."),
            N_("Ask a colleague on the receiving side."),
            code="dues.own",
        )
    ANSWER.check(answer, "dues.answer")
    if not accept and not answer.strip():
        raise Refused(
            N_("Declining needs a reason."), N_("Say in a few words what is wrong or missing."), code="dues.reason"
        )
    row.state = State.ACCEPTED if accept else State.DECLINED
    row.decided_on = by.on
    row.decided_by_name = by.name
    row.answer = answer.strip()
    row.save(update_fields=["state", "decided_on", "decided_by_name", "answer"])


def clear_decision(row: Decidable) -> None:
    """Undo the decision on a request for relief or a remittance, so that it waits again."""
    if lock_unwithdrawn(row).is_waiting:
        raise Refused(
            N_("There is no decision to undo."), N_("Open the page again to see where things stand."), code="dues.open"
        )
    row.state = State.WAITING
    row.decided_on = None
    row.decided_by_name = ""
    row.answer = ""
    row.save(update_fields=["state", "decided_on", "decided_by_name", "answer"])


def after_balance_change(person_ids: Iterable[UUID], by: Actor) -> None:
    """Update the monthly duties to collect dues in every branch that the given members ever belonged to."""
    memberships = Membership.objects.filter(person__in=set(person_ids))
    follow_facts(evidence=EVIDENCE, organizations=set(memberships.values_list("organization", flat=True)), by=by)


def check_collecting(organization_id: UUID, on: date) -> None:
    """Refuse dues in a branch that is a temporary one on a day."""
    if Placement.objects.on(on).filter(organization=organization_id, kind=Kind.TEMPORARY_BRANCH).exists():
        raise temporary_branch_error()


def check_day(day: date, by: Actor) -> None:
    """Refuse a payment date that is in the future, or earlier than 1 January of last year."""
    if not date(by.on.year - 1, 1, 1) <= day <= by.on:
        raise Refused(
            N_("A payment is recorded after it was made, and at the latest in the following year."),
            N_("Enter a day from {first} to {last}."),
            code="dues.day",
            first=date(by.on.year - 1, 1, 1),
            last=by.on,
        )


def check_paid_through(month: date, on: date, *, is_sheet: bool = False) -> None:
    """Refuse a last paid month before December of last year, or after December of this year.

    A sheet may be last year's, and so may reach back one year further.
    """
    first = date(on.year - (2 if is_sheet else 1), 12, 1)
    last = date(on.year, 12, 1)
    if not first <= month <= last:
        raise Refused(
            N_("Dues can be stated as paid up to a month from {first} to {last}."),
            N_("Choose such a month. For older arrears, import last year's sheet."),
            code="dues.paid-through",
            first=as_period(first),
            last=as_period(last),
        )


def check_positive(amount: Decimal) -> None:
    """Refuse an amount that is zero or negative."""
    if amount <= 0:
        raise Refused(N_("A payment must be more than zero."), N_("Enter the amount that was paid."), code="dues.zero")


def check_available(amount: Decimal, most: Decimal, day: date) -> None:
    """Refuse to pay out more than `most`, which is what the account can spare for the purpose from `day` on."""
    if amount > most:
        raise Refused(
            N_("{amount} yuan is more than the {most} yuan that are available for this on {day}."),
            N_("Check the amount and the day. Record or confirm what came in first."),
            code="dues.more-than-held",
            amount=format_yuan(amount),
            most=format_yuan(max(most, ZERO)),
            day=day,
        )


def check_spendable(organization_id: UUID, amount: Decimal, day: date, booked_on: date | None) -> None:
    """Refuse an expense or a return that the account cannot pay from its own money, on `day` or any later one."""
    totals = load_affected_totals(organization_id, booked_on or day)
    most = min(total.spendable for total in totals)
    if most < amount <= min(total.held for total in totals):
        raise Refused(
            N_("Only {most} yuan can be spent or returned on {day}. The rest of the balance is still to be remitted."),
            N_("Check the amount and the day. Record the opening balance, or confirm what was returned from above."),
            code="dues.more-than-held",
            most=format_yuan(most),
            day=day,
        )
    check_available(amount, most, day)


def rebook_remittance(row: Remittance, by: Actor) -> None:
    """Move a remittance that is booked in a locked period to the first unlocked day, so that its state can change.

    Unless the remittance was declined, a withdrawn copy stays in the locked period and keeps its totals unchanged.
    """
    stored = lock_unwithdrawn(row)
    day = stored.booked_on or stored.sent_on
    first_open_day = find_first_open_day(stored.organization_id, by.on)
    # A receipt that was confirmed in the open period can be undone there: the locked one shows the money in transit.
    is_open = stored.state == State.ACCEPTED and (stored.decided_on or day) >= first_open_day
    if day >= first_open_day or is_open:
        return
    report_booking(stored.organization_id, day)
    if stored.state != State.DECLINED:
        _save_withdrawn_copy(stored, by)
    row.booked_on = first_open_day
    row.save(update_fields=["booked_on"])


def keep_locked_relief(row: Relief, by: Actor) -> None:
    """Keep approved dues relief in effect for locked periods when its approval is about to be undone.

    If a period was locked after the approval, this saves a withdrawn copy of the relief, which still counts in that
    period.
    """
    stored = lock_unwithdrawn(row)
    approval = select_approvals(row.pk).last() if stored.state == State.ACCEPTED else None
    if approval and Seal.objects.active().of(row.organization_id).filter(at__gte=approval.at).exists():
        report_booking(row.organization_id, row.first_month)
        stored.recorded_at = approval.at  # This keeps the copy out of the periods that were locked before the approval.
        _save_withdrawn_copy(stored, by)


def _save_withdrawn_copy(stored: Decidable, by: Actor) -> None:
    """Save a withdrawn copy of a dues row.

    The copy still counts in its locked period, and is reversed in the open period.
    """
    stored.pk = uuid7()
    stored.withdrawn_at = by.at
    stored.withdrawn_by_name = by.name
    stored.save(force_insert=True)
