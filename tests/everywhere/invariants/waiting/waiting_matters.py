"""Every kind of line of the to-do list: whose it is, how it is settled, and what each event makes of it."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import timedelta

from taizhang.domain.access.actions.accounts import close_account
from taizhang.domain.access.actions.grants import end_grant
from taizhang.domain.anomalies.actions import judge_anomaly
from taizhang.domain.anomalies.models import Says
from taizhang.domain.assessments.actions import objections, overrides, review_meetings
from taizhang.domain.assessments.actions.assessments import close_period
from taizhang.domain.assessments.actions.review_reports import submit_self_report
from taizhang.domain.assessments.models import Deviation
from taizhang.domain.assignments.actions.answers import answer_assignment
from taizhang.domain.assignments.actions.assignments import withdraw_assignment
from taizhang.domain.cases.actions.cases import answer_case, close_case
from taizhang.domain.cases.actions.support import request_help
from taizhang.domain.cases.models import BatchAnswer, Verdict
from taizhang.domain.duties.actions.waiver_requests import confirm_waivers
from taizhang.domain.duties.actions.waivers import answer_explanations, waive_duty, withdraw_waiver
from taizhang.domain.forms.actions import submit_answer, withdraw_form
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.inspections.findings.actions.escalation import answer_letter, recall_letter
from taizhang.domain.inspections.findings.actions.findings import (
    FindingEntry,
    RecheckEntry,
    accept_rectification,
    raise_visit_findings,
    store_recheck,
    withdraw_finding,
)
from taizhang.domain.inspections.findings.actions.objections import answer_finding_objection
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification
from taizhang.domain.inspections.tours.actions import cancel_tour
from taizhang.domain.inspections.visits.actions.observations import conclude_visit
from taizhang.domain.inspections.visits.actions.visits import cancel_visit
from taizhang.domain.notices.actions.recoveries import answer_recovery
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.queries import mark_all_read
from taizhang.domain.orgs.actions.endings import undo_ending
from taizhang.domain.orgs.actions.people import tell_people_apart
from taizhang.domain.procedures.transfers.actions.letters import accept_member
from taizhang.domain.records.actions.corrections import return_correction, withdraw_correction
from taizhang.domain.records.actions.decisions import close_decision
from taizhang.domain.records.actions.drafts import discard_draft
from taizhang.domain.records.actions.exemptions import decide_exemptions
from taizhang.domain.records.actions.imports import decide_entry_days
from taizhang.domain.records.actions.planning import cancel_plan
from taizhang.domain.records.actions.records import withdraw_record
from taizhang.domain.records.actions.reviews import recall_record, undo_approvals
from taizhang.domain.registers.actions.entries.entries import remove_entry, restore_entry
from taizhang.domain.registers.actions.steps.refusals import acknowledge_refusal
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.reports.actions.handovers import withdraw_handover
from taizhang.domain.reports.actions.reports import approve_report
from taizhang.domain.second_looks.actions.batches import BatchVerdict, judge_batch
from taizhang.domain.second_looks.actions.objections import answer_verdict_objection, withdraw_look
from taizhang.domain.second_looks.actions.peer_review import ReadingEntry, store_reading
from taizhang.domain.second_looks.actions.verdicts import VerdictEntry, give_verdict
from taizhang.domain.second_looks.batches import list_waiting_batches
from taizhang.kernel.periods import Period
from taizhang.modules.appraisal.actions import scores
from taizhang.modules.appraisal.actions import voting as appraisal_voting
from taizhang.modules.committees.actions import hold_meeting, withdraw_resolution
from taizhang.modules.dues.actions import reliefs, remittances
from taizhang.modules.elections.actions.confirmation import confirm_election, return_election
from taizhang.modules.elections.actions.preparation import cancel_election
from taizhang.modules.elections.actions.voting import delete_round, open_phone_round
from taizhang.modules.exams.actions.exams import withdraw_exam
from taizhang.modules.exams.actions.sheets import judge_answers
from taizhang.modules.experts.actions import DiagnosisEntry, assign_expert, diagnose, withdraw_consultation
from taizhang.modules.experts.models import Consultation
from taizhang.modules.learning.actions.courses import cancel_course
from taizhang.modules.learning.actions.invitations import answer_invitation, invite_people, withdraw_invitation
from taizhang.modules.learning.models import Answer
from taizhang.modules.surveys.actions import cancel_survey, close_survey, mark_survey, open_survey, reopen_survey
from tests.everywhere.invariants.waiting.waiting_district import OPERATOR, WARNINGS, approve_waiting
from tests.support.factories import inspections, notices
from tests.support.factories.modules import dues
from tests.support.scenarios.district import gathering

WHY = "情况有变"
# The sources that yield only links below the list, the one whose rows are the kinds of notice, and the monthly roll
# of dues, which waits for no one subject.
# The first two are tested in web/reports/test_outdated_results.py and modules/appraisal/test_dependants.py. The next
# three appear only after a further step, and are in waiting_answers.py. The other lines of a register's draft are
# tested in web/registers/workbooks/test_branch_lists.py, and vacancies in modules/elections.
WITHOUT_ROW = {
    "outdated results",
    "stored faults",
    "lost changes",
    "decisions: left-over-dues",
    "scrutinized votes",
    "decisions: register-drafts",
    "own register drafts",
    "returned register drafts",
    "issued registers",
    Kind.REGISTER_ISSUED,
    "vacancies",
    "dues",
    "inspections",
    "register shortcuts",
    "shortcuts",
    "messages",
}
DUTIES = "duties"  # the lines that the list adds to those of its sources
# The matters of these sources name no ordinary member. When one has left, it is enough that they are still listed.
APART_FROM_MEMBERS = {
    *(*WARNINGS, Kind.CIRCULAR, Kind.RECOVERY_REQUESTED, Kind.ADMINISTRATOR_LEFT, Kind.LETTER_ISSUED),
    *(Kind.ADVICE_WANTED, Kind.SCORE_PREVIEW, Kind.IMPORT_TO_REVIEW, Kind.ENTRY_DAYS, Kind.CORRECTION_RETURNED),
    Kind.DEVIATION_RETURNED,
    *("year end", "drafts", "help", "findings", "visits", "tours", "reports"),
    *("decisions", "assigned", "readings", "assignments", "committees", "matches"),
    *(f"decisions: {code}" for code in ("objections", "verdict-objections", "finding-objections", "overrides")),
    *(f"decisions: {code}" for code in ("batches", "corrections", "explanations", "second-looks", "waivers")),
    *(f"decisions: {code}" for code in ("exemptions", "consultations", "acceptances", "rechecks", "elections")),
    *("assessments", "conclusions", "visit findings", "decisions: anomalies", "short answers", "own surveys"),
    *("held surveys", "election votes", "appraisal votes", "self-reports", "review votes"),
}
OPENING = "开始投票"
FOLLOWS_OFFICE = {"office merged": "new_officer"}
FOLLOWS_BRANCH = {"branch moved": "new_officer", "office merged": "new_officer"}
FOLLOWS_MEMBER = {**FOLLOWS_BRANCH, "member moved": "new_officer"}
ENDS_WITH_BRANCH = {"branch merged": None, "branch closed": None}
EXPIRES = {"expired": None}


@dataclass(frozen=True)
class Matter:
    """A line of one user's list. It stays there through every event, unless `after` or the event says otherwise."""

    source: str  # the name of a source of lines, or a kind of notice
    holder: str
    answer: Callable | None  # what the holder does, after which the line is gone; None if it is only a reminder
    withdraw: Callable | None = None  # another way in which the subject ends
    after: Mapping[str, str | None] = field(default_factory=dict)  # by event: who has the line then
    mark: str = ""  # a part of its text or address, where the source has several lines
    prepare: Callable | None = None  # what happens before the line appears, if the district does not have it yet

    def __str__(self) -> str:
        return f"{self.source} {self.mark} of {self.holder}"


