"""Pages of an organisation's dues account: balance, pending decisions, remittances and yearly statement."""

from collections.abc import Callable
from datetime import date
from types import SimpleNamespace
from typing import Any
from uuid import UUID

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.authority import Authority
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import REVIEWING
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import (
    Account,
    find_opening,
    find_receiver,
    find_senders,
    load_accounts,
    load_with_lower,
)
from taizhang.modules.dues.actions import remittances
from taizhang.modules.dues.calculation.amounts import ZERO
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.deciders import is_on_receiving_side
from taizhang.modules.dues.decisions import (
    describe_left_over,
    describe_reliefs,
    describe_remittances,
    select_left_over,
    select_reliefs,
    select_remittances,
)
from taizhang.modules.dues.entries import RemittanceEntry
from taizhang.modules.dues.forms import RemittanceForm, ReturnForm
from taizhang.modules.dues.labels import describe_spendable
from taizhang.modules.dues.lookups import (
    APPROVE,
    REMIT,
    VIEW,
    find_entry,
    find_incoming,
    find_last_day,
    hide_lower,
    is_keeper,
    may,
    unknown_entry_error,
)
from taizhang.modules.dues.members import (
    find_renewal,
    load_last_members,
    load_tables,
)
from taizhang.modules.dues.models import Remittance
from taizhang.modules.dues.papers.statements import GROUPS, ITEMS, compose_statement, list_items
from taizhang.modules.dues.views.context import account_url, build_context, submit
from taizhang.web.decision_kinds import Decider
from taizhang.web.decisions import Decision
from taizhang.web.reports.views.printouts import list_years, requested_year
from taizhang.web.ui.areas import find_area, sees_area
from taizhang.web.ui.documents import document_response
from taizhang.web.ui.http import redirect_back, see_other, show_message
from taizhang.web.ui.lists.exports import workbook_response
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.pages import PageRequest, find_highest_organization, find_organization, page, render_page
from taizhang.web.ui.shortcuts import read_decision, render_form

MAX_WAITING = 30  # The limit applies to each kind of pending decision. Further rows appear once these are decided.
YEARS_OFFERED = 3


@page(VIEW)
def home(request: PageRequest) -> HttpResponse:
    """Show the dues account of the highest organisation that the user may see."""
    place = find_highest_organization(request)
    if place is None:
        raise unknown_entry_error()
    return _render_account(request, place)


@page(VIEW)
def account_page(request: PageRequest, code: str) -> HttpResponse:
    return _render_account(request, find_organization(request, code))


@page(VIEW)
def statement(request: PageRequest, code: str, ending: str) -> HttpResponseBase:
    """Return the statement of a year as a document to post on the wall, or as a workbook."""
    place = find_area(request, code)
    on = find_last_day(request, requested_year(request))
    if ending == "xlsx":
        return _statement_workbook(place, on)
    return document_response(request, compose_statement(place, on), ending)


@page(REMIT, methods=("GET", "POST"))
def new_remittance(request: PageRequest, code: str) -> HttpResponse:
    """Record a remittance of dues to the committee above, by default of the whole amount to be passed on."""
    place = find_organization(request, code)
    balance = load_accounts([place.organization_id], request.today)[place.organization_id].total
    owed = max(balance.to_pass_on, ZERO)
    initial = {"amount": owed or None, "sent_on": request.today}
    if receiver := find_receiver(place, request.today):
        values = {"amount": format_yuan(owed), "receiver": receiver.short_name}
        lead = gettext("%(amount)s yuan are to be passed on to %(receiver)s.") % values
    else:
        sentence = gettext("Enter the share that the committee above has set. Up to %(amount)s yuan can be remitted.")
        lead = sentence % {"amount": format_yuan(max(balance.remittable, ZERO))}
    return _remit(request, place, RemittanceForm(request.POST or None, initial=initial), gettext("Remit dues"), lead)


@page(APPROVE, methods=("GET", "POST"))
def new_return(request: PageRequest, code: str) -> HttpResponse:
    """Record dues that a committee returns to one of its lower organisations."""
    place = find_organization(request, code)
    balance = load_accounts([place.organization_id], request.today)[place.organization_id].total
    senders = find_senders(place, request.today)
    receivers = [(sender.organization_id, sender.name) for sender in senders if sender.holds(request.today)]
    form = ReturnForm(request.POST or None, receivers, initial={"sent_on": request.today})
    return _remit(request, place, form, gettext("Return dues"), describe_spendable(balance))


