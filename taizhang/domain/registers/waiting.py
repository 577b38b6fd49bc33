"""Keep pending reviews of register steps, and notices about them, up to date when entries or organisations change."""

from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.dispatch import receiver

from taizhang.core.actor import Actor
from taizhang.core.language import in_site_language
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.waiting import Recipient, is_about, listed_while
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.orgs.signals import day_begun, import_undone, tree_changed
from taizhang.domain.orgs.waiting import find_ended, readdress
from taizhang.domain.registers.actions.effects.deadlines import SUBJECT
from taizhang.domain.registers.actions.effects.submissions import submit_step
from taizhang.domain.registers.actions.steps.steps import lapse_step
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.models import Correction, Entry, LogRow, Register, StepTaken, Turn
from taizhang.domain.registers.steps.closures import Reviewers, find_receiver
from taizhang.domain.registers.turns.filters import RETURNS
from taizhang.domain.reviews.actions.transitions import apply_moves
from taizhang.domain.reviews.models import Submission
from taizhang.kernel import trees
from taizhang.kernel.errors import N_
from taizhang.kernel.workflow import Move, State

OF_REMOVALS = (Kind.ENTRY_REMOVED, Kind.STEP_UNDONE)
OF_CORRECTIONS = (Kind.ENTRY_ASSIGNED, Kind.ENTRY_CORRECTED)
OF_IMPORTS = (
    *OF_REMOVALS,
    *OF_CORRECTIONS,
    Kind.ENTRY_RECORDED,
    Kind.ENTRIES_CHANGED,
    Kind.STEP_REOPENED,
    Kind.TO_CONFIRM,
)


@receiver([tree_changed, day_begun])
def pass_on_steps(by: Actor, **_signal: Any) -> None:
    """Redirect each register step that awaits confirmation to the office that is now above the entry's owner.

    A member's transfer whose receiving organisation has ended is cancelled, and goes back to its sender.
    """
    submissions = {submission.subject_id: submission for submission in _find_misaddressed(by.on)}
    ended = set(find_ended(by.on).values_list("organization", flat=True)) if submissions else set()
    for taken in select_waiting_steps().filter(pk__in=submissions):
        submission = submissions[taken.pk]
        [state] = load_states([taken.entry], by.on)
        step = state.definition.steps[taken.step]
        if not find_receiver(state, step):
            readdress(submission, "reviewer", Reviewers([state], by.on).find(state, step), by)
        elif submission.reviewer_id in ended and taken.reopens_id is None:
            lapse_step(step=taken, because=in_site_language(N_("The receiving branch was merged or closed.")), by=by)


def select_waiting_steps() -> QuerySet[StepTaken]:
    """Select the steps and proposals that wait for a confirmation, with their entries."""
    steps: QuerySet[StepTaken] = StepTaken.objects.waiting().filter(entry__removed_at=None)
    # Prefetching the registers means that each definition is parsed only once.
    return steps.select_related("entry").prefetch_related("entry__register")


def _find_misaddressed(on: date) -> list[Submission]:
    """Find the submissions of steps whose reviewer has ended, or is not above their organisation."""
    submissions = list(Submission.objects.waiting().filter(subject_kind=SUBJECT))
    reviewers = Placement.objects.on(on).filter(organization__in={row.reviewer_id for row in submissions})
    paths = dict(reviewers.values_list("organization", "path"))
    places = find_last_places((row.organization_id for row in submissions), on)
    return [
        row
        for row in submissions
        if row.reviewer_id not in paths or not trees.under(places[row.organization_id].path, paths[row.reviewer_id])
    ]


@receiver(import_undone)
def restore_reviews_and_notices(by: Actor, **_signal: Any) -> None:
    """Update reviews and notices after undoing an import has deleted or restored register rows."""
    submissions = Submission.objects.filter(subject_kind=SUBJECT)
    orphans = submissions.waiting().filter(~Exists(StepTaken.objects.filter(pk=OuterRef("subject_id"))))
    apply_moves(submission_ids=orphans.values_list("pk", flat=True), move=Move.WITHDRAW, by=by)
    withdrawn = submissions.filter(state=State.WITHDRAWN, subject_id__in=StepTaken.objects.waiting().values("pk"))
    offices = dict(withdrawn.values_list("subject_id", "reviewer_id"))
    for taken in select_waiting_steps().filter(pk__in=offices):
        submit_step(taken, offices[taken.pk], by)
    notices = Notice.objects.filter(link__startswith="/registers/", kind__in=OF_IMPORTS)
    for model in (Entry, StepTaken, LogRow):
        notices.filter(is_about(model.objects.filter(removed_at=None)), kind__in=OF_REMOVALS).delete()
    notices.filter(*(~is_about(model.objects.all()) for model in (Entry, StepTaken, LogRow, Correction))).delete()
    Notice.objects.filter(~is_about(Register.objects.all()), kind=Kind.REGISTER_ISSUED).delete()


@listed_while(Kind.REGISTER_ISSUED)
def _is_still_asked(recipient: Recipient) -> Q:
    running = Register.objects.filter(code__in=Register.objects.on(recipient.on).order_by().values("code"))
    return is_about(running) & Q(Exists(recipient.find_reached(Permission.REGISTERS_WRITE)))


@listed_while(Kind.STEP_RETURNED)
def _is_not_entered_again(recipient: Recipient) -> Q:
    is_kept = Q(entry__removed_at=None, entry__organization__in=recipient.find_reached(Permission.REGISTERS_WRITE))
    later = Q(entry=OuterRef("entry"), removed_at=None, at__gt=OuterRef("removed_at"))
    steps = StepTaken.objects.filter(is_kept, ~Exists(StepTaken.objects.filter(later, step=OuterRef("step"))))
    rows = LogRow.objects.filter(is_kept, ~Exists(LogRow.objects.filter(later, log=OuterRef("log"), on=OuterRef("on"))))
    has_own_line = Q(about_id__in=Turn.objects.filter(kind__in=RETURNS).values("subject_id"))
    # If returning the step has ended the entry, the step that closed it already has a to-do line.
    closing = StepTaken.objects.active().filter(entry=OuterRef("entry"), at=OuterRef("returned_at"))
    steps = steps.filter(~Exists(closing.filter(note=OuterRef("removed_because"))))
    return (is_about(steps) | is_about(rows)) & ~has_own_line
