"""Warn about dues that are unusual or entered twice, and ask before an undoing that has wider consequences.

No message quotes a member's amount, because that would reveal an income.
"""

from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal

from django.db.models import Count, Max, Sum
from django.utils.timezone import localdate

from taizhang.core.safeguards.doubts import Doubt
from taizhang.kernel.errors import N_
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import load_affected_totals
from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.calculation.balances import Balance
from taizhang.modules.dues.calculation.bands import Band
from taizhang.modules.dues.calculation.ledger import MonthlyAssessment, Receipt
from taizhang.modules.dues.calculation.months import Month, as_period
from taizhang.modules.dues.calculation.sheets import SheetPayment
from taizhang.modules.dues.corrections import is_same_entry
from taizhang.modules.dues.members import Member
from taizhang.modules.dues.models import CashEntry, Collection, Payment, Remittance, State

UNLIKE = 3  # Retiring may halve an income, whereas a quarter's amount or a slip of a digit is at least this factor.
HIGH_INCOME = 30_000  # In yuan a month.
UNLIKE_GIFT = 10  # The factor by which a voluntary payment must exceed the usual one to be doubted.
SMALL_GIFT = 500  # In yuan. A smaller voluntary payment is never doubted.


def find_assessment_doubts(name: str, band: Band, amount: Decimal, before: MonthlyAssessment | None) -> Iterator[Doubt]:
    """Yield a warning if newly assessed dues imply a very high income, or differ greatly from `before`.

    Where both assessments have an income base, the bases are compared, because their rates may differ.
    """
    base = _calculate_base(band, amount)
    if before is None or not before.amount:
        if base and base >= HIGH_INCOME:
            rule = N_("The base for the dues of {name} is {limit} yuan a month or more.")
            remedy = N_("Check the number of digits, and that it is not the income of a year.")
            yield Doubt(rule, remedy, code="dues.high-base", name=name, limit=HIGH_INCOME, amount=amount)
        return
    earlier_base = _calculate_base(Band.load(before.band), before.amount)
    new, old = (base, earlier_base) if base and earlier_base else (amount, before.amount)
    if new and _are_unlike(new, old):
        higher = N_("The base or the amount for the dues of {name} is about {factor} times the previous one.")
        lower = N_("The base or the amount for the dues of {name} is only about 1/{factor} of the previous one.")
        rule = higher if new > old else lower
        factor = round(max(new, old) / min(new, old))
        remedy = N_("Check the number of digits, and that it is not the income of a year.")
        yield Doubt(rule, remedy, code="dues.unlike-base", name=name, factor=factor, amount=amount)


def find_repetition_doubts(name: str, paid: SheetPayment, others: Iterable[Receipt]) -> Iterator[Doubt]:
    """Yield a warning if an imported payment has the day and amount of one of the `others`, which are for other months.

    That happens when last month's rows remain below a new title.
    """
    same = (receipt for receipt in others if (receipt.paid_on, receipt.amount) == (paid.day, paid.amount))
    if receipt := next(same, None):
        yield Doubt(
            N_("The payment of {name} for {month} has the same day and amount as the one recorded for {recorded}."),
            N_("If it is the same payment, leave its row out."),
            code="dues.repeated-payment",
            name=name,
            month=as_period(paid.month),
            recorded=as_period(receipt.month),
            amount=paid.amount,
        )


def build_twice_doubt(name: str, paid: SheetPayment) -> Doubt:
    """Build the warning about a payment that only an unread cell tells from another one of the same sheet."""
    return Doubt(
        N_("The sheet has {name} twice for {month}, in rows that differ in a column that is not imported."),
        N_("If it is the same payment, leave its row out."),
        code="dues.listed-twice",
        name=name,
        month=as_period(paid.month),
        amount=paid.amount,
    )


def find_exemption_doubts(name: str, exempt: Iterable[Month]) -> Iterator[Doubt]:
    """Yield a warning if a sheet calls a month exempt for which the member has no relief."""
    if month := next((month for month in exempt if month.due and not month.is_reduced), None):
        yield Doubt(
            N_("The sheet calls {name} exempt for {month}, but the month stays owed until relief is granted."),
            N_("After the import, request the relief on the member's page."),
            code="dues.no-relief",
            name=name,
            month=as_period(month.first),
        )


def find_payment_doubts(name: str, amount: Decimal, month: Month) -> Iterator[Doubt]:
    """Yield a warning if an imported payment is far from the month's dues: at least triple, or at most a third."""
    if month.due and _are_unlike(amount, month.due):
        yield Doubt(
            N_("The payment of {name} for {month} is at least three times the dues, or at most a third of them."),
            N_("If one of the amounts is for another period, change that above its column."),
            code="dues.unlike-payment",
            name=name,
            month=as_period(month.first),
            amounts=[amount, month.due],
        )


