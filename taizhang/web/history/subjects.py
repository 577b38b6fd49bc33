"""Define whose history may be read by whom, and find the audit entries about a subject."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.apps import apps
from django.db.models import F, Q, QuerySet
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry, AuditSubject
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.access.roles import Permission as P
from taizhang.domain.orgs.merges.survivors import map_records
from taizhang.domain.orgs.models import PlacedQuerySet
from taizhang.domain.procedures.branch_changes.actions import UNDONE
from taizhang.domain.records.models import Activity
from taizhang.domain.records.readers import may_read_review
from taizhang.kernel.errors import N_, Refused
from taizhang.web.assessments.review_meetings.lookups import find_visible_meetings, find_visible_reports
from taizhang.web.assessments.scores.lookups import visible_assessments
from taizhang.web.forms.lookups import find_readable_forms
from taizhang.web.history.entries import subject_label
from taizhang.web.history.sealed import ENTRY, redact_audit_entries
from taizhang.web.history.subject_kinds import PAGE_LOOKUPS, Register, SubjectKind
from taizhang.web.history.typed_texts import withhold_typed_texts
from taizhang.web.imports.lookups import find_readable_uploads
from taizhang.web.inspections.lookups import find_visible_plans, find_visible_rounds, find_visible_visits
from taizhang.web.inspections.supervision.lookups import find_visible_versions
from taizhang.web.orgs.people.lookups import permissions_over
from taizhang.web.register_lookups import find_readable_entries
from taizhang.web.report_lookups import visible_reports
from taizhang.web.reviews.lists import find_reviewable_submissions
from taizhang.web.ui.areas import list_confined_ids
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.pages import PageRequest, within_or_past

# For kinds that show another record's history, that record's kind, where the `of` column is not named after it.
OWNER_KINDS: Mapping[str, str] = {
    "reversal": "pointentry",
    "waiver": "duty",
    "tourstop": "observationtour",
    "fulfilment": "duty",
    "sending": "collectionform",
}
# Shown on the page of an organisation, besides the changes to itself.
ORGANIZATION_VERBS = (
    "orgs.",
    "posts.",
    "groups.",
    "offices.",
    "duties.waive",
    "duties.request-waiver",
    "duties.refuse-waiver",
    "duties.unwaive",
    "duties.close",
    "duties.explain",
    "duties.unexplain",
    "duties.answer",
    "duties.reopen",
    "points.reverse",
    "points.enter",
    "supervision.publish",
    UNDONE,
)
MEMBERSHIP_VERBS = (
    "people.register",
    "people.transfer",
    "people.leave",
    "people.confirm",
    "people.undo-ending",
    "people.correct-ending",
    "people.return",
    "people.merge",
    "people.withdraw",
    "people.undo-merge",
    "people.undo-withdrawal",
    "imports.apply",
)
PERSON_VERBS = ("people.", "posts.", "groups.", "orgs.", "imports.apply", "points.enter", UNDONE)


# Keyed by the model's name in lower case, as in the audit trail. Add a line for each new model. Complaints and data
# from samples are left out, because fewer people may see them than may see their organisation.
SUBJECT_KINDS: Mapping[str, SubjectKind] = {
    "organization": SubjectKind(P.ORGS_VIEW, model="orgs.Organization"),
    "placement": SubjectKind(P.ORGS_VIEW, model="orgs.Placement", of="organization_id"),
    "post": SubjectKind(P.ORGS_VIEW, model="orgs.Post"),
    "group": SubjectKind(P.ORGS_VIEW, model="orgs.Group"),
    "office": SubjectKind(P.ORGS_VIEW, model="orgs.Office"),
    "person": SubjectKind(P.PEOPLE_VIEW, "/people/{key}/", "orgs.Person", dated=True),
    "membership": SubjectKind(P.PEOPLE_VIEW, model="orgs.Membership", of="person_id"),
    "exemption": SubjectKind(P.PEOPLE_VIEW, model="orgs.Exemption", of="person_id"),
    "importrun": SubjectKind(P.IMPORTS_RUN, "/imports/{key}/", "orgs.ImportRun", seen=find_readable_uploads),
    "account": SubjectKind(P.ACCOUNTS_MANAGE, "/accounts-admin/{key}/", "access.Account", whole=True, own="person_id"),
    "grant": SubjectKind(P.GRANTS_MANAGE, "/grants/", "access.Grant", whole=True, own="person_id"),
    "pack": SubjectKind(P.PACKS_VIEW, "/settings/?view=packs", "duties.Pack", whole=True),
    "schemeversion": SubjectKind(P.SCORES_VIEW, "/settings/?view=schemes", "assessments.SchemeVersion", whole=True),
    "duty": SubjectKind(P.DUTIES_VIEW, "/duties/{key}/", "duties.Duty", dated=True),
    "waiver": SubjectKind(P.DUTIES_VIEW, model="duties.Waiver", of="about_id"),
    "fulfilment": SubjectKind(P.DUTIES_VIEW, model="duties.Fulfilment", of="about_id"),
    "officeassignment": SubjectKind(P.DUTIES_VIEW, "/assignments/{key}/", "assignments.Assignment", is_about_area=True),
    "activity": SubjectKind(P.RECORDS_VIEW, "/records/{key}/", "records.Activity", own="attendances__person_id"),
    "attendance": SubjectKind(P.RECORDS_VIEW, model="records.Attendance", of="activity_id"),
    "decision": SubjectKind(P.RECORDS_VIEW, model="records.Decision", of="activity_id"),
    "ballot": SubjectKind(P.RECORDS_VIEW, model="records.Ballot", of="activity_id"),
    "evidence": SubjectKind(P.RECORDS_VIEW, "", "records.Evidence"),
    "gatheringplan": SubjectKind(P.RECORDS_VIEW, "/calendar/plans/{key}/", "records.GatheringPlan"),
    "monththeme": SubjectKind(P.REPORTS_WRITE, model="records.MonthTheme"),
    "paperupload": SubjectKind(P.PAPER_ENTER, "/paper/uploads/{key}/", "records.PaperUpload", own="offered_by_id"),
    "submission": SubjectKind(
        P.RECORDS_VIEW, "/reviews/{key}/", "reviews.Submission", seen=find_reviewable_submissions
    ),
    "pointentry": SubjectKind(P.POINTS_VIEW, "/points/{key}/", "points.PointEntry", own="person_id", dated=True),
    "reversal": SubjectKind(P.POINTS_VIEW, "", "points.Reversal", of="entry_id"),
    "calendarchange": SubjectKind(P.DUTIES_VIEW, "/history/workdays/", "orgs.CalendarChange", whole=True),
    "warrant": SubjectKind(P.POLICIES_VIEW, "/settings/?view=policies", "policies.LegalBasis", whole=True),
    "key": SubjectKind(P.GRANTS_MANAGE, model="access.Key", whole=True, own="account__person_id"),
    "feed": SubjectKind(P.ACCOUNTS_MANAGE, model="feeds.Feed", whole=True, own="person_id"),
    "savedfilter": SubjectKind(
        P.ACCOUNTS_MANAGE, model="preferences.SavedFilter", whole=True, own="account__person_id"
    ),
    "contact": SubjectKind(P.ACCOUNTS_MANAGE, "/me/contact/", "notices.Contact", whole=True, own="person_id"),
    "circular": SubjectKind(P.NOTICES_SEND, model="notices.Circular"),
    "connector": SubjectKind(P.CONNECTORS_SET, model="notices.Connector", whole=True),
    # Only drafts are ever deleted, and a draft is visible to those who issue forms for its office.
    "collectionform": SubjectKind(P.FORMS_ISSUE, "/forms/{key}/", "burden.CollectionForm", seen=find_readable_forms),
    "sending": SubjectKind(P.FORMS_ISSUE, model="burden.Sending", of="form_id"),
    "answer": SubjectKind(P.FORMS_VIEW, "/forms/answers/{key}/copy/", "burden.Answer"),
    "cap": SubjectKind(P.BURDEN_VIEW, "/settings/?view=policies", "burden.Cap", whole=True),
    "plan": SubjectKind(P.VISITS_VIEW, "/visits/plans/{key}/", "inspections.Plan", seen=find_visible_plans),
    "oddity": SubjectKind(P.RECORDS_VIEW, "/visits/oddities/{key}/", "oddities.Anomaly"),
    "inspector": SubjectKind(P.VISITS_PLAN, model="inspections.Inspector"),
    "exam": SubjectKind(P.EXAMS_VIEW, "/exams/{key}/", "exams.Exam"),
    "keycorrection": SubjectKind(P.EXAMS_VIEW, model="exams.KeyCorrection", of="exam_id"),
    "bank": SubjectKind(P.EXAMS_SET, "/exams/banks/{key}/", "exams.Bank"),
    "bankquestion": SubjectKind(P.EXAMS_SET, "/exams/questions/{key}/", "exams.Question"),
    "paper": SubjectKind(P.EXAMS_SET, "/exams/papers/{key}/", "exams.Paper"),
    "election": SubjectKind(P.RECORDS_VIEW, "/elections/{key}/", "elections.Election"),
    "survey": SubjectKind(P.SURVEYS_VIEW, "/surveys/{key}/", "surveys.Survey"),
    "appraisal": SubjectKind(P.RECORDS_VIEW, "/appraisals/{key}/", "appraisal.Appraisal"),
    "scoreround": SubjectKind(P.RECORDS_WRITE, "/appraisals/scores/", "appraisal.ScoreRound"),
    "expert": SubjectKind(P.EXPERTS_VIEW, "/cases/experts/", "experts.Expert", whole=True, own="person_id"),
    "course": SubjectKind(P.COURSES_OFFER, "/learning/courses/{key}/", "learning.Course"),
    "homelesson": SubjectKind(P.RECORDS_WRITE, "", "learning.HomeLesson", own="person_id"),
    "conference": SubjectKind(P.EXPERTS_VIEW, "/consultations/meetings/{key}/", "experts.Conference", whole=True),
    "consultation": SubjectKind(
        P.EXPERTS_VIEW, "/consultations/{key}/", "experts.Consultation", own="expert__person_id"
    ),
    "assessment": SubjectKind(
        P.SCORES_VIEW, "/scores/assessments/{key}/", "assessments.Assessment", seen=visible_assessments
    ),
    "override": SubjectKind(P.SCORES_VIEW, model="assessments.Override"),
    "bandtable": SubjectKind(P.DUES_VIEW, "/dues/bands/", "dues.BandTable", whole=True),
    "duesassessment": SubjectKind(P.DUES_COLLECT, model="dues.Assessment"),
    "collection": SubjectKind(P.DUES_VIEW, model="dues.Collection"),
    "cashentry": SubjectKind(P.DUES_VIEW, model="dues.CashEntry"),
    "relief": SubjectKind(P.DUES_REMIT, model="dues.Relief"),
    "remittance": SubjectKind(P.DUES_VIEW, model="dues.Remittance", is_about_area=True),
    "objection": SubjectKind(P.SCORES_VIEW, "/scores/objections/{key}/", "assessments.Objection"),
    "mark": SubjectKind(P.SCORES_VIEW, "/scores/marks/{key}/", "assessments.Mark"),
    "result": SubjectKind(P.SCORES_VIEW, "/scores/results/{key}/", "assessments.Result"),
    "use": SubjectKind(P.SCORES_VIEW, model="assessments.Use", of="result_id"),
    "round": SubjectKind(P.VISITS_VIEW, "/visits/rounds/{key}/", "inspections.Round", seen=find_visible_rounds),
    "draw": SubjectKind(P.VISITS_VIEW, "/draws/{key}/", "inspections.Draw", of="round_id"),
    "visit": SubjectKind(P.VISITS_VIEW, "/visits/{key}/", "inspections.Visit", seen=find_visible_visits),
    "observationtour": SubjectKind(P.VISITS_VIEW, "/tours/{key}/", "inspections.ObservationTour", is_about_area=True),
    "tourstop": SubjectKind(P.VISITS_VIEW, model="inspections.TourStop", of="tour_id"),
    "finding": SubjectKind(P.FINDINGS_VIEW, "/findings/{key}/", "inspections.Finding"),
    "letter": SubjectKind(P.FINDINGS_VIEW, "/letters/{key}/", "inspections.Letter"),
    "supervisiongroup": SubjectKind(
        P.VISITS_VIEW, "/visits/supervision/groups/", "inspections.SupervisionGroup", whole=True
    ),
    "coverage": SubjectKind(
        P.VISITS_VIEW, "/supervision/versions/{key}/", "inspections.Coverage", seen=find_visible_versions
    ),
    "recount": SubjectKind(P.VISITS_VIEW, model="inspections.Recount", of="visit_id"),
    "reviewmeeting": SubjectKind(
        P.SCORES_VIEW, "/review-meetings/{key}/", "assessments.ReviewMeeting", seen=find_visible_meetings
    ),
    "register": SubjectKind(P.REGISTERS_VIEW, model="registers.Register", whole=True),
    "entry": SubjectKind(P.REGISTERS_VIEW, "/registers/entries/{key}/", "registers.Entry", seen=find_readable_entries),
    "steptaken": SubjectKind(P.REGISTERS_VIEW, model="registers.StepTaken", of="entry_id"),
    "correction": SubjectKind(P.REGISTERS_VIEW, model="registers.Correction", of="entry_id"),
    "deadline": SubjectKind(P.REGISTERS_VIEW, model="registers.Deadline", of="entry_id"),
    "logrow": SubjectKind(P.REGISTERS_VIEW, model="registers.LogRow", of="entry_id"),
    "certificate": SubjectKind(P.PEOPLE_VIEW, model="registers.Certificate", of="person_id"),
    "report": SubjectKind(P.REPORTS_VIEW, "/reports/{key}/", "reports.Report", seen=visible_reports),
    "annualreturn": SubjectKind(P.PEOPLE_VIEW, model="reports.AnnualReturn"),
    "template": SubjectKind(P.REPORTS_WRITE, "/reports/templates/versions/{key}/", "reports.Template"),
    "reviewreport": SubjectKind(
        P.SCORES_VIEW, "/review-meetings/reports/{key}/", "assessments.ReviewReport", seen=find_visible_reports
    ),
}

REGISTERS: Mapping[str, Register] = {
    "workdays": Register(P.DUTIES_VIEW, ("calendar.",), _("Working days and holidays"), "/calendar/"),
    "duties": Register(
        P.DUTIES_ISSUE,
        ("duties.issue", "duties.begin", "duties.cover", "duties.uncover"),
        _("Issuing of duties"),
        "/duties/issuances/",
    ),
    "deductions": Register(P.POINTS_REVERSE, ("points.misses",), _("Deductions for missed duties"), "/points/"),
}


@dataclass(frozen=True, slots=True)
class Subject:
    """A record whose history is requested: its kind, its label, and its own page."""

    key: UUID
    kind: str
    label: str
    noun: SubjectKind
    # False for an audit administrator and an attendee, who see which fields changed, but no values or reasons.
    detailed: bool = True
    is_attendee: bool = False  # Whether the user may see a gathering only because they are on its roll.

    @property
    def url(self) -> str:
        """The URL of the record's own page, or "" if it has none."""
        return self.noun.url.format(key=self.key)


