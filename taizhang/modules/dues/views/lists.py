"""The list pages of a dues account: collections, payments, remittances, expenses and relief."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Count, Max, Q, QuerySet, Sum
from django.http import HttpResponseBase
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access.authority import Authority
from taizhang.domain.orgs.models import Person, Placement
from taizhang.kernel.errors import Refused
from taizhang.modules.dues.accounts import find_opening, find_remittances, select_name
from taizhang.modules.dues.actions.records import select_paid
from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.corrections import find_correction_obstacles
from taizhang.modules.dues.deciders import find_relief_obstacles, find_remittance_obstacles
from taizhang.modules.dues.labels import describe_months, describe_payment, describe_state
from taizhang.modules.dues.lookups import APPROVE, COLLECT, REMIT, VIEW, hide_lower, is_keeper, may
from taizhang.modules.dues.models import CashEntry, Collection, Payment, Relief
from taizhang.modules.dues.queries import find_disputed, with_lapse
from taizhang.modules.dues.views.context import build_context
from taizhang.web.reports.views.printouts import list_years
from taizhang.web.ui.areas import sees_area
from taizhang.web.ui.lists.filters import Filter, condition, read_identifiers
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.pages import PageRequest, find_organization, page

YEAR = re.compile(r"20[0-9]{2}")
AMOUNT = Column("amount", _("Amount, in yuan"), kind="money", align="end")
PAID_ON = Column("paid_on", _("Day of payment"), "stated_on", by=("paid_on",), is_kept=True)
RECORDER = Column("recorded_by_name", _("Recorded by"))
STATE = Column("state", pgettext_lazy("dues", "Status"), describe_state)
COLLECTION_LISTING = Listing(
    _("Payments received"),
    Table(
        (
            PAID_ON,
            Column("source", pgettext_lazy("dues", "Kind"), "get_source_display"),
            Column("people", _("Members who paid"), align="end"),
            AMOUNT,
            Column("gathering", _("Gathering"), lambda row: row.activity.title if row.activity else None),
            RECORDER,
            STATE,
        ),
        order=("-paid_on", "-id"),
        phone=("amount", "people"),
    ),
    "dues/list.html",
)
PAYMENT_LISTING = Listing(
    _("Payments of members"),
    Table(
        (
            Column("person", pgettext_lazy("dues", "Name"), "person.name"),
            Column("month", _("Paid for"), lambda row: describe_payment(row.month, row.amount)),
            AMOUNT,
            PAID_ON,
            RECORDER,
            STATE,
        ),
        order=("-paid_on", "-id"),
        phone=("month", "amount"),
    ),
    "dues/list.html",
)
REMITTANCE_LISTING = Listing(
    _("Passed on and returned"),
    Table(
        (
            Column("sent_on", _("Day of payment"), by=("sent_on",)),
            Column(
                "kind",
                pgettext_lazy("dues", "Kind"),
                lambda row: gettext("Return dues") if row.is_return else gettext("Remit dues"),
            ),
            Column("sender_name", _("Paid by")),
            Column("receiver", _("Paid to"), lambda row: row.receiver_name or gettext("the committee above")),
            AMOUNT,
            Column(
                "central",
                _("Of it for the Central Committee"),
                lambda row: row.central or None,
                kind="money",
                align="end",
            ),
            RECORDER,
            STATE,
        ),
        order=("-sent_on", "-id"),
        phone=("amount", "receiver"),
    ),
    "dues/list.html",
)
EXPENSE_COLUMNS = (
    Column("kind", pgettext_lazy("dues", "Item"), "get_kind_display"),
    Column("dated_on", _("Day"), by=("dated_on",)),
    AMOUNT,
    Column("decided_on", _("Day of the deciding meeting")),
    Column("voucher", _("Number of the voucher")),
)
RECIPIENT = Column("recipient", _("Recipient of the grant"), lambda row: row.recipient and row.recipient.name)
RELIEF_LISTING = Listing(
    _("Relief"),
    Table(
        (
            Column("person", pgettext_lazy("dues", "Name"), "person.name"),
            Column("branch_name", _("Branch")),
            Column("months", _("Months of relief"), lambda row: describe_months(row.first_month, row.last_month)),
            Column("amount", _("Still to pay each month, in yuan"), kind="money", align="end"),
            Column("because", _("Reason"), width="wide"),
            STATE,
        ),
        order=("-first_month", "-id"),
        phone=("months", "amount"),
    ),
    "dues/list.html",
)


def match_person(rows: QuerySet[Any], words: str) -> QuerySet[Any]:
    """Filter `rows` to those whose person's name or pinyin matches the search text `words`."""
    return rows.filter(person__in=Person.objects.matching(words))


def match_year(field: str) -> Any:
    """Return a filter function that keeps the rows whose date `field` lies in a year given as text."""
    return lambda rows, year: rows.filter(**{f"{field}__year": year}) if YEAR.fullmatch(year) else rows.none()


def match_paid_for(rows: QuerySet[Any], year: str) -> QuerySet[Any]:
    """Filter `rows` to the payments that are for months of `year`, leaving out refunds."""
    paid: QuerySet[Any] = match_year("month")(rows.filter(amount__gt=0), year)
    return paid


@dataclass(frozen=True)
class CollectionFilter(Filter):
    """A filter of collections by year."""

    year: str = condition(_("Year"), match_year("paid_on"), default="")