def _judge_batches(_town, by):
    for batch in list_waiting_batches(by.on):
        judge_batch(batch=batch, entry=BatchVerdict(BatchAnswer.LATE, WHY), by=by)


def _propose_again(town, by) -> None:
    entry = overrides.OverrideEntry(Deviation.CORRECTION, WHY, town.first)
    overrides.propose_override(assessment=town.assessment, entry=entry, by=by)


def _assign_experts(town, by):
    for consultation in Consultation.objects.known().filter(stage="asked"):
        assign_expert(consultation=consultation, expert=town.expert, by=by)


def _read(_town, by) -> None:
    mark_all_read(person_id=by.person_id, now=by.at)


def _close_decision(town, by) -> None:
    close_decision(duty=town.decision, done_on=by.on, words=WHY, by=by)


def _object_again(town, by) -> None:
    """Open the preview and object. Its notice is settled by reading, since other parts can still be disputed."""
    _read(town, by)
    objections.withdraw_objection(objection=town.objection, by=by)
    objections.raise_objection(assessment=town.assessment, entry=objections.ObjectionEntry(town.first, WHY), by=by)


def _fill_in_form(town, by) -> None:
    typed = {str(question.pk): "2" for question in town.sending.form.questions.filter(source="")}
    submit_answer(answer=town.sending.answers.get(organization=town.first), typed=typed, by=by)


