"""Announced grades hold their record, a branch has one appraisal a year, and members' scores hold their scheme."""

from collections.abc import Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.core.dependants import Ask, Basis, Dependant, Follow, Refuse, declare
from taizhang.core.stored_faults import Leftover, declare_leftover
from taizhang.domain.assessments.models import SchemeVersion, SchemeWithdrawal
from taizhang.domain.orgs.names import name_organization
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import N_
from taizhang.kernel.workflow import State
from taizhang.modules.appraisal.attendance import (
    CONTRADICTED_GRADES,
    find_contradicted_grades,
    find_contradicted_lines,
    is_contradicted_now,
)
from taizhang.modules.appraisal.duty_results import update_appraisal_duties
from taizhang.modules.appraisal.models import Appraisal, AppraisalLine, AppraisalQuerySet, ScoreRound
from taizhang.modules.appraisal.rules import can_appraise

WITHDRAWN = Basis(Activity, "activity", verbs=["records.withdraw"])
SUBMITTED_AGAIN = Basis(Activity, "activity", verbs=["records.revise"])


def find_grades_without_record(among: Q) -> QuerySet[Appraisal]:
    """Find the appraisals whose announced grades have vanished, because their gathering's record is withdrawn.

    One is left out if other grades are announced for that year, so that a branch which earlier versions allowed to
    announce twice can withdraw one of the two.
    """
    is_replaced = Exists(_select_same_year(Appraisal.objects.active().exclude(announced_at=None)))
    return _find_graded(among).filter(~is_replaced, activity__submission__state=State.WITHDRAWN)


def find_grades_of_other_gathering(among: Q) -> list[Appraisal]:
    """Find the announced grades whose record is no longer that of an appraisal for their year."""
    appraisals = _find_graded(among).active().select_related("activity")
    return [appraisal for appraisal in appraisals if not can_appraise(appraisal.activity, appraisal.year)]


def find_grades_of_other_attendees(among: Q) -> list[Appraisal]:
    """Find the announced grades that contradict the attendance which their record has just been given."""
    return [appraisal for appraisal in _find_graded(among).select_related("activity") if is_contradicted_now(appraisal)]


def find_sheets_grading_absentees(among: Q) -> list[Appraisal]:
    """Find the open sheets with a grade for a member whom the record has just marked as away."""
    sheets = Appraisal.objects.filter(among, announced_at=None).select_related("activity")
    return [sheet for sheet in sheets if find_contradicted_lines(sheet).exclude(grade="").exists()]


def find_lines_to_update(among: Q) -> list[AppraisalLine]:
    """Find the rows without a grade that contradict the revised attendance."""
    appraisals = Appraisal.objects.filter(among).select_related("activity")
    return [line for appraisal in appraisals for line in find_contradicted_lines(appraisal).filter(grade="")]


def find_rivals(among: Q) -> QuerySet[Appraisal]:
    """Find the other appraisals of the same branch and year as those that match `among`."""
    return Appraisal.objects.active().filter(Exists(_select_same_year(Appraisal.objects.active().filter(among))))


def find_scores_without_scheme(among: Q) -> QuerySet[ScoreRound]:
    """Find the scores that were shown to members under a version of the scheme that is withdrawn."""
    return ScoreRound.objects.filter(among, scheme__in=SchemeWithdrawal.objects.values("version"))


def _select_same_year(appraisals: QuerySet[Appraisal]) -> QuerySet[Appraisal]:
    return appraisals.filter(organization=OuterRef("organization"), year=OuterRef("year")).exclude(pk=OuterRef("pk"))


def _find_announced(among: Q) -> QuerySet[Appraisal]:
    return Appraisal.objects.filter(among).exclude(announced_at=None)


def _find_graded(among: Q) -> AppraisalQuerySet:
    has_grades = Exists(AppraisalLine.objects.filter(appraisal=OuterRef("pk")).exclude(grade=""))
    return Appraisal.objects.filter(among, has_grades).exclude(announced_at=None)


def _update_participation(lines: Sequence[AppraisalLine], by: Actor) -> None:
    for line in lines:
        line.takes_part = not line.takes_part
        line.grade = ""
    AppraisalLine.objects.bulk_update(lines, ["takes_part", "grade"])
    for appraisal in dict.fromkeys(line.appraisal for line in lines):
        note(Note("appraisals.save", appraisal, by))


