"""Load what the members of many branches owe and have paid, month by month.

Most members have had one branch and no relief, and have paid exactly their dues up to some month. The sum of their
payments shows this, so the whole ledger is loaded only for the others.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import lru_cache
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import Exists, Max, Min, OuterRef, QuerySet, Sum

from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.kernel import trees
from taizhang.kernel.dues.amounts import ZERO
from taizhang.kernel.dues.months import Stay, Terms, list_months, month_of
from taizhang.modules.dues.members import NOT_PAYING, Member, find_assessments, load_members
from taizhang.modules.dues.models import Assessment, Payment, Relief


class Charge(NamedTuple):
    """A member's month. `due` is None if no amount is assessed for it."""

    month: date
    due: Decimal | None
    paid: Decimal


@dataclass(frozen=True, slots=True)
class Payer:
    """A member with the months that they owe to one branch."""

    person_id: UUID
    membership_id: UUID
    organization_id: UUID
    charges: Sequence[Charge] = ()
    died_on: date | None = None


class Paid(NamedTuple):
    """The sum of a member's monthly payments, their first and last month, and the smallest, which may be a refund."""

    total: Decimal = ZERO
    first: date = date.max
    last: date = date.min
    least: Decimal = ZERO


def select_organizations(path: str) -> QuerySet[Any, Any]:
    """Select the organisations that were ever at or below a path."""
    return Placement.objects.filter(path__contains=trees.last_step(path)).values("organization")


def load_payers(path: str, first: date, last: date, on: date) -> list[Payer]:
    """Load some months as they stood on a day, for the branches in which anybody is assessed or has paid."""
    stays = Membership.objects.filter(organization__in=select_organizations(path))
    is_assessed, has_paid = (Exists(model.objects.filter(person=OuterRef("person"))) for model in (Assessment, Payment))
    keeping = set(stays.filter(is_assessed | has_paid).order_by().values_list("organization", flat=True).distinct())
    memberships = Membership.objects.between(first, date.max).filter(organization__in=keeping)
    payers = list(_load_regular(memberships, first, last, on))
    regular = {payer.person_id for payer in payers}
    others = defaultdict[UUID, dict[UUID, UUID]](dict)
    for person, organization, key in memberships.order_by("starts_on").values_list("person", "organization", "pk"):
        if person not in regular:
            others[person][organization] = key
    for member in load_members(list(others), on) if others else ():
        charges = _settle(member, first, last)
        for organization, key in others[member.id].items():
            payers.append(Payer(member.id, key, organization, charges[organization], member.ledger.died_on))
    return payers


def _settle(member: Member, first: date, last: date) -> Mapping[UUID, list[Charge]]:
    """Read the months of a whole ledger, by the branch to which they are owed."""
    schedule = member.schedule
    settled = {month.first: month for month in schedule.settle(last)}
    charges = defaultdict[UUID, list[Charge]](list)
    for day in _list_months(first, last):
        month = settled.get(day) or schedule.get_month(day)
        if month.organization_id and schedule.terms.find_amount(day) is not None:
            charges[month.organization_id].append(Charge(day, month.due, min(month.paid, month.due)))
        elif month.organization_id:
            charges[month.organization_id].append(Charge(day, None, month.paid))
        elif month.paid and member.ledger.stays and not schedule.terms.is_in_balance(month):
            # It was paid for a month before the roster has the member.
            earliest = min(member.ledger.stays, key=lambda stay: stay.first)
            charges[earliest.organization_id].append(Charge(day, None, month.paid))
    return charges


def _load_regular(memberships: QuerySet[Any], first: date, last: date, on: date) -> Iterator[Payer]:
    """Yield the members whose months follow from the sum of their payments."""
    people = memberships.values("person")
    payments = Payment.objects.booked("paid_on", on).filter(person__in=people, month__isnull=False, counts_on__lte=on)
    sums = payments.values_list("person").annotate(Sum("amount"), Min("month"), Max("month"), Min("amount"))
    paid = {person: Paid(*values) for person, *values in sums}
    amounts = defaultdict[UUID, dict[date, Decimal]](dict)
    stated = defaultdict[UUID, dict[date, date]](dict)
    assessments = find_assessments(on).filter(person__in=people).exclude(known_from__gt=on)
    for person, month, amount, through in assessments.values_list("person", "starts_on", "amount", "paid_through"):
        amounts[person][month] = amount
        if through:
            stated[person][month] = through
    rows = _filter_unchanged(memberships.filter(starts_on__lte=on))
    columns = ("person", "pk", "organization", "starts_on", "person__joined_on")
    for person, key, organization, starts_on, joined_on in rows.values_list(*columns):
        terms = Terms([Stay(organization, starts_on)], amounts[person], (), joined_on, stated[person])
        if (charges := _settle_in_order(terms, paid.get(person, Paid()), first, last)) is not None:
            yield Payer(person, key, organization, charges)


def _filter_unchanged(memberships: QuerySet[Any]) -> QuerySet[Any]:
    """Filter those of people who have had no other and no relief, in branches that have always collected dues."""
    return memberships.filter(
        ~Exists(Membership.objects.filter(person=OuterRef("person"), ends_on__isnull=False)),
        ~Exists(Relief.objects.filter(person=OuterRef("person"))),
        ~Exists(Placement.objects.filter(organization=OuterRef("organization"), kind=Kind.TEMPORARY_BRANCH)),
    ).exclude(person__registration__in=NOT_PAYING)


def _settle_in_order(terms: Terms, paid: Paid, first: date, last: date) -> list[Charge] | None:
    """List the months of one stay; None unless the payments are exactly the dues up to the last month paid."""
    arrival = month_of(max(terms.stays[0].first, terms.joined_on or date.min))
    start = max(arrival, min([first, *terms.amounts]))
    months = _list_months(start, max(last, paid.last))[0 if terms.find_branch(start) else 1 :]
    if paid.least < 0 or not months or paid.first < months[0]:
        return None
    stated = {month for days in terms.stated.items() for month in _list_months(*days)}
    due = terms.find_amount(start)
    left = paid.total
    charges = []
    for month in months:
        due = terms.amounts.get(month, due)
        is_paid = month <= paid.last
        if due is None or month in stated:
            if paid.first <= month:
                return None
            is_paid = True
        elif is_paid:
            left -= due
        if first <= month <= last:
            charges.append(Charge(month, due, due if due and is_paid else ZERO))
    return None if left else charges


@lru_cache(maxsize=1024)  # nearly all members have the same months
def _list_months(first: date, last: date) -> tuple[date, ...]:
    return tuple(list_months(first, last))
