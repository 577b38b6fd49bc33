"""Load the movements of dues accounts, which are the one source of every balance, statement and cash book."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from datetime import date
from itertools import chain
from typing import Any
from uuid import UUID

from django.db.models import DecimalField, Exists, F, Func, Max, OuterRef, Q, QuerySet, Subquery, Sum
from django.db.models.functions import Coalesce, TruncYear

from taizhang.core.models import AuditEntry
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.calculation.balances import Balance
from taizhang.modules.dues.calculation.cash import Movement, Opening, list_opening_movements, list_own_remittances
from taizhang.modules.dues.calculation.months import CENTRAL_FROM
from taizhang.modules.dues.models import CashEntry, Payment, Remittance, State

Group = tuple[Mapping[str, Any], Balance]  # A row from `_group`, and its sums.


def load_movements(
    organization_ids: Collection[UUID], on: date = date.max, *, by_year: bool = False
) -> dict[UUID, list[Movement]]:
    """Load the movements of each organisation's account up to the day `on`.

    With `by_year`, the payments and remittances of a year may be summed into one movement on its first day, which is
    much faster. An account with an opening balance or interest is never summed, because its days matter.
    """
    movements: dict[UUID, list[Movement]] = {key: [] for key in organization_ids}
    openings = defaultdict[UUID, list[Opening]](list)
    with_own_funds: set[UUID] = set()
    entries = CashEntry.objects.in_books(Coalesce("booked_on", "dated_on")).order_by("recorded_at", "id")
    for entry in entries.filter(organization__in=organization_ids, counts_on__lte=on):
        if entry.kind in (CashEntry.Kind.OPENING, CashEntry.Kind.INTEREST):
            with_own_funds.add(entry.organization_id)
        if entry.kind == CashEntry.Kind.OPENING:
            openings[entry.organization_id].append(Opening(entry.pk, entry.dated_on, entry.amount, entry.reversed_on))
        else:
            movement = Movement(entry.counts_on, entry.dated_on, Balance(**{entry.kind: entry.amount}), entry.pk)
            movements[entry.organization_id] += _add_reversal(movement, entry.reversed_on)

    summed = movements.keys() - with_own_funds if by_year else set()
    for group, balance in chain(_sum_all(summed, on, True), _sum_all(movements.keys() - summed, on, False)):
        days = (group["day"], group.get("own_day", group["day"]))
        movement = Movement(*days, balance, group.get("source_id"), reported=group.get("reported", ZERO))
        movements[group["owner"]] += _add_reversal(movement, group["reversed_on"])

    for key, own_openings in openings.items():
        for opening in own_openings:
            movements[key] += list(list_opening_movements(opening, movements[key]))
    booked = {key: [movement for movement in own if movement.day <= on] for key, own in movements.items()}
    for key in with_own_funds:
        booked[key] += list(list_own_remittances(booked[key]))
    return booked


def _add_reversal(movement: Movement, reversed_on: date | None) -> list[Movement]:
    return [movement, movement.reverse(reversed_on)] if reversed_on else [movement]


def _sum_all(keys: Collection[UUID], on: date, by_year: bool) -> Iterator[Group]:
    if keys:
        for source in (_sum_payments, _sum_sent, _sum_received):
            yield from source(keys, on, by_year)


def _group(rows: QuerySet[Any], by_year: bool, *, owner: str, dated: str, source: str = "pk") -> QuerySet[Any, Any]:
    """Group payments or remittances by their account and by `reversed_on`, and either by year or by entry and day.

    The keywords name the fields with a row's organisation, its own day and its entry.
    """
    by_entry = {"day": F("counts_on"), "own_day": F(dated), "source_id": F(source)}
    columns: dict[str, Any] = {"day": TruncYear("counts_on")} if by_year else by_entry
    grouped: QuerySet[Any, Any] = rows.values("reversed_on", owner=F(owner), **columns)
    return grouped


def _sum_payments(keys: Collection[UUID], on: date, by_year: bool) -> Iterator[Group]:
    rows = Payment.objects.in_books(Coalesce("booked_on", "paid_on")).filter(organization__in=keys, counts_on__lte=on)
    sums = _group(rows, by_year, owner="organization", dated="paid_on", source="collection").annotate(
        monthly=Sum("amount", filter=Q(month__isnull=False, amount__gt=0), default=ZERO),
        repaid=-Sum("amount", filter=Q(amount__lt=0), default=ZERO),
        voluntary=Sum("amount", filter=Q(month=None), default=ZERO),
        central_in=Sum("amount", filter=Q(month=None, amount__gte=CENTRAL_FROM), default=ZERO),
    )
    for row in sums:
        yield row, Balance(**{name: row[name] for name in ("monthly", "repaid", "voluntary", "central_in")})


def _sum_sent(keys: Collection[UUID], on: date, by_year: bool) -> Iterator[Group]:
    sent = Remittance.objects.in_books(Coalesce("booked_on", "sent_on")).exclude(state=State.DECLINED)
    rows = sent.filter(organization__in=keys, counts_on__lte=on)
    sums = _group(rows, by_year, owner="organization", dated="sent_on").annotate(
        up=Sum("amount", filter=Q(is_return=False), default=ZERO),
        down=Sum("amount", filter=Q(is_return=True), default=ZERO),
        central_out=Sum("central"),
        waiting=Sum("amount", filter=Q(decided_on=None) | Q(decided_on__gt=on), default=ZERO),
    )
    if not by_year:
        sums = sums.annotate(reported=Max(_select_reported(), default=ZERO))
    for row in sums:
        balance = Balance(
            passed_on=row["up"], returned=row["down"], central_out=row["central_out"], in_transit=row["waiting"]
        )
        yield row, balance


def _select_reported() -> Subquery:
    """Build a subquery for `Movement.reported` of the outer remittance. No later action changes its result."""
    moment = OuterRef("recorded_at")
    is_earlier = Q(recorded_at__lt=moment) | Q(recorded_at=moment, pk__lt=OuterRef("pk"))
    # A remittance stores only the day on which it was declined.
    disputes = AuditEntry.objects.filter(subject_id=OuterRef("pk"), verb="dues.dispute", at__gte=OuterRef(moment))
    # `rebook_remittance` leaves a withdrawn copy in a locked period.
    same = {name: OuterRef(name) for name in ("organization", "recorded_at", "sent_on", "amount")}
    originals = Remittance.objects.filter(pk__lt=OuterRef("pk"), **same)
    rows = Remittance.objects.filter(
        is_earlier,
        Q(withdrawn_at=None) | Q(~Exists(originals), withdrawn_at__gte=moment),
        ~Q(state=State.DECLINED) | Exists(disputes),
        receiver=OuterRef("organization"),
        is_return=False,
        sent_on__lte=OuterRef("sent_on"),
    )
    return Subquery(rows.order_by().values(total=Func("amount", function="SUM", output_field=DecimalField())))


def _sum_received(keys: Collection[UUID], on: date, by_year: bool) -> Iterator[Group]:
    rows = Remittance.objects.in_books(F("decided_on")).filter(
        receiver__in=keys, state=State.ACCEPTED, decided_on__lte=on
    )
    districts = Placement.objects.filter(kind=Kind.DISTRICT).values("organization")
    sums = _group(rows, by_year, owner="receiver", dated="sent_on").annotate(
        up=Sum("amount", filter=Q(is_return=False), default=ZERO),
        down=Sum("amount", filter=Q(is_return=True), default=ZERO),
        central_in=Sum("central"),
        retained=Sum(F("amount") - F("central"), filter=Q(receiver__in=districts), default=ZERO),
    )
    for row in sums:
        parts = {"central_in": row["central_in"], "retained": row["retained"]}
        yield row, Balance(received=row["up"], refunded=row["down"], **parts)