def find_subject(request: PageRequest, key: UUID, kind: str = "") -> Subject:
    """Find the record `key` whose history is requested, or refuse with 404 if the user may not see it."""
    entry = AuditEntry.objects.about(key).filter(subject_kind__in=SUBJECT_KINDS).order_by("-number").first()
    kind = entry.subject_kind if entry is not None else kind
    subject_kind = SUBJECT_KINDS.get(kind)
    if subject_kind is None:
        raise unknown_history_error()
    row = _row(subject_kind, key) if subject_kind.of or entry is None else None
    if subject_kind.of and row is not None:
        return find_subject(
            request,
            getattr(row, subject_kind.of),
            OWNER_KINDS.get(kind, subject_kind.of.removesuffix("_id")),
        )
    if row is None and entry is None:
        raise unknown_history_error()
    may_see = _may_see(request, kind, key, entry) and not _is_refused_by_page(request, kind, key)
    if not may_see and (entry is None or not policy.may(request.account, P.AUDIT_VIEW, on=request.today)):
        raise unknown_history_error()
    if entry is not None and not may_see:
        withhold_typed_texts([entry])
    label = _label(request, kind, entry, row)
    if not may_see:
        return Subject(key, kind, label, subject_kind._replace(url=""), detailed=False)
    is_attendee = kind == "activity" and _is_only_attendee(request, key)
    return Subject(key, kind, label, subject_kind, detailed=not is_attendee, is_attendee=is_attendee)


