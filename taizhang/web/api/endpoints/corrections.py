"""API endpoints for requests to correct an approved gathering: submit, accept, return and withdraw them."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from django.db.models import F
from ninja import Schema
from pydantic import Field

from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.access.roles import Permission
from taizhang.domain.records.actions.corrections import (
    accept_correction,
    request_correction,
    return_correction,
    withdraw_correction,
)
from taizhang.domain.records.entries.stored_entries import load_requested_entry
from taizhang.domain.records.models import Activity
from taizhang.domain.records.models import Correction as Request
from taizhang.domain.records.models.correction import CorrectionState
from taizhang.domain.records.reviews.differences import CorrectionDifference, load
from taizhang.web.api.endpoint import get, post, read_filter
from taizhang.web.api.endpoints.activities import require_matching_activity
from taizhang.web.api.endpoints.submissions import ApprovalSent
from taizhang.web.api.idempotency import act_once, refuse_used_identifier, run_once
from taizhang.web.api.record_changes import RecordChangeSent
from taizhang.web.api.responses import Created, Page, api_address, paginate
from taizhang.web.api.schemas import Because, Limit, Sent, Word
from taizhang.web.records.corrections import DifferenceDetail, describe_differences
from taizhang.web.records.lookups import find_corrections, find_record, record_not_found
from taizhang.web.ui.lists.filters import Filter, condition
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW = Permission.RECORDS_VIEW
WRITE = Permission.RECORDS_WRITE
REVIEW = Permission.RECORDS_REVIEW


@dataclass(frozen=True)
class Corrections(Filter):
    """The query parameters that filter the list of correction requests."""

    state: CorrectionState | None = condition("", "state", default=None)


class ActivityCorrectionSent(RecordChangeSent):
    """A request to correct a gathering, with the fields that are to change. `id` identifies the request."""

    because: Annotated[Word, Limit(GENERAL_REASON.max_length)] = Field(
        "",
        description="The reason. Required unless the request only fills blanks or adds files.",
    )


class CorrectedField(Schema):
    """One field that a correction changes, with its old and new values as display text."""

    field: str
    label: str
    before: str
    after: str


class ActivityCorrection(Schema):
    """A request to correct an approved gathering.

    `changes` and `consequences` are empty once it is accepted, withdrawn or replaced.
    """

    id: UUID
    activity: str
    state: str = Field(description="One of waiting, returned, accepted, withdrawn or replaced")
    because: str
    requested_at: datetime
    requested_by: str
    answer: str
    decided_at: datetime | None
    decided_by: str
    changes: list[CorrectedField]
    files: list[str] = Field(description="The URLs of the files that the correction adds")
    consequences: list[str] = Field(description="Sentences that describe the effects on duties, points and hours")
    doubts: list[str] = Field(description="The codes of the doubts with which the corrected record would be approved")
    href: str


@get("corrections", "corrections", REVIEW, Page[ActivityCorrection], asks=Corrections)
def corrections(request: PageRequest) -> Page[ActivityCorrection]:
    """List the requests to correct gatherings in the reviewer's scope, oldest first."""
    rows = read_filter(request, Corrections).apply(find_corrections(request, REVIEW))
    return paginate(request, rows, ("at", "id"), lambda page_rows: _describe(request, page_rows))


@post("activities/{uuid:key}/corrections", "activity_correction", WRITE, ActivityCorrection, matched=True)
def submission(request: PageRequest, key: UUID, body: ActivityCorrectionSent) -> ActivityCorrection | Created:
    """Request the correction of an approved gathering. This replaces the caller's earlier request for it.

    Omitted fields keep their values. While an earlier request awaits review, these are the values that it asks for.
    """
    find_record(request, key)
    with run_once(request, body) as is_repeated:
        if is_repeated:
            return _build(request, body.id)
        refuse_used_identifier(Request.objects.filter(pk=body.id))
        require_matching_activity(request, key)
        activity = find_record(request, key)
        entry = body.apply(request, activity, load_requested_entry(activity))
        request_correction(entry=entry, because=body.because, id=body.id, by=request.by)
    return Created(_build(request, body.id))


@get("corrections/{uuid:key}", "correction", VIEW, ActivityCorrection)
def correction(request: PageRequest, key: UUID) -> ActivityCorrection:
    """Return one request to correct a gathering."""
    return _build(request, key)


@post("corrections/{uuid:key}/approval", "correction_approval", REVIEW, ActivityCorrection, decides=True)
def approval(request: PageRequest, key: UUID, body: ApprovalSent) -> ActivityCorrection | Created:
    """Accept a request to correct a gathering.

    If its consequences have changed meanwhile, the request stays pending and is returned with the new ones.
    """
    answer = body.build_answer()
    return _change(request, key, body, lambda row: accept_correction(correction=row, answer=answer, by=request.by))


@post("corrections/{uuid:key}/return", "correction_return", REVIEW, ActivityCorrection, decides=True)
def sent_back(request: PageRequest, key: UUID, body: Because) -> ActivityCorrection | Created:
    """Send back a request to correct a gathering, with a reason of at most 400 characters."""
    because = body.because
    return _change(request, key, body, lambda row: return_correction(correction=row, because=because, by=request.by))


@post("corrections/{uuid:key}/withdrawal", "correction_withdrawal", WRITE, ActivityCorrection)
def withdrawal(request: PageRequest, key: UUID, body: Sent) -> ActivityCorrection | Created:
    """Withdraw a request to correct a gathering, while it is pending or after it was sent back."""
    return _change(request, key, body, lambda row: withdraw_correction(correction=row, by=request.by))


def _change(
    request: PageRequest, key: UUID, body: Sent, act: Callable[[Request], object]
) -> ActivityCorrection | Created:
    correction_request = _find(request, key)
    is_new = act_once(request, body, lambda: act(correction_request))
    return Created(_build(request, key)) if is_new else _build(request, key)


def _find(request: PageRequest, key: UUID) -> Request:
    rows = find_corrections(request, request.permission or VIEW)
    return first_or_refuse(rows.filter(pk=key), record_not_found())


def _build(request: PageRequest, key: UUID) -> ActivityCorrection:
    return _describe(request, [_find(request, key)])[0]


def _describe(request: PageRequest, requests: Iterable[Any]) -> list[ActivityCorrection]:
    rows = list(requests)
    records = Activity.objects.placed(F("held_on")).in_bulk([row.activity_id for row in rows])
    pairs = {
        row.pk: (records[row.activity_id], load(CorrectionDifference, row.difference)) for row in rows if row.difference
    }
    details = dict(zip(pairs, describe_differences(request, list(pairs.values())), strict=True))
    return [_describe_one(row, details.get(row.pk)) for row in rows]


def _describe_one(row: Request, detail: DifferenceDetail | None) -> ActivityCorrection:
    return ActivityCorrection(
        id=row.pk,
        activity=api_address(f"activities/{row.activity_id}"),
        state=row.state,
        because=row.because,
        requested_at=row.at,
        requested_by=row.by_name,
        answer=row.answer,
        decided_at=row.decided_at,
        decided_by=row.decided_by_name,
        changes=[CorrectedField(**field._asdict()) for field in detail.fields] if detail else [],
        files=[file.url for file in detail.files] if detail else [],
        consequences=detail.consequences if detail else [],
        doubts=row.difference["doubts"] if row.difference else [],
        href=api_address(f"corrections/{row.pk}"),
    )
