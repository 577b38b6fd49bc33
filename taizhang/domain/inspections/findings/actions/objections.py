"""Object to a finding that names false records, and decide the objection."""

from taizhang.core.actions import action, note
from taizhang.core.actor import Actor
from taizhang.core.reasons import require_reason
from taizhang.core.repetition import require_same
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.texts import clean_text
from taizhang.domain.inspections.findings.actions.findings import withdraw_finding
from taizhang.domain.inspections.findings.false_records import find_named
from taizhang.domain.inspections.findings.models import STANDING_STATES
from taizhang.domain.inspections.findings.responsible_office import (
    build_finding_note,
    lock_finding,
    notify_organization,
)
from taizhang.domain.inspections.findings.withdrawal import ANSWER_VERB
from taizhang.domain.inspections.models import Finding, FindingObjection
from taizhang.domain.inspections.texts import MAX_TEXT_LENGTH
from taizhang.domain.notices.kinds import Kind
from taizhang.kernel.errors import N_, Refused


def may_object(finding: Finding) -> bool:
    """Check whether a finding names a record about which no objection has been decided."""
    latest = find_named(finding).last()
    return latest is not None and not finding.objections.filter(answered_at__gte=latest.at).exists()


@action
def object_to_finding(*, finding: Finding, words: str, by: Actor) -> FindingObjection:
    """Deny that the named records are false. They stay so until the objection is upheld."""
    finding = lock_finding(finding, *STANDING_STATES)
    words = clean_text(words, N_("Reason"), MAX_TEXT_LENGTH)
    if waiting := finding.objections.waiting().first():
        return require_same(waiting, {"words": words})
    if not may_object(finding):
        raise Refused(
            N_("This finding names no record, or an objection to it has been decided."),
            N_("Contact the office that raised the finding."),
            code="findings.no-objection",
        )
    note(build_finding_note("findings.object", finding, by, words=words))
    return FindingObjection.objects.create(finding=finding, words=words, at=by.at, by_name=by.name)


@action
def withdraw_finding_objection(*, finding: Finding, by: Actor) -> None:
    """Withdraw the objection that waits, if there is one."""
    finding = lock_finding(finding, *STANDING_STATES)
    if finding.objections.waiting().update(withdrawn_at=by.at):
        note(build_finding_note("findings.withdraw-objection", finding, by))


@action
def answer_finding_objection(*, finding: Finding, upheld: bool, because: str, by: Actor) -> None:
    """Decide the objection that waits. Upholding it withdraws the finding."""
    because = require_reason(because)
    finding = lock_finding(finding, *STANDING_STATES)
    Authority(by, Permission.FINDINGS_RAISE).require(finding.organization_id)
    answer = {"upheld": upheld, "answer": because, "answered_at": by.at, "answered_by_name": by.name}
    if not finding.objections.waiting().update(**answer):
        raise Refused(
            N_("No objection to this finding is waiting."),
            N_("Open it again. Someone else may have dealt with it."),
            code="findings.state",
        )
    note(build_finding_note(ANSWER_VERB, finding, by, upheld=upheld, because=because))
    if upheld:
        withdraw_finding(finding=finding, because=because, by=by)
    else:
        notify_organization(finding, Kind.FINDING_MAINTAINED, by, because=because)