def _is_only_attendee(request: PageRequest, key: UUID) -> bool:
    """Check whether a user who may see the gathering `key` may not read its review."""
    activity = Activity.objects.placed(F("held_on")).filter(pk=key).first()
    return activity is not None and not may_read_review(request.account, activity, request.today)


def _label(request: PageRequest, kind: str, latest: AuditEntry | None, row: Any) -> str:
    """Return a record's label from its latest audit entry, or else from its row."""
    if latest is None:
        return str(row)
    if kind == ENTRY:  # The history page takes a register entry's name from its own row.
        return ""
    redact_audit_entries(request, [latest])
    return subject_label(latest)


def find_register(request: PageRequest, name: str) -> Register:
    """Return the district-wide data set `name` from `REGISTERS`, or refuse with 404 if the user may not see it."""
    register = REGISTERS.get(name)
    permissions = (register.permission, Permission.AUDIT_VIEW) if register is not None else ()
    if register is None or not any(
        policy.may(request.account, permission, on=request.today) for permission in permissions
    ):
        raise unknown_history_error()
    return register


def filter_by_register(register: Register) -> QuerySet[AuditEntry]:
    """Find the audit entries with the verbs of a district-wide data set, such as the calendar."""
    return AuditEntry.objects.filter(_verbs(register.verbs))


