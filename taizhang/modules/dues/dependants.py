"""Declare what is built on payments and receipts of dues: refunds, remittances, expenses, the month's record."""

from django.db.models import Exists, OuterRef, Q, QuerySet, Sum
from django.utils.formats import date_format
from django.utils.translation import gettext

from taizhang.core.dependants import Basis, Dependant, Follow, Refuse, declare
from taizhang.core.stored_faults import note_faults
from taizhang.domain.duties.models import Seal
from taizhang.domain.orgs.models import Membership, Person
from taizhang.kernel.errors import N_
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.actions.records import find_emptied_approvals, find_stale_records, update_records
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.models import CashEntry, Payment, Remittance
from taizhang.modules.dues.overdrafts import (
    Overdraft,
    find_overdrafts,
    find_uncovered_debts,
    find_uncovered_refunds,
    match_accounts,
)


def _select_withdrawn(keys: set[str]) -> QuerySet[Payment]:
    return Payment.objects.filter(pk__in=keys, amount__gt=0).exclude(withdrawn_at=None)


def _match_payers(keys: set[str]) -> Q:
    return Q(person__in=_select_withdrawn(keys).values("person"))


def _match_collectors(keys: set[str]) -> Q:
    """Match the accounts from which a payment was withdrawn, or a refund was paid."""
    takes_out = Q(amount__gt=0, withdrawn_at__isnull=False) | Q(amount__lt=0, withdrawn_at=None)
    return match_accounts(Payment.objects.filter(takes_out, pk__in=keys).values_list("organization", "paid_on"))


def _match_senders(keys: set[str]) -> Q:
    return match_accounts(Remittance.objects.filter(pk__in=keys).values_list("organization", "sent_on"))


def _match_receivers(keys: set[str]) -> Q:
    return match_accounts(Remittance.objects.filter(pk__in=keys).values_list("receiver", "sent_on"))


def _match_return_receivers(keys: set[str]) -> Q:
    return match_accounts(Remittance.objects.filter(pk__in=keys, is_return=True).values_list("receiver", "sent_on"))


def _match_keepers(keys: set[str]) -> Q:
    """Match the accounts with a new expense, with withdrawn interest, or with another opening balance."""
    brings_in = Q(kind__in=PURPOSES, withdrawn_at__isnull=False) | Q(kind=CashEntry.Kind.INTEREST, withdrawn_at=None)
    entries = CashEntry.objects.filter(pk__in=keys).exclude(brings_in)
    return match_accounts(entries.values_list("organization", "dated_on"))


def _match_records(keys: set[str]) -> Q:
    return Q(pk__in=Payment.objects.filter(pk__in=keys).values("collection__activity"))


def _match_unlocked(keys: set[str]) -> Q:
    """Match the records of a period that is no longer locked. They kept their sums while it was."""
    lifted = Seal.objects.filter(pk__in=keys).exclude(pk__in=Seal.objects.active())
    return Q(Exists(lifted.filter(first_on__lte=OuterRef("held_on"), last_on__gte=OuterRef("held_on"))))


def _find_payers_without_membership(among: Q) -> QuerySet[Person]:
    """Find the people who have paid dues that were not refunded, but have never been members."""
    totals = Payment.objects.active().values("person").annotate(total=Sum("amount")).filter(total__gt=0)
    is_member = Exists(Membership.objects.filter(person=OuterRef("pk")))
    return Person.objects.filter(among, ~is_member, Exists(totals.filter(person=OuterRef("pk"))))


def _describe_overdraft(overdraft: Overdraft) -> str:
    shortfall = overdraft.shortfall
    return gettext("{name} is short of up to {amount} yuan from {day}").format(
        name=overdraft.name, amount=format_yuan(shortfall.amount), day=date_format(shortfall.first_day)
    )


