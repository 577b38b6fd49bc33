"""The decision that a user can make about a report: to check, sign or issue it.

The report's page and the to-do page offer the same decision.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext, pgettext

from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.reports.states import ReportState
from taizhang.web.decisions import AnswerButton, AnswerForm, Decision, TemplateFragment
from taizhang.web.ui.formats import format_number
from taizhang.web.ui.pages import PageRequest

ANSWER_NAME = "verdict"


@dataclass(frozen=True, slots=True)
class MainMove:
    """The main button for a report: the name of its view (`route`), its label, and a sentence on its effect."""

    route: str
    label: str
    effect: str


def describe_move(request: PageRequest, context: Mapping[str, Any]) -> Decision | None:
    """Build the current user's decision form for a report, or return None if the user can do nothing with it.

    `context` is the result of `report_context`.
    """
    report = context["report"]
    move = _choose_move(request, context)
    if move is None:
        return None
    hidden = {"to": context["people"][0][0]} if move.route == "approval" and context["people"] else {}
    parts = {**context, "route": move.route}
    back = _offer_return(request, context)
    form = AnswerForm(
        _build_url(report, move.route),
        [AnswerButton(move.label, move.route, needs_reason=False), *([back] if back else [])],
        hidden,
        reason_name="because" if back else "",
        max_length=GENERAL_REASON.max_length,
        answer_name=ANSWER_NAME,
        fields=None if move.route == "approval" else TemplateFragment("reports/move_inputs.html", parts),
        further=TemplateFragment("reports/further_moves.html", parts),
    )
    return Decision(
        report.org_name,
        report.title,
        report.get_absolute_url(),
        move.effect,
        None,
        form,
        author=report.written_by_name,
        content=TemplateFragment("reports/judged_text.html", context),
    )


def _choose_move(request: PageRequest, context: Mapping[str, Any]) -> MainMove | None:
    """Choose the main button for a report: the permitted action that brings it closest to being issued.

    A user from another office may only check the draft.
    """
    report = context["report"]
    may_issue = bool(context["may_write"] and context.get("issuing"))
    if report.state == ReportState.SIGNED and may_issue:
        return _build_issue(context["issuing"].people)
    if report.state == ReportState.CHECKED and context["may_sign"]:
        return _build_release(context["issuing"].people) if may_issue else _build_signature(gettext("Sign"))
    # Nobody may check a draft that they wrote.
    if report.state == ReportState.DRAFT and not context["own_hand"]:
        return _choose_draft_move(request, context, may_issue=may_issue)
    return None


def _choose_draft_move(request: PageRequest, context: Mapping[str, Any], *, may_issue: bool) -> MainMove | None:
    """Choose the main button for a draft that somebody other than the current user wrote."""
    if not context["may_write"]:
        is_asked = context["may_sign"] and context["report"].passed_to_id == request.account.person_id
        return _build_signature(gettext("Approve and sign")) if is_asked else None
    if may_issue and context["may_sign"] and context["is_own_office"]:
        return _build_release(context["issuing"].people)
    if context["people"]:
        effect = gettext("Once it is checked, it goes to {name} for signing.").format(name=context["people"][0][1])
    else:
        effect = gettext("Once it is checked, it can be signed.")
    return MainMove("approval", pgettext("report", "Check"), effect)


def _build_issue(people: int) -> MainMove:
    effect = gettext("It is issued at once (people in the proposed audience: {count}), and can no longer be changed.")
    return MainMove("issue", pgettext("report", "Issue"), effect.format(count=format_number(people)))


def _build_release(people: int) -> MainMove:
    return replace(_build_issue(people), route="release", label=gettext("Sign and issue"))


def _build_signature(label: str) -> MainMove:
    effect = gettext("Once it is signed, its text and numbers can no longer change, and a clerk issues it.")
    return MainMove("signature", label, effect)


def _offer_return(request: PageRequest, context: Mapping[str, Any]) -> AnswerButton | None:
    report = context["report"]
    if report.signed:
        return None
    if context["may_write"] and (report.passed_to_id or report.state == ReportState.CHECKED):
        return AnswerButton.send_back("return", _build_url(report, "return"))
    is_asked = report.passed_to_id == request.account.person_id
    return AnswerButton.send_back("return", _build_url(report, "draft_return")) if is_asked else None


def _build_url(report: Any, route: str) -> str:
    return reverse(f"reports:{route}", args=[report.pk])
