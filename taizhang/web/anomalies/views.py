"""Pages that list and show anomalies in records, and that save explanations and judgements of them."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from django import forms
from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.anomalies.actions import explain_anomaly, find_judging_obstacle, judge_anomaly
from taizhang.domain.anomalies.models import Anomaly, Says
from taizhang.kernel.errors import N_, Refused
from taizhang.web.anomalies.forms import ExplanationForm, JudgementForm
from taizhang.web.anomalies.labels import BADGES, AnomalyDetail
from taizhang.web.anomalies.lists import AnomalyFilter, build_anomaly_listing
from taizhang.web.ui.formats import format_period as written
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import PageRequest, find_organization, page, render_page, within, within_or_past
from taizhang.web.ui.shortcuts import catch_refusal, first_or_refuse

VIEW_RECORDS = Permission.RECORDS_VIEW
VIEW = Permission.RECORDS_VIEW
WRITE = Permission.RECORDS_WRITE
REVIEW = Permission.RECORDS_REVIEW


@page(VIEW_RECORDS)
def anomaly_list(request: PageRequest) -> HttpResponseBase:
    """List the anomalies in records of organisations in scope, latest day first."""
    chosen = AnomalyFilter.from_query(request.GET)
    rows = within(request, Anomaly.objects.active().with_state().select_related("other"), VIEW_RECORDS)
    options: dict[str, Any] = {}
    if chosen.organization:
        place = find_organization(request, chosen.organization, VIEW_RECORDS)
        rows = rows.under(place.path)
        options["organization"] = [(chosen.organization, place.short_name)]
    if chosen.period:
        options["period"] = [(str(chosen.period), written(chosen.period))]
    return render_list(request, build_anomaly_listing(), chosen, rows, options=options, context={"badges": BADGES})


@page(VIEW)
def anomaly_page(request: PageRequest, key: UUID) -> HttpResponse:
    """Show an anomaly together with the records that it concerns."""
    return _render_anomaly(request, _find_anomaly(request, key, VIEW))


@page(WRITE, methods=("POST",))
def explanation(request: PageRequest, key: UUID) -> HttpResponse:
    """Save an organisation's explanation of an anomaly in its records."""
    anomaly = _find_anomaly(request, key, WRITE)
    form = ExplanationForm(request.POST)

    def act(cleaned_data: dict[str, Any]) -> None:
        explain_anomaly(anomaly=anomaly, words=cleaned_data["words"], by=request.by)
        show_message(request, gettext("Saved. Anyone who checks this will see your explanation first."))

    return _store_clarification(request, anomaly, form, act)


@page(REVIEW, methods=("POST",))
def judgement(request: PageRequest, key: UUID) -> HttpResponse:
    """Save a reviewer's judgement of an anomaly."""
    anomaly = _find_anomaly(request, key, REVIEW)
    form = JudgementForm(request.POST)

    def act(cleaned_data: dict[str, Any]) -> None:
        judge_anomaly(anomaly=anomaly, says=Says(cleaned_data["says"]), words=cleaned_data["words"], by=request.by)
        show_message(
            request, gettext("Saved. This has no other consequences."), undo=reverse("oddities:reopening", args=[key])
        )

    return _store_clarification(request, anomaly, form, act)


@page(REVIEW, methods=("POST",))
def judgement_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    """Withdraw the judgement of an anomaly, so that it waits for review again."""
    judge_anomaly(anomaly=_find_anomaly(request, key, REVIEW), says=Says.OPEN, by=request.by)
    show_message(request, gettext("Withdrawn."))
    return see_other(reverse("oddities:oddity", args=[key]))


def _store_clarification(
    request: PageRequest, anomaly: Anomaly, form: forms.Form, act: Callable[[dict[str, Any]], None]
) -> HttpResponse:
    """Pass a valid explanation or judgement to `act` and redirect, or show the form's errors."""
    if form.is_valid():
        with catch_refusal(form):
            act(form.cleaned_data)
            return see_other(reverse("oddities:oddity", args=[anomaly.pk]))
    return _render_anomaly(request, anomaly, form)


def _render_anomaly(request: PageRequest, anomaly: Anomaly, submitted_form: forms.Form | None = None) -> HttpResponse:
    permissions = {ExplanationForm: WRITE, JudgementForm: REVIEW}
    action_forms: dict[str, forms.Form | None] = {}
    for form_class, permission in permissions.items():
        is_allowed = within(request, Anomaly.objects.filter(pk=anomaly.pk), permission).exists()
        form = (
            submitted_form
            if isinstance(submitted_form, form_class)
            else form_class(auto_id=f"{form_class.__name__}_%s")
        )
        action_forms[form_class.__name__.removesuffix("Form").lower()] = form if is_allowed else None
    authority = Authority(request.by, REVIEW, request.account)
    if action_forms["judgement"] and not submitted_form and find_judging_obstacle(anomaly, authority):
        action_forms["judgement"] = None
    context = {"shown": AnomalyDetail(request, anomaly), "anomaly": anomaly, "typed": submitted_form, **action_forms}
    return render_page(request, "anomalies/anomaly.html", context, status=422 if submitted_form else 200)


def _find_anomaly(request: PageRequest, key: UUID, permission: Permission) -> Anomaly:
    rows = Anomaly.objects.with_state().select_related("activity", "other")
    refusal = Refused(
        N_("This anomaly does not exist or you do not have access to it."),
        N_("Look for it in the list."),
        code="oddities.unknown",
    )
    return first_or_refuse(within_or_past(request, rows, permission).filter(pk=key), refusal)