@dataclass(frozen=True)
class PaymentFilter(Filter):
    """A filter of dues payments by member, year of payment, year paid for, or the batch they were entered in."""

    q: str = condition(pgettext_lazy("dues", "Name"), match_person, default="", type="search")
    year: str = condition(_("Year"), match_year("paid_on"), default="")
    collection: str = condition(
        _("Entered together"),
        lambda rows, key: rows.filter(collection__in=list(read_identifiers([key]))),
        default="",
        type="hidden",
    )
    person: str = condition(
        pgettext_lazy("dues", "Name"),
        lambda rows, key: rows.filter(person__in=list(read_identifiers([key]))),
        default="",
        type="hidden",
    )
    paid_for: str = condition(_("Paid for"), match_paid_for, default="", type="hidden")


@dataclass(frozen=True)
class RemittanceFilter(Filter):
    """A filter of remittances by either side and by year."""

    q: str = condition(
        _("Organisation"),
        lambda rows, words: rows.filter(Q(sender_name__contains=words) | Q(receiver_name__contains=words)),
        default="",
        type="search",
    )
    year: str = condition(_("Year"), match_year("sent_on"), default="")


@dataclass(frozen=True)
class ExpenseFilter(Filter):
    """A filter of expenses by voucher and by year."""

    q: str = condition(
        _("Number of the voucher"), lambda rows, words: rows.filter(voucher__icontains=words), default="", type="search"
    )
    year: str = condition(_("Year"), match_year("dated_on"), default="")


@dataclass(frozen=True)
class ReliefFilter(Filter):
    """A filter of relief by member and the year in which it begins."""

    q: str = condition(pgettext_lazy("dues", "Name"), match_person, default="", type="search")
    year: str = condition(_("Year"), match_year("first_month"), default="")


@page(VIEW)
def collection_list(request: PageRequest, code: str) -> HttpResponseBase:
    """List the dues that a branch collected, without the members' names."""
    place = find_organization(request, code)
    not_withdrawn = Q(payments__withdrawn_at=None)
    rows = Collection.objects.filter(organization=place.organization_id).select_related("activity")
    counted = rows.annotate(
        people=Count("payments__person", filter=not_withdrawn & Q(payments__amount__gt=0), distinct=True),
        amount=Sum("payments__amount", filter=not_withdrawn, default=ZERO),
        stated_on=Max("payments__paid_on", filter=Q(payments__is_day_assumed=False)),
        paid_under_record=select_paid("activity"),
    )
    return _render(request, place, "collections", COLLECTION_LISTING, CollectionFilter, counted)


@page(COLLECT)
def payment_list(request: PageRequest, code: str) -> HttpResponseBase:
    """List the individual payments of a branch's members, for users who collect its dues."""
    place = find_organization(request, code)
    rows = Payment.objects.with_reversal().filter(organization=place.organization_id).select_related("person")
    return _render(request, place, "payments", PAYMENT_LISTING, PaymentFilter, rows)


@page(VIEW)
def remittance_list(request: PageRequest, code: str) -> HttpResponseBase:
    """List the remittances that an organisation sent and received."""
    place = find_organization(request, code)
    rows = hide_lower(request, find_remittances(place.organization_id)).annotate(
        sender_name=select_name("organization", request.on), receiver_name=select_name("receiver", request.on)
    )
    return _render(request, place, "remittances", REMITTANCE_LISTING, RemittanceFilter, rows)


@page(VIEW)
def expense_list(request: PageRequest, code: str) -> HttpResponseBase:
    """List an organisation's expenses, interest and opening balance. Only its keepers see who received a grant."""
    place = find_organization(request, code)
    rows = CashEntry.objects.with_reversal().filter(organization=place.organization_id).select_related("recipient")
    columns = (*EXPENSE_COLUMNS, *([RECIPIENT] if is_keeper(request, place) else []), RECORDER, STATE)
    table = Table(columns, order=("-dated_on", "-id"), phone=("dated_on", "amount"))
    listing = Listing(_("Use of dues"), table, "dues/list.html")
    return _render(request, place, "expenses", listing, ExpenseFilter, rows)


@page(REMIT)
def relief_list(request: PageRequest, code: str) -> HttpResponseBase:
    """List the relief that a branch asked for, or that a committee is asked for."""
    place = find_organization(request, code)
    is_asked = Q(office=place.organization_id) if sees_area(request, place) else Q()
    rows = Relief.objects.filter(Q(organization=place.organization_id) | is_asked)
    named = with_lapse(rows).select_related("person").annotate(branch_name=select_name("organization", request.on))
    return _render(request, place, "reliefs", RELIEF_LISTING, ReliefFilter, named)


def _render(
    request: PageRequest, place: Placement, name: str, listing: Listing, kind: type[Filter], rows: QuerySet[Any]
) -> HttpResponseBase:
    context = build_context(request, place, "collections" if name == "payments" else name) | {
        "subject": name,
        "disputed": hide_lower(request, find_disputed(place.organization_id)) if name == "remittances" else (),
        "opening": find_opening(place.organization_id) if name == "expenses" else None,
        "approves": may(request, APPROVE, place),
        "find_obstacles": partial(_find_obstacles, request, name),
    }
    options = {
        "year": [(label, label) for _year, label, _url in list_years(request.today)],
        "collection": [(request.GET.get("collection", ""), gettext("one entry"))],
        "person": [(request.GET.get("person", ""), gettext("one member"))],
        "paid_for": [(label, label) for _year, label, _url in list_years(request.today)],
    }
    return render_list(request, listing, kind.from_query(request.GET), rows, options=options, context=context)


def _find_obstacles(request: PageRequest, name: str, rows: Iterable[Any]) -> dict[UUID, Refused]:
    """Return, by row ID, the refusal that prevents the user from undoing that row's decision, or correcting it."""
    if name == "reliefs":
        return find_relief_obstacles(rows, Authority(request.by, APPROVE, request.account))
    if name == "remittances":
        return find_remittance_obstacles(rows, Authority(request.by, REMIT, request.account))
    if name == "expenses":
        return find_correction_obstacles(rows)
    return {}
