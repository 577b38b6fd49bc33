"""Findings: raised, put right, accepted or sent back, checked again."""

from collections.abc import Callable, Iterable
from datetime import date, datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from ninja import Schema
from pydantic import Field

from taizhang.domain.cases.actions.support import offer_help
from taizhang.domain.cases.texts import LONGEST_TEXT
from taizhang.domain.inspections.findings.actions import rectification
from taizhang.domain.inspections.findings.actions.escalation import deduct_points
from taizhang.domain.inspections.findings.actions.false_records import name_false_records
from taizhang.domain.inspections.findings.actions.findings import (
    FindingEntry,
    RecheckEntry,
    accept_rectification,
    extend_deadline,
    raise_visit_findings,
    return_rectification,
    store_recheck,
    undo_decision,
    undo_recheck,
    withdraw_finding,
)
from taizhang.domain.inspections.findings.actions.rectification import RectificationPlan
from taizhang.domain.inspections.findings.false_records import find_named
from taizhang.domain.inspections.findings.responsible_office import find_responsible_people
from taizhang.domain.inspections.models import Finding as Found
from taizhang.domain.inspections.models import Severity, Shortfall
from taizhang.domain.inspections.offices import office_names
from taizhang.domain.inspections.texts import MAX_HELPER_LENGTH, MAX_TEXT_LENGTH, MAX_WITNESS_LENGTH
from taizhang.domain.points.models import PointEntry
from taizhang.web.api.endpoint import get, post, read_filter
from taizhang.web.api.endpoints.submissions import Move
from taizhang.web.api.idempotency import refuse_used_identifier, run_once
from taizhang.web.api.responses import Created, Page, api_address, paginate, require_match
from taizhang.web.api.schemas import (
    Because,
    Code,
    Day,
    File,
    Limit,
    Name,
    OrganizationRef,
    PersonRef,
    Prose,
    Sent,
    Word,
    file_of,
    find_person,
    organization_of,
    person_of,
)
from taizhang.web.inspections.findings.lists import ORDER, FindingFilter, find_chosen_organization, find_findings_below
from taizhang.web.inspections.findings.lookups import (
    RAISE,
    RECTIFY,
    VIEW,
    find_finding,
    find_office_finding,
    find_rectifiable_finding,
)
from taizhang.web.inspections.findings.views.new_findings import (
    find_raisable_visit,
    find_unraised_observations,
    raise_from_form,
)
from taizhang.web.ui.pages import PageRequest, find_organization

Words = Annotated[Prose, Limit(MAX_TEXT_LENGTH)]
Records = Annotated[list[UUID], Field(max_length=1000, description="The false records, if `shortfall` is `not-true`")]


class FindingLine(Schema):
    """A problem that was found, and the deadline for correcting it."""

    id: UUID
    number: str
    organization: OrganizationRef
    came_to_light: str
    seen_on: date
    clause: str = Field(description="The item of the checklist, or the requirement, that is not met")
    words: str
    shortfall: str
    severity: str
    state: str
    due_on: date
    overdue: bool
    href: str
    page: str


class ProgressTold(Schema):
    """An entry on how it goes."""

    at: datetime
    by: str
    words: str
    file: File | None = Field(description="What was shown with it")


class LetterLine(Schema):
    """A letter about the finding; a recalled letter no longer applies."""

    title: str
    office: str
    issued_at: datetime
    due_on: date
    recalled: bool
    href: str


class LookedAgain(Schema):
    """Whether the correction was still effective at the re-check."""

    checked_on: date
    holds: bool
    words: str


class FindingObjectionLine(Schema):
    """An objection to the naming of false records; `upheld` is null until it is answered."""

    at: datetime
    words: str
    upheld: bool | None
    answer: str


class Finding(FindingLine):
    """One of them with what is done about it, and every step so far."""

    office: str = Field(description="The office that deals with it")
    measures: str
    responsible: PersonRef | None
    helper: str
    progress: list[ProgressTold]
    moves: list[Move] = Field(description="Submitted, sent back, accepted")
    letters: list[LetterLine]
    recheck: LookedAgain | None
    came_back_of: str | None
    came_back: str | None = Field(description="What the re-check found when the problem came back")
    points: list[str] = Field(description="What was taken off for it")
    records: list[UUID] | None = Field(description="The records that it names as false; null until its office has said")
    objections: list[FindingObjectionLine]