def filter_by_organization(key: UUID, *, people: bool) -> QuerySet[AuditEntry]:
    """Find the audit entries about an organisation, its posts, groups and office, and its merges and splits.

    With `people`, also include members' arrivals and departures.
    """
    verbs = _verbs((*ORGANIZATION_VERBS, *MEMBERSHIP_VERBS) if people else ORGANIZATION_VERBS)
    either = Q(organization_id=key) | Q(number__in=_mentioned(key))
    return AuditEntry.objects.filter(Q(subject_id=key) | (either & verbs))


def filter_by_person(request: PageRequest, key: UUID) -> QuerySet[AuditEntry]:
    """Find the audit entries about a person, including bulk actions that involved them.

    They cover personal details, memberships, posts, exemptions and disclosures.
    """
    records = list(map_records([key]))  # The history of a merged record belongs to the one that was kept.
    bulk_actions = Q(number__in=_mentioned(*records)) & _verbs(PERSON_VERBS)
    # Even the number of a register entry would reveal that it is about this person.
    if not policy.is_self(request.account, key):
        bulk_actions &= ~Q(subject_kind=ENTRY) | Q(subject_id__in=find_readable_entries(request).values("pk"))
    return AuditEntry.objects.filter(Q(subject_id__in=records, subject_kind="person") | bulk_actions)


