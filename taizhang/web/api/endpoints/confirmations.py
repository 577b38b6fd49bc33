"""API endpoints to confirm or refuse requested waivers, and unusually high shares of exempt members."""

from datetime import datetime
from functools import partial
from uuid import UUID

from ninja import Schema
from pydantic import Field

from taizhang.core.reasons import GENERAL_REASON, WAIVER_REASON
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.actions.waiver_requests import confirm_waivers, refuse_waivers
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.waivers.requests import find_open_requests
from taizhang.domain.records.actions.exemptions import decide_exemptions, withdraw_exemption_decision
from taizhang.domain.records.rolls.exemptions import find_waiting_shares, may_be_waiting
from taizhang.web.api.endpoint import get, post
from taizhang.web.api.idempotency import add_dated
from taizhang.web.api.responses import Created, Items
from taizhang.web.api.schemas import Sent
from taizhang.web.reviews.exemptions import find_branch, find_branches
from taizhang.web.ui.pages import PageRequest, within

WAIVE = Permission.DUTIES_WAIVE
REVIEW = Permission.RECORDS_REVIEW
MOST_DUTIES = 5000


class WaiverRequest(Schema):
    """A pending request by one user to waive some duties for one reason."""

    id: UUID
    because: str
    at: datetime
    by: str
    duties: list[UUID]


class WaiverDecisionSent(Sent):
    """A decision to confirm or refuse the waivers of some duties. A refusal needs a reason."""

    duties: list[UUID] = Field(min_length=1, max_length=MOST_DUTIES)
    confirmed: bool
    because: str = Field("", max_length=WAIVER_REASON.max_length)


class ExemptShare(Schema):
    """A branch in which an unusually high share of members is exempt from attending."""

    organization: str
    exempt: int
    members: int
    since: datetime


class ExemptionDecisionSent(Sent):
    """A decision to confirm or refuse a branch's number of exempt members. A refusal needs a reason."""

    confirmed: bool
    because: str = Field("", max_length=GENERAL_REASON.max_length)
    exempt: int | None = Field(
        None,
        description="The number of exempt members that the caller read. The decision is refused if it has changed.",
    )


@get("waiver-requests", "waiver_requests", WAIVE, Items[WaiverRequest])
def waiver_requests(request: PageRequest) -> Items[WaiverRequest]:
    """List the requests for waivers that await the district office now."""
    duties = within(request, Duty.objects.all(), Permission.DUTIES_VIEW)
    requests: dict[UUID, WaiverRequest] = {}
    for row in find_open_requests(request.today).filter(duty__in=duties.values("pk")):
        empty = WaiverRequest(id=row.source_id, because=row.because, at=row.at, by=row.by_name, duties=[])
        requests.setdefault(row.source_id, empty).duties.append(row.duty_id)
    return Items(items=list(requests.values()))


@post("waiver-requests/decisions", "waiver_decision", Permission.DUTIES_ISSUE, Items[WaiverRequest])
def waiver_decision(request: PageRequest, body: WaiverDecisionSent) -> Items[WaiverRequest] | Created:
    """Confirm or refuse waivers as the district office, and return the requests that are still pending."""
    decide = confirm_waivers if body.confirmed else refuse_waivers
    act = partial(decide, duty_ids=body.duties, because=body.because, by=request.by)
    return add_dated(request, body, partial(waiver_requests, request), act)


@get("exempt-shares", "exempt_shares", REVIEW, Items[ExemptShare])
def exempt_shares(request: PageRequest) -> Items[ExemptShare]:
    """List the branches whose share of exempt members awaits confirmation now."""
    branches = find_branches(request).filter(may_be_waiting(request.today))
    rows = find_waiting_shares(branches, request.today).select_related("organization").order_by("path")
    return Items(
        items=[
            ExemptShare(organization=row.organization.code, exempt=row.exempt, members=row.members, since=row.since)
            for row in rows
        ]
    )


@post("organizations/{code}/exemption-decision", "exemption_decision", REVIEW, Items[ExemptShare])
def exemption_decision(request: PageRequest, code: str, body: ExemptionDecisionSent) -> Items[ExemptShare] | Created:
    """Confirm or refuse a branch's share of exempt members, and return the branches that are still pending."""
    key = find_branch(request, code).organization_id
    act = partial(
        decide_exemptions,
        organization_id=key,
        confirmed=body.confirmed,
        because=body.because,
        seen=body.exempt,
        by=request.by,
    )
    return add_dated(request, body, partial(exempt_shares, request), act)


@post("organizations/{code}/exemption-decision/withdrawal", "exemption_withdrawal", REVIEW, Items[ExemptShare])
def exemption_withdrawal(request: PageRequest, code: str, body: Sent) -> Items[ExemptShare] | Created:
    """Withdraw the latest decision about a branch's exempt members."""
    act = partial(
        withdraw_exemption_decision, organization_id=find_branch(request, code).organization_id, by=request.by
    )
    return add_dated(request, body, partial(exempt_shares, request), act)
