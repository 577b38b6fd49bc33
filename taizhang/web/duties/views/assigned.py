"""Let the person responsible close a decision, with or without a post."""

from typing import Any
from uuid import UUID

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.decisions import CLOSING_SOURCE, close_decision, reopen_decision
from taizhang.domain.records.models import Closing
from taizhang.kernel.errors import N_, Refused
from taizhang.web.duties.forms import ClosingForm
from taizhang.web.duties.labels import describe_duty
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page
from taizhang.web.ui.shortcuts import catch_refusal, first_or_refuse, render_form


@page(signed_in=True, methods=("GET", "POST"))
def assigned(request: PageRequest, key: UUID) -> HttpResponse:
    """Show a decision that was given to the reader, and close it in one sentence."""
    duty = _find_assigned(request, key)
    form = ClosingForm(request.POST or None, request.FILES or None, initial={"done_on": request.today})
    if form.is_valid():
        with catch_refusal(form):
            close_decision(duty=duty, **form.cleaned_data, by=request.by)
            undo = reverse("duties:assigned_reopening", args=[key])
            show_message(request, gettext("The decision has been closed."), undo=undo)
            return see_other(request.path)
    fulfilment = getattr(duty, "fulfilment", None)
    closing = Closing.objects.filter(pk=fulfilment.source_id).first() if fulfilment else None
    context = {"duty": duty, "detail": describe_duty(duty, None, request.today), "closing": closing}
    context["may_reopen"] = _has_closed(request, duty)
    return render_form(request, "duties/assigned.html", form, context)


@page(signed_in=True, methods=("POST",))
def assigned_reopening(request: PageRequest, key: UUID) -> HttpResponse:
    """Withdraw the reader's own closing."""
    duty = _find_assigned(request, key)
    if hasattr(duty, "fulfilment") and not _has_closed(request, duty):
        raise Refused(
            N_("{name} has already closed this."),
            N_("Ask your branch to reopen it."),
            code="duties.closed-already",
            name=duty.fulfilment.by_name,
        )
    reopen_decision(duty=duty, by=request.by)
    show_message(request, gettext("The decision has been reopened."))
    return see_other(reverse("duties:assigned", args=[key]))


def _find_assigned(request: PageRequest, key: UUID) -> Any:
    duties = Duty.objects.filter(assignee=request.account.person_id, source_id__isnull=False)
    refusal = Refused(
        N_("This decision does not exist or was not given to you."),
        N_("Your own page lists what you are responsible for."),
        code="duties.unknown",
    )
    return first_or_refuse(duties.known(request.today).select_related("organization").filter(pk=key), refusal)


def _has_closed(request: PageRequest, duty: Duty) -> bool:
    fulfilment = getattr(duty, "fulfilment", None)
    own = (CLOSING_SOURCE, request.account.person_id)
    return fulfilment is not None and (fulfilment.source_kind, fulfilment.by_person_id) == own