def filter_by_subject(request: PageRequest, subject: Subject) -> QuerySet[AuditEntry]:
    """Find the audit entries about one database row, `subject`.

    A member who may see a gathering only because they are on its attendance roll does not get the entries about
    inspections. The gathering's page hides these too.
    """
    if subject.kind == "person":
        return filter_by_person(request, subject.key)
    entries = AuditEntry.objects.involving(subject.key)
    return entries.filter(verb__startswith="records.") if subject.is_attendee else entries


def unknown_history_error() -> Refused:
    """Return the refusal for a history that does not exist or that the user may not see."""
    return Refused(
        N_("There is no history of this that you have access to."),
        N_("Open it from the page of the item it belongs to."),
        code="history.unknown",
    )


def _verbs(starts: tuple[str, ...]) -> Q:
    verbs = Q()
    for start in starts:
        verbs |= Q(verb__startswith=start)
    return verbs


def _mentioned(*keys: UUID) -> list[int]:
    """Return the numbers of the audit entries for bulk actions that included any of the subjects `keys`."""
    return list(AuditSubject.objects.filter(subject_id__in=keys).values_list("entry_id", flat=True))


def _row(subject_kind: SubjectKind, key: UUID) -> Any:
    """Return the row with the ID `key`, or None if it was deleted or its kind names no model."""
    if not subject_kind.model:
        return None
    return _rows(subject_kind, key).first()


