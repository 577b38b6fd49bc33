"""Labels and sentences that describe dues, payments, relief and remittances."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from uuid import UUID

from django.utils.translation import gettext, ngettext, pgettext_lazy
from django_stubs_ext import StrPromise

from taizhang.core.language import in_words
from taizhang.domain.orgs.models.person import Ending
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.calculation.balances import Balance
from taizhang.modules.dues.calculation.bands import Band, Calculation
from taizhang.modules.dues.calculation.months import as_period
from taizhang.modules.dues.members import Member
from taizhang.modules.dues.models import CashEntry, Decidable, Payment, Relief, Remittance, State, Withdrawable
from taizhang.web.orgs.people.labels import ENDING_LABELS
from taizhang.web.ui.formats import format_day, format_moment, format_number

RELIEF_STATES: Mapping[str, StrPromise] = {
    State.WAITING: pgettext_lazy("relief", "waiting for approval"),
    State.ACCEPTED: pgettext_lazy("relief", "approved"),
    State.DECLINED: pgettext_lazy("relief", "not approved"),
}
LAPSED = pgettext_lazy("relief", "lapsed, as the membership has ended")
REMITTANCE_STATES: Mapping[str, StrPromise] = {
    State.WAITING: pgettext_lazy("remittance", "waiting for confirmation"),
    State.ACCEPTED: pgettext_lazy("remittance", "confirmed"),
    State.DECLINED: pgettext_lazy("remittance", "not received"),
}


def describe_month(month: date | None) -> str:
    """Return the name of a payment's month, or "Voluntary payment" if `month` is None."""
    return in_words(as_period(month)) if month else gettext("Voluntary payment")


def describe_months(first: date, last: date) -> str:
    """Format the range of months from `first` to `last`."""
    return describe_month(first) if first == last else f"{describe_month(first)} – {describe_month(last)}"


def count_months(count: int) -> str:
    """Return the translated phrase "N months of dues"."""
    return ngettext("%(count)s month of dues", "%(count)s months of dues", count) % {"count": count}


def describe_band(band: Band | Mapping[str, str]) -> str:
    """Describe a band of dues rates, given as a `Band` or as its stored dict."""
    return (band if isinstance(band, Band) else Band.load(band)).describe(gettext)


def describe_calculation(calculation: Calculation) -> str:
    """Say in a sentence how the dues follow from the income; for a fixed amount, describe its band."""
    band = calculation.band
    if calculation.income is None or band.percent is None:
        return describe_band(band)
    if band.ceiling:
        sentence = gettext("{rate} of {income} yuan is above the ceiling of {ceiling} yuan a month.")
    elif calculation.income * band.percent / 100 == calculation.amount:
        sentence = gettext("The base is {income} yuan, and the rate is {rate}.")
    else:
        sentence = gettext("The base is {income} yuan, and the rate is {rate}. The amount is rounded.")
    return sentence.format(
        income=f"{calculation.income:.2f}",
        rate=f"{band.percent.normalize():f}%",
        ceiling=format_number(band.ceiling, 0),
    )


def describe_payment_status(member: Member, on: date, organization_id: UUID | None = None) -> str:
    """Return a short label for the state of a member's dues, such as "Paid up to March".

    With `organization_id`, only the months that this branch collects count as owed.
    """
    if owed := member.schedule.list_owed(on, organization_id):
        return gettext("%(months)s to pay") % {"months": count_months(len(owed))}
    if not member.is_paying(on):
        return gettext("Nothing to pay")
    if member.assessed_from is None:
        return gettext("Not yet assessed")
    last = member.schedule.find_paid_through(on)
    return gettext("Paid up to %(month)s") % {"month": describe_month(last)} if last else gettext("Nothing to pay")


def describe_credit(credit: Decimal) -> str:
    """Return the label for a member's credit, or "" if it is zero."""
    return gettext("Credit of %(amount)s yuan") % {"amount": format_yuan(credit)} if credit else ""


def describe_departure(member: Member, organization_id: UUID) -> str:
    """Return the label for why a member has left a branch.

    The actual reason is shown only if the Party membership ended in that branch.
    """
    departure = member.departure
    if departure and departure.membership.organization_id == organization_id and departure.ground != Ending.UNSTATED:
        return str(ENDING_LABELS[departure.ground])
    return gettext("No longer a member here")


def describe_payment(month: date | None, amount: Decimal) -> str:
    """Say what a payment is for, or that it is a refund."""
    return gettext("Refund of a credit") if amount < 0 else describe_month(month)


def describe_booking(day: date | None) -> str:
    """Return the note that a late entry counts from the booking `day`, or "" if `day` is None."""
    wording = gettext("Entered after its period was locked; it counts from %(day)s")
    return wording % {"day": format_day(day)} if day else ""


def describe_state(row: Withdrawable) -> str:
    """Return a label on the withdrawal, decision or late booking of a dues row, or "" if there is none."""
    if row.withdrawn_at is not None:
        values = {"name": row.withdrawn_by_name, "at": format_moment(row.withdrawn_at, "short")}
        return " · ".join(filter(None, (gettext("Withdrawn by %(name)s, %(at)s") % values, _describe_reversal(row))))
    booking = describe_booking(row.booked_on) if isinstance(row, Payment | Remittance | CashEntry) else ""
    if not isinstance(row, Decidable):
        return booking
    if getattr(row, "is_lapsed", False):  # `with_lapse` sets this attribute on requests for relief.
        return str(LAPSED)
    state = (RELIEF_STATES if isinstance(row, Relief) else REMITTANCE_STATES)[row.state]
    return " · ".join(filter(None, (str(state), row.decided_by_name, row.answer, booking)))


def _describe_reversal(row: Withdrawable) -> str:
    """Return a note on the day on which money withdrawn from a locked period is reversed, or "".

    The row must have been loaded with `with_reversal`.
    """
    day = getattr(row, "reversed_on", None)
    if day is None or not isinstance(row, Payment | Remittance | CashEntry):
        return ""
    if isinstance(row, CashEntry):
        own_day = row.booked_on or row.dated_on
    else:
        own_day = row.booked_on or (row.paid_on if isinstance(row, Payment) else row.sent_on)
    wording = gettext("Its period was locked; it is reversed on %(day)s")
    return wording % {"day": format_day(day)} if own_day < day else ""


def describe_spendable(balance: Balance) -> str:
    """Say how much an organisation can spend or return, and why that is less than it holds."""
    amounts = {"amount": format_yuan(balance.spendable), "owed": format_yuan(balance.to_pass_on)}
    if balance.to_pass_on > 0:
        return gettext("%(amount)s yuan are available. A further %(owed)s yuan are still to be remitted.") % amounts
    return gettext("%(amount)s yuan are available.") % amounts