def answer_receipt(town, by):
    """Confirm it, unless a merger has given the member a later membership, which the roster cannot skip."""
    if town.step.entry.moves.exists():
        return_step(step=town.step, because=WHY, by=by)
    else:
        confirm_step(step=town.step, by=by)


def _raise_finding(town, by) -> None:
    entry = FindingEntry(words=WHY, due_on=by.on + timedelta(days=30), observations=(town.unmet.pk,))
    raise_visit_findings(visit=town.unraised, entries=[entry], by=by)


def _mark_answer(town, by) -> None:
    judge_answers(exam=town.short_exam, credits={(town.short_exam.sittings.get().pk, town.short_number): 100}, by=by)


def open_election_vote(town, by) -> None:
    open_phone_round(election=town.vote, number=1, by=by)


def open_appraisal_vote(town, by) -> None:
    appraisal_voting.open_voting(appraisal=town.appraisal, by=by)


def open_review_vote(town, by) -> None:
    submit_self_report(report=town.self_report, text=WHY, by=OPERATOR)
    review_meetings.open_voting(meeting=town.review, by=by)


def _cancel_review(town, by) -> None:
    review_meetings.cancel_review_meeting(meeting=town.review, because=WHY, by=by)


MATTERS = [
    Matter(
        Kind.CIRCULAR,
        "secretary",
        _read,
        lambda town, by: notices.recall(town.circular),
        dict.fromkeys(("holders left", "roles ended", *ENDS_WITH_BRANCH), "secretary"),
    ),
    *(Matter(kind, "leader", _read) for kind in WARNINGS),
    Matter(
        Kind.RECOVERY_REQUESTED,
        "security_admin",
        lambda town, by: answer_recovery(recovery_id=town.recovery.pk, confirm=True, by=by),
        lambda town, by: close_account(account=town.audit_admin, by=by),
        EXPIRES,
    ),
    Matter(
        Kind.ADMINISTRATOR_LEFT,
        "security_admin",
        lambda town, by: end_grant(grant=town.leaver.grants.get(), on=by.on, by=by),
        lambda town, by: undo_ending(person=town.leaver, because=WHY, by=by),
    ),
    Matter(Kind.PAPER_ENTERED, "secretary", lambda town, by: withdraw_record(activity=town.record, by=by)),
    Matter(Kind.IMPORT_TO_REVIEW, "district_officer", lambda town, by: undo_import(run=town.imported, by=by)),
    Matter(
        Kind.ENTRY_DAYS,
        "district_officer",
        lambda town, by: decide_entry_days(run=town.imported, accepted=True, by=by),
        lambda town, by: undo_import(run=town.imported, by=by),
    ),
    Matter(
        Kind.SCORE_PREVIEW,
        "secretary",
        _object_again,
        after=EXPIRES,
    ),
    Matter(
        "decisions: objections",
        "colleague",
        lambda town, by: objections.answer_objection(objection=town.objection, upheld=False, answer=WHY, by=by),
        lambda town, by: objections.withdraw_objection(objection=town.objection, by=by),
    ),
    Matter(
        "decisions: overrides",
        "colleague",
        lambda town, by: overrides.confirm_override(override=town.override, by=by),
        lambda town, by: overrides.reject_override(override=town.override, because=WHY, by=by),
    ),
    Matter(Kind.DEVIATION_RETURNED, "district_officer", _propose_again),
    Matter(
        Kind.LETTER_ISSUED,
        "secretary",
        lambda town, by: answer_letter(letter=town.letter, words=WHY, by=by),
        lambda town, by: recall_letter(letter=town.letter, because=WHY, by=by),
    ),
    Matter(
        Kind.DUES_DISPUTED,
        "secretary",
        lambda town, by: dues.remittance(town.collection, by),
        lambda town, by: remittances.reopen_remittance(remittance=town.disputed, by=by),
    ),
    Matter(
        Kind.ADVICE_WANTED,
        "colleague",
        lambda town, by: diagnose(consultation=town.consultation, entry=DiagnosisEntry(WHY), by=by),
        lambda town, by: withdraw_consultation(consultation=town.consultation, by=by),
        {**ENDS_WITH_BRANCH, "roles ended": "colleague"},
    ),
    Matter(
        Kind.COURSE_INVITATION,
        "member",
        lambda town, by: answer_invitation(invitation=town.invitation, answer=Answer.ACCEPTED, by=by),
        lambda town, by: withdraw_invitation(invitation=town.invitation, by=by),
        EXPIRES,
    ),
    Matter(
        Kind.COURSE_CHANGED,
        "member",
        lambda town, by: answer_invitation(invitation=town.place, answer=Answer.DECLINED, by=by),
        lambda town, by: cancel_course(course=town.place.course, reason=WHY, by=by),
        EXPIRES,
    ),
    Matter(
        Kind.COURSE_CANCELLED,
        "member",
        _read,
        lambda town, by: restore_entry(entry=town.cancelled.entry, by=by),
        EXPIRES,
    ),
    Matter(
        Kind.COURSE_UNINVITED,
        "member",
        _read,
        lambda town, by: invite_people(course=town.uninvited, people=[town.member.person_id], by=by),
        EXPIRES,
    ),
    Matter(
        Kind.OWN_SCORE_SHOWN,
        "member",
        lambda town, by: scores.set_objection(score=town.score, text=WHY, by=by),
        after={**EXPIRES, "member left": "member"},
    ),
    Matter(
        "registers",
        "secretary",
        lambda town, by: take_step(entry=town.returned_step.entry, step="received", on=by.on, words=WHY, by=by),
        lambda town, by: remove_entry(entry=town.returned_step.entry, because=WHY, by=by),
        mark="{town.returned_step.entry_id}",
    ),
    Matter(
        "registers",
        "secretary",
        lambda town, by: acknowledge_refusal(entry=town.refused_step.entry, by=by),
        mark="{town.refused_step.entry_id}",
    ),
    Matter(Kind.STEP_RETURNED, "secretary", _read, mark="{town.lapsed_step.entry_id}"),
    Matter(
        "decisions: consultations",
        "district_officer",
        _assign_experts,
        lambda town, by: withdraw_consultation(consultation=town.request, by=by),
        ENDS_WITH_BRANCH,
    ),
    Matter(Kind.COURSE_INVITATION, "newcomer", _read, after=EXPIRES),
    Matter(
        DUTIES,
        "secretary",
        lambda town, by: gathering(town, "L05", held_on=town.owed.starts_on, at=by.at),
        lambda town, by: waive_duty(duty=town.owed, because=WHY, by=by),
        {"locked": None},
        "{town.owed.pk}",
    ),
    Matter("year end", "district_officer", None),  # it stays after the lock, until the year is archived
    Matter(
        "returned",
        "secretary",
        lambda town, by: withdraw_record(activity=town.returned, by=by),
        lambda town, by: recall_record(submission_id=town.returned.submission_id, by=by),
    ),
    Matter(
        "reviews",
        "street_officer",
        approve_waiting,
        lambda town, by: withdraw_record(activity=town.record, by=by),
        FOLLOWS_BRANCH,
    ),
    Matter("plans", "secretary", lambda town, by: cancel_plan(plan=town.plan, by=by), after=EXPIRES),
    Matter("drafts", "secretary", lambda town, by: discard_draft(draft=town.draft, person=town.secretary.person)),
    Matter(
        "help",
        "secretary",
        lambda town, by: request_help(case=town.offer, words=WHY, by=by),
        lambda town, by: close_case(case=town.offer, because=WHY, by=by),
        {"locked": None},
    ),
    Matter(
        "decisions: cases",
        "street_officer",
        lambda town, by: answer_case(case=town.offer, words=WHY, by=by),
        after={**FOLLOWS_BRANCH, **ENDS_WITH_BRANCH, "locked": None},
        mark="{town.offer.pk}",
    ),
    Matter(
        "decisions: cases",
        "street_officer",
        lambda town, by: answer_case(case=town.case, words=WHY, by=by),
        after=FOLLOWS_OFFICE,
        mark="{town.case.pk}",
    ),
    Matter(
        "decisions: cases",
        "street_officer",
        lambda town, by: answer_case(case=town.correction, words=WHY, by=by),
        after=FOLLOWS_MEMBER,
        mark="{town.correction.pk}",
    ),
    Matter(
        "decisions: waivers",
        "district_officer",
        lambda town, by: confirm_waivers(duty_ids=[town.essential.pk], by=by),
        lambda town, by: withdraw_waiver(duty=town.essential, because=WHY, by=by),
        {"locked": None},
    ),
    Matter(
        "decisions: exemptions",
        "street_officer",
        lambda town, by: decide_exemptions(organization_id=town.aged.pk, confirmed=True, by=by),
        after=FOLLOWS_OFFICE,
    ),
    Matter(
        "decisions: explanations",
        "street_officer",
        lambda town, by: answer_explanations(duties=[town.missed.pk], words=WHY, by=by),
        lambda town, by: gathering(town, "L05", held_on=town.missed.starts_on, at=by.at),
        {**FOLLOWS_BRANCH, "locked": None},
    ),
    Matter("decisions: batches", "district_officer", _judge_batches),
    Matter(
        "decisions: verdict-objections",
        "district_officer",
        lambda town, by: answer_verdict_objection(objection=town.verdict_objection, upheld=False, words=WHY, by=by),
        lambda town, by: withdraw_look(town.verdict_objection.look, by),
    ),
    Matter(
        "decisions: corrections",
        "street_officer",
        lambda town, by: return_correction(correction=town.requested, because=WHY, by=by),
        lambda town, by: withdraw_correction(correction=town.requested, by=by),
        FOLLOWS_BRANCH,
    ),
    Matter(
        Kind.CORRECTION_RETURNED,
        "secretary",
        lambda town, by: withdraw_correction(correction=town.declined, by=by),
        lambda town, by: undo_approvals(submission_ids=[town.declined.activity.submission_id], because=WHY, by=by),
    ),
    Matter(
        "decisions: second-looks",
        "district_officer",
        lambda town, by: give_verdict(activity=town.doubted, entry=VerdictEntry(Verdict.UPHELD, 1, WHY), by=by),
        lambda town, by: undo_approvals(submission_ids=[town.doubted.submission_id], because=WHY, by=by),
        {"locked": None},
    ),
    Matter(
        "findings",
        "secretary",
        lambda town, by: submit_rectification(
            finding=inspections.undertaken(town.finding, town.secretary.person), words=WHY, by=by
        ),
        lambda town, by: withdraw_finding(finding=town.finding, because=WHY, by=by),
    ),
    Matter(
        "decisions: finding-objections",
        "district_officer",
        lambda town, by: answer_finding_objection(finding=town.untrue, upheld=False, because=WHY, by=by),
        lambda town, by: withdraw_finding(finding=town.untrue, because=WHY, by=by),
    ),
    Matter(
        "decisions: acceptances",
        "district_officer",
        lambda town, by: accept_rectification(finding=town.handed_in, by=by),
        lambda town, by: withdraw_finding(finding=town.handed_in, because=WHY, by=by),
    ),
    Matter(
        "decisions: rechecks",
        "district_officer",
        lambda town, by: store_recheck(finding=town.closed, entry=RecheckEntry(by.on, True, "", None), by=by),
    ),
    Matter(
        "decisions: elections",
        "new_officer",
        lambda town, by: confirm_election(election=town.elected, by=by),
        lambda town, by: return_election(election=town.elected, because=WHY, by=by),
    ),
    Matter(
        "visits",
        "colleague",
        None,
        lambda town, by: cancel_visit(visit=town.visit, because=WHY, by=by),
        EXPIRES | ENDS_WITH_BRANCH,
    ),
    Matter(
        "tours",
        "colleague",
        lambda town, by: inspections.tour_stop(town.tour, by),
        lambda town, by: cancel_tour(tour=town.tour, because=WHY, by=by),
        {"office merged": None},
    ),
    Matter("tours", "street_officer", None, after=EXPIRES),
    Matter(
        "registers",
        "street_officer",
        answer_receipt,
        lambda town, by: undo_step(step=town.step, because=WHY, by=by),
        FOLLOWS_BRANCH | {"branch closed": None},
        "{town.step.entry_id}",
    ),
    Matter(
        "registers",
        "other_secretary",
        lambda town, by: accept_member(entry=town.departure.entry, on=by.on, by=by),
        after={"member left": None, "member moved": None, "branch closed": None},
        mark="{town.departure.entry_id}",
    ),
    Matter(
        "matches",
        "district_officer",
        lambda town, by: tell_people_apart(person=town.match.entry.person, others=[town.match.person], by=by),
    ),
    Matter(
        "reports",
        "colleague",
        lambda town, by: approve_report(report=town.report, by=by),
        lambda town, by: withdraw_handover(report=town.report, by=by),
        mark="{town.report.written_by_name}",
    ),
    Matter(
        "forms",
        "secretary",
        _fill_in_form,
        lambda town, by: withdraw_form(form=town.sending.form, because=WHY, by=by),
        EXPIRES,
    ),
    Matter(
        "decisions",
        "secretary",
        _close_decision,
        lambda town, by: waive_duty(duty=town.decision, because=WHY, by=by),
        mark="{town.decision.pk}",
    ),
    Matter(
        "assigned",
        "other_secretary",
        _close_decision,
        lambda town, by: waive_duty(duty=town.decision, because=WHY, by=by),
    ),
    Matter(
        "readings",
        "secretary",
        lambda town, by: store_reading(reading=town.reading, entry=ReadingEntry(True, True, True), by=by),
    ),
    Matter(
        "decisions: reliefs",
        "street_officer",
        lambda town, by: reliefs.decide_relief(relief=town.relief, accept=True, by=by),
        lambda town, by: reliefs.withdraw_relief(relief=town.relief, by=by),
        {**FOLLOWS_MEMBER, "member left": None},
        "减免",
    ),
    Matter(
        "decisions: remittances",
        "street_officer",
        lambda town, by: remittances.decide_remittance(remittance=town.remittance, accept=True, by=by),
        lambda town, by: remittances.withdraw_remittance(remittance=town.remittance, by=by),
        {"office merged": "district_officer"},
        "50.00",
    ),
    Matter(
        "courses",
        "secretary",
        lambda town, by: invite_people(course=town.shared, people=[town.recorder.person_id], by=by),
        lambda town, by: cancel_course(course=town.shared, reason=WHY, by=by),
        EXPIRES,
    ),
    Matter(
        "appraisal",
        "secretary",
        lambda town, by: scores.answer_objection(score=town.disputed_score, is_upheld=False, answer=WHY, by=by),
        mark="异议",
    ),
    Matter(
        "exams", "secretary", None, lambda town, by: withdraw_exam(exam=town.exam, by=by), EXPIRES, "{town.exam.pk}"
    ),
    Matter(
        "surveys",
        "secretary",
        lambda town, by: close_survey(survey=town.survey, discard_few=True, by=by),
        lambda town, by: cancel_survey(survey=town.survey, because=WHY, by=by),
    ),
    Matter(
        "elections",
        "secretary",
        lambda town, by: cancel_election(election=town.election, by=by),
        mark="{town.election.pk}",
    ),
    Matter("birthdays", "secretary", None, after=EXPIRES),
    Matter(
        "assignments",
        "street_officer",
        lambda town, by: close_decision(duty=town.resolution.duty, done_on=by.on, words=WHY, by=by),
        lambda town, by: withdraw_resolution(resolution=town.resolution, because=WHY, by=by),
        mark="{town.resolution.duty_id}",
    ),
    Matter(
        "assignments",
        "secretary",
        lambda town, by: answer_assignment(duty=town.assigned, by=by),
        lambda town, by: withdraw_assignment(assignment=town.assigned.recipient.assignment, because=WHY, by=by),
        {"branch moved": None},
        mark="{town.assigned.pk}",
    ),
    Matter(
        "committees",
        "street_officer",
        lambda town, by: hold_meeting(meeting=town.planned_meeting, on=by.on, by=by),
    ),
    Matter(
        "assessments",
        "district_officer",
        lambda town, by: close_period(office=town.district, period=Period.parse("2018-M12"), by=by),
        after={"locked": None, **EXPIRES},
        mark="2018-M12",
    ),
    Matter(
        "conclusions",
        "colleague",
        lambda town, by: conclude_visit(visit=town.unconcluded, words=WHY, by=by),
        lambda town, by: cancel_visit(visit=town.unconcluded, because=WHY, by=by),
        mark="{town.unconcluded.pk}",
    ),
    Matter("visit findings", "district_officer", _raise_finding),
    Matter(
        "decisions: anomalies",
        "street_officer",
        lambda town, by: judge_anomaly(anomaly=town.anomaly, says=Says.UNCLEAR, words=WHY, by=by),
        after=FOLLOWS_BRANCH | ENDS_WITH_BRANCH,
    ),
    Matter("short answers", "colleague", _mark_answer, lambda town, by: withdraw_exam(exam=town.short_exam, by=by)),
    Matter(
        "own surveys",
        "secretary",
        lambda town, by: open_survey(survey=town.own_survey, by=by),
        lambda town, by: cancel_survey(survey=town.own_survey, because=WHY, by=by),
        ENDS_WITH_BRANCH,
    ),
    Matter(
        "held surveys",
        "street_officer",
        lambda town, by: open_survey(survey=town.held_survey, by=by),
        lambda town, by: cancel_survey(survey=town.held_survey, because=WHY, by=by),
        FOLLOWS_OFFICE,
        "{town.held_survey.pk}",
    ),
    Matter(
        "held surveys",
        "street_officer",
        lambda town, by: mark_survey(survey=town.uncounted, by=by),
        lambda town, by: reopen_survey(survey=town.uncounted, by=by),
        FOLLOWS_OFFICE,
        "{town.uncounted.pk}",
    ),
    Matter(
        "election votes",
        "street_officer",
        open_election_vote,
        lambda town, by: delete_round(election=town.vote, number=1, by=by),
        FOLLOWS_OFFICE,
        OPENING,
    ),
    Matter(
        "appraisal votes",
        "second_person",
        open_appraisal_vote,
        lambda town, by: appraisal_voting.cancel_voting(appraisal=town.appraisal, by=by),
        mark=OPENING,
    ),
    Matter(
        "self-reports",
        "printer",
        lambda town, by: submit_self_report(report=town.self_report, text=WHY, by=by),
        _cancel_review,
    ),
    Matter("review votes", "colleague", open_review_vote, _cancel_review, mark=OPENING),
]