def _rows(subject_kind: SubjectKind, key: UUID) -> QuerySet[Any]:
    found: QuerySet[Any] = apps.get_model(subject_kind.model)._default_manager.filter(pk=key)
    return found


def _may_see(request: PageRequest, kind: str, key: UUID, entry: AuditEntry | None) -> bool:
    """Check whether the user may see a record, by the same rules as on its own page.

    If its row no longer exists, the organisation of the latest audit entry decides.
    """
    subject_kind = SUBJECT_KINDS[kind]
    account = request.account
    today = request.today
    if kind == "person":
        return policy.is_self(account, key) or permissions_over(request, key, subject_kind.permission)[0]
    if kind == "organization":
        return policy.may(account, subject_kind.permission, key, on=today)
    if subject_kind.seen is not None and _row(subject_kind, key) is not None:
        return subject_kind.seen(request).filter(pk=key).exists()
    committees = list_confined_ids(request) if subject_kind.is_about_area else []
    if committees and _rows(subject_kind, key).filter(organization__in=committees).exists():
        return False
    if subject_kind.whole:
        return policy.may(account, subject_kind.permission, on=today) or _is_own(request, subject_kind, key)
    if subject_kind.model and isinstance(rows := _rows(subject_kind, key), PlacedQuerySet):
        if within_or_past(request, rows, subject_kind.permission).exists() or _is_own(request, subject_kind, key):
            return True
        if rows.exists():
            return False
    return _has_permission_over(request, subject_kind, key, entry) or _is_own(request, subject_kind, key)


def _is_refused_by_page(request: PageRequest, kind: str, key: UUID) -> bool:
    load_extensions()
    if kind not in PAGE_LOOKUPS or _row(SUBJECT_KINDS[kind], key) is None:
        return False
    try:
        PAGE_LOOKUPS[kind](request, key)
    except Refused:
        return True
    return False


def _has_permission_over(request: PageRequest, subject_kind: SubjectKind, key: UUID, entry: AuditEntry | None) -> bool:
    """Check whether the user has the permission of `subject_kind` over the organisation of the record `key`.

    If the record has no organisation, that of the audit `entry` is used. If neither has one, the permission must cover
    the whole district.
    """
    row = _row(subject_kind, key)
    place = getattr(row, "organization_id", None) or (entry.organization_id if entry is not None else None)
    if place is None:
        return policy.scope(request.account, subject_kind.permission, on=request.today).everything
    return policy.may(request.account, subject_kind.permission, place, on=request.today)


def _is_own(request: PageRequest, subject_kind: SubjectKind, key: UUID) -> bool:
    """Check whether the record belongs to the current user, according to the kind's `own` lookup."""
    return (
        bool(subject_kind.own)
        and _rows(subject_kind, key).filter(**{subject_kind.own: request.account.person_id}).exists()
    )
