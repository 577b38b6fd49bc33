"""Pages of the register of forms: design, registration and sending."""

from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django import forms
from django.db.models import Count, Q, QuerySet
from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.text import format_lazy
from django.utils.translation import gettext, ngettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.access import policy
from taizhang.domain.burden.actions import (
    discard_form,
    draft_form,
    redraft_form,
    register_form,
    send_form,
    undo_sending,
    withdraw_form,
)
from taizhang.domain.burden.cost import estimate_cost
from taizhang.domain.burden.fields import KNOWN_FACTS
from taizhang.domain.burden.meter import filter_sent_in_month
from taizhang.domain.burden.models import Answer, CollectionForm, Frequency, Question, Sending, Stage
from taizhang.domain.burden.rules import ISSUERS, below_county
from taizhang.domain.orgs.kinds import DistrictWord
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period
from taizhang.web.burden import labels
from taizhang.web.burden.forms import FormBuilder, list_design_inputs
from taizhang.web.burden.lookups import (
    FILL,
    ISSUE,
    VIEW,
    find_form,
    find_issuing_offices,
    find_own_form,
    find_readable_forms,
    find_sending,
    has_answers,
    may_issue,
    unknown_form,
)
from taizhang.web.burden.views.meter import list_months
from taizhang.web.ui.editing import Edit, edits
from taizhang.web.ui.forms import DayField
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.filters import Filter, applied_by_view, condition
from taizhang.web.ui.lists.paging import cap_rows
from taizhang.web.ui.lists.tables import FILE, Column, Table
from taizhang.web.ui.lists.views import Listing, render_list
from taizhang.web.ui.pages import PageRequest, page, render_page, within
from taizhang.web.ui.shortcuts import catch_refusal, first_or_refuse

MAX_SENDINGS = 24  # shown, the latest first
MAX_OVER_SHOWN = 20  # organisations over the cap


def _filter_by_sending(rows: QuerySet[Any], period: Period) -> QuerySet[Any]:
    return rows.filter(pk__in=Sending.objects.filter(**filter_sent_in_month(period, "sent_at")).values("form"))


@dataclass(frozen=True)
class FormFilter(Filter):
    """A filter of forms by text, state, issuer and date of sending."""

    q: str = condition(
        _("Words"),
        lambda rows, text: rows.filter(Q(title__icontains=text) | Q(document__icontains=text)),
        default="",
        type="search",
    )
    stage: Stage | None = condition(_("State"), applied_by_view, default=None, options=Stage.choices)
    issuer: str = condition(pgettext_lazy("form", "Issued by"), "organization__code", default="")
    sent: Period | None = condition(_("Sent in"), _filter_by_sending, default=None)


def _build_form_table(request: PageRequest) -> Table:
    def stage(form: CollectionForm) -> str:
        return str(form.stage(request.on).label)

    return Table(
        (
            Column("title", pgettext_lazy("form", "Form"), by=("title",), width="wide"),
            Column("owner", pgettext_lazy("form", "Issued by"), "org_short"),
            Column("document", pgettext_lazy("form", "Ground"), lambda form: f"{form.document} {form.clause}"),
            Column("frequency", _("How often"), labels.frequency),
            Column("kinds", _("Who fills in the form"), labels.kinds, shown=FILE),
            Column("typed", _("Typed"), by=("typed",), align="end"),
            Column("filled", _("Filled in automatically"), by=("filled",), align="end"),
            Column("expires_on", _("Expires on"), by=("expires_on",)),
            Column("stage", _("State"), stage),
        ),
        order=("-expires_on", "title", "id"),
        phone=("owner", "expires_on"),
        state="stage",
    )


@page(VIEW)
def form_list(request: PageRequest) -> HttpResponseBase:
    """List the register, and the drafts of the reader's own office."""
    filters = FormFilter.from_query(request.GET)
    rows = find_readable_forms(request).annotate(
        typed=Count("questions", filter=Q(questions__source="")),
        filled=Count("questions", filter=~Q(questions__source="")),
    )
    account, today = request.account, request.today
    fills = policy.may(account, FILL, on=today)
    context = {
        "badges": labels.BADGES,
        "may_issue": policy.may(account, ISSUE, on=today) and find_issuing_offices(request).exists(),
        "fills": fills,
        "waiting": within(request, Answer.objects.waiting(today), FILL).count() if fills else 0,
    }
    options = {"issuer": _list_issuers(request), "sent": list_months(request.today)}
    return render_list(request, _build_form_listing(request), filters, rows, options=options, context=context)


