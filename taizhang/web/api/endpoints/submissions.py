"""Submissions: what waits for an office; approved, sent back, and an approval undone."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any
from uuid import UUID

from ninja import Schema

from taizhang.domain.records.actions.reviews import approve_records, send_back_record, undo_approvals
from taizhang.domain.reviews.models import Step
from taizhang.domain.reviews.models import Submission as Handed
from taizhang.web.api.endpoint import get, post, read_filter
from taizhang.web.api.idempotency import run_once
from taizhang.web.api.responses import Created, Page, api_address, paginate, require_match
from taizhang.web.api.schemas import Because, OrganizationRef, Sent, organization_of
from taizhang.web.records.lookups import record_not_found
from taizhang.web.reviews.lists import REVIEW, QueueFilter, find_waiting, find_within_reach
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import first_or_refuse

ORDER = ("submission__submitted_at", "id")


class SubmissionLine(Schema):
    """A submitted gathering, and the state of its review."""

    id: UUID
    organization: OrganizationRef
    title: str
    state: str
    round: int
    submitted_at: datetime
    submitted_by: str
    activity: str
    href: str
    page: str


class Move(Schema):
    """One move of its life: who, when, why."""

    move: str
    at: datetime
    by: str
    because: str


class Submission(SubmissionLine):
    """One of them with its life so far."""

    reviewer: str
    decided_at: datetime | None
    decided_by: str
    moves: list[Move]


@get("submissions", "submissions", REVIEW, Page[SubmissionLine], asks=QueueFilter)
def submissions(request: PageRequest) -> Page[SubmissionLine]:
    """List what waits for the reader's offices, the longest waiting first; `everyone` shows other offices too."""
    return paginate(request, find_waiting(request, read_filter(request, QueueFilter)), ORDER, _lines)


@get("submissions/{uuid:key}", "submission", REVIEW, Submission)
def submission(request: PageRequest, key: UUID) -> Submission:
    """Return a submission in the caller's scope, in any state."""
    return build_submission(request, key)


@post("submissions/{uuid:key}/approval", "submission_approval", REVIEW, Submission, matched=True)
def approval(request: PageRequest, key: UUID, body: Sent) -> Submission | Created:
    """Approve: duties are met, points are posted."""
    return _change(request, key, body, lambda: approve_records(submission_ids=[key], by=request.by))


@post("submissions/{uuid:key}/return", "submission_return", REVIEW, Submission, matched=True)
def sent_back(request: PageRequest, key: UUID, body: Because) -> Submission | Created:
    """Send back, with the reason."""
    return _change(request, key, body, lambda: send_back_record(submission_id=key, because=body.because, by=request.by))


@post("submissions/{uuid:key}/reversal", "submission_reversal", REVIEW, Submission, matched=True)
def reversal(request: PageRequest, key: UUID, body: Because) -> Submission | Created:
    """Undo an approval, with the reason: duties are open again, points are reversed."""
    return _change(
        request, key, body, lambda: undo_approvals(submission_ids=[key], because=body.because, by=request.by)
    )


def _change(request: PageRequest, key: UUID, body: Sent, act: Any) -> Submission | Created:
    build_submission(request, key)
    with run_once(request, body) as before:
        if before:
            return build_submission(request, key)
        Handed.objects.select_for_update(of=("self",)).filter(pk=key).first()  # locked while it is compared
        require_match(request, build_submission(request, key))
        act()
    return Created(build_submission(request, key))


def build_submission(request: PageRequest, key: UUID) -> Submission:
    """Build a submission in the caller's scope, with its history; else 404."""
    activities = find_within_reach(request).select_related("submission__reviewer").filter(submission_id=key)
    activity = first_or_refuse(activities, record_not_found())
    handed = activity.submission
    return Submission(
        **_fields(activity),
        reviewer=handed.reviewer.code,
        decided_at=handed.decided_at,
        decided_by=handed.decided_by_name,
        moves=[
            Move(move=step.move, at=step.at, by=step.by_name, because=step.because)
            for step in Step.objects.filter(submission=handed).order_by("at", "id")
        ],
    )


def _lines(found: Iterable[Any]) -> list[SubmissionLine]:
    return [SubmissionLine(**_fields(row)) for row in found]


def _fields(row: Any) -> dict[str, Any]:
    handed = row.submission
    return {
        "id": handed.pk,
        "organization": organization_of(row),
        "title": row.title,
        "state": handed.state,
        "round": handed.round,
        "submitted_at": handed.submitted_at,
        "submitted_by": handed.submitted_by_name,
        "activity": api_address(f"activities/{row.pk}"),
        "href": api_address(f"submissions/{handed.pk}"),
        "page": f"/reviews/{handed.pk}/",
    }