def find_gift_doubts(member: Member, amount: Decimal, on: date) -> Iterator[Doubt]:
    """Yield a warning if a voluntary payment is far above both a year's dues and the member's earlier ones."""
    if amount < SMALL_GIFT:
        return
    gifts = Payment.objects.active().filter(person=member.id, month=None)
    largest = gifts.aggregate(largest=Max("amount"))["largest"] or 0
    if amount >= UNLIKE_GIFT * max(largest, 12 * (member.schedule.terms.find_amount(on) or 0)):
        yield Doubt(
            N_("This payment of {name} is at least ten times a year's dues and any earlier voluntary payment."),
            N_("Check the number of digits."),
            code="dues.large-payment",
            name=member.name,
            amount=amount,
        )


def find_cash_doubts(cash_entry: CashEntry) -> Iterator[Doubt]:
    """Yield a warning if an unsaved expense or payment of interest seems to be recorded already."""
    others = CashEntry.objects.active().filter(organization=cash_entry.organization_id).order_by("-dated_on", "-id")
    if other := next((other for other in others if is_same_entry(other, cash_entry)), None):
        of_expense = N_("The voucher {voucher} is already recorded, with {amount} yuan on {day}.")
        of_interest = N_("Interest of {amount} yuan is already recorded for {day}.")
        yield Doubt(
            of_expense if other.voucher else of_interest,
            N_("Save it only if it is a further one. To correct the recorded one, withdraw it first."),
            code="dues.repeated-expense",
            voucher=other.voucher,
            amount=format_yuan(other.amount),
            day=other.dated_on,
        )


def find_opening_doubts(before: Balance, after: Balance) -> Iterator[Doubt]:
    """Yield a warning if an opening balance lowers what is still to be passed up."""
    if max(after.to_pass_on, ZERO) < before.to_pass_on:
        yield Doubt(
            N_("With this opening balance, the dues still to remit fall from {before} to {after} yuan."),
            N_("The opening balance includes dues that were not yet remitted. Check the amount and the day."),
            code="dues.opening-below-debt",
            before=format_yuan(before.to_pass_on),
            after=format_yuan(after.to_pass_on),
        )


def find_undoing_doubts(remittance: Remittance) -> Iterator[Doubt]:
    """Yield the question whether the receipt of a remittance is to be undone although its money was passed on."""
    if remittance.is_return or remittance.state != State.ACCEPTED or remittance.receiver_id is None:
        return
    totals = load_affected_totals(remittance.receiver_id, remittance.decided_on or remittance.sent_on)
    passed_on = remittance.amount - max(min(total.unremitted for total in totals), ZERO)
    if passed_on > 0:
        yield Doubt(
            N_("Of these {amount} yuan, {passed_on} yuan have already been passed on."),
            N_(
                "If you undo the receipt, that remittance stays, and counts towards later receipts. If it was a "
                "mistake too, withdraw it first."
            ),
            code="dues.passed-on",
            amount=format_yuan(remittance.amount),
            passed_on=format_yuan(passed_on),
        )


def _calculate_base(band: Band, amount: Decimal) -> Decimal | None:
    """Calculate the income that would produce the monthly dues `amount`, or return None for a fixed-amount band.

    Incomes are not stored, so they must be derived. If `amount` is the band's maximum, the real income may be higher.
    """
    return amount * 100 / band.percent if band.percent else None


def _are_unlike(one: Decimal, other: Decimal) -> bool:
    return max(one, other) >= UNLIKE * min(one, other)


def find_withdrawal_doubts(collection: Collection) -> Iterator[Doubt]:
    """Yield the question whether a whole roll or sheet is to be withdrawn, which would have to be entered again."""
    if collection.source not in (Collection.Source.ROLL, Collection.Source.SHEET):
        return
    payments = collection.payments.active()
    sums = payments.aggregate(count=Count("person", distinct=True), total=Sum("amount", default=ZERO))
    is_sheet = collection.source == Collection.Source.SHEET  # Its day of payment may be assumed.
    of_sheet = N_("This withdraws all of the sheet that was imported on {day}: {amount} yuan from {count} members.")
    of_roll = N_("This withdraws all that was entered together for {day}: {amount} yuan from {count} members.")
    yield Doubt(
        of_sheet if is_sheet else of_roll,
        N_("It cannot be undone. To withdraw a single payment, open the member's page."),
        code="dues.whole-collection",
        day=localdate(collection.recorded_at) if is_sheet else collection.paid_on,
        amount=format_yuan(sums["total"]),
        count=sums["count"],
    )
