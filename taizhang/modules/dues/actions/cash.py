"""Record what dues were spent on, the bank's interest and a committee's opening balance, and withdraw them.

That each account keeps what it owes upward, and never becomes negative, is checked for all actions in `dependants.py`.
"""

from datetime import date

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.inputs import find_input_problems
from taizhang.core.safeguards.doubts import report_doubts
from taizhang.core.safeguards.repetition import require_same
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.late_changes import build_locked_refusal
from taizhang.domain.duties.models import Seal
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.orgs.names import REVIEWING, placement
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.dues.accounts import find_booking_day, find_first_open_day, find_opening, load_accounts
from taizhang.modules.dues.actions.checks import (
    check_day,
    check_positive,
    check_spendable,
    find_repeated,
    lock_account,
    lock_unwithdrawn,
    mark_withdrawn,
    report_booking,
)
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.doubts import find_cash_doubts, find_opening_doubts
from taizhang.modules.dues.entries import ExpenseEntry, InterestEntry, OpeningEntry
from taizhang.modules.dues.models import GRANTS, CashEntry


@action
def spend_dues(*, entry: ExpenseEntry, by: Actor) -> CashEntry:
    """Record an expense for one of the five purposes of article 19, which a meeting has decided (article 20).

    Money that is owed upward cannot be spent.
    """
    if repeated := find_repeated(CashEntry, entry.id, entry.organization_id):
        return require_same(repeated, entry, purpose=repeated.kind)
    place = placement(entry.organization_id, by.on)
    _check_expense(entry, by)
    _check_recipient(entry, place, by)
    expense = _build(entry, entry.purpose, by)
    expense.decided_on = entry.decided_on
    expense.voucher = entry.voucher.strip()
    expense.recipient_id = entry.recipient_id
    check_spendable(entry.organization_id, entry.amount, entry.dated_on, expense.booked_on)
    report_doubts(find_cash_doubts(expense))
    return _store(expense, "dues.spend", by)


@action
def record_interest(*, entry: InterestEntry, by: Actor) -> CashEntry:
    """Record the interest that the bank paid on a committee's account of dues."""
    if repeated := find_repeated(CashEntry, entry.id, entry.organization_id):
        return require_same(repeated, entry)
    _check_committee(placement(entry.organization_id, by.on))
    check_day(entry.dated_on, by)
    check_positive(entry.amount)
    interest = _build(entry, CashEntry.Kind.INTEREST, by)
    report_doubts(find_cash_doubts(interest))
    return _store(interest, "dues.interest", by)


@action
def enter_opening_balance(*, entry: OpeningEntry, by: Actor) -> CashEntry:
    """Record what a committee really held when a day began, or correct the opening balance `entry.replaces_id`.

    A correction is one action, because the account could not be without its opening balance in between.
    """
    if repeated := find_repeated(CashEntry, entry.id, entry.organization_id):
        return require_same(repeated, entry, replaces_id=entry.replaces_id)
    _check_committee(placement(entry.organization_id, by.on))
    current = find_opening(entry.organization_id)
    if current and current.pk != entry.replaces_id:
        raise Refused(
            N_("{name} has already entered the opening balance."),
            N_("Open the page again to see where things stand."),
            code="dues.opened",
            name=current.recorded_by_name,
        )
    if current and (current.dated_on, current.amount) == (entry.dated_on, entry.amount):
        return current
    _check_opening(entry, by)
    key = entry.organization_id
    before = load_accounts([key], by.on)[key].total
    if current:
        withdraw_cash_entry(cash_entry=current, by=by)
    opening = _store(_build(entry, CashEntry.Kind.OPENING, by), "dues.open", by)
    report_doubts(find_opening_doubts(before, load_accounts([key], by.on)[key].total))
    return opening


@action
def withdraw_cash_entry(*, cash_entry: CashEntry, by: Actor) -> None:
    """Withdraw an expense, a payment of interest or an opening balance."""
    lock_account(cash_entry.organization_id)
    lock_unwithdrawn(cash_entry)
    report_booking(cash_entry.organization_id, cash_entry.booked_on or cash_entry.dated_on)
    mark_withdrawn(CashEntry.objects.filter(pk=cash_entry.pk), by)
    note(Note("dues.unbook", cash_entry, by))


def _build(entry: ExpenseEntry | InterestEntry | OpeningEntry, kind: str, by: Actor) -> CashEntry:
    return CashEntry(
        id=entry.id,
        organization_id=entry.organization_id,
        kind=kind,
        amount=entry.amount,
        dated_on=entry.dated_on,
        booked_on=find_booking_day(entry.dated_on, find_first_open_day(entry.organization_id, by.on)),
    ).sign(by)


def _store(cash_entry: CashEntry, verb: str, by: Actor) -> CashEntry:
    if cash_entry.booked_on:
        report_booking(cash_entry.organization_id, cash_entry.dated_on)
    cash_entry.save(force_insert=True)
    note(Note(verb, cash_entry, by))
    return cash_entry


def _check_committee(place: Placement) -> None:
    if place.kind not in REVIEWING:
        raise Refused(
            N_("Only a committee that keeps dues has an opening balance and interest."),
            N_("A branch passes on all that it collects."),
            code="dues.no-committee",
        )


def _check_opening(entry: OpeningEntry, by: Actor) -> None:
    check_day(entry.dated_on, by)
    if entry.amount < 0:
        raise Refused(N_("A balance cannot be negative."), N_("Check the number of digits."), code="dues.negative")
    seals = Seal.objects.active().of(entry.organization_id).filter(last_on__gte=entry.dated_on)
    if seal := seals.order_by("last_on").last():
        raise build_locked_refusal(seal, N_("Enter the real balance of a day after that period."))


def _check_expense(entry: ExpenseEntry, by: Actor) -> None:
    for problem in find_input_problems(entry, "dues.voucher"):
        raise problem
    check_day(entry.dated_on, by)
    check_positive(entry.amount)
    if entry.purpose not in PURPOSES:
        raise Refused(
            N_("Dues may be spent only for the five purposes of the regulation."),
            N_("Choose one from the list."),
            code="dues.purpose",
            key="purpose",
        )
    if not entry.voucher.strip():
        raise Refused(
            N_("An expense needs the number of its voucher."),
            N_("Copy it from the voucher in the books."),
            code="dues.voucher",
            key="voucher",
        )
    if not date(entry.dated_on.year - 1, 1, 1) <= entry.decided_on <= entry.dated_on:
        raise Refused(
            N_("A meeting decides on an expense before it is paid, in the same year or the one before."),
            N_("Check both days."),
            code="dues.undecided",
            key="decided_on",
        )


def _check_recipient(entry: ExpenseEntry, place: Placement, by: Actor) -> None:
    if entry.recipient_id is None:
        return
    if entry.purpose not in GRANTS or not Authority(by, Permission.DUES_REMIT).speaks_for(entry.organization_id):
        raise Refused(
            N_("Only a grant has a recipient, and only those who keep the account name one."),
            N_("Leave the recipient out."),
            code="dues.no-grant",
            key="recipient",
        )
    for day in (entry.dated_on, by.on):
        branches = Placement.objects.on(day).under(place.path).values("organization")
        if Membership.objects.on(day).filter(person=entry.recipient_id, organization__in=branches).exists():
            return
    raise Refused(
        N_("The recipient is not a member of this organisation."),
        N_("Leave the recipient out."),
        code="dues.recipient",
        key="recipient",
    )
