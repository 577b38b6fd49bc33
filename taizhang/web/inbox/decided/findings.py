"""Past decisions about findings: raising, correcting, accepting and re-checking them, objections and letters."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry
from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.inspections.findings.models import Finding
from taizhang.domain.inspections.findings.states import FindingState
from taizhang.web.inspections.findings.lookups import find_visible_findings, find_visible_letters
from taizhang.web.past_decisions import (
    ANSWERED,
    OBJECTION_ANSWERED,
    SENT_BACK,
    SUBMITTED,
    Matter,
    Outcome,
    PastKind,
    UndoLink,
    build_plain_kind,
    describe_objection,
    is_about,
    load_subjects,
)
from taizhang.web.ui.pages import PageRequest

HAND_IN = "findings.hand-in"
RECHECK = "findings.recheck"
OUTCOMES = {
    "findings.answer-objection": Outcome(OBJECTION_ANSWERED),
    "findings.accept": Outcome(pgettext_lazy("decided", "Accepted"), "findings.reconsider"),
    "findings.return": Outcome(SENT_BACK, "findings.reconsider"),
    RECHECK: Outcome(pgettext_lazy("decided", "Re-checked"), "findings.undo-recheck"),
    HAND_IN: Outcome(SUBMITTED, "findings.take-back"),
}


def build_kind() -> PastKind:
    """Build the `PastKind` for decisions about inspection findings."""
    return PastKind(OUTCOMES, _select, _describe)


def build_raising_kind() -> PastKind:
    """Build the `PastKind` for the findings raised from a visit. Others are side effects, or answer nothing."""
    outcomes = {"findings.raise": Outcome(_("Raise a finding"), "findings.withdraw")}
    return build_plain_kind(outcomes, _find_raised_on_visits, _describe_raised)


def build_letters_kind() -> PastKind:
    """Build the `PastKind` for an organisation's answers to letters about its findings."""
    return build_plain_kind({"letters.answer": Outcome(ANSWERED)}, find_visible_letters, _describe_letter)


def _find_raised_on_visits(request: PageRequest) -> Any:
    return find_visible_findings(request).filter(visit__isnull=False, came_back_of=None)


def _describe_raised(_entry: AuditEntry, finding: Finding) -> Matter:
    return Matter(str(finding), reverse("findings:finding", args=[finding.pk]), finding.organization_id)


def _describe_letter(entry: AuditEntry, letter: Any) -> Matter:
    return Matter(entry.subject_label, reverse("findings:letter", args=[letter.pk]))


def _select(request: PageRequest) -> Q:
    return is_about(find_visible_findings(request))


def _describe(request: PageRequest, entries: Sequence[AuditEntry]) -> Iterator[Matter]:
    findings = Finding.objects.select_related("rectification__submission", "rectification__recheck")
    may_decide = policy.may(request.account, Permission.FINDINGS_RAISE, on=request.today)
    for entry, finding in load_subjects(findings, entries):
        url = reverse("findings:finding", args=[finding.pk])
        undoing = _find_undoing(entry, finding) if may_decide else None
        yield Matter(str(finding), url, finding.organization_id, undoing, outcome=_describe_outcome(entry))


def _describe_outcome(entry: AuditEntry) -> str:
    if entry.verb == RECHECK:
        return "" if entry.details["holds"] else gettext("It came back")
    return describe_objection(entry.details.get("upheld"))


def _find_undoing(entry: AuditEntry, finding: Any) -> UndoLink | None:
    if entry.verb == HAND_IN:
        return None
    rectification = finding.rectification
    if hasattr(rectification, "recheck"):
        is_undoable = entry.verb == RECHECK and rectification.recheck.at == entry.at
        return UndoLink(reverse("findings:recheck_undoing", args=[finding.pk])) if is_undoable else None
    is_decided = finding.state in (FindingState.CLOSED, FindingState.RETURNED)
    if is_decided and rectification.submission.decided_at == entry.at:
        return UndoLink(reverse("findings:reconsideration", args=[finding.pk]), GENERAL_REASON)
    return None
