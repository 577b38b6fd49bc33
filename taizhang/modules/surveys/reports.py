"""The results of surveys as fields of documents."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from uuid import UUID

from django.utils import translation
from django.utils.timezone import localdate

from taizhang.core.cache import per_request
from taizhang.core.days import end_of_day
from taizhang.domain.ballots.queries import read_all_results
from taizhang.domain.reports.fields.scope import (
    DOCUMENT_LANGUAGE,
    CountedNumber,
    FieldGroup,
    FieldValues,
    Scope,
)
from taizhang.kernel.measures import Measure
from taizhang.modules.surveys.models import Audience, PlacedSurvey, Survey
from taizhang.modules.surveys.queries import measure_satisfaction

NOUN = "survey"
type Pair = tuple[PlacedSurvey, PlacedSurvey | None]  # A survey and the previous one.


def list_results(scope: Scope) -> Sequence[FieldValues]:
    """List the report fields of each survey that was closed with a result in the period.

    They are in the order of the organisation tree, and never ranked.
    """
    with translation.override(DOCUMENT_LANGUAGE):
        return [_describe(survey, previous) for survey, previous in _find_closed(scope)]


def sum_results(scope: Scope) -> Sequence[FieldValues]:
    """Return the report fields that total the surveys of each audience and compare them with the previous surveys."""
    return [
        {
            "kind": kind,
            "count": _cite_all(str(len(pairs)), f"{kind}次数", pairs),
            "answers": _cite_all(
                f"{sum(survey.ballot.valid for survey, _before in pairs):,}", f"{kind}有效答卷", pairs
            ),
            "rate": _cite_all(_add_up(pairs).percent(DOCUMENT_LANGUAGE), f"{kind}满意率", pairs),
            "change": _describe_change(pairs),
        }
        for kind, pairs in _group_by_audience(scope).items()
    ]


def find_weakest_questions(scope: Scope) -> Sequence[FieldValues]:
    """Find each audience's survey question with the lowest satisfaction. An audience with a tie is left out."""
    lines: list[FieldValues] = []
    for kind, pairs in _group_by_audience(scope).items():
        measures = defaultdict[str, Measure](lambda: Measure(0, 0))
        for results in read_all_results([survey.ballot_id for survey, _before in pairs]).values():
            for result in results.values():
                measures[result.item.text] += measure_satisfaction(result) or Measure(0, 0)
        rates = {text: measure.rate for text, measure in measures.items() if measure.rate is not None}
        lowest = [text for text, rate in rates.items() if rate == min(rates.values())]
        if len(lowest) == 1 < len(rates):
            rate = _cite_all(measures[lowest[0]].percent(DOCUMENT_LANGUAGE), f"{kind}最低单项满意率", pairs)
            lines.append({"kind": kind, "question": lowest[0], "rate": rate})
    return lines


@per_request
def _find_closed(scope: Scope) -> list[Pair]:
    until = min(scope.period.last, scope.on)
    closed = Survey.objects.with_result().filter(ballot__closed_at__lt=end_of_day(until))
    surveys = closed.placed(until).under(scope.place.path).select_related("ballot")
    pairs = _pair(surveys.order_by("org_path", "audience", "ballot__closed_at", "id"))
    return [pair for pair in pairs if localdate(pair[0].ballot.closed_at) >= scope.period.first]


@translation.override(DOCUMENT_LANGUAGE)
def _group_by_audience(scope: Scope) -> dict[str, list[Pair]]:
    closed = _find_closed(scope)
    groups = {str(kind.label): [pair for pair in closed if pair[0].audience == kind] for kind in Audience}
    return {kind: pairs for kind, pairs in groups.items() if pairs}


def _add_up(pairs: Sequence[Pair]) -> Measure:
    return sum((Measure(survey.satisfied, survey.judgements) for survey, _before in pairs), Measure(0, 0))


def _describe_change(pairs: Sequence[Pair]) -> str:
    """Return a Chinese sentence on how many survey results rose or fell, or "" if none has a predecessor."""
    steps = [
        survey.satisfied * before.judgements - before.satisfied * survey.judgements
        for survey, before in pairs
        if before
    ]
    counts = Counter("提高" if step > 0 else "下降" if step < 0 else "持平" for step in steps)
    if len(pairs) == len(steps) and len(counts) == 1:
        every = "各次测评均" if len(pairs) > 1 else ""
        return f"{every}与上次持平。" if "持平" in counts else f"{every}比上次有所{next(iter(counts))}。"
    changes = "，".join(f"{counts[word]}次{word}" for word in ("提高", "持平", "下降") if counts[word])
    return f"与同一党组织上次测评相比，{changes}。" if changes else ""


def _cite_all(text: str, label: str, pairs: Sequence[Pair]) -> CountedNumber:
    return CountedNumber(text, label, NOUN, tuple(survey.pk for survey, _before in pairs))


def _pair(surveys: Iterable[PlacedSurvey]) -> Iterator[Pair]:
    """Yield each survey with the previous one for the same organisation and audience, or with None."""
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
def build_survey_fields() -> dict[str, FieldGroup]:
    """Build the groups of survey placeholders for document templates, keyed by the names that templates use."""
    kind = {"kind": ("类别", "who was asked")}
    result = {"answers": ("有效答卷", "answers"), "rate": ("满意率", "satisfaction")}
    single = {"unit": ("党组织", "organisation"), **kind, **result, "before": ("上次满意率", "satisfaction last time")}
    totals = {**kind, "count": ("次数", "surveys"), **result, "change": ("与上次相比", "change since last time")}
    weakest = {**kind, "question": ("题目", "question"), "rate": result["rate"]}
    return {
        "surveys": FieldGroup("满意度测评", "surveys", single, list_results, many=True),
        "survey_totals": FieldGroup("满意度测评合计", "totals of surveys", totals, sum_results, many=True),
        "survey_gaps": FieldGroup("满意率最低的题目", "weakest questions", weakest, find_weakest_questions, many=True),
    }