@get("findings", "findings", VIEW, Page[FindingLine], asks=FindingFilter)
def findings(request: PageRequest) -> Page[FindingLine]:
    """List the findings at organisations in the caller's scope, the newest first."""
    filters = read_filter(request, FindingFilter)

    def lines(rows: Iterable[Any]) -> list[FindingLine]:
        return [FindingLine(**_fields(row, request.today)) for row in rows]

    return paginate(
        request, filters.apply(find_findings_below(request, find_chosen_organization(request, filters))), ORDER, lines
    )


@get("findings/{uuid:key}", "finding", VIEW, Finding)
def finding(request: PageRequest, key: UUID) -> Finding:
    """Return a finding in the caller's scope, from the first observation to the last recheck."""
    row: Any = find_finding(request, key)
    what = row.rectification
    again = row.came_back.standing().first()
    return Finding(
        **_fields(row, request.today),
        office=office_names([row.dealing], request.on)[row.dealing],
        measures=what.measures,
        responsible=person_of(request, what.responsible, row),
        helper=what.helper,
        progress=[_progress(one, key) for one in what.progress.select_related("evidence")],
        moves=[
            Move(move=step.move, at=step.at, by=step.by_name, because=step.because)
            for step in (what.submission.steps.order_by("at", "id") if what.submission else ())
        ],
        letters=[_letter(letter) for letter in row.letters.order_by("rung", "issued_at")],
        recheck=_recheck(getattr(what, "recheck", None)),
        came_back_of=api_address(f"findings/{row.came_back_of_id}") if row.came_back_of_id else None,
        came_back=api_address(f"findings/{again.pk}") if again else None,
        points=[
            api_address(f"points/entries/{entry.pk}")
            for entry in PointEntry.objects.standing().filter(source_id=row.pk)
        ],
        records=[named.activity_id for named in find_named(row)] if row.records_named_at else None,
        objections=_list_objections(row) if row.records_named_at else [],
    )


def change_finding(request: PageRequest, found: Found, body: Sent, act: Callable[[], object]) -> Finding | Created:
    """Act on a finding in the version that was read; who may do so was asked when it was found."""
    with run_once(request, body) as before:
        if not before:
            require_matching_finding(request, found)
            act()
        answer = finding(request, found.pk)
    return answer if before else Created(answer)


def require_matching_finding(request: PageRequest, found: Found) -> None:
    """Lock a finding; refuse if the program means another version."""
    Found.objects.select_for_update(no_key=True).get(pk=found.pk)
    require_match(request, finding(request, found.pk))


def _fields(row: Any, on: date) -> dict[str, Any]:
    names = ("number", "came_to_light", "seen_on", "words", "shortfall", "severity", "state")
    return {
        "id": row.pk,
        "organization": organization_of(row),
        "clause": row.item or row.institution,
        "due_on": row.rectification.due_on,
        "overdue": row.is_overdue(on),
        "href": api_address(f"findings/{row.pk}"),
        "page": f"/findings/{row.pk}/",
        **{name: getattr(row, name) for name in names},
    }


def _progress(entry: Any, key: UUID) -> ProgressTold:
    shown = file_of(entry.evidence, f"/findings/{key}/files") if entry.evidence else None
    return ProgressTold(at=entry.at, by=entry.by_name, words=entry.words, file=shown)


def _letter(letter: Any) -> LetterLine:
    recalled = letter.recalled_at is not None
    return LetterLine(
        title=str(letter),
        office=letter.office_name,
        issued_at=letter.issued_at,
        due_on=letter.due_on,
        recalled=recalled,
        href=api_address(f"letters/{letter.pk}"),
    )


def _recheck(found: Any) -> LookedAgain | None:
    if found is None:
        return None
    return LookedAgain(checked_on=found.checked_on, holds=found.holds, words=found.words)


class FindingSent(Sent):
    """What is wrong, how much it weighs, and until when it should be right."""

    words: Words = Field(description="So that the reader knows what to do; no names of members")
    shortfall: Shortfall = Shortfall.NOT_DONE
    severity: Severity = Severity.MINOR
    due_on: Day


class SeenSent(FindingSent):
    """Which item of the checklist was not met."""

    item: Word
    records: Records | None = None


class SelfCheckSent(FindingSent):
    """A self-reported finding: which requirement is not met, when that was seen and how."""

    organization: Name = Field(description="Its code")
    institution: Code
    seen_on: Day
    account: Annotated[Prose, Limit(LONGEST_TEXT)] = Field(description="How it was checked, and what was seen")