def _clear_grades(sheets: Sequence[Appraisal], by: Actor) -> None:
    _update_participation([line for sheet in sheets for line in find_contradicted_lines(sheet).exclude(grade="")], by)


def _update_duties(appraisals: Sequence[Appraisal], by: Actor) -> None:
    for appraisal in appraisals:
        update_appraisal_duties(appraisal, by)


def _name_with_branch(row: Appraisal | ScoreRound) -> str:
    return f"{name_organization(row.organization)} {row}"


def _build_address(appraisal: Appraisal) -> str:
    return f"/appraisals/{appraisal.pk}/"


declare(
    Dependant(
        code="appraisal.graded",
        bases=[WITHDRAWN],
        find=find_grades_without_record,
        policy=Refuse(
            N_("The record cannot be withdrawn, because announced grades rest on it: {rows}."),
            N_("Revise the record instead. Announced grades change only by a correction."),
        ),
        fault=N_("Grades were announced, but their record is withdrawn. Have the branch submit it again."),
        address=_build_address,
        label=_name_with_branch,
    )
)
declare(
    Dependant(
        code="appraisal.other-gathering",
        bases=[Basis(Activity, "activity", verbs=["records.revise", "records.restore-values"])],
        find=find_grades_of_other_gathering,
        policy=Refuse(
            N_("Announced grades rest on this record: {rows}."),
            N_("It must stay an appraisal of members, held in the appraised year or the next."),
        ),
        fault=N_("Grades were announced, but their record is no appraisal for that year. Have the branch correct it."),
        address=_build_address,
        label=_name_with_branch,
    )
)
declare(
    Dependant(
        code="appraisal.other-attendees",
        bases=[SUBMITTED_AGAIN],
        find=find_grades_of_other_attendees,
        policy=Refuse(
            N_("Announced grades rest on who attended: {rows}."),
            N_("First correct the grades of the members whose attendance is wrong, and then change the record."),
        ),
        address=_build_address,
        label=_name_with_branch,
        finds_only_faults=False,
    )
)
declare_leftover(
    Leftover(
        code=CONTRADICTED_GRADES,
        find=find_contradicted_grades,
        fault=N_("The attendance changed after the grades were announced. Have the branch correct one of the two."),
        address=_build_address,
        label=_name_with_branch,
    )
)
declare(
    Dependant(
        code="appraisal.graded-absentees",
        bases=[SUBMITTED_AGAIN],
        find=find_sheets_grading_absentees,
        policy=Ask(
            N_("Members who are now marked as away already have a grade in {rows}."),
            N_("If you go on, these grades are cleared."),
            _clear_grades,
        ),
        address=_build_address,
        label=_name_with_branch,
        finds_only_faults=False,
    )
)
declare(
    Dependant(
        code="appraisal.taking-part",
        bases=[SUBMITTED_AGAIN],
        find=find_lines_to_update,
        policy=Follow(_update_participation),
        finds_only_faults=False,
    )
)
declare(
    Dependant(
        code="appraisal.twice",
        bases=[SUBMITTED_AGAIN, Basis(Appraisal, "pk", verbs=["appraisals.open", "appraisals.announce"])],
        find=find_rivals,
        policy=Refuse(
            N_("The branch already has an appraisal for that year: {rows}."),
            N_("Continue with that one. A member who was appraised later is added there by a correction."),
        ),
        fault=N_("The branch has two appraisals for one year. Have it withdraw the record of one."),
        address=_build_address,
        label=_name_with_branch,
    )
)
declare(
    Dependant(
        code="appraisal.duties",
        bases=[WITHDRAWN, SUBMITTED_AGAIN],
        find=_find_announced,
        policy=Follow(_update_duties),
        finds_only_faults=False,
    )
)
declare(
    Dependant(
        code="member-scores.scheme-in-use",
        bases=[Basis(SchemeVersion, "scheme", verbs=["schemes.withdraw"])],
        find=find_scores_without_scheme,
        policy=Refuse(
            N_("Members have been shown scores under this version: {rows}."),
            N_("Ask those branches to withdraw the scores first, or publish a version for a later period."),
        ),
        fault=N_("Members were shown scores under a withdrawn scheme. Have the branch withdraw them."),
        address=lambda scores: f"/appraisals/scores/{scores.organization.code}/?period={scores.period}",
        label=_name_with_branch,
    )
)
