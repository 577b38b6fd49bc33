"""Second looks at quarters that were entered in their last days, and objections to the verdicts of second looks."""

from datetime import datetime
from functools import partial
from typing import Any, Literal
from uuid import UUID

from django.db.models import Q
from ninja import Schema
from pydantic import Field

from taizhang.core.reasons import SECOND_LOOK_REASON
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.models import QuarterLook, SecondLook, Verdict, VerdictObjection
from taizhang.domain.orgs.models import Organization
from taizhang.domain.reviews.objections import MAX_OBJECTION_LENGTH
from taizhang.domain.second_looks.actions.objections import answer_verdict_objection, object_to_verdict
from taizhang.domain.second_looks.actions.quarters import judge_quarter, withdraw_quarter_verdict
from taizhang.domain.second_looks.queries import MAY_OBJECT
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period
from taizhang.web.api.endpoint import get, post
from taizhang.web.api.idempotency import act_once, refuse_used_identifier
from taizhang.web.api.responses import Created, Page, paginate
from taizhang.web.api.schemas import Sent
from taizhang.web.records.lookups import record_not_found
from taizhang.web.records.second_looks import JUDGE
from taizhang.web.second_looks.lists import find_judged_organization, find_look, find_objection, find_quarters
from taizhang.web.ui.pages import PageRequest, within_or_past
from taizhang.web.ui.shortcuts import first_or_refuse


class WaitingQuarters(Schema):
    """An organisation, and its quarters that wait for a second look."""

    organization: str
    periods: list[str]


class QuarterLookLine(Schema):
    """A verdict on a quarter."""

    id: UUID
    verdict: str
    because: str
    withdrawn_at: datetime | None


class VerdictObjectionLine(Schema):
    """An objection to the verdict on a record or a quarter."""

    id: UUID
    verdict_id: UUID
    organization: str
    because: str
    ended_at: datetime | None
    upheld: bool | None = Field(description="Null while it waits, and if it was withdrawn")
    answer: str


class VerdictReasonSent(Sent):
    """The reason for an objection."""

    because: str = Field(max_length=MAX_OBJECTION_LENGTH)


class QuarterVerdictSent(Sent):
    """A verdict on a quarter; "upheld" says that its entries were verified."""

    because: str = Field(max_length=SECOND_LOOK_REASON.max_length)
    period: str = Field(description="Such as 2026-Q4")
    verdict: Literal["upheld", "overturned"]


class VerdictObjectionAnswerSent(VerdictReasonSent):
    """The answer to an objection."""

    upheld: bool


@get("second-looks/quarters", "quarters_waiting", JUDGE, Page[WaitingQuarters])
def waiting_quarters(request: PageRequest) -> Page[WaitingQuarters]:
    """List the organisations that entered a quarter of this year or the last in its last days, until it is judged."""
    periods: dict[UUID, list[str]] = {}
    for row in find_quarters(request):
        periods.setdefault(row["organization"], []).append(str(Period.containing(row["quarter_on"], Kind.QUARTER)))

    def describe(rows: list[Organization]) -> list[WaitingQuarters]:
        return [WaitingQuarters(organization=row.code, periods=periods[row.pk]) for row in rows]

    return paginate(request, Organization.objects.filter(pk__in=periods), ("code", "id"), describe)


@post("organizations/{code}/second-looks", "quarter_verdict", JUDGE, QuarterLookLine)
def quarter_verdict(request: PageRequest, code: str, body: QuarterVerdictSent) -> QuarterLookLine | Created:
    """Judge a quarter that an organisation entered in its last days."""
    judge = partial(judge_quarter, organization_id=find_judged_organization(request, code), by=request.by)

    def give() -> None:
        refuse_used_identifier(QuarterLook.objects.filter(pk=body.id))
        judge(quarter=read_period(body.period), verdict=Verdict(body.verdict), reason=body.because, id=body.id)

    is_new = act_once(request, body, give)
    line = _describe_look(find_look(request, body.id))
    return Created(line) if is_new else line


@post("second-looks/quarters/{uuid:key}/withdrawal", "quarter_verdict_withdrawal", JUDGE, QuarterLookLine)
def quarter_withdrawal(request: PageRequest, key: UUID, body: Sent) -> QuarterLookLine | Created:
    """Withdraw the verdict on a quarter."""
    look = first_or_refuse(within_or_past(request, QuarterLook.objects.filter(pk=key)), record_not_found())
    is_new = act_once(request, body, lambda: withdraw_quarter_verdict(look=look, by=request.by))
    line = _describe_look(find_look(request, key))
    return Created(line) if is_new else line


@get("second-looks/objections", "verdict_objections", Permission.SAMPLES_VIEW, Page[VerdictObjectionLine])
def objections(request: PageRequest) -> Page[VerdictObjectionLine]:
    """List the objections to the verdicts in the caller's scope, the latest first."""
    of_records = Q(second_look__in=within_or_past(request, SecondLook.objects.all()).values("pk"))
    of_quarters = Q(quarter_look__in=within_or_past(request, QuarterLook.objects.all()).values("pk"))
    rows = VerdictObjection.objects.filter(of_records | of_quarters).select_related("organization")
    return paginate(request, rows, ("-at", "id"), lambda part: map(_describe_objection, part))


@post("second-looks/{uuid:key}/objections", "verdict_objection", MAY_OBJECT, VerdictObjectionLine)
def objecting(request: PageRequest, key: UUID, body: VerdictReasonSent) -> VerdictObjectionLine | Created:
    """Object to the verdict on a record or a quarter, or to its withdrawal."""
    look = find_look(request, key)

    def send() -> None:
        refuse_used_identifier(VerdictObjection.objects.filter(pk=body.id))
        object_to_verdict(look=look, words=body.because, id=body.id, by=request.by)

    is_new = act_once(request, body, send)
    line = _describe_objection(find_objection(request, body.id))
    return Created(line) if is_new else line


@post("second-looks/objections/{uuid:key}/answer", "verdict_objection_answer", JUDGE, VerdictObjectionLine)
def answer(request: PageRequest, key: UUID, body: VerdictObjectionAnswerSent) -> VerdictObjectionLine | Created:
    """Answer an objection. Upholding it withdraws the verdict, or gives a withdrawn verdict again."""
    objection = find_objection(request, key)
    act = partial(answer_verdict_objection, objection=objection, upheld=body.upheld, words=body.because, by=request.by)
    is_new = act_once(request, body, act)
    line = _describe_objection(objection)
    return Created(line) if is_new else line


def _describe_look(look: SecondLook | QuarterLook) -> QuarterLookLine:
    return QuarterLookLine(id=look.pk, verdict=look.verdict, because=look.reason, withdrawn_at=look.withdrawn_at)


def _describe_objection(objection: Any) -> VerdictObjectionLine:
    return VerdictObjectionLine(
        id=objection.pk,
        verdict_id=objection.second_look_id or objection.quarter_look_id,
        organization=objection.organization.code,
        because=objection.text,
        ended_at=objection.answered_at or objection.withdrawn_at,
        upheld=objection.upheld,
        answer=objection.answer,
    )
