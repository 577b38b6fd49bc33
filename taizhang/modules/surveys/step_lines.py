"""The to-do lines of surveys that wait to be opened, or to be counted in the assessment."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Exists, ExpressionWrapper, OuterRef, Q, QuerySet, Subquery, TextField, Value
from django.db.models.functions import Cast, Concat
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.models import AuditEntry
from taizhang.core.statements import prepare
from taizhang.domain.assessments.models import Assessment, Mark, SchemeVersion
from taizhang.domain.assessments.waiting import is_outsider
from taizhang.domain.ballots.models import BallotStage
from taizhang.kernel.period_kind import PeriodKind
from taizhang.modules.surveys.lookups import HOLD, MARK
from taizhang.modules.surveys.models import Survey
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.decision_kinds import Decider, group_lines
from taizhang.web.responsible_offices import is_responsible_office
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest

LIST_URL = "/review-meetings/?view=surveys"


@dataclass(frozen=True, slots=True)
class WaitingSurvey:
    """A survey that waits for the next step of those who hold it."""

    id: UUID
    ballot__title: str


def list_own_surveys(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield a line for each survey that the user's organisation has prepared about itself, and not opened."""
    if desk.may(HOLD) and request.on == request.today:
        surveys = prepare(_select_own_prepared, desk.place.organization_id)
        yield Lookup(surveys, WaitingSurvey, partial(_describe, gettext("Open the survey")))


def list_held_surveys(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the lines of the surveys about lower organisations that the user's office has yet to open or count."""
    if desk.may(HOLD) and desk.may(MARK) and request.on == request.today:
        decider = Decider.at(request, desk)
        yield Lookup(prepare(_select_prepared, decider), WaitingSurvey, partial(_describe, gettext("Open the survey")))
        counting = gettext("Count it in the assessment")
        yield Lookup(prepare(_select_uncounted, decider), WaitingSurvey, partial(_describe, counting))


def _select_own_prepared(organization_id: UUID) -> QuerySet[Any, Any]:
    return Survey.objects.filter(organization=organization_id, is_external=False, ballot__stage=BallotStage.PREPARING)


def _select_held(decider: Decider) -> QuerySet[Any, Any]:
    creations = AuditEntry.objects.filter(verb="surveys.create", subject_id=OuterRef("pk"))
    surveys = Survey.objects.filter(is_outsider(decider.person_id, decider.on), is_external=True).placed(decider.on)
    surveys = surveys.alias(creator=Subquery(creations.order_by().values("actor_id")[:1]))
    return surveys.filter(is_responsible_office(decider, "creator"))


def _select_prepared(decider: Decider) -> QuerySet[Any, Any]:
    return _select_held(decider).filter(ballot__stage=BallotStage.PREPARING)


def _select_uncounted(decider: Decider) -> QuerySet[Any, Any]:
    """Select the results that the scheme of their year asks for, while that year is open and has no such mark.

    A result whose mark was revoked is left out, because somebody has decided against it.
    """
    year = OuterRef("year")
    schemes = SchemeVersion.objects.active().filter(period_kind=PeriodKind.YEAR.value, valid_from__year__lte=year)
    schemes = schemes.filter(Q(valid_to=None) | Q(valid_to__year__gte=year)).alias(text=Cast("content", TextField()))
    is_requested = Exists(schemes.filter(Q(text__contains=ExpressionWrapper(OuterRef("measure"), TextField()))))
    marks = Mark.objects.active().filter(organization=OuterRef("organization"), measure=OuterRef("measure"))
    is_marked = Exists(marks.filter(period=OuterRef("period")))
    is_closed = Exists(Assessment.objects.filter(period=OuterRef("period"), scheme__overlay=False))
    results = _select_held(decider).filter(judgements__gt=0, mark=None, year__gte=decider.on.year - 1)
    surveys: QuerySet[Any, Any] = results.alias(
        measure=Concat(Value("mark:survey:"), "audience", output_field=TextField()), period=Cast("year", TextField())
    )
    return surveys.filter(is_requested, ~is_marked, ~is_closed)


def _describe(action: str, surveys: list[WaitingSurvey]) -> list[ToDo]:
    lines = [ToDo(row.ballot__title, "", reverse("surveys:survey", args=[row.id]), "star", action) for row in surveys]
    return group_lines(lines, gettext("Surveys"), LIST_URL)
