"""The kinds of notice, with the text and urgency of each."""

from dataclasses import dataclass
from enum import StrEnum
from uuid import UUID

TEXT = "bilingual_text"  # The key in `Notice.values` for a notice's own text, which replaces the sentence of its kind.


class Kind(StrEnum):
    """The kind of event that a notice reports."""

    RETURNED = "returned"
    DOUBTED = "doubted"
    APPROVAL_REVOKED = "approval-revoked"
    CORRECTION_ACCEPTED = "correction-accepted"
    CORRECTION_RETURNED = "correction-returned"
    WAIVED = "waived"
    UNWAIVED = "unwaived"
    NOT_WAIVED = "not-waived"
    WAIVERS_CONFIRMED = "waivers-confirmed"
    WAIVERS_REFUSED = "waivers-refused"
    EXEMPTIONS_CONFIRMED = "exemptions-confirmed"
    EXEMPTIONS_REFUSED = "exemptions-refused"
    EXEMPTIONS_UNDECIDED = "exemptions-undecided"
    EXPLAINED = "explained"
    EXPLANATION_ANSWERED = "explanation-answered"
    POINTS_REVERSED = "points-reversed"
    PACK_PUBLISHED = "pack-published"
    GRANTED = "granted"
    GRANT_ENDED = "grant-ended"
    SIGN_IN_CHANGED = "sign-in-changed"
    GRANT_LAPSED = "grant-lapsed"
    ADMINISTRATOR_LEFT = "administrator-left"
    RECOVERY_REQUESTED = "recovery-requested"
    RECOVERY_CONFIRMED = "recovery-confirmed"
    FACTOR_REMOVED = "factor-removed"
    IDENTITY_LINKED = "identity-linked"
    KEY_REVOKED = "key-revoked"
    CIRCULAR = "circular"
    RECALLED = "recalled"
    REPORT_TO_CHECK = "report-to-check"
    REPORT_TO_SIGN = "report-to-sign"
    REPORT_TO_ISSUE = "report-to-issue"
    REGISTER_APPROVED = "register-approved"
    REGISTER_ISSUED = "register-issued"
    REGISTER_RETURNED = "register-returned"
    REPORT_RETURNED = "report-returned"
    CASE_OPENED = "case-opened"
    CASE_ANSWERED = "case-answered"
    HELP_OFFERED = "help-offered"
    FORM_SENT = "form-sent"
    FORM_WITHDRAWN = "form-withdrawn"
    ASSIGNED = "assigned"
    ASSIGNMENT_ANSWERED = "assignment-answered"
    ASSIGNMENT_EXTENDED = "assignment-extended"
    ASSIGNMENT_RETURNED = "assignment-returned"
    ASSIGNMENT_WITHDRAWN = "assignment-withdrawn"
    VISIT_PLANNED = "visit-planned"
    VISIT_CANCELLED = "visit-cancelled"
    VISIT_CONCLUDED = "visit-concluded"
    SUPERVISED = "supervised"
    SAMPLE_DRAWN = "sample-drawn"
    VERDICT_GIVEN = "verdict-given"
    VERDICT_WITHDRAWN = "verdict-withdrawn"
    VERDICT_OBJECTION_ANSWERED = "verdict-answer"
    SURVEY_OPENED = "survey-opened"
    POLICY_SWITCHED = "policy-switched"
    COMMITTEE_PROPOSED = "committee-proposed"
    PAPER_ENTERED = "paper-entered"
    RECORDS_IMPORTED = "records-imported"
    IMPORT_TO_REVIEW = "import-to-review"
    ENTRY_DAYS = "entry-days"
    SCORE_PREVIEW = "score-preview"
    OBJECTION_RAISED = "objection-raised"
    OBJECTION_ANSWERED = "objection-answered"
    LATENESS_EXCUSED = "lateness-excused"
    SCORE_CHANGED = "score-changed"
    SCORE_LOWERED = "score-lowered"
    SCORE_PUBLISHED = "score-published"
    DEVIATION_PROPOSED = "deviation-proposed"
    DEVIATION_RETURNED = "deviation-returned"
    VETO_DECIDED = "veto-decided"
    FINDING_RAISED = "finding-raised"
    FINDING_WITHDRAWN = "finding-withdrawn"
    FINDING_REDUCED = "finding-reduced"
    FINDING_MAINTAINED = "finding-maintained"
    RECORDS_FALSE = "records-false"
    RECORDS_CLEARED = "records-cleared"
    FINDING_HANDED_IN = "finding-handed-in"
    FINDING_ACCEPTED = "finding-accepted"
    FINDING_RETURNED = "finding-returned"
    LETTER_ISSUED = "letter-issued"
    LETTER_RECALLED = "letter-recalled"
    RELIEF_REQUESTED = "relief-requested"
    RELIEF_DECIDED = "relief-decided"
    DUES_REMITTED = "dues-remitted"
    DUES_DISPUTED = "dues-disputed"
    POINTS_DEDUCTED = "points-deducted"
    ADVICE_WANTED = "advice-wanted"
    ADVICE_GIVEN = "advice-given"
    COURSE_INVITATION = "course-invitation"
    COURSE_UNINVITED = "course-uninvited"
    COURSE_PLACE = "course-place"
    COURSE_REQUEUED = "course-requeued"
    COURSE_CHANGED = "course-changed"
    COURSE_CANCELLED = "course-cancelled"
    COURSE_SHARED = "course-shared"
    ELECTION_CONFIRMED = "election-confirmed"
    APPRAISED = "appraised"
    GRADE_CORRECTED = "grade-corrected"
    OWN_SCORE_SHOWN = "own-score-shown"
    OWN_SCORE_DISPUTED = "own-score-disputed"
    OWN_SCORE_ANSWERED = "own-score-answered"
    TO_CONFIRM = "to-confirm"
    STEP_REOPENED = "step-reopened"
    STEP_RETURNED = "step-returned"
    STEP_REVOKED = "step-revoked"
    STEP_UNDONE = "step-undone"
    ENTRY_CONFIRMED = "entry-confirmed"
    ENTRY_RECORDED = "entry-recorded"
    ENTRY_ARRIVED = "entry-arrived"
    ENTRY_ASSIGNED = "entry-assigned"
    ENTRY_CORRECTED = "entry-corrected"
    ENTRY_REMOVED = "entry-removed"
    ENTRIES_CHANGED = "entries-changed"
    MEETING_CHANGED = "meeting-changed"
    EXAM_SET = "exam-set"
    EXAM_WITHDRAWN = "exam-withdrawn"
    EXAM_CORRECTED = "exam-corrected"
    YEAR_END = "year-end"
    DIGEST = "digest"


@dataclass(frozen=True, slots=True)
class NoticeRule:
    """The wording and urgency of one kind of notice.

    Normally a notice leaves the system only in the weekly digest. An `urgent` one is sent separately in working hours,
    and a `safety` one at any hour. `because` explains why, in the table of kinds that everyone may read.
    """

    name: str
    sentence: str  # Its placeholders are {about} and the values given to `notify`.
    urgent: bool = False
    safety: bool = False
    because: str = ""
    with_reason: str = ""  # The sentence used instead if the notice has the value {because}.


def list_kinds() -> list[tuple[str, str]]:
    """Return the choices of `Notice.kind`. This is a function so that a new kind needs no migration."""
    return [(kind.value, kind.value) for kind in Kind]


@dataclass(frozen=True, slots=True)
class About:
    """The object that a notice is about: its type, its ID and its display name."""

    kind: str
    id: UUID | None
    label: str
