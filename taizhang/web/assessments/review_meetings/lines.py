"""The to-do lines of review meetings: a report to submit, and a vote to open or close."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.core.statements import prepare
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.models import ReviewMeeting, ReviewReport, ReviewStage
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Placement, Post
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.assessments.review_meetings.lookups import HOLD, VIEW
from taizhang.web.ballots.lines import WaitingVote, describe_vote, select_waiting_votes
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest


@dataclass(frozen=True, slots=True)
class OwedReport:
    """A report that an organisation has yet to submit for a review meeting."""

    id: UUID
    meeting__year: int
    meeting__held_on: date


def list_owed_reports(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield a line for each report that the user writes for a coming review meeting. See `find_own_reports`."""
    may_object = desk.may(Permission.SCORES_OBJECT)
    if (may_object or desk.may(Permission.REPORTS_SIGN)) and request.on == request.today:
        secretary_id = None if may_object else request.account.person_id
        reports = prepare(_select_owed, desk.place.organization_id, secretary_id, request.today)
        yield Lookup(reports, OwedReport, _describe_owed)


def hand_over_reports(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Yield the self-reports that a branch owes, for its handover list."""
    if has_permission_over(request, VIEW, place):
        yield Lookup(_select_owed(place.organization_id, None, request.today), OwedReport, _describe_owed)


def _select_owed(organization_id: UUID, secretary_id: UUID | None, today: date) -> QuerySet[Any, Any]:
    reports = ReviewReport.objects.filter(
        organization=organization_id, handed_in_at=None, meeting__stage=ReviewStage.PREPARING
    )
    if secretary_id:
        posts = Post.objects.on(today).filter(person=secretary_id, kind=PostKind.SECRETARY)
        reports = reports.filter(organization__in=posts.values("organization"))
    return reports.order_by("meeting__held_on", "id")


def _describe_owed(reports: list[OwedReport]) -> Iterator[ToDo]:
    for report in reports:
        what = gettext("Review meeting for {year}").format(year=report.meeting__year)
        url = reverse("reviewing:writing", args=[report.id])
        yield ToDo(what, "", url, "report", gettext("Write the self-report"), due_on=report.meeting__held_on)


def list_votes(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield a line for the vote of the office's review meeting, if the user can be its second person."""
    if desk.may(HOLD) and request.on == request.today:
        votes = prepare(_select_votes, desk.place.organization_id, request.account.person_id, request.today)
        yield Lookup(votes, WaitingVote, _describe_votes)


def _select_votes(office_id: UUID, person_id: UUID, today: date) -> QuerySet[Any, Any]:
    led = Post.objects.on(today).filter(person=person_id, kind=PostKind.SECRETARY).values("organization")
    reports_there = Exists(ReviewReport.objects.filter(meeting=OuterRef("pk"), organization__in=led))
    meetings = ReviewMeeting.objects.active().filter(~reports_there, organization=office_id).placed(today)
    return select_waiting_votes(meetings, person_id, about="pk", day="held_on")


def _describe_votes(votes: list[WaitingVote]) -> Iterator[ToDo]:
    for vote in votes:
        yield describe_vote(vote, reverse("reviewing:meeting", args=[vote.id]))
