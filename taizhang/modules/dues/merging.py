"""Merge payments, assessed amounts and relief."""

from calendar import monthrange
from datetime import date
from typing import Any

from django.db.models import Q

from taizhang.domain.orgs.merges.merge import Merge, Option, Undoing
from taizhang.domain.orgs.merges.references import Actors, Reference, find_repeated
from taizhang.domain.orgs.merges.rules import after_merge, after_undo, declare, merge_rule, name_no_person
from taizhang.domain.orgs.merges.topics import Fact, Topic, holders
from taizhang.domain.records.actions.facts import follow_facts
from taizhang.kernel.errors import N_
from taizhang.modules.dues.actions.checks import after_balance_change
from taizhang.modules.dues.facts import EVIDENCE
from taizhang.modules.dues.lookups import COLLECT
from taizhang.modules.dues.models import Assessment, BandTable, Collection, Payment, Relief, Remittance

PAID_TWICE = "paid-twice"  # the key of the option
COLLECTORS = holders(COLLECT)  # An amount reveals the member's income, so all others learn only the month.
PAYMENTS = Reference(
    N_("Payments of dues"),
    Payment,
    real=Q(withdrawn_at=None),
    seen_by=COLLECTORS,
    named_by=("paid_on", "amount"),
    name_openly=lambda payment: f"{payment.month or payment.paid_on:%Y-%m}",
)
MONTHS = Topic(PAYMENTS.what, Payment, name_openly=PAYMENTS.name_openly)
ASSESSMENTS = Reference(
    N_("Assessed dues"),
    Assessment,
    seen_by=COLLECTORS,
    named_by=("starts_on",),
    name_openly=str,
    facts={
        "organization": Fact(N_("Organisation")),
        "band": Fact(N_("The duplicate's band"), is_private=True),
        "amount": Fact(N_("Assessed monthly amount")),
        "paid_through": Fact(N_("Paid through"), lambda month: f"{month:%Y-%m}"),
    },
    unnamed="starts_on known_from collection recorded_at recorded_by_id recorded_by_name",
)
RELIEFS = Reference(N_("Relief from dues"), Relief)

declare(Actors(dict.fromkeys((BandTable, Collection, Assessment, Payment, Relief, Remittance), "recorded_by_id")))
name_no_person({BandTable: "bands", Assessment: "band"})


@merge_rule({Payment: "person"})
def merge_payments(merge: Merge) -> None:
    """Move the payments. Where both records paid for a month, it counts once, unless the user says otherwise.

    A refund to the duplicate shows that its money was really received.
    """
    if merge.survivor is None:
        PAYMENTS(merge)
        return
    monthly = Payment.objects.standing().filter(month__isnull=False, amount__gt=0)
    repeated = find_repeated(monthly.filter(person=merge.duplicate), monthly.filter(person=merge.survivor), ("month",))
    has_refund = Payment.objects.standing().filter(person=merge.duplicate, amount__lt=0).exists()
    if not has_refund and (payments := list(repeated.order_by("month"))):
        _settle_copies(merge, payments)
    _move_standing(merge, PAYMENTS)


@merge_rule({Assessment: "person", Relief: "person"})
def merge_assessments(merge: Merge) -> None:
    """Move assessed amounts and relief. What the survivor owed as an assessed member stays as it was."""
    assessments = Assessment.objects.standing().filter(person=merge.duplicate)
    if merge.survivor is None:
        merge.remove(ASSESSMENTS, assessments, **_sign_withdrawal(merge))
        merge.remove(RELIEFS, Relief.objects.standing().filter(person=merge.duplicate), **_sign_withdrawal(merge))
        return
    template = N_("Both records have assessed dues for %(name)s. The kept record's amount counts.")
    for assessment in assessments:
        if kept := _find_kept_assessment(merge, assessment.starts_on):
            why = merge.word(ASSESSMENTS, [assessment], template)
            merge.drop(ASSESSMENTS, assessment, kept, why, **_sign_withdrawal(merge))
    _move_standing(merge, ASSESSMENTS)
    _move_standing(merge, RELIEFS)


@after_merge
def follow_merged_balance(merge: Merge) -> None:
    """Let the monthly duties follow the survivor's balance, and the months that the duplicate no longer owes."""
    if merge.survivor is not None:
        after_balance_change([merge.survivor.pk], merge.by)
    follow_facts(evidence=EVIDENCE, organizations={days.organization_id for days in merge.lost_days}, by=merge.by)


@after_undo
def follow_restored_balances(undoing: Undoing) -> None:
    """Do the same for the restored records."""
    after_balance_change([person.pk for person in undoing.people], undoing.by)


def _settle_copies(merge: Merge, copies: list[Payment]) -> None:
    """Withdraw payments that were entered for both records, unless the user says that the money came twice."""
    template = N_("The money was really received twice: keep it as the member's credit. Amount: %(amount)s")
    text = merge.word(PAYMENTS, copies, template, amount=sum(payment.amount for payment in copies))
    if merge.ask(PAID_TWICE, Option(text)):
        return
    template = N_("The same payment for %(name)s was entered for both records. The duplicate's is withdrawn.")
    why = merge.word(MONTHS, copies, template)
    for payment in copies:
        merge.drop(PAYMENTS, payment, None, why, **_sign_withdrawal(merge))


def _find_kept_assessment(merge: Merge, month: date) -> Assessment | None:
    """Find the survivor's assessment that holds in a month, if the survivor was a member at some time of it."""
    last_day = month.replace(day=monthrange(month.year, month.month)[1])
    was_member = any(row.starts_on <= last_day and month <= (row.ends_on or month) for row in merge.kept_memberships)
    assessments = Assessment.objects.standing().filter(person=merge.survivor, starts_on__lte=month)
    return assessments.last() if was_member else None


def _move_standing(merge: Merge, reference: Reference) -> None:
    """Move the rows that count. Withdrawn ones stay, or they would count for the survivor as of earlier days."""
    rows = reference.find(merge.duplicate).filter(withdrawn_at=None)
    merge.move(reference, rows)


def _sign_withdrawal(merge: Merge) -> dict[str, Any]:
    return {"withdrawn_at": merge.by.at, "withdrawn_by_name": merge.by.name}