def _build_form_listing(request: PageRequest) -> Listing:
    name, select = pgettext_lazy("form", "Forms"), partial(_keep_at_stage, request.on)
    return Listing(name, _build_form_table(request), "burden/forms/list.html", chips=("stage",), select=select)


def _keep_at_stage(on: date, rows: QuerySet[Any], asked: FormFilter) -> QuerySet[Any]:
    return rows.filter(pk__in=CollectionForm.objects.at_stage(asked.stage, on)) if asked.stage else rows


def _list_issuers(request: PageRequest) -> list[tuple[str, str]]:
    """List the offices that have forms on the register, to choose from."""
    found = find_readable_forms(request).order_by("org_path").values_list("organization__code", "org_short", "org_path")
    return [(code, name) for code, name, _path in dict.fromkeys(found)]


@page(VIEW)
def form_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the form, with its cost and its sendings."""
    form = find_form(request, key)
    stage, is_own = form.stage(request.today), may_issue(request, form)
    counts = {"given": Count("answers", filter=Q(answers__submitted_at__isnull=False))}
    sendings = cap_rows(form.sendings.annotate(**counts, opens=has_answers(request)), MAX_SENDINGS)
    context = {
        **_describe_form(request, form),
        "stage": stage,
        "own": is_own,
        "cost": estimate_cost(form, request.today) if stage in (Stage.DRAFT, Stage.LIVE) else None,
        "sendings": sendings,
        "sendable": stage is Stage.LIVE and not _is_sent(form, sendings, request),
    }
    return render_page(request, "burden/forms/form.html", context)


@page(VIEW)
def form_preview(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the form as its recipients will see it; nothing can be sent from here."""
    return render_page(request, "burden/forms/preview.html", _describe_form(request, find_form(request, key)))


@page(ISSUE, methods=("POST",))
def form_registration(request: PageRequest, key: UUID) -> HttpResponse:
    """Put the form on the register."""
    register_form(form=find_own_form(request, key), by=request.by)
    show_message(request, gettext("The form is in the register and can be sent."))
    return see_other(f"/forms/{key}/")


@page(ISSUE, methods=("POST",))
def form_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    """Ask no more for it."""
    withdraw_form(form=find_own_form(request, key), because=request.POST.get("because", ""), by=request.by)
    show_message(request, gettext("The form has been withdrawn. You no longer need to fill it in."))
    return see_other(f"/forms/{key}/")


@page(ISSUE, methods=("POST",))
def form_removal(request: PageRequest, key: UUID) -> HttpResponse:
    """Throw the design away."""
    discard_form(form=find_own_form(request, key), by=request.by)
    show_message(request, gettext("The draft form has been deleted."))
    return see_other("/forms/")


def _is_sent(form: CollectionForm, sendings: list[Any], request: PageRequest) -> bool:
    """Return whether it was sent for the period of today: the same is asked once."""
    once, now = form.frequency == Frequency.ONCE, str(form.period(request.today))
    return any(once or sending.period == now for sending in sendings)


def _describe_form(request: PageRequest, form: CollectionForm) -> dict[str, Any]:
    return {"form": form, "questions": list(form.questions.all()), "words": labels, "badges": labels.BADGES}


@page(ISSUE, methods=("GET", "POST"))
def new_form(request: PageRequest) -> HttpResponse:
    """Design a form of one's own office."""
    builder = (
        FormBuilder(request.POST, checked=_is_submitted(request))
        if request.POST
        else FormBuilder.blank(request.today, request.GET)
    )
    return _render_design(request, builder, None)


@page(ISSUE, methods=("GET", "POST"))
@edits
def form_redesign(request: PageRequest, key: UUID) -> HttpResponse:
    """Change a form that is not registered."""
    form = find_own_form(request, key)
    edit = Edit(request, list_design_inputs(), FormBuilder.of(form).data, request.POST or None, form)
    checked = bool(request.POST) and _is_submitted(request) and not edit.conflicts
    return _render_design(request, FormBuilder(edit.data, checked=checked), form, edit)


