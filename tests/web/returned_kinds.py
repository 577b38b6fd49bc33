"""Each kind of work that can be sent back, with a function that prepares one."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from taizhang.domain.assignments.actions import answers
from taizhang.domain.cases.actions.cases import answer_case, reopen_case
from taizhang.domain.duties.actions.waivers import answer_explanations, explain_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.forms.actions import reopen_answers, submit_answer
from taizhang.domain.inspections.findings.actions.findings import return_rectification
from taizhang.domain.inspections.findings.actions.rectification import (
    RectificationPlan,
    plan_rectification,
    submit_rectification,
    withdraw_rectification,
)
from taizhang.domain.inspections.models import Finding
from taizhang.domain.records.actions.corrections import request_correction, return_correction
from taizhang.domain.records.actions.records import revise_record, submit_record, withdraw_record
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from taizhang.domain.records.entries.entry import RecordEntry
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.actions.logs.reviews import return_log_row
from taizhang.domain.registers.actions.logs.rows import LogInput, add_log_rows
from taizhang.domain.registers.actions.steps import steps
from taizhang.domain.registers.calculation.filters import filter_by_formula
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.drafting.actions import return_draft
from taizhang.domain.registers.models import Entry
from taizhang.domain.reports.actions.handovers import pass_report
from taizhang.domain.reports.actions.reports import change_wording, draft_report, return_report
from taizhang.domain.reports.documents import report_wording
from taizhang.domain.reports.typesetting.document import Paragraph
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.periods import Period
from taizhang.modules.dues.actions.remittances import decide_remittance
from taizhang.modules.dues.models import Remittance
from taizhang.modules.elections.actions.confirmation import return_election
from taizhang.web.duties.labels import describe_state
from tests.support.factories import assignments, burden, cases, duties, inspections, register_drafts, registers
from tests.support.factories.modules import dues, elections
from tests.support.scenarios.district import actor, gathering

TYPED = "已走访十二户"
CHANGED = "又走访了两户"
DUE = date(2018, 6, 4)
REGISTER = """
register: repairs
version: 1
title: {zh: 阵地修缮}
basis: {document: 阵地建设办法, clause: 第八条}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [branch]
key: name
fields:
  name: {type: text, required: true, label: {zh: 项目}}
steps:
  begun: {label: {zh: 开工}}
  finished: {label: {zh: 完工}, within: {after: begun, days: 4}, review: true}
logs:
  visits:
    label: {zh: 走访}
    review: true
    fields:
      words: {type: text, label: {zh: 情况}}
lights:
  red: {if: late(days=0)}
