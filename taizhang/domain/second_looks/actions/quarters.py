"""Give and withdraw the district office's verdict on an organisation's records of a quarter.

The web pages use the batch verdicts of `batches.py`. The API also accepts a simpler verdict, which only says whether
records entered in the quarter's last days were verified.
"""

from collections.abc import Collection
from uuid import UUID

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.reasons import SECOND_LOOK_REASON
from taizhang.domain.cases.models import BatchAnswer, QuarterLook, Verdict
from taizhang.domain.cases.texts import clean_text
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.seals import require_unsealed
from taizhang.domain.orgs.advisory_locks import AdvisoryLock, lock_meetings, wait_for_lock
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.waiting import find_current_offices
from taizhang.domain.records.models import Activity
from taizhang.domain.second_looks.actions.batches import (
    BatchVerdict,
    judge_batch,
    require_waiting,
    withdraw_batch_verdict,
)
from taizhang.domain.second_looks.actions.verdicts import announce_verdict, own_record_error, require_not_withdrawn
from taizhang.domain.second_looks.batches import load_quarter_batch
from taizhang.domain.second_looks.last_days import find_waiting_quarters
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.ids import uuid7
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import Period


def answer_quarter(
    *,
    organization_id: UUID,
    quarter: Period,
    verdict: str,
    reason: str,
    duty_ids: Collection[UUID] | None = None,
    id: UUID | None = None,
    by: Actor,
) -> QuarterLook:
    """Give a verdict on an organisation's quarter, where `verdict` is a value of `BatchAnswer` or of `Verdict`."""
    if verdict in Verdict.values:
        return judge_quarter(
            organization_id=organization_id, quarter=quarter, verdict=Verdict(verdict), reason=reason, id=id, by=by
        )
    batch = load_quarter_batch(organization_id, quarter, by.on) if quarter.kind == PeriodKind.QUARTER else None
    entry = BatchVerdict(BatchAnswer(verdict), reason, duty_ids, id or uuid7())
    return judge_batch(batch=require_waiting(batch), entry=entry, by=by)


@action
def judge_quarter(
    *, organization_id: UUID, quarter: Period, verdict: Verdict, reason: str, id: UUID | None = None, by: Actor
) -> QuarterLook:
    """Store whether a quarter's last-minute entries were verified, without changing its records or duties."""
    organization = _lock_quarter(organization_id, quarter, by)
    if quarter.kind != PeriodKind.QUARTER or not find_waiting_quarters([quarter], by.on).filter(
        organization=organization
    ):
        raise Refused(
            N_("This quarter is not waiting for a second look."),
            N_("Open the list again. It may be out of date."),
            code="second-looks.not-waiting",
        )
    look = QuarterLook.objects.create(
        id=id or uuid7(),
        organization=organization,
        first_on=quarter.first,
        reviewer_id=find_current_offices([organization_id], by.on)[organization_id],
        verdict=verdict,
        reason=clean_text(reason, N_("Reason"), SECOND_LOOK_REASON.max_length),
        by_person_id=by.person_id,
        by_name=by.name,
        at=by.at,
    )
    note(Note("samples.judge-quarter", organization, by, details={"period": str(quarter), "because": look.reason}))
    announce_verdict(look, by)
    return look


@action
def withdraw_quarter_verdict(*, look: QuarterLook, by: Actor) -> QuarterLook:
    """Withdraw a verdict on a quarter, so that the quarter awaits a verdict again."""
    if look.answer:
        return withdraw_batch_verdict(look=look, by=by)
    organization = _lock_quarter(look.organization_id, look.quarter, by)
    look = QuarterLook.objects.get(pk=look.pk)
    require_not_withdrawn(look)
    look.withdrawn_at = by.at
    look.save(update_fields=["withdrawn_at"])
    note(Note("samples.withdraw-verdict", organization, by, details={"period": str(look.quarter)}))
    announce_verdict(look, by)
    return look


def _lock_quarter(organization_id: UUID, quarter: Period, by: Actor) -> Organization:
    """Lock and return the organisation for a verdict on `quarter`.

    Refuse if the quarter's results are locked, or if `by` entered any of its records.
    """
    lock_meetings([organization_id])  # Verdicts on batches hold this lock too.
    wait_for_lock(AdvisoryLock.SEALS, shared=True)
    organization = Organization.objects.select_for_update(no_key=True).get(pk=organization_id)
    require_unsealed([Duty(organization=organization, due_on=quarter.last)])
    records = Activity.objects.in_period(quarter).filter(organization=organization)
    if by.person_id and records.filter(recorded_by_id=by.person_id).exists():
        raise own_record_error()
    return organization