class AccountSent(SelfCheckSent):
    """A reported problem that an office checked."""

    came_to_light: Literal["complaint", "review", "records"]
    seen_by: Annotated[Word, Field(max_length=MAX_WITNESS_LENGTH)]
    records: Records | None = None


@post("visits/{uuid:key}/findings", "finding_of_visit", RAISE, Finding)
def of_visit(request: PageRequest, key: UUID, body: SeenSent) -> Finding | Created:
    """Raise a finding on an item that was not met on a visit."""
    visit = find_raisable_visit(request, key)
    with run_once(request, body) as before:
        if not before:
            refuse_used_identifier(Found.objects.filter(pk=body.id))
            observations = tuple(row.pk for row in find_unraised_observations(visit).get(body.item, ()))
            entry = FindingEntry(**body.model_dump(exclude={"item", "records"}), observations=observations)
            (raised,) = raise_visit_findings(visit=visit, entries=[entry], by=request.by)
            _name_records(request, raised, body)
        answer = finding(request, body.id)
    return answer if before else Created(answer)


@post("findings", "finding_by_account", RAISE, Finding)
def by_account(request: PageRequest, body: AccountSent) -> Finding | Created:
    """Raise a finding on a problem from a complaint or a review meeting that an office checked."""
    return _told(request, body)


@post("findings/self-checks", "finding_self_check", RECTIFY, Finding)
def self_check(request: PageRequest, body: SelfCheckSent) -> Finding | Created:
    """Record a finding of the caller's own organisation; it is corrected like any other."""
    return _told(request, body)


def _told(request: PageRequest, body: SelfCheckSent) -> Finding | Created:
    of = find_organization(request, body.organization).organization
    with run_once(request, body) as before:
        if not before:
            refuse_used_identifier(Found.objects.filter(pk=body.id))
            _name_records(request, raise_from_form(request, of, body.model_dump()), body)
        answer = finding(request, body.id)
    return answer if before else Created(answer)


def _name_records(request: PageRequest, raised: Found, body: FindingSent) -> None:
    if record_ids := getattr(body, "records", None):
        name_false_records(finding=raised, record_ids=record_ids, by=request.by)


class UndertakingSent(Sent):
    """What will be done, who answers for it, and who helps."""

    measures: Words
    responsible: UUID = Field(description="Somebody who holds a post in the organisation, or a member")
    helper: Annotated[Word, Limit(MAX_HELPER_LENGTH)] = ""


class ProgressSent(Sent):
    """How it goes."""

    words: Words
    file: UUID | None = Field(default=None, description="What shows it; sent before, to `files` of the finding")


class HandingInSent(ProgressSent):
    """A description of what was done, unless reported before."""

    words: Words = ""


@post("findings/{uuid:key}/undertaking", "finding_undertaking", RECTIFY, Finding, matched=True)
def undertaking(request: PageRequest, key: UUID, body: UndertakingSent) -> Finding | Created:
    """Save what will be done about a finding and who is responsible; it can be changed until it is submitted."""
    found = find_rectifiable_finding(request, key)
    responsible = find_person(find_responsible_people(found.organization_id, request.today), body.responsible)
    entry = RectificationPlan(body.measures, responsible, body.helper)
    return change_finding(
        request, found, body, lambda: rectification.plan_rectification(finding=found, entry=entry, by=request.by)
    )


@post("findings/{uuid:key}/progress", "finding_progress", RECTIFY, Finding, matched=True)
def progress(request: PageRequest, key: UUID, body: ProgressSent) -> Finding | Created:
    """Report the progress, with a file if one is worth showing; this is optional."""
    return _report_progress(request, key, body, rectification.report_progress)


@post("findings/{uuid:key}/handing-in", "finding_handing_in", RECTIFY, Finding, matched=True)
def handing_in(request: PageRequest, key: UUID, body: HandingInSent) -> Finding | Created:
    """Submit the correction, to be accepted by another person."""
    return _report_progress(request, key, body, rectification.submit_rectification)


@post("findings/{uuid:key}/taking-back", "finding_taking_back", RECTIFY, Finding, matched=True)
def taking_back(request: PageRequest, key: UUID, body: Sent) -> Finding | Created:
    """Withdraw what was submitted, before there is a decision on it."""
    found = find_rectifiable_finding(request, key)
    return change_finding(
        request, found, body, lambda: rectification.withdraw_rectification(finding=found, by=request.by)
    )


def _report_progress(
    request: PageRequest, key: UUID, body: ProgressSent, act: Callable[..., object]
) -> Finding | Created:
    """Add an entry on what is done, with the file that shows it."""
    found = find_rectifiable_finding(request, key)
    return change_finding(
        request, found, body, lambda: act(finding=found, words=body.words, upload=body.file, by=request.by)
    )