def _link_outgoings(overdraft: Overdraft) -> str:
    total = overdraft.shortfall.total
    if total.spent:
        return f"/dues/accounts/{overdraft.code}/expenses/"
    return f"/dues/accounts/{overdraft.code}/{'remittances' if total.passed_on or total.returned else 'collections'}/"


declare(
    Dependant(
        code="dues.refunded",
        bases=[Basis(Payment, _match_payers)],
        find=find_uncovered_refunds,
        policy=Refuse(N_("Some of this money has already been refunded to {rows}."), N_("Withdraw the refund first.")),
        fault=N_("More dues were refunded than were paid. Have the branch withdraw the refund."),
        address=lambda refund: f"/dues/members/{refund.person_id}/",
        label=lambda refund: refund.person.name,
    )
)
declare(
    Dependant(
        code="dues.payer-admitted",
        bases=[Basis(Person, "pk", verbs=["people.undo-change"])],
        find=_find_payers_without_membership,
        policy=Refuse(N_("{rows} has already paid dues as a member."), N_("Withdraw or refund these dues first.")),
        fault=N_("Dues were paid by somebody whose admission was undone. Have the branch withdraw them."),
        address=lambda person: f"/dues/members/{person.pk}/",
        label=lambda person: person.name,
    )
)
# This is the one rule that no account is negative on any day, and every action passes it when it ends.
# Only what takes money out is a basis, so that a balance that an earlier release left negative can be repaired.
declare(
    Dependant(
        code="dues.overdrawn",
        bases=[
            Basis(Payment, _match_collectors),
            Basis(Remittance, _match_senders, verbs=["dues.remit", "dues.return", "dues.reopen"]),
            Basis(Remittance, _match_receivers, verbs=["dues.reopen"]),
            Basis(CashEntry, _match_keepers),
        ],
        find=find_overdrafts,
        policy=Refuse(
            N_("More dues would be paid out than were received: {rows}."),
            N_(
                "First withdraw the expense, remittance or refund, or record the money that came in. If a remittance "
                "is confirmed, its receiver must first undo that."
            ),
        ),
        fault=N_("The balance of dues is negative. Have the payments and remittances checked."),
        address=_link_outgoings,
        label=_describe_overdraft,
    )
)
# Nothing is undone from which an expense or a return was paid, if money that is owed upward would take its place.
# Earlier releases allowed returns of such money, so stored data is not searched, and remitting is never held up.
declare(
    Dependant(
        code="dues.owed-upward",
        bases=[
            Basis(Remittance, _match_return_receivers, verbs=["dues.reopen"]),
            Basis(CashEntry, _match_keepers),
        ],
        find=find_uncovered_debts,
        policy=Refuse(
            N_("Dues that are still to be remitted would be spent or returned: {rows}."),
            N_("First withdraw the expense or the return, or record the money from which it was paid."),
        ),
        address=_link_outgoings,
        label=_describe_overdraft,
        finds_only_faults=False,
    )
)
declare(
    Dependant(
        code="dues.record-approved",
        bases=[Basis(Payment, _match_records)],
        find=find_emptied_approvals,
        policy=Refuse(
            N_("The approved record {rows} would have no payment left."),
            N_("Ask the reviewing office to undo its approval first."),
        ),
        fault=N_("The approved record of dues has no payment left. Undo its approval."),
        address=lambda record: f"/records/{record.pk}/",
        label=lambda record: record.title,
    )
)
declare(
    Dependant(
        code="dues.record",
        bases=[Basis(Payment, _match_records), Basis(Seal, _match_unlocked)],
        find=find_stale_records,
        policy=Follow(lambda records, by: update_records(records=records, by=by)),
    )
)
declare(
    Dependant(
        code="dues.record-unlocked",
        bases=[Basis(Seal, _match_unlocked)],
        find=find_emptied_approvals,
        policy=Follow(lambda records, by: note_faults({"dues.record-approved": records}, by)),
        finds_only_faults=False,
    )
)
