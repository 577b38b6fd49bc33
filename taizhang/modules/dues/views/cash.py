"""Pages of expenses, interest and the opening balance, and the cash book behind the yearly statement."""

from collections.abc import Callable, Collection
from datetime import date
from uuid import UUID

from django import forms
from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.orgs.models import Placement
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import find_first_open_day, find_opening, load_accounts
from taizhang.modules.dues.actions import cash
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.corrections import find_correction_obstacles
from taizhang.modules.dues.entries import ExpenseEntry, InterestEntry, OpeningEntry
from taizhang.modules.dues.forms import ExpenseForm, InterestForm, OpeningForm, read_cash_entry
from taizhang.modules.dues.labels import describe_spendable
from taizhang.modules.dues.lookups import REMIT, VIEW, find_entry, find_last_day, is_keeper
from taizhang.modules.dues.models import CashEntry
from taizhang.modules.dues.papers.cash_book import list_cash_lines
from taizhang.modules.dues.papers.statements import GROUPS, ITEMS
from taizhang.modules.dues.views.context import account_url, build_context, submit
from taizhang.web.reports.views.printouts import requested_year
from taizhang.web.ui.areas import sees_area
from taizhang.web.ui.http import redirect_back, see_other, show_message
from taizhang.web.ui.lists.filters import read_identifiers
from taizhang.web.ui.pages import PageRequest, find_organization, page, render_page
from taizhang.web.ui.shortcuts import render_form


@page(VIEW)
def cash_book(request: PageRequest, code: str) -> HttpResponse:
    """Show the entries behind the amount `item` of a year's statement, or behind its closing balance."""
    place = find_organization(request, code)
    key = place.organization_id
    on = find_last_day(request, requested_year(request))
    item = request.GET.get("item", "")
    chosen = ITEMS.get(item) or GROUPS.get(item)
    items = (chosen.parts or (item,)) if chosen else tuple(ITEMS)
    context = build_context(request, place) | {
        "on": on,
        "chosen": chosen,
        "total": load_accounts([key], on)[key],
        "item": item,
        "kinds": ITEMS,
        "lines": list_cash_lines(key, on, items, sees_lower=sees_area(request, place)),
    }
    return render_page(request, "dues/cash_book.html", context)


@page(REMIT, methods=("GET", "POST"))
def new_expense(request: PageRequest, code: str) -> HttpResponse:
    """Record what dues were spent on."""
    place = find_organization(request, code)
    key = place.organization_id
    withdrawn = _find_withdrawn(request, place, PURPOSES)
    form = ExpenseForm(request.POST or None, request, withdrawn, names_recipient=is_keeper(request, place))
    lead = describe_spendable(load_accounts([key], request.today)[key].total)

    def act() -> CashEntry:
        entry = ExpenseEntry(organization_id=key, id=form.cleaned_data["id"], **form.entry_values)
        return cash.spend_dues(entry=entry, by=request.by)

    return _record(request, place, form, act, gettext("Record an expense"), lead)


@page(REMIT, methods=("GET", "POST"))
def new_interest(request: PageRequest, code: str) -> HttpResponse:
    """Record the interest on a committee's account."""
    place = find_organization(request, code)
    withdrawn = _find_withdrawn(request, place, [CashEntry.Kind.INTEREST])
    initial = read_cash_entry(withdrawn) if withdrawn else {"dated_on": request.today}
    form = InterestForm(request.POST or None, initial=initial)

    def act() -> CashEntry:
        entry = InterestEntry(organization_id=place.organization_id, id=form.cleaned_data["id"], **form.entry_values)
        return cash.record_interest(entry=entry, by=request.by)

    lead = gettext("Copy the interest from the bank's statement.")
    return _record(request, place, form, act, gettext("Record interest"), lead)


@page(REMIT, methods=("GET", "POST"))
def opening_balance(request: PageRequest, code: str) -> HttpResponse:
    """Enter the balance with which a committee begins, or correct it."""
    place = find_organization(request, code)
    key = place.organization_id
    current = find_opening(key)
    first_open_day = find_first_open_day(key, request.today)
    if current and current.dated_on >= first_open_day:
        initial = {"replaces": current.pk, "dated_on": current.dated_on, "amount": current.amount}
    else:
        initial = {"replaces": current and current.pk, "dated_on": max(date(request.today.year, 1, 1), first_open_day)}
    form = OpeningForm(request.POST or None, initial=initial)

    def act() -> CashEntry:
        ids = {"id": form.cleaned_data["id"], "replaces_id": form.cleaned_data["replaces"]}
        entry = OpeningEntry(organization_id=key, **ids, **form.entry_values)
        return cash.enter_opening_balance(entry=entry, by=request.by)

    title = gettext("Correct the opening balance") if current else gettext("Enter the opening balance")
    lead = gettext("Enter the real balance once. From its day on, the account continues from this amount.")
    return _record(request, place, form, act, title, lead, has_undo=current is None)


@page(REMIT, methods=("POST",))
def cash_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    cash.withdraw_cash_entry(cash_entry=find_entry(request, CashEntry.objects.all(), key, REMIT), by=request.by)
    show_message(request, gettext("Withdrawn."))
    return redirect_back(request, reverse("dues:home"))


def _find_withdrawn(request: PageRequest, place: Placement, kinds: Collection[str]) -> CashEntry | None:
    """Find the withdrawn entry of `place` that the parameter `again` names, whose values a form offers again."""
    keys = list(read_identifiers([request.GET.get("again", "")]))
    entries = CashEntry.objects.filter(pk__in=keys, organization=place.organization_id, kind__in=kinds)
    withdrawn = entries.exclude(withdrawn_at=None).select_related("recipient").first()
    # A submitted form is left to the action, for which a double click is harmless.
    if withdrawn and request.method == "GET" and (obstacle := find_correction_obstacles([withdrawn]).get(withdrawn.pk)):
        raise obstacle
    return withdrawn


def _record(
    request: PageRequest,
    place: Placement,
    form: forms.Form,
    act: Callable[[], CashEntry],
    title: str,
    lead: str,
    *,
    has_undo: bool = True,
) -> HttpResponse:
    """Show `form`, or store it with `act`. A correction has no undo, which would not bring back what it replaced."""
    back = account_url(place, "expenses")
    if cash_entry := submit(form, act):
        sentence = gettext("%(amount)s yuan recorded.") % {"amount": format_yuan(cash_entry.amount)}
        show_message(request, sentence, undo=reverse("dues:cash_withdrawal", args=[cash_entry.pk]) if has_undo else "")
        return see_other(back)
    return render_form(
        request, "dues/form.html", form, {"title": title, "lead": lead, "back": (place.short_name, back)}
    )
