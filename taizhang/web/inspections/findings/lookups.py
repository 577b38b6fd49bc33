"""Find the findings and letters a reader may see, and summarise them for other pages."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from django.db.models import F

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.inspections.findings.responsible_office import find_responsible_office
from taizhang.domain.inspections.models import Finding, FindingObjection, FindingQuerySet, Letter, LetterQuerySet, Visit
from taizhang.kernel.errors import N_, Refused
from taizhang.web.inspections.findings import labels
from taizhang.web.ui.pages import PageRequest, within, within_ended, within_or_past
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW = Permission.FINDINGS_VIEW
RAISE = Permission.FINDINGS_RAISE
RECTIFY = Permission.FINDINGS_RECTIFY


def find_visible_findings(request: PageRequest) -> FindingQuerySet:
    """Find the findings at organisations within reach, with their state and the office that deals with them."""
    return within(request, Finding.objects.told(), VIEW).dealt(request.today)


def find_visible_letters(request: PageRequest) -> LetterQuerySet:
    """Find the letters to organisations within reach."""
    return within(request, Letter.objects.select_related("finding"), VIEW)


def is_permitted(request: PageRequest, permission: Permission, organization: UUID | None = None) -> bool:
    """Return whether the reader has a permission, anywhere or over an organisation; never on another day's page."""
    return request.on == request.today and policy.may(request.account, permission, organization, on=request.today)


def is_responsible_office(request: PageRequest, finding: Finding) -> bool:
    """Return whether the reader works for the office that deals with a finding."""
    return is_permitted(request, RAISE) and is_permitted(
        request, RAISE, find_responsible_office(finding, request.today)
    )


def may_rectify(request: PageRequest, finding: Finding) -> bool:
    """Return whether the reader may rectify it, for the organisation or from above; never for the accepting office."""
    return is_permitted(request, RECTIFY, finding.organization_id) and not is_responsible_office(request, finding)


def find_finding(request: PageRequest, key: UUID) -> Finding:
    """Find a finding that the reader may see; else 404."""
    if finding := find_visible_findings(request).filter(pk=key).first():
        return finding
    of_ended = within_ended(request, Finding.objects.told().placed(F("seen_on")), VIEW).dealt(request.today)
    return first_or_refuse(of_ended.filter(pk=key), _unknown_finding())


def find_finding_to_decide(request: PageRequest, key: UUID, permission: Permission) -> Finding:
    """Find a finding over whose organisation the reader also holds another right; else 404."""
    first_or_refuse(within_or_past(request, Finding.objects.filter(pk=key), permission), _unknown_finding())
    return find_finding(request, key)


def find_office_finding(request: PageRequest, key: UUID) -> Finding:
    """Find a finding with which the reader's office deals; else 404."""
    finding = find_finding(request, key)
    if not is_responsible_office(request, finding):
        raise _unknown_finding()
    return finding


def find_rectifiable_finding(request: PageRequest, key: UUID) -> Finding:
    """Find a finding that the reader may rectify; else 404."""
    finding = find_finding(request, key)
    if not may_rectify(request, finding):
        raise _unknown_finding()
    return finding


def find_objection(request: PageRequest, key: UUID) -> FindingObjection:
    """Find an objection to a finding that the reader may see; else 404."""
    objection = first_or_refuse(FindingObjection.objects.filter(pk=key), _unknown_finding())
    objection.finding = find_finding(request, objection.finding_id)
    return objection


def find_letter(request: PageRequest, key: UUID) -> Letter:
    """Find a letter that the reader may see; else 404."""
    if letter := find_visible_letters(request).filter(pk=key).first():
        return letter
    of_ended = within_ended(request, Letter.objects.select_related("finding").placed(F("finding__seen_on")), VIEW)
    return first_or_refuse(of_ended.filter(pk=key), _unknown_letter())


def find_answerable_letter(request: PageRequest, key: UUID) -> Letter:
    """Find a letter that the reader may answer; else 404."""
    letter = find_letter(request, key)
    if not may_rectify(request, letter.finding):
        raise _unknown_letter()
    return letter


def find_office_letter(request: PageRequest, key: UUID) -> Letter:
    """Find a letter about a finding with which the reader's office deals; else 404."""
    letter = find_letter(request, key)
    if not is_responsible_office(request, letter.finding):
        raise _unknown_letter()
    return letter


def _unknown_finding() -> Refused:
    return Refused(
        N_("This finding does not exist, or you do not have permission to do this."),
        N_("Find it in the list of findings. Another office may be dealing with it."),
        code="findings.unknown",
    )


def _unknown_letter() -> Refused:
    """Return the refusal of a letter that is not open to the reader."""
    return Refused(
        N_("This letter does not exist, or you do not have permission to do this."),
        N_("Open it from the page of the finding it belongs to."),
        code="letters.unknown",
    )


@dataclass(frozen=True, slots=True)
class VisitFindings:
    """What a visit led to: its findings, each with its badge, and whether the reader may raise more."""

    findings: Sequence[tuple[Finding, tuple[str, str]]]
    may_raise: bool


def find_visit_findings(request: PageRequest, visit: Visit) -> VisitFindings:
    """Find the findings of a visit; one query, and one more for an office."""
    rows = find_visible_findings(request).filter(visit=visit.pk).order_by("serial")
    may_raise = visit.visits_on <= request.today and is_permitted(request, RAISE)
    return VisitFindings(
        [(row, labels.find_badge(row, request.today)) for row in rows],
        may_raise and is_permitted(request, RAISE, visit.plan.organization_id),
    )
