"""The objections to scores and the proposed corrections that wait. They are decided beside their score."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.db.models import F, QuerySet

from taizhang.core.days import end_of_day
from taizhang.domain.assessments.models import Objection, Override
from taizhang.domain.assessments.waiting import is_outsider
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period
from taizhang.web.decision_kinds import Decider, find_full_names
from taizhang.web.decisions import Decision
from taizhang.web.ui.formats import format_period
from taizhang.web.ui.pages import PageRequest


def select_objections(decider: Decider) -> QuerySet[Any, Any]:
    """Select the objections that the user may answer."""
    return _keep_own(Objection.objects.waiting().annotate(since=F("at"), words=F("text"), author=F("by_name")), decider)


def select_overrides(decider: Decider) -> QuerySet[Any, Any]:
    """Select the proposals of colleagues that the user may confirm."""
    rows = Override.objects.waiting().exclude(proposed_by_id=decider.person_id)
    return _keep_own(rows.annotate(since=F("proposed_at"), words=F("because"), author=F("proposed_by_name")), decider)


def _keep_own(rows: QuerySet[Any, Any], decider: Decider) -> QuerySet[Any, Any]:
    offices = Placement.objects.on(decider.on).under(decider.path).values("organization")
    rows = rows.filter(assessment__organization__in=offices, since__lt=end_of_day(decider.on))
    return rows.filter(is_outsider(decider.person_id, decider.on)).select_related("assessment__scheme")


def describe_requests(request: PageRequest, rows: Sequence[Any]) -> Iterator[Decision]:
    """Describe objections or proposals with their reasons."""
    names = find_full_names(row.organization_id for row in rows if row.organization_id)
    for row in rows:
        is_objection = isinstance(row, Objection)
        yield Decision(
            who=names[row.organization_id] if row.organization_id else "",
            what=format_period(Period.parse(row.assessment.period)),
            url=f"/scores/objections/{row.pk}/" if is_objection else f"/scores/assessments/{row.assessment_id}/",
            text=row.words,
            effect="",
            since=row.since,
            form=None,
            author=row.author,
        )