@page(APPROVE, methods=("POST",))
def takeover(request: PageRequest, code: str) -> HttpResponse:
    """Confirm receipt of the dues that a merged or closed organisation still held."""
    place = find_organization(request, code)
    sender = request.POST.get("sender", "")
    remittance = remittances.take_over_dues(organization_id=place.organization_id, sender_code=sender, by=request.by)
    sentence = gettext("Receipt of %(amount)s yuan confirmed.") % {"amount": format_yuan(remittance.amount)}
    show_message(request, sentence, undo=reverse("dues:remittance_reopening", args=[remittance.pk]))
    return see_other(account_url(place))


@page(REMIT, methods=("POST",))
def remittance_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    remittance = find_entry(request, hide_lower(request, Remittance.objects.all()), key, REMIT)
    remittances.withdraw_remittance(remittance=remittance, by=request.by)
    show_message(request, gettext("Withdrawn."))
    return redirect_back(request, reverse("dues:home"))


@page(REMIT, methods=("POST",))
def remittance_decision(request: PageRequest, key: UUID) -> HttpResponse:
    """Confirm that a remittance has arrived, or send it back to be checked."""
    remittance = find_incoming(request, key)
    accept = read_decision(request, "decision", yes="accept", no="decline")
    answer = request.POST.get("answer", "")
    remittances.decide_remittance(remittance=remittance, accept=accept, answer=answer, by=request.by)
    sentence = (
        gettext("Receipt of %(amount)s yuan confirmed.")
        if accept
        else gettext("%(amount)s yuan sent back to be checked.")
    )
    undo = reverse("dues:remittance_reopening", args=[key])
    show_message(request, sentence % {"amount": format_yuan(remittance.amount)}, undo=undo)
    return redirect_back(request, reverse("dues:home"))


@page(REMIT, methods=("POST",))
def remittance_reopening(request: PageRequest, key: UUID) -> HttpResponse:
    """Undo the decision on a remittance, so that it awaits confirmation again."""
    remittances.reopen_remittance(remittance=find_incoming(request, key), by=request.by)
    show_message(request, gettext("The decision is undone; the entry is waiting again."))
    return redirect_back(request, reverse("dues:home"))


def _render_account(request: PageRequest, place: Placement) -> HttpResponse:
    on = find_last_day(request, requested_year(request))
    is_whole = sees_area(request, place)
    (_placement, account), *lower = load_with_lower(place, _find_lower(place, on) if is_whole else [], on)
    context = build_context(request, place, "account", spends=bool(account.total.refunded or account.total.spent))
    is_current = on == request.today
    context |= {
        "on": on,
        "years": list_years(request.today)[:YEARS_OFFERED],
        "is_current": is_current,
        "has_account": place.kind in (*BRANCHES, *REVIEWING),
        "returns": place.kind in REVIEWING and may(request, APPROVE, place),
        "own": account,
        "lacks_opening": is_current and _lacks_opening(request, place),
        "statement": list_items(place, account),
        "lower": lower,
        "departed": set() if is_current else _find_departed(request, lower),
        "left_over": _find_left_over(request, place, lower) if is_current and may(request, APPROVE, place) else [],
        "incoming": _find_incoming(request, place) if is_current and context["remits"] else [],
        "requests": _find_requests(request, place) if is_current and may(request, APPROVE, place) else [],
        **(_count_members(place, on) if is_current and context["collects"] else {}),
    }
    return render_page(request, "dues/account.html", context)


def _lacks_opening(request: PageRequest, place: Placement) -> bool:
    """Check whether the user keeps the account of a committee that has not entered its real balance."""
    return place.kind in REVIEWING and is_keeper(request, place) and find_opening(place.organization_id) is None


def _find_lower(place: Placement, on: date) -> list[Placement]:
    """Find the organisations that pass their dues on to `place`.

    A community has no account, so its branches are returned instead.
    """
    if place.kind in (*BRANCHES, *REVIEWING):
        return find_senders(place, on)
    return list(
        Placement.objects.on(on).under(place.path).branches().select_related("organization").order_by("sort_key")
    )


def _find_departed(request: PageRequest, lower: list[tuple[Placement, Account]]) -> set[UUID]:
    """Return the IDs of the organisations in `lower` that the user may no longer see today."""
    reached = policy.select_permitted_organization_ids(request.account, VIEW, on=request.today)
    return {row.organization_id for row, _account in lower} - {row["organization_id"] for row in reached}


