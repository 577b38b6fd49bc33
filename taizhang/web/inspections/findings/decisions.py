"""An office's decisions about a finding: accepting its rectification, and checking it again later."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from functools import partial
from typing import Any

from django.db.models import DateTimeField, F, QuerySet
from django.db.models.functions import Cast
from django.urls import reverse
from django.utils.timezone import make_aware
from django.utils.translation import gettext, pgettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.inspections.findings.resubmissions import find_resubmission
from taizhang.domain.inspections.models import Finding, FindingQuerySet, FindingState
from taizhang.web.decision_kinds import Decider, DecisionKind, find_full_names, register_kind
from taizhang.web.decisions import AnswerButton, AnswerForm, Decision, TemplateFragment
from taizhang.web.inspections.findings.deadlines import suggest_due_date, suggest_recheck_date
from taizhang.web.inspections.findings.lookups import RAISE
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest


def register_kinds() -> None:
    """Register two kinds of decision for the to-do list: accepting a rectification, and re-checking a finding."""
    acceptances = DecisionKind(
        "acceptances",
        _("Findings"),
        (RAISE,),
        select_submitted,
        _describe_acceptances,
        action=pgettext_lazy("inbox", "Accept"),
        needs_office=True,
    )
    rechecks = DecisionKind(
        "rechecks",
        _("Findings"),
        (RAISE,),
        _select_to_recheck,
        _describe_rechecks,
        action=pgettext_lazy("inbox", "Re-check"),
        needs_office=True,
    )
    register_kind(acceptances, order=5)
    register_kind(rechecks, order=5)


def select_submitted(decider: Decider) -> QuerySet[Any, Any]:
    """Select the findings whose rectification awaits the decider's office, except those the decider submitted."""
    findings = _select_dealt_with(decider).in_state(FindingState.HANDED_IN)
    of_others = findings.exclude(rectification__submission__submitted_by_id=decider.person_id)
    return of_others.annotate(since=F("rectification__submission__submitted_at"))


def describe_acceptance(finding: Any, organization_name: str, today: date) -> Decision:
    """Build the to-do `Decision` for accepting or returning a finding's submitted rectification."""
    rectification = finding.rectification
    answers = (
        AnswerButton(gettext("Accept"), "accept", needs_reason=False),
        AnswerButton.send_back("return", reverse("findings:return", args=[finding.pk])),
    )
    form = AnswerForm(
        reverse("findings:acceptance", args=[finding.pk]),
        answers,
        max_length=GENERAL_REASON.max_length,
        fields=TemplateFragment(
            "inspections/findings/acceptance_fields.html", {"recheck_day": suggest_recheck_date(today)}
        ),
        are_fields_optional=True,
        reason_fields=TemplateFragment("inspections/findings/return_fields.html", {}),
    )
    return Decision(
        who=organization_name,
        what=finding.words,
        url=reverse("findings:finding", args=[finding.pk]),
        effect=gettext("Accepting closes the finding."),
        since=rectification.submission.submitted_at,
        form=form,
        facts=[
            (gettext("Planned corrections"), rectification.measures),
            (pgettext("finding", "Until"), format_day(rectification.due_on, "short")),
        ],
        content=_show_progress(finding),
    )


def describe_recheck(finding: Any, organization_name: str, today: date) -> Decision:
    """Build the to-do `Decision` for re-checking a closed finding, with the correction that was accepted."""
    rectification = finding.rectification
    answers = (
        AnswerButton(gettext("It is still in order"), "1", needs_reason=False),
        AnswerButton(gettext("It came back"), "0", needs_reason=False),
    )
    form = AnswerForm(
        reverse("findings:recheck", args=[finding.pk]),
        answers,
        reason_name="",
        answer_name="holds",
        fields=TemplateFragment("inspections/findings/recheck_fields.html", {"usual_day": suggest_due_date(today)}),
    )
    facts = {
        gettext("Planned corrections"): rectification.measures,
        gettext("Acceptance comments"): rectification.accepted_words,
    }
    return Decision(
        who=organization_name,
        what=finding.words,
        url=reverse("findings:finding", args=[finding.pk]),
        effect=gettext("If the problem has come back, it is raised as a new finding."),
        since=rectification.recheck_on and make_aware(datetime.combine(rectification.recheck_on, time.min)),
        form=form,
        facts=[(label, value) for label, value in facts.items() if value],
        content=_show_progress(finding),
    )


def _select_dealt_with(decider: Decider) -> FindingQuerySet:
    """Select the findings that the deciding user's office handles, except those that this user has to rectify."""
    findings = Finding.objects.with_responsible_office(decider.on).filter(dealing=decider.office_id)
    return findings.exclude(rectification__responsible=decider.person_id).with_state().order_by()


def _select_to_recheck(decider: Decider) -> QuerySet[Any, Any]:
    findings = _select_dealt_with(decider).to_recheck(decider.on)
    dated: QuerySet[Any, Any] = findings.annotate(since=Cast("rectification__recheck_on", DateTimeField()))
    return dated


def _describe_acceptances(request: PageRequest, findings: Sequence[Any]) -> Iterator[Decision]:
    names = find_full_names(finding.organization_id for finding in findings)
    for finding in findings:
        yield describe_acceptance(finding, names[finding.organization_id], request.today)


def _describe_rechecks(request: PageRequest, findings: Sequence[Any]) -> Iterator[Decision]:
    names = find_full_names(finding.organization_id for finding in findings)
    for finding in findings:
        yield describe_recheck(finding, names[finding.organization_id], request.today)


def _show_progress(finding: Finding) -> TemplateFragment:
    # The queryset and the comparison are lazy, and are read only if the decision is opened.
    entries = finding.rectification.progress.select_related("evidence")
    context = {"finding": finding, "entries": entries, "find_resubmission": partial(find_resubmission, finding)}
    return TemplateFragment("inspections/findings/progress.html", context)
