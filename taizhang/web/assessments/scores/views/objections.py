"""List, raise, withdraw and answer objections."""

from uuid import UUID

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.actions.objections import may_withdraw_objection
from taizhang.domain.assessments.models import Objection
from taizhang.domain.assessments.scores import find_part_name, find_result_of_revision, list_part_names
from taizhang.web.assessments.scores import form_actions, labels
from taizhang.web.assessments.scores.forms import ObjectionForm
from taizhang.web.assessments.scores.head import build_list_head
from taizhang.web.assessments.scores.lists import OBJECTION_LISTING, ObjectionFilter
from taizhang.web.assessments.scores.lookups import (
    VIEW,
    find_assessment,
    find_objection,
    name_chosen_organization,
    placed_objections,
)
from taizhang.web.assessments.scores.navigation import OBJECTIONS, score_url
from taizhang.web.ui.formats import format_period as written
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.lists.views import render_list
from taizhang.web.ui.pages import (
    PageRequest,
    find_organization,
    find_organization_or_past,
    page,
    render_page,
    within,
    within_or_past,
)
from taizhang.web.ui.shortcuts import catch_refusal, read_decision, render_form

FIRST = 1  # the revision to which objections are raised
OBJECT = Permission.SCORES_OBJECT
ANSWER = Permission.SCORES_ANSWER


@page(VIEW)
def objection_list(request: PageRequest) -> HttpResponseBase:
    """List the objections of organisations in scope, latest first."""
    chosen = ObjectionFilter.from_query(request.GET)
    narrow = within_or_past if chosen.organization else within
    rows = narrow(request, placed_objections().select_related("assessment"), VIEW)
    if chosen.area:
        rows = rows.under(find_organization_or_past(request, chosen.area, VIEW).path)
    options = {
        "area": name_chosen_organization(request, chosen.area),
        "period": [(chosen.period, written(chosen.period))],
        "organization": name_chosen_organization(request, chosen.organization),
    }
    context = {"words": labels, "head": build_list_head(request, OBJECTIONS, chosen.period)}
    return render_list(request, OBJECTION_LISTING, chosen, rows, options=options, context=context)


@page(VIEW)
def objection_detail(request: PageRequest, key: UUID) -> HttpResponse:
    """Show one objection: what it is about, its text and its answer, or the form that answers it."""
    found = find_objection(request, key)
    open_ = labels.answered(found) == "waits"
    context = {
        "objection": found,
        "words": labels,
        "part": find_part_name(found.assessment.scheme, found.node),
        "previewed": find_result_of_revision(found.assessment, found.organization_id, FIRST),
        "result": find_result_of_revision(found.assessment, found.organization_id),
        "back": score_url(found.organization.code, found.assessment.period, found.assessment.scheme),
        "may_answer": open_ and _may_act(request, Permission.SCORES_ANSWER, found) and not _is_own(request, found),
        "mine": open_ and may_withdraw_objection(found, Authority(request.by, OBJECT, request.account)),
    }
    return render_page(request, "assessments/scores/objection.html", context)


@page(OBJECT, methods=("GET", "POST"))
def objection_create(request: PageRequest, key: UUID) -> HttpResponse:
    """Object to a preview for ?organization=, at ?node= if a part is meant."""
    assessment = find_assessment(request, key)
    place = find_organization(request, request.GET.get("organization", ""), OBJECT)
    parts = list_part_names(assessment.scheme, place.category, place.kind)
    form = ObjectionForm(request.POST or None, parts, request.GET.get("node", ""))
    back = score_url(place.organization.code, assessment.period, assessment.scheme)
    if request.method == "POST" and form.is_valid():
        with catch_refusal(form):
            objection = form_actions.raise_objection(assessment, place.organization, form.cleaned_data, request.by)
            message = gettext(
                "The objection has been raised. It will be answered by someone who did not give any of these marks."
            )
            show_message(request, message, undo=reverse("scores:withdrawal", args=[objection.pk]))
            return see_other(reverse("scores:objection", args=[objection.pk]))
    result = find_result_of_revision(assessment, place.organization_id)
    context = {"assessment": assessment, "place": place, "result": result, "back": back}
    return render_form(request, "assessments/scores/objecting.html", form, context)


@page(OBJECT, methods=("POST",))
def objection_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    """Take an objection back before it is answered."""
    form_actions.withdraw_objection(find_objection(request, key, OBJECT), request.by)
    show_message(request, gettext("The objection has been withdrawn."))
    return see_other(reverse("scores:objection", args=[key]))


@page(ANSWER, methods=("POST",))
def objection_answer(request: PageRequest, key: UUID) -> HttpResponse:
    """Answer an objection: whether it is right, and why."""
    objection = find_objection(request, key, ANSWER)
    upheld = read_decision(request, "upheld")
    form_actions.answer_objection(objection, upheld, request.POST.get("answer", ""), request.by)
    show_message(request, gettext("The objection has been answered. The organisation can see the answer."))
    return see_other(reverse("scores:objection", args=[key]))


def _may_act(request: PageRequest, permission: Permission, objection: Objection) -> bool:
    return policy.may(request.account, permission, objection.organization_id, on=request.today)


def _is_own(request: PageRequest, objection: Objection) -> bool:
    return objection.by_id == request.account.person_id
