"""API endpoints for holding surveys and reading their results."""

from collections.abc import Iterable
from datetime import date
from uuid import UUID

from ninja import Schema
from pydantic import Field

from taizhang.domain.ballots.models import BallotStage
from taizhang.domain.ballots.queries import list_items
from taizhang.kernel.voting.ballots import BallotQuestion
from taizhang.modules.surveys import actions
from taizhang.modules.surveys.lookups import HOLD, MARK, VIEW, find_survey, find_surveys
from taizhang.modules.surveys.models import Audience, Survey
from taizhang.modules.surveys.queries import compare_results
from taizhang.web.api.endpoint import get, post
from taizhang.web.api.idempotency import act_once, refuse_used_identifier, run_once
from taizhang.web.api.responses import Created, Page, paginate
from taizhang.web.api.schemas import Sent, build_body, read_body
from taizhang.web.ui.pages import PageRequest, find_organization


class SurveyLine(Schema):
    """A survey; its numbers are null until it is closed with enough answers."""

    id: UUID
    organization: str
    audience: Audience
    year: int
    last_day: date
    stage: BallotStage
    answers: int | None = Field(description="How many people's answers were counted")
    judgements: int | None = Field(description="The number of answers to single questions, except “don't know”")
    satisfied: int | None = Field(description="How many of the `judgements` are satisfied or fairly satisfied")
    page: str


class SurveyQuestion(Schema):
    """A survey question with the count of each answer.

    The counts are null until the survey is closed, and if fewer than ten people gave an opinion.
    """

    text: str
    counts: dict[str, int] | None


class SurveyDetail(SurveyLine):
    """A survey with its questions."""

    questions: list[SurveyQuestion]


class SurveySent(build_body(actions.SurveyEntry, Sent)):  # type: ignore[misc]
    """A new survey with the standard questions."""

    organization: str = Field(max_length=32)
    audience: Audience


class SurveyClosing(Sent):
    """The request to close a survey."""

    discard_few: bool = Field(default=False, description="Discard answers that are too few to stay anonymous")


@get("surveys", "surveys", VIEW, Page[SurveyLine])
def survey_list(request: PageRequest) -> Page[SurveyLine]:
    """List the surveys about organisations in the caller's scope."""

    def lines(surveys: Iterable[Survey]) -> list[SurveyLine]:
        return [_describe(survey) for survey in surveys]

    return paginate(request, find_surveys(request), ("created_at", "id"), lines)


@get("surveys/{uuid:key}", "survey", VIEW, SurveyDetail)
def survey_detail(request: PageRequest, key: UUID) -> SurveyDetail:
    """Read a survey with its questions and their results."""
    return _read(request, key)


@post("surveys", "survey_creation", HOLD, SurveyDetail)
def creation(request: PageRequest, body: SurveySent) -> SurveyDetail | Created:
    """Prepare a survey."""
    organization = find_organization(request, body.organization).organization
    with run_once(request, body) as is_repeated:
        if not is_repeated:
            refuse_used_identifier(Survey.objects.filter(pk=body.id))
            values = read_body(actions.SurveyEntry, body)
            entry = actions.SurveyEntry(organization, body.audience, id=body.id, **values)
            actions.create_survey(entry=entry, by=request.by)
    return _read(request, body.id) if is_repeated else Created(_read(request, body.id))


@post("surveys/{uuid:key}/opening", "survey_opening", HOLD, SurveyDetail, decides=True)
def opening(request: PageRequest, key: UUID, body: Sent) -> SurveyDetail:
    """Open a survey for answers. Its page has the link and the poster."""
    survey = find_survey(request, key)
    act_once(request, body, lambda: actions.open_survey(survey=survey, by=request.by))
    return _read(request, key)


@post("surveys/{uuid:key}/closing", "survey_closing", HOLD, SurveyDetail)
def closing(request: PageRequest, key: UUID, body: SurveyClosing) -> SurveyDetail:
    """Close a survey and count its answers."""
    survey = find_survey(request, key)
    act_once(request, body, lambda: actions.close_survey(survey=survey, discard_few=body.discard_few, by=request.by))
    return _read(request, key)


@post("surveys/{uuid:key}/mark", "survey_marking", MARK, SurveyDetail)
def marking(request: PageRequest, key: UUID, body: Sent) -> SurveyDetail:
    """Enter a survey's result as a mark in the assessment of its year."""
    survey = find_survey(request, key)
    act_once(request, body, lambda: actions.mark_survey(survey=survey, by=request.by))
    return _read(request, key)


def _read(request: PageRequest, key: UUID) -> SurveyDetail:
    survey = find_survey(request, key)
    results = {comparison.result.item.key: comparison.result for comparison in compare_results(survey, None)}

    def count(item: BallotQuestion) -> dict[str, int] | None:
        result = results.get(item.key)
        return {option.key: result.votes(option.key) for option in item.options} if result and result.marks else None

    questions = [SurveyQuestion(text=item.text, counts=count(item)) for item in list_items(survey.ballot)]
    return SurveyDetail(**_describe(survey).model_dump(), questions=questions)


def _describe(survey: Survey) -> SurveyLine:
    has_result = bool(survey.judgements)
    return SurveyLine(
        id=survey.pk,
        organization=survey.organization.code,
        audience=Audience(survey.audience),
        year=survey.year,
        last_day=survey.last_day,
        stage=BallotStage(survey.ballot.stage),
        answers=survey.ballot.valid if has_result else None,
        judgements=survey.judgements if has_result else None,
        satisfied=survey.satisfied if has_result else None,
        page=f"/surveys/{survey.pk}/",
    )
