"""The actions that publish a drafted register: directly, or when the district approves a lower office's draft.

Only the district may ask organisations for data (rule 9 of docs/burden.md). Its approval publishes the register for the
area of the submitting office, and imports the workbook's rows. While the draft waits, its import cannot be changed.
"""

import json
from dataclasses import asdict
from hashlib import sha256

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.import_questions import Answers
from taizhang.core.reasons import REVIEW_REASON
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.imports.files import storage
from taizhang.domain.notices.actions.notifications import notify
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.orgs.models import ImportRun, Placement
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.registers.definitions.reader.files import LONGEST_CAP_BASIS, parse_definition
from taizhang.domain.registers.drafting.basis import CAP_BASIS, CODE, TITLE, propose_code, read_basis
from taizhang.domain.registers.imports.revisions import may_publish, refuse_revision
from taizhang.domain.registers.imports.rows import ISSUER, NEW
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.versions import submitted_drafts
from taizhang.domain.registers.versions.burden import list_input_labels
from taizhang.domain.registers.versions.submitted_drafts import DraftTerms, find_returned_terms
from taizhang.domain.reviews.actions.submit import submit
from taizhang.domain.reviews.actions.transitions import apply_move
from taizhang.domain.reviews.models import Submission, find_return
from taizhang.domain.reviews.resubmissions import require_change_or_reply
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import Move


@action
def convert_workbook(
    *, run: ImportRun, basis: Answers, where: ImportScope, fictional: bool = False, by: Actor
) -> ImportRun:
    """Apply a pending import that creates a new register from an uploaded workbook.

    `basis` holds the register's code, title, founding document and last day, and any document by which it may exceed
    the cap on burden. None of these affects the imported rows.
    """
    waiting = ImportRun.objects.select_for_update().get(pk=run.pk)
    waiting.answers |= basis
    waiting.questions = [question for question in waiting.questions if question["key"] not in basis]
    waiting.save(update_fields=["answers", "questions"])
    return import_runs.apply_in_transaction(run=waiting, where=where, by=by, fictional=fictional)


@action
def submit_draft(*, run: ImportRun, basis: Answers, reply: str = "", where: ImportScope, by: Actor) -> Submission:
    """Submit the register that is drafted from the workbook of `run` to the district office.

    `basis` holds the register's title, founding document and last day. `reply` answers an earlier return.
    """
    run = ImportRun.objects.select_for_update().get(pk=run.pk)
    office = Placement.objects.on(by.on).filter(organization__code=run.answers.get(ISSUER, "")).first()
    if (
        run.state != ImportState.PREVIEWED
        or not run.answers.get(NEW)
        or office is None
        or not where.covers(office.path)
    ):
        raise _no_draft_error()
    run.answers |= basis
    run.questions = [question for question in run.questions if question["key"] not in basis]
    import_runs.refuse_incomplete(run)
    terms = _read_terms(run, by)
    run.save(update_fields=["answers", "questions"])

    returned = find_return(submitted_drafts.select_drafts().filter(subject_id=run.pk).first())
    district = Placement.objects.on(by.on).get(parent=None, path__in=(*trees.above(office.path), office.path))
    submission = submit(
        subject_kind=submitted_drafts.SUBJECT,
        subject_id=run.pk,
        organization_id=office.organization_id,
        reviewer_id=district.organization_id,
        label=terms.title,
        by=by,
    )
    reply = REVIEW_REASON.clean(reply)
    if returned:
        require_change_or_reply(is_changed=terms != find_returned_terms(submission), reply=reply)
    details = {"terms": asdict(terms)} | ({"because": reply} if reply else {})
    note(Note(submitted_drafts.SUBMITTED, submission, by, details=details))
    return submission


def _read_terms(run: ImportRun, by: Actor) -> DraftTerms:
    """Return what the previewed draft of `run` asks for. Refuse a draft without a table or without a valid basis."""
    outline = storage.remembered(run).get("outline")
    if not outline:
        raise _no_draft_error()
    basis = read_basis(outline["title"], run.answers, by.on)
    if not basis.document:
        raise Refused(
            N_("The draft names no document that it rests on."),
            N_("Enter it: without a document nobody may be asked to keep a list."),
            code="registers.draft-basis",
        )
    definition = parse_definition(outline["complete_text"].encode(), "")
    return DraftTerms(
        title=basis.title,
        document=basis.document,
        ends_on=basis.ends_on.isoformat(),
        fillers=outline["fillers"],
        columns=list_input_labels(definition),
        rows=run.added,
        is_sensitive=definition.sensitive,
        reading=sha256(json.dumps(run.answers, sort_keys=True).encode()).hexdigest(),
    )


def _no_draft_error() -> Refused:
    return Refused(
        N_("This file is no draft of a register of your office."),
        N_("Upload the file again."),
        code="registers.no-draft",
    )


@action
def approve_draft(
    *, submission: Submission, where: ImportScope, cap_basis: str = "", fictional: bool = False, by: Actor
) -> Register:
    """Approve a submitted draft, which publishes the register for its office's area and imports its rows.

    `where` is the area of that office, in which the names of the rows' organisations are looked up. A register
    that exceeds the cap on burden needs `cap_basis`, the document that requires it.
    """
    submission = _decide(submission, Move.APPROVE, "", by)
    run = ImportRun.objects.get(pk=submission.subject_id)
    code = propose_code(run.answers[TITLE])
    cap_basis = cap_basis.strip()[:LONGEST_CAP_BASIS]
    convert_workbook(run=run, basis={CODE: code, CAP_BASIS: cap_basis}, where=where, fictional=fictional, by=by)
    details = {"code": code} | ({"because": cap_basis} if cap_basis else {})
    note(Note(submitted_drafts.APPROVED, submission, by, details=details))
    _notify(submission, Kind.REGISTER_APPROVED, "", by)
    return Register.objects.get(code=code)


@action
def return_draft(*, submission: Submission, because: str, by: Actor) -> Submission:
    """Send a submitted draft back to its office, with a reason."""
    submission = _decide(submission, Move.RETURN, because, by)
    _renew_file(submission, by)
    note(Note(submitted_drafts.RETURNED, submission, by, details={"because": because.strip()}))
    _notify(submission, Kind.REGISTER_RETURNED, because.strip(), by)
    return submission


@action
def withdraw_draft(*, submission: Submission, by: Actor) -> Submission:
    """Withdraw a submitted draft, so that it can be corrected or discarded."""
    submission = apply_move(submission_id=submission.pk, move=Move.WITHDRAW, by=by)
    _renew_file(submission, by)
    note(Note(submitted_drafts.WITHDRAWN, submission, by))
    return submission


def _decide(submission: Submission, move: Move, because: str, by: Actor) -> Submission:
    if not may_publish(by):
        raise refuse_revision()
    return apply_move(submission_id=submission.pk, move=move, because=because, by=by)


def _renew_file(submission: Submission, by: Actor) -> None:
    """Give the workbook of a draft its whole lifetime again, so that the wait for the district costs no time."""
    ImportRun.objects.filter(pk=submission.subject_id, state=ImportState.PREVIEWED).update(offered_at=by.at)


def _notify(submission: Submission, kind: Kind, because: str, by: Actor) -> None:
    notify(
        people=[submission.submitted_by_id] if submission.submitted_by_id else [],
        kind=kind,
        about=About("submission", submission.pk, submission.label),
        link=f"/registers/publication/{submission.subject_id}/review/",
        values={"name": by.name, "because": because},
        by=by,
    )