class AcceptanceSent(Sent):
    """The result of an acceptance, and the day of the recheck."""

    words: Words = ""
    recheck_on: Day | None = None


class TimeSent(Because):
    """Until when there is time, and why; the reason for more time can have 200 characters."""

    due_on: Day


class ReturnSent(Because):
    """Why a correction is returned. Without a later `due_on`, one that came in time has at least seven days."""

    due_on: Day | None = None


class RecheckSent(Sent):
    """Whether the correction is still effective; if not, what was seen and the new deadline."""

    checked_on: Day
    holds: bool = Field(strict=True)
    words: Words = ""
    due_on: Day | None = None


class DeductionSent(Sent):
    """Under which clause of the pack points are taken off."""

    clause: Word


@post("findings/{uuid:key}/acceptance", "finding_acceptance", RAISE, Finding, matched=True)
def acceptance(request: PageRequest, key: UUID, body: AcceptanceSent) -> Finding | Created:
    """Accept the correction and close the finding; users who submitted it or are responsible for it cannot."""
    return _decide(request, key, body, accept_rectification)


@post("findings/{uuid:key}/return", "finding_return", RAISE, Finding, matched=True)
def returning(request: PageRequest, key: UUID, body: ReturnSent) -> Finding | Created:
    """Return an insufficient correction, with the reason and a new deadline."""
    return _decide(request, key, body, return_rectification)


@post("findings/{uuid:key}/reconsideration", "finding_reconsideration", RAISE, Finding, matched=True)
def reconsideration(request: PageRequest, key: UUID, body: Because) -> Finding | Created:
    """Revoke a decision; the submitted correction waits for acceptance again."""
    return _decide(request, key, body, undo_decision)


@post("findings/{uuid:key}/more-time", "finding_more_time", RAISE, Finding, matched=True)
def more_time(request: PageRequest, key: UUID, body: TimeSent) -> Finding | Created:
    """Give the organisation more time, never less."""
    return _decide(request, key, body, extend_deadline)


@post("findings/{uuid:key}/withdrawal", "finding_withdrawal", RAISE, Finding, matched=True)
def withdrawal(request: PageRequest, key: UUID, body: Because) -> Finding | Created:
    """Withdraw a wrong finding; deducted points are restored, and its letters no longer apply."""
    return _decide(request, key, body, withdraw_finding)


@post("findings/{uuid:key}/deduction", "finding_deduction", RAISE, Finding, matched=True)
def deduction(request: PageRequest, key: UUID, body: DeductionSent) -> Finding | Created:
    """Deduct the points of a clause, once per finding, while it is being corrected or after its deadline."""
    return _decide(request, key, body, deduct_points)


@post("findings/{uuid:key}/help", "finding_help", RAISE, Finding, matched=True)
def help_offer(request: PageRequest, key: UUID, body: Sent) -> Finding | Created:
    """Offer help to the organisation: that comes before letters and points."""
    return _decide(request, key, body, lambda finding, by: offer_help(organization=finding.organization_id, by=by))


@post("findings/{uuid:key}/recheck", "finding_recheck", RAISE, Finding, matched=True)
def rechecking(request: PageRequest, key: UUID, body: RecheckSent) -> Finding | Created:
    """Record whether the correction is still effective; a problem that came back becomes a new finding."""
    entry = RecheckEntry(**body.model_dump(exclude={"id"}))
    return _decide(request, key, body, lambda finding, by, **_said: store_recheck(finding=finding, entry=entry, by=by))


@post("findings/{uuid:key}/recheck/withdrawal", "finding_recheck_withdrawal", RAISE, Finding, matched=True)
def recheck_withdrawal(request: PageRequest, key: UUID, body: Because) -> Finding | Created:
    """Withdraw a re-check, and the finding that resulted from it."""
    return _decide(request, key, body, undo_recheck)


def _decide(request: PageRequest, key: UUID, body: Sent, act: Callable[..., Any]) -> Finding | Created:
    found = find_office_finding(request, key)
    data = body.model_dump(exclude={"id"})
    return change_finding(request, found, body, lambda: act(finding=found, **data, by=request.by))


def _list_objections(finding: Any) -> list[FindingObjectionLine]:
    return [
        FindingObjectionLine(at=objection.at, words=objection.text, upheld=objection.upheld, answer=objection.answer)
        for objection in finding.objections.filter(withdrawn_at=None)
    ]