def _find_left_over(request: PageRequest, place: Placement, lower: list[tuple[Placement, Account]]) -> list[Decision]:
    if all(row.holds(request.today) for row, _account in lower):
        return []
    return list(describe_left_over(request, list(select_left_over(Decider.of(request, place)).order_by("path"))))


def _find_incoming(request: PageRequest, place: Placement) -> list[Decision]:
    rows = select_remittances(Decider.of(request, place)).order_by("sent_on", "id")[:MAX_WAITING]
    authority = Authority(request.by, REMIT, request.account)
    return list(describe_remittances(request, [row for row in rows if is_on_receiving_side(row, authority)]))


def _find_requests(request: PageRequest, place: Placement) -> list[Decision]:
    rows = select_reliefs(Decider.of(request, place)).order_by("id")[:MAX_WAITING]
    return list(describe_reliefs(request, list(rows)))


def _count_members(place: Placement, on: date) -> dict[str, Any]:
    key = place.organization_id
    renewal = find_renewal(on, load_tables())
    members = load_last_members(key, on)
    present = [member for member in members if member.is_paying(on)]
    payable = [member.schedule.list_payable(on, key) for member in present]
    return {
        "present": len(present),
        "unassessed": sum(member.needs_assessment(renewal) for member in present),
        "unpaid": sum(bool(months) and months[0].first <= on for months in payable),
        "above_ceiling": sum(member.exceeds_ceiling(on) for member in present),
        "to_refund": sum(bool(member.departure and member.schedule.find_credit(on)) for member in members),
    }


def _remit(request: PageRequest, place: Placement, form: RemittanceForm, title: str, lead: str) -> HttpResponse:
    def act() -> Remittance:
        receiver = form.cleaned_data.get("return_to")
        values = {"id": form.cleaned_data["id"], "return_to": UUID(receiver) if receiver else None, **form.entry_values}
        return remittances.remit_dues(
            entry=RemittanceEntry(organization_id=place.organization_id, **values), by=request.by
        )

    if remittance := submit(form, act):
        sentence = gettext("%(amount)s yuan recorded.") % {"amount": format_yuan(remittance.amount)}
        show_message(request, sentence, undo=reverse("dues:remittance_withdrawal", args=[remittance.pk]))
        return see_other(account_url(place))
    context = {"title": title, "lead": lead, "back": (place.short_name, account_url(place))}
    return render_form(request, "dues/form.html", form, context)


def _read_sum(name: str) -> Callable[[SimpleNamespace], object]:
    return lambda row: row.account.read_sum(name)


def _statement_workbook(place: Placement, on: date) -> HttpResponseBase:
    """Return the yearly statement as a workbook, with a row for `place` and each lower organisation."""
    accounts = load_with_lower(place, _find_lower(place, on), on)
    amounts: dict[str, tuple[str, Callable[[SimpleNamespace], object]]] = {
        "before.held": (gettext("Brought forward from last year"), lambda row: row.account.brought_forward),
        "year.monthly": (gettext("Monthly dues paid by members"), _read_sum("monthly")),
        "year.voluntary": (gettext("Voluntary payments"), _read_sum("voluntary")),
        "year.received": (gettext("Received from below"), _read_sum("received")),
        "year.refunded": (gettext("Returned from above"), _read_sum("refunded")),
        "year.passed_on": (gettext("Passed on upwards"), _read_sum("passed_on")),
        "year.returned": (gettext("Returned to those below"), _read_sum("returned")),
        "total.held": (gettext("Balance held"), lambda row: row.account.read_balance()),
        "year.repaid": (gettext("Refunded to members"), _read_sum("repaid")),
        **{
            f"year.{name}": (str((ITEMS | GROUPS)[name].label), _read_sum(name))
            for name in ("opening", "adjustment", "interest", "spent", *PURPOSES)
        },
    }
    columns = (
        Column("organization", gettext("Organisation"), "place.name"),
        *(Column(key, label, read, kind="money", align="end") for key, (label, read) in amounts.items()),
    )
    rows = [SimpleNamespace(place=row, account=account) for row, account in accounts]
    return workbook_response(Table(columns, ()), rows, f"{place.short_name} {on.year} {gettext('Party dues')}")
