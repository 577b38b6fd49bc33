"""What surveys add to homes, to an organisation's page and to a member's own page."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import F, Q, QuerySet
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.translation import gettext, pgettext

from taizhang.core.statements import prepare
from taizhang.domain.ballots.models import BallotStage
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.tree.belonging import find_own_organizations
from taizhang.kernel.measures import Measure
from taizhang.modules.surveys.labels import format_share
from taizhang.modules.surveys.lookups import HOLD, MARK, VIEW
from taizhang.modules.surveys.models import Audience, Survey
from taizhang.web.additions import Addition, Lookup, Section, ToDo
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.status_lines import Line
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

MOST_LINES = 3


@dataclass(frozen=True, slots=True)
class SurveyRow:
    """The fields of a survey that a to-do line needs."""

    id: UUID
    title: str
    last_day: date
    satisfied: int
    judgements: int


def add_to_home(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Add reminders to a home page: to put up an open survey's poster, or to close an expired survey."""
    if desk.may(HOLD):
        today = request.today
        surveys = prepare(_select_open, desk.place.organization_id, desk.place.path, desk.may(MARK), today)
        describe = partial(_describe_open, desk, today)
        yield Lookup(surveys.limit(MOST_LINES), SurveyRow, lambda rows: map(describe, rows))


def add_to_handover(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Add the open surveys about a branch to its handover list."""
    if has_permission_over(request, VIEW, place):
        surveys = _select_open(place.organization_id, place.path, may_mark=False, today=request.today)
        yield Lookup(surveys, SurveyRow, lambda rows: map(_describe_unclosed, rows))


def _select_open(organization_id: UUID, path: str, may_mark: bool, today: date) -> QuerySet[Any, Any]:
    surveys = Survey.objects.filter(ballot__stage=BallotStage.OPEN)
    waiting = Q(organization=organization_id) & (Q(last_day__gte=today) | Q(is_external=False))
    if may_mark:
        surveys = surveys.placed(today).under(path)
        waiting |= Q(is_external=True, last_day__lt=today) & ~Q(organization=organization_id)
    return surveys.filter(waiting).annotate(title=F("ballot__title")).order_by("last_day", "id")


def add_to_organization(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Add the latest survey results about an organisation to its page."""
    if has_permission_over(request, VIEW, place):
        surveys = Survey.objects.with_result().filter(
            organization=place.organization_id, ballot__closed_at__date__lte=request.on
        )
        rows = surveys.annotate(title=F("ballot__title"))[:MOST_LINES]
        yield Lookup(rows, SurveyRow, lambda rows: map(_describe_result, rows))


def list_own_lines(request: PageRequest) -> Iterator[Line]:
    """Yield lines for a member's own page that invite them to the open surveys of their organisations.

    Answers are anonymous, so a line stays after the member has answered.
    """
    for link, last_day in prepare(_select_own_surveys, request.account.person_id, request.today).fetch_tuples():
        yield Line(
            pgettext("survey", "Survey"),
            gettext("Five questions, until {day}").format(day=format_day(last_day, "short")),
            reverse("surveys:answering", args=[link]),
            note=pgettext("survey", "anonymous"),
            day=request.on,  # The line counts as news for as long as the survey is open.
        )


def _select_own_surveys(person_id: UUID, on: date) -> QuerySet[Any, Any]:
    organization_ids = find_own_organizations(person_id, on)
    surveys = Survey.objects.accepting(on).filter(audience=Audience.MEMBERS, organization__in=organization_ids)
    return surveys.values_list("link", "last_day")


def _describe_open(desk: Desk, today: date, row: SurveyRow) -> ToDo:
    """Build the to-do line of an open survey: a reminder to close it, or to put up its poster."""
    url = reverse("surveys:survey", args=[row.id])
    if row.last_day < today:
        return ToDo(row.title, gettext("The last day has passed. Close it to see the result."), url, "star")
    note = gettext("People can answer until {day}. Put up the poster.").format(day=date_format(row.last_day))
    section = Section.WAITING if desk.view is DeskView.OWN else Section.OTHERS
    return ToDo(row.title, note, url, "star", due_on=row.last_day, section=section)


def _describe_unclosed(row: SurveyRow) -> ToDo:
    return ToDo(row.title, "", reverse("surveys:survey", args=[row.id]), "star", due_on=row.last_day)


def _describe_result(row: SurveyRow) -> ToDo:
    note = gettext("Satisfaction: {share}").format(share=format_share(Measure(row.satisfied, row.judgements)))
    return ToDo(row.title, note, reverse("surveys:survey", args=[row.id]), "star")