def _render_design(
    request: PageRequest, builder: FormBuilder, form: CollectionForm | None, edit: Edit | None = None
) -> HttpResponse:
    owners, owner = _find_owners(request)
    if builder.checked and builder.shaped:
        with catch_refusal(builder.heading):
            entry = builder.entry(form.organization if form else owner.organization)
            by = request.by
            saved_form = redraft_form(form=form, entry=entry, by=by) if form else draft_form(entry=entry, by=by)
            return _redirect_to_form(request, saved_form)
    sources = [("", gettext("entered manually")), *((code, fact.label) for code, fact in KNOWN_FACTS.items())]
    context: dict[str, Any] = {"builder": builder, "form": form, "owner": owner, "owners": owners, "sources": sources}
    context |= {"types": Question.Type.choices, "edit": edit}
    wrong = builder.checked and (bool(builder.heading.errors) or not builder.shaped)
    return render_page(
        request, "burden/forms/design.html", context, status=422 if wrong or (edit and edit.conflicts) else 200
    )


def _redirect_to_form(request: PageRequest, saved_form: CollectionForm) -> HttpResponse:
    """Redirect to the form's own page; report what is filled automatically."""
    filled = saved_form.questions.exclude(source="").count()
    message = gettext("The form design has been saved. Fields filled in automatically: %(filled)s.") % {
        "filled": filled
    }
    show_message(request, message)
    return see_other(f"/forms/{saved_form.pk}/")


def _is_submitted(request: PageRequest) -> bool:
    """Return whether to save the design; the other button only asks for more lines."""
    return "more" not in request.POST


def _find_owners(request: PageRequest) -> tuple[list[Placement], Placement]:
    """Find the offices for which the reader may issue, the highest first, and the chosen one.

    Where no office below the county may, the page says so before anything is entered; what was sent all the same for
    an office of one's own is refused on the form, and such an office is never offered.
    """
    offices = policy.reachable(request.account, ISSUE, on=request.today).filter(kind__in=ISSUERS).order_by("path")
    offices = offices.select_related("organization")
    offered, code = list(find_issuing_offices(request)[:200]), request.POST.get("owner", "")
    candidates = [*offered, *offices.filter(organization__code=code)[:1]]
    chosen = next((place for place in candidates if place.organization.code == code), None) or next(iter(offered), None)
    if chosen is not None:
        return offered, chosen
    first = first_or_refuse(offices, unknown_form())
    if not request.POST:
        raise below_county(first)
    return offered, first


class SendingForm(forms.Form):
    """Until when, and perhaps on which document over the cap."""

    due_on = DayField(label=_("Fill in by"))
    basis = forms.CharField(
        label=_("Document that allows it to be sent over the cap"),
        max_length=300,
        required=False,
        help_text=format_lazy(
            _("For the {district} office only. Fill this in only if necessary."), district=DistrictWord()
        ),
    )


@page(ISSUE, methods=("GET", "POST"))
def new_sending(request: PageRequest, key: UUID) -> HttpResponse:
    """Show the cost of a sending, and send it."""
    form = find_own_form(request, key)
    sending_form = SendingForm(request.POST or None)
    if request.method == "POST" and sending_form.is_valid():
        with catch_refusal(sending_form):
            sent = send_form(form=form, by=request.by, **sending_form.cleaned_data)
            message = ngettext(
                "Sent to %(count)s organisation.", "Sent to %(count)s organisations.", sent.organizations
            )
            message = message % {"count": sent.organizations} + gettext(" They will see it in their weekly digest.")
            show_message(request, message, undo=reverse("form_sending_undoing", args=[sent.pk]))
            return see_other(f"/forms/{key}/")
    cost = estimate_cost(form, request.today)
    context = {"form": form, "cost": cost, "typed": sending_form, "words": labels, "over": cost.over[:MAX_OVER_SHOWN]}
    context["period"] = form.period(request.today)
    return render_page(request, "burden/forms/sending.html", context, status=422 if sending_form.errors else 200)


@page(ISSUE, methods=("POST",))
def sending_undo(request: PageRequest, key: UUID) -> HttpResponse:
    """Take a sending of a moment ago back."""
    sending = find_sending(request, key)
    form = find_own_form(request, sending.form_id)
    undo_sending(sending=sending, by=request.by)
    show_message(request, gettext("The form was withdrawn before anyone started filling it in."))
    return see_other(f"/forms/{form.pk}/")
