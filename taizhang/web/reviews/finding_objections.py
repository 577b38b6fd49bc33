"""Objections to findings that name false records, as decisions of the district's office."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from django.db.models import F, QuerySet
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.domain.inspections.findings.actions.objections import OWN_NAMING, list_answerers, needs_colleague
from taizhang.domain.inspections.models import FindingObjection
from taizhang.domain.records.false_records import FalseRecord
from taizhang.domain.reviews.objections import MAX_OBJECTION_LENGTH
from taizhang.web.decision_kinds import Decider
from taizhang.web.decisions import Act, Answer, AnswerForm, Decision
from taizhang.web.ui.pages import PageRequest


def select_objections(decider: Decider) -> QuerySet[Any, Any]:
    """Select the objections that wait below an office."""
    objections = FindingObjection.objects.waiting().placed(F("finding__seen_on")).under(decider.path)
    return objections.select_related("finding").annotate(since=F("at"))


def describe_objections(request: PageRequest, objections: Sequence[Any]) -> Iterator[Decision]:
    """Describe each with the records that it is about."""
    named = FalseRecord.objects.standing().filter(finding_id__in=[objection.finding_id for objection in objections])
    records = named.order_by("activity__held_on").values_list("finding_id", "activity", "activity__title", "by_id")
    answerers = list_answerers(request.today)
    answers = (Answer(gettext("Uphold the objection"), "uphold"), Answer(gettext("Maintain the finding"), "maintain"))
    for objection in objections:
        finding = objection.finding
        decision = Decision(
            who=objection.org_name,
            what=str(finding),
            url=reverse("findings:finding", args=[finding.pk]),
            text=objection.text,
            effect=gettext(
                "Upholding withdraws the finding, and restores duties, points and unpublished scores. "
                "If only some records are true, clear them on the page of the finding, and maintain the rest."
            ),
            since=objection.since,
            form=AnswerForm(
                reverse("findings:objection_answer", args=[finding.pk]), answers, max_length=MAX_OBJECTION_LENGTH
            ),
            author=objection.by_name,
            parts=[
                Act(title, reverse("records:record", args=[key]))
                for source, key, title, _namer in records
                if source == finding.pk
            ],
        )
        namers = {namer for source, _key, _title, namer in records if source == finding.pk}
        is_barred = needs_colleague(request.account.person_id, namers, answerers)
        yield replace(decision, form=None, effect=gettext(OWN_NAMING)) if is_barred else decision
