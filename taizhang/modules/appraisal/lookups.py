"""Find the appraisals, notes and scores that a reader may see."""

from typing import Any, TypeVar
from uuid import UUID

from django.db.models import F, Model, Q, QuerySet

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.schemes import find_member_version
from taizhang.kernel import period_words
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.modules.appraisal.models import Appraisal, AppraisalLine, ScoreRound, TalkNote
from taizhang.web.ui.pages import PageRequest, within, within_or_past
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW = Permission.RECORDS_VIEW  # totals
KEEP = Permission.RECORDS_WRITE  # names: only those who keep a branch's own records hold it
REVIEW = Permission.RECORDS_REVIEW  # the office above, which can be the second person of a ballot
M = TypeVar("M", bound=Model)


def find_one(rows: QuerySet[M], key: UUID) -> M:
    """Find one of the reader's rows; else 404, whether it exists or not."""
    refusal = Refused(
        N_("This does not exist, or you do not have access to it."),
        N_("Look for it in the list."),
        code="appraisal.unknown",
    )
    return first_or_refuse(rows.filter(pk=key), refusal)


def find_appraisals(request: PageRequest, permission: Permission) -> Any:
    """Find the appraisals within reach whose record was not withdrawn, each with its branch as it was that day."""
    appraisals = Appraisal.objects.standing().placed(F("activity__held_on"))
    return within_or_past(request, appraisals, permission).select_related("activity", "ballot", "organization")


def find_kept_appraisal(request: PageRequest, key: UUID) -> Appraisal:
    """Find an appraisal of a branch whose records the reader keeps."""
    appraisal: Appraisal = find_one(find_appraisals(request, KEEP), key)
    return appraisal


def find_kept_lines(request: PageRequest) -> QuerySet[AppraisalLine]:
    """Find the lines of all such appraisals."""
    return AppraisalLine.objects.filter(appraisal__in=find_appraisals(request, KEEP).values("pk"))


def find_kept_rounds(request: PageRequest) -> QuerySet[ScoreRound]:
    """Find the rounds of scores of branches whose records the reader keeps."""
    return within(request, ScoreRound.objects.select_related("organization"), KEEP)


def find_own_notes(request: PageRequest) -> QuerySet[TalkNote]:
    """Find the notes of talks that the reader wrote or was given."""
    return find_notes_of(request.account.person_id).select_related("activity", "person", "author")


def find_notes_of(person_id: UUID) -> QuerySet[TalkNote]:
    """Find the notes of talks that a person wrote or was given."""
    return TalkNote.objects.filter(Q(person=person_id) | Q(author=person_id))


def keeps(request: PageRequest, organization_id: UUID | None = None) -> bool:
    """Check whether the reader keeps the records of a branch, or of any."""
    return policy.may(request.account, KEEP, organization_id, on=request.today)


def read_period(request: PageRequest) -> Period:
    """Return the period that the address names, else the one for which members are being scored."""
    if text := request.GET.get("period"):
        return period_words.read_period(text)
    version = find_member_version(request.on)
    return Period.containing(request.on, Kind(version.period_kind) if version else Kind.YEAR)
