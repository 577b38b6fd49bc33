"""Find money that was paid out although it was never received, its receipt was withdrawn, or it was owed upward."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from operator import attrgetter
from uuid import UUID

from django.db.models import Q, QuerySet, Value

from taizhang.domain.orgs.fields import ONE_DAY
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.names import name_organization
from taizhang.modules.dues.accounts import find_first_open_day
from taizhang.modules.dues.actions.checks import lock_accounts
from taizhang.modules.dues.calculation.balances import Balance
from taizhang.modules.dues.calculation.cash import Movement, list_daily_totals
from taizhang.modules.dues.members import Member, load_members
from taizhang.modules.dues.models import Payment
from taizhang.modules.dues.movements import load_movements

Measure = Callable[[Balance], Decimal]  # Returns what is missing in an account.


@dataclass(frozen=True, slots=True)
class Shortfall:
    """The days on which an account is overdrawn without a break, and its sums on the first of them."""

    first_day: date
    last_day: date
    total: Balance
    amount: Decimal  # The most that is missing on one of the days.


@dataclass(frozen=True, slots=True)
class Overdraft:
    """An organisation whose balance of dues is too low on some day."""

    pk: UUID
    code: str
    name: str
    shortfall: Shortfall


def match_accounts(changes: Iterable[tuple[UUID | None, date]]) -> Q:
    """Lock the accounts that an action changed, and match each of them from the first day that it changed.

    Of two actions at once, the later one thus sees what the earlier one has stored.
    """
    first_days: dict[UUID, date] = {}
    for key, day in changes:
        if key is not None:
            first_days[key] = min(day, first_days.get(key, day))
    lock_accounts(first_days)
    among = Q()
    for key, day in first_days.items():
        among |= Q(pk=key, overdrawn_until__gte=day)
    return among


def find_overdrafts(among: Q) -> list[Overdraft]:
    """Find the organisations whose balance is negative at the end of any day that is not locked."""
    return _find_short_accounts(among, attrgetter("overdrawn"))


def find_uncovered_debts(among: Q) -> list[Overdraft]:
    """Find the organisations that hold less than they owe upward at the end of any day that is not locked."""
    return _find_short_accounts(among, attrgetter("uncovered"))


def _find_short_accounts(among: Q, measure: Measure) -> list[Overdraft]:
    """Find the organisations in which `measure` finds money missing on a day that is not locked.

    `among` may refer to `overdrawn_until`, the last such day. What an earlier release left missing then does not
    stand in the way of later entries.
    """
    organizations = list(_select(among, date.max).order_by("code"))
    movements = load_movements([organization.pk for organization in organizations])
    overdrafts = []
    for organization in organizations:
        key = organization.pk
        shortfall = _find_last_shortfall(movements[key], measure)
        if shortfall is None or shortfall.last_day < find_first_open_day(key, date.max):
            continue
        if _select(among, shortfall.last_day).filter(pk=key).exists():
            overdrafts.append(Overdraft(key, organization.code, name_organization(organization), shortfall))
    return overdrafts


def find_uncovered_refunds(among: Q) -> list[Payment]:
    """Find the refunds to members who have received back more than they paid."""
    refunds = list(Payment.objects.active().filter(among, amount__lt=0).select_related("person"))
    members = load_members([refund.person_id for refund in refunds]) if refunds else []
    overpaid = {member.id for member in members if _has_received_more(member)}
    return [refund for refund in refunds if refund.person_id in overpaid]


def _has_received_more(member: Member) -> bool:
    return sum(receipt.amount for receipt in member.ledger.receipts) < 0


def _select(among: Q, overdrawn_until: date) -> QuerySet[Organization]:
    return Organization.objects.alias(overdrawn_until=Value(overdrawn_until)).filter(among)


def _find_last_shortfall(movements: Iterable[Movement], measure: Measure) -> Shortfall | None:
    shortfall = None
    is_open = False
    for day, total in list_daily_totals(movements):
        shortage = measure(total)
        if shortage and not is_open:
            shortfall = Shortfall(day, date.max, total, shortage)
        elif shortfall and shortage:
            shortfall = replace(shortfall, amount=max(shortfall.amount, shortage))
        elif shortfall and is_open:
            shortfall = replace(shortfall, last_day=day - ONE_DAY)
        is_open = bool(shortage)
    return shortfall