"""


@dataclass
class Work:
    """Work that is ready to be submitted. The functions take `by`, and `send_back` also `because`."""

    address: str
    submit: Callable
    send_back: Callable
    submitter: str = "secretary"
    reviewer: str = "street_officer"
    reviewer_address: str = ""
    form_address: str = ""  # The form for the correction, if the to-do page leads straight to it.
    typed: str = TYPED
    # Only for work that can be overdue. `is_overdue` gives the answers of all places that say so.
    withdraw: Callable | None = None
    is_overdue: Callable[[date], set[bool]] | None = None
    last_day: date = DUE
    # These submit the work again, with `CHANGED` in it or unchanged with the sentence `because`.
    change: Callable | None = None
    reply: Callable | None = None
    changed: str = CHANGED  # What the reviewer reads of a change that is no text.
    # Where the reviewer decides: on the to-do page, and on the page of the work.
    is_in_to_do: bool = True
    is_on_page: bool = True


def ask_duty(duty, on):
    rows = Duty.objects.filter(pk=duty.pk)
    return {rows.overdue(on).exists(), describe_state(rows.known(on).get(), on)[0] == "overdue"}


def record(town):
    duty = Duty.objects.get(organization=town.first, institution="L05", occurrence="2018-M05")
    entry = RecordEntry(
        organization_id=town.first.pk,
        institutions=("L05",),
        title="主题党日",
        held_on=date(2018, 5, 16),
        topics=(TYPED,),
    )
    rows = Activity.objects.filter(pk=entry.id)
    return Work(
        f"/records/{entry.id}/",
        lambda by: (revise_record if rows.exists() else submit_record)(entry=entry, by=by),
        lambda **values: send_back_record(submission_id=rows.get().submission_id, **values),
        withdraw=lambda by: withdraw_record(activity=rows.get(), by=by),
        is_overdue=partial(ask_duty, duty),
        last_day=duty.grace_until,
        change=partial(revise_record, entry=replace(entry, topics=(CHANGED,))),
        is_on_page=False,
    )


def correction(town):
    approved = gathering(town)
    approve_records(submission_ids=[approved.submission_id], by=actor(town.street_officer))
    return Work(
        f"/records/{approved.pk}/",
        partial(request_correction, entry=replace(RecordEntry.of(approved), minutes=TYPED)),
        lambda **values: return_correction(correction=approved.corrections.open().get(), **values),
        change=partial(request_correction, entry=replace(RecordEntry.of(approved), minutes=CHANGED)),
    )


def assignment(town):
    duty = assignments.duty_of(assignments.assignment(town.street, town.first, due_on=DUE), town.first)
    return Work(
        f"/duties/{duty.pk}/",
        partial(answers.answer_assignment, duty=duty, words=TYPED),
        partial(answers.return_answer, duty=duty),
        withdraw=partial(answers.withdraw_answer, duty=duty),
        change=partial(answers.answer_assignment, duty=duty, words=CHANGED),
        reply=lambda because, by: answers.answer_assignment(duty=duty, words=TYPED + because, by=by),
        is_in_to_do=False,
        is_overdue=partial(ask_duty, duty),
    )


def rectification(town):
    finding = inspections.undertaken(inspections.finding(inspections.visited(town.first), DUE))

    def replan(by):
        plan_rectification(finding=finding, entry=RectificationPlan(CHANGED, town.secretary.person), by=by)
        submit_rectification(finding=finding, by=by)

    return Work(
        f"/findings/{finding.pk}/",
        partial(submit_rectification, finding=finding, words=TYPED),
        partial(return_rectification, finding=finding),
        reviewer="district_officer",
        withdraw=partial(withdraw_rectification, finding=finding),
        change=replan,
        reply=lambda because, by: submit_rectification(finding=finding, words=because, by=by),
        is_overdue=lambda on: {Finding.objects.overdue(on).exists()},
    )


def step(town, text=REGISTER):
    entry = _add_entry(town, text)
    registers.step_taken(entry, "begun")
    duty = Duty.objects.get(title__contains="完工")
    waiting = entry.steps_taken.active().filter(step="finished")
    definition = entry.register.definition

    def is_overdue(on):
        is_late = filter_by_formula(Entry.objects.filter(pk=entry.pk), definition, definition.lights["red"], on)
        return {is_late.exists(), load_states([entry], on)[0].light == "red", *ask_duty(duty, on)}

    def take(by, because=""):
        return steps.take_step(entry=entry, step="finished", on=by.on, words=TYPED, because=because, by=by)

    def rename(by):
        change_entry(entry=entry, values={"name": CHANGED}, by=by)
        take(by)

    return Work(
        f"/registers/entries/{entry.pk}/",
        take,
        lambda **values: steps.return_step(step=waiting.get(), **values),
        withdraw=lambda by: steps.undo_step(step=waiting.get(), because="填错", by=by),
        is_overdue=is_overdue,
        change=rename,
        reply=take,
    )


def received_step(town):
    return step(town, REGISTER.replace(", review: true}", "}\n  accepted: {label: {zh: 验收}, filled_by: above}"))


def log_row(town):
    entry = _add_entry(town)
    return Work(
        f"/registers/entries/{entry.pk}/",
        partial(add_log_rows, entry=entry, log="visits", rows=[LogInput(date(2018, 5, 31), {"words": TYPED})]),
        lambda **values: return_log_row(row=entry.log_rows.waiting().get(), **values),
        change=partial(add_log_rows, entry=entry, log="visits", rows=[LogInput(date(2018, 5, 31), {"words": CHANGED})]),
    )


def form(town):
    sending = burden.sending(burden.collection_form(owner=town.district), due_on=date(2018, 6, 29))
    answer = sending.answers.get(organization=town.first)
    typed = {str(question.pk): "731" for question in sending.form.questions.all()}
    return Work(
        f"/forms/answers/{answer.pk}/",
        partial(submit_answer, answer=answer, typed=typed),
        partial(reopen_answers, sending=sending, answer=answer),
        reviewer="district_officer",
        reviewer_address=f"/forms/answers/{answer.pk}/copy/",
        typed='value="731"',
    )


def report(town):
    by = actor(town.street_officer)
    draft = draft_report(kind="monthly-report", office=town.street, period=Period.parse("2018-M04"), by=by)
    hand_over = partial(pass_report, report=draft, person_id=town.district_officer.person_id)

    def reword(by):
        wording = report_wording(draft)
        change_wording(report=draft, wording=replace(wording, blocks=(*wording.blocks, Paragraph((CHANGED,)))), by=by)
        hand_over(by=by)

    return Work(
        f"/reports/{draft.pk}/",
        hand_over,
        partial(return_report, report=draft),
        submitter="street_officer",
        reviewer="district_officer",
        typed=draft.title,
        change=reword,
        reply=hand_over,
    )


def explanation(town):
    duty = duties.decision_duty(town.first.placements.get(), due_on=date(2018, 5, 25))
    return Work(
        f"/duties/{duty.pk}/",
        partial(explain_duties, duty=duty, words=TYPED),
        lambda because, by: answer_explanations(duties=[duty.pk], words=because, by=by),
        typed=f'value="{TYPED}"',
        change=partial(explain_duties, duty=duty, words=CHANGED),
        is_on_page=False,
    )


def case_answer(town):
    case = cases.case(town.member.person)
    return Work(
        f"/cases/{case.pk}/",
        partial(answer_case, case=case, words=TYPED),
        lambda because, by: reopen_case(case=case, words=because, by=by),
        submitter="street_officer",
        reviewer="member",
        reviewer_address=f"/me/cases/{case.pk}/",
    )


def remittance(town):
    collection = dues.collection(town.recorder.person, by=actor(town.secretary))
    waiting = Remittance.objects.filter(state="waiting")
    return Work(
        f"/dues/accounts/{town.first.code}/remittances/",
        partial(dues.remittance, collection),
        lambda because, by: decide_remittance(remittance=waiting.get(), accept=False, answer=because, by=by),
        typed="元",
        changed="未作任何修改",
        is_on_page=False,
    )


def election(town):
    meeting = elections.meeting(town.first, by=actor(town.secretary)).nominate().call_roll().count().assign()
    return Work(
        f"/elections/{meeting.election.pk}/",
        lambda **_values: meeting.submit(),
        partial(return_election, election=meeting.election),
        typed="当选",
        change=lambda **_values: meeting.assign(list(meeting.now.elected)[1]).submit(),
        changed="书记 → 委员",
    )


def register_draft(town):
    run = register_drafts.upload_draft(town.street, actor(town.street_officer))
    submit = partial(register_drafts.submit, run)
    return Work(
        f"/registers/publication/{run.pk}/review/",
        submit,
        lambda **values: return_draft(submission=Submission.objects.get(subject_id=run.pk), **values),
        submitter="street_officer",
        reviewer="district_officer",
        form_address=f"/registers/publication/{run.pk}/",
        typed="防汛预案",
        change=partial(submit, document=CHANGED),
        reply=submit,
    )


def _add_entry(town, text=REGISTER):
    return registers.entry(registers.register("repairs", text=text), town.first, name="活动室")
