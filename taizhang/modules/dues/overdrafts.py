"""Find money that was paid out although it was never received, or although its receipt was withdrawn."""

from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.db.models import Q
from django.db.models.functions import Coalesce, ExtractYear

from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.names import name_organization
from taizhang.modules.dues.accounts import find_first_open_day, load_accounts
from taizhang.modules.dues.members import Member, load_members
from taizhang.modules.dues.models import Payment, Remittance, State


@dataclass(frozen=True, slots=True)
class Overdraft:
    """An organisation whose balance of dues is negative."""

    pk: UUID
    code: str
    name: str
    has_remitted: bool  # If it has not, only refunds have taken money out.


def find_overdrafts(among: Q) -> list[Overdraft]:
    """Find the organisations whose balance is negative now, or in the statement of a year that is not locked."""
    organizations = Organization.objects.filter(among)
    sent = Remittance.objects.active().exclude(state=State.DECLINED).filter(organization__in=organizations)
    refunds = Payment.objects.active().filter(organization__in=organizations, amount__lt=0)
    remitting = set(sent.values_list("organization", ExtractYear(Coalesce("booked_on", "sent_on"))).distinct())
    refunding = set(refunds.values_list("organization", ExtractYear(Coalesce("booked_on", "paid_on"))).distinct())
    paying = {key for key, _year in remitting | refunding}
    if not paying:
        return []
    overdrawn = set()
    for day in {date.max, *(date(year, 12, 31) for _key, year in remitting | refunding)}:
        negative = (key for key, account in load_accounts(paying, day).items() if account.total.held < 0)
        overdrawn |= {key for key in negative if find_first_open_day(key, date.max) <= day}
    senders = {key for key, _year in remitting}
    return [
        Overdraft(organization.pk, organization.code, name_organization(organization), organization.pk in senders)
        for organization in Organization.objects.filter(pk__in=overdrawn).order_by("code")
    ]


def find_uncovered_refunds(among: Q) -> list[Payment]:
    """Find the refunds to members who have received back more than they paid."""
    refunds = list(Payment.objects.active().filter(among, amount__lt=0).select_related("person"))
    members = load_members([refund.person_id for refund in refunds]) if refunds else []
    overpaid = {member.id for member in members if _has_received_more(member)}
    return [refund for refund in refunds if refund.person_id in overpaid]


def _has_received_more(member: Member) -> bool:
    return sum(receipt.amount for receipt in member.ledger.receipts) < 0
