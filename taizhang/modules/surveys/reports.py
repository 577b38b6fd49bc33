"""The results of surveys as fields of documents."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from uuid import UUID

from django.utils import translation
from django.utils.timezone import localdate

from taizhang.core.days import end_of_day
from taizhang.domain.reports.fields.scope import (
    DOCUMENT_LANGUAGE,
    CountedNumber,
    FieldGroup,
    FieldValues,
    Scope,
)
from taizhang.kernel.measures import Measure
from taizhang.modules.surveys.models import Audience, PlacedSurvey, Survey

NOUN = "survey"


def list_results(scope: Scope) -> Sequence[FieldValues]:
    """List the surveys closed in the period that have a result, in the order of the tree; never a ranking."""
    until = min(scope.period.last, scope.on)
    closed = Survey.objects.with_result().filter(ballot__closed_at__lt=end_of_day(until))
    surveys = closed.placed(until).under(scope.place.path).select_related("ballot")
    with translation.override(DOCUMENT_LANGUAGE):
        return [
            _describe(survey, previous)
            for survey, previous in _pair(surveys.order_by("org_path", "audience", "ballot__closed_at", "id"))
            if localdate(survey.ballot.closed_at) >= scope.period.first
        ]


def _pair(surveys: Iterable[PlacedSurvey]) -> Iterator[tuple[PlacedSurvey, PlacedSurvey | None]]:
    """Yield each survey with the one before it of the same people about the same organisation."""
    latest: dict[tuple[UUID, str], PlacedSurvey] = {}
    for survey in surveys:
        yield survey, latest.get((survey.organization_id, survey.audience))
        latest[survey.organization_id, survey.audience] = survey


def _describe(survey: PlacedSurvey, previous: PlacedSurvey | None) -> FieldValues:
    return {
        "unit": str(survey.org_name),
        "kind": str(Audience(survey.audience).label),
        "answers": CountedNumber(f"{survey.ballot.valid:,}", f"{survey}有效答卷", NOUN, (survey.pk,)),
        "rate": _cite_share(survey),
        "before": _cite_share(previous) if previous else "无",
    }


def _cite_share(survey: Survey) -> CountedNumber:
    text = Measure(survey.satisfied, survey.judgements).percent(DOCUMENT_LANGUAGE)
    return CountedNumber(text, f"{survey}满意率", NOUN, (survey.pk,))


@cache
def build_survey_fields() -> FieldGroup:
    """Build the group of fields that documents name as `surveys`."""
    return FieldGroup(
        "满意度测评",
        "surveys",
        {
            "unit": ("党组织", "organisation"),
            "kind": ("类别", "who was asked"),
            "answers": ("有效答卷", "answers"),
            "rate": ("满意率", "satisfaction"),
            "before": ("上次满意率", "satisfaction last time"),
        },
        list_results,
        many=True,
    )
