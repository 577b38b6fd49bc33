"""List, raise, withdraw and answer objections."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any
from uuid import UUID

from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.actions import attempt
from taizhang.domain.access import policy
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.actions.excuses import answer_and_excuse, excuse_lateness
from taizhang.domain.assessments.actions.objections import may_withdraw_objection
from taizhang.domain.assessments.models import Objection
from taizhang.domain.assessments.remedies import Effect, find_excusable, list_effects
from taizhang.domain.assessments.revisions import find_objection_day
from taizhang.domain.assessments.scores import find_part_name, find_result_of_revision, list_part_names
from taizhang.domain.duties.models import Duty
from taizhang.web.assessments.scores import form_actions, labels
from taizhang.web.assessments.scores.effects import describe_effects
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
from taizhang.web.duties.labels import full_duty_name
from taizhang.web.ui.formats import format_day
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
    """Show one objection: what it is about, its answer and its effect, or the form that answers it."""
    objection = find_objection(request, key)
    return _render_objection(request, objection, list_effects(objection, request.today))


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
    last_day = find_objection_day(assessment, place.organization_id, request.today)
    context = {"assessment": assessment, "place": place, "result": result, "back": back, "last_day": last_day}
    return render_form(request, "assessments/scores/objecting.html", form, context)


@page(OBJECT, methods=("POST",))
def objection_withdrawal(request: PageRequest, key: UUID) -> HttpResponse:
    """Take an objection back before it is answered."""
    form_actions.withdraw_objection(find_objection(request, key, OBJECT), request.by)
    show_message(request, gettext("The objection has been withdrawn."))
    return see_other(reverse("scores:objection", args=[key]))


@page(ANSWER, methods=("POST",))
def objection_answer(request: PageRequest, key: UUID) -> HttpResponse:
    """Answer an objection: whether it is right, why, and which late duties it excuses."""
    objection = find_objection(request, key, ANSWER)
    answer = partial(answer_and_excuse, upheld=read_decision(request, "upheld"), answer=request.POST.get("answer", ""))
    message = gettext("The objection has been answered. The organisation can see the answer.")
    return _decide(request, objection, answer, message)


@page(ANSWER, methods=("POST",))
def objection_excuses(request: PageRequest, key: UUID) -> HttpResponse:
    """Change which late duties an upheld objection excuses."""
    objection = find_objection(request, key, ANSWER)
    return _decide(request, objection, excuse_lateness, gettext("The duties that count as on time have been saved."))


def _decide(request: PageRequest, objection: Objection, act: Callable[..., None], message: str) -> HttpResponse:
    """Call an action with the chosen duties. If the page has not shown the effect of that choice, only show it."""
    data = request.POST
    chosen = set() if data.get("upheld") == "0" else set(data.getlist("duties"))
    duty_ids = [duty.pk for duty in find_excusable(objection, request.today) if str(duty.pk) in chosen]
    is_stale = len(duty_ids) < len(chosen)
    if is_stale or ("seen" in data and chosen != set(data.get("seen", "").split())):
        with attempt():
            act(objection=objection, duty_ids=duty_ids, by=request.by)
            effects = list_effects(find_objection(request, objection.pk), request.today)
        tried = {"duties": duty_ids, "upheld": data.get("upheld", ""), "answer": data.get("answer", "")}
        return _render_objection(request, objection, effects, tried)
    act(objection=objection, duty_ids=duty_ids, by=request.by)
    show_message(request, message)
    return see_other(reverse("scores:objection", args=[objection.pk]))


def _render_objection(
    request: PageRequest, objection: Objection, effects: list[Effect], tried: Mapping[str, object] | None = None
) -> HttpResponse:
    assessment = objection.assessment
    is_open = labels.answered(objection) == "waits"
    may_decide = not assessment.locked_at and _may_act(request, ANSWER, objection) and not _is_own(request, objection)
    duties: list[Any] = list(find_excusable(objection, request.today).select_related("standard"))
    context = {
        "objection": objection,
        "words": labels,
        "part": find_part_name(assessment.scheme, objection.node),
        "previewed": find_result_of_revision(assessment, objection.organization_id, objection.revision),
        "result": find_result_of_revision(assessment, objection.organization_id),
        "back": score_url(objection.organization.code, assessment.period, assessment.scheme),
        "may_answer": is_open and may_decide,
        "may_excuse": bool(objection.upheld and may_decide and duties),
        "mine": is_open and may_withdraw_objection(objection, Authority(request.by, OBJECT, request.account)),
        "late": [(duty.pk, _name_duty(duty)) for duty in duties],
        "excused": [duty.pk for duty in duties if duty.is_excused],
        "effects": describe_effects(request, effects),
        "tried": tried,
    }
    return render_page(request, "assessments/scores/objection.html", context)


def _name_duty(duty: Duty) -> str:
    return gettext("{duty} (due on {day})").format(duty=full_duty_name(duty, None), day=format_day(duty.due_on))


def _may_act(request: PageRequest, permission: Permission, objection: Objection) -> bool:
    return policy.may(request.account, permission, objection.organization_id, on=request.today)


def _is_own(request: PageRequest, objection: Objection) -> bool:
    return objection.by_id == request.account.person_id
