"""Rewrite an approved record, and update its duties, points and decisions.

`correct_record` saves the approved state, rewrites the record, and carries over its claims' flags and its decisions'
duties. It approves the record again if the day, requirements, duties or doubts have changed. `try_correction` does the
same as a dry run, for a preview. The caller checks who may do either.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from difflib import get_close_matches
from uuid import UUID

from django.utils.timezone import localdate

from taizhang.core.actions import action, attempt, list_pending_notes
from taizhang.core.actor import Actor, system_actor
from taizhang.core.dependants import refuse_for_dependants
from taizhang.core.language import in_site_language
from taizhang.domain.duties.actions.decisions import drop_decisions, from_decisions, revise_decisions
from taizhang.domain.duties.models import Duty
from taizhang.domain.records.actions.doubts import DoubtAnswer
from taizhang.domain.records.actions.points import update_record_points
from taizhang.domain.records.actions.records import UNCOUNTED, plan_revision, rewrite_record
from taizhang.domain.records.actions.reviews import approve_records, revoke_unsealed, undo_effects
from taizhang.domain.records.context import PacksByDay
from taizhang.domain.records.differences import CorrectionDifference, RecordEffects
from taizhang.domain.records.doubts import find_doubtful_records
from taizhang.domain.records.entry import DecisionEntry, RecordEntry
from taizhang.domain.records.models import Activity, Claim
from taizhang.domain.records.queries import SubmittedGathering, load_gatherings
from taizhang.domain.reviews.actions.transitions import apply_move
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import Move

CORRECTION_REASON = N_("The record was corrected.")
LOCKED_REMEDY = N_("Minutes, the place and files can still be corrected. For the rest, have the period unlocked first.")
SIMILARITY = 0.5  # The least similarity at which a reworded decision is still treated as the same one.


@dataclass(frozen=True, slots=True)
class ApprovedRecord:
    """The state of an approved record before its correction."""

    gathering: SubmittedGathering
    institutions: frozenset[str]
    claims: Mapping[UUID, Claim]  # Keyed by the duty's id.
    # The current doubts, not the stored ones, because a duplicate may have been entered since the approval.
    doubts: list[str]


def try_correction(*, activity: Activity, entry: RecordEntry, stated_at: datetime, by: Actor) -> CorrectionDifference:
    """Return what correcting `activity` to `entry` would change, by doing so and rolling it back."""
    with attempt():
        system = system_actor(by.at, by.channel)
        difference = correct_record(activity=activity, entry=entry, stated_at=stated_at, by=system)
        refuse_for_dependants(list_pending_notes("records.revise"))
        return difference


@action
def correct_record(
    *, activity: Activity, entry: RecordEntry, stated_at: datetime, answer: DoubtAnswer | None = None, by: Actor
) -> CorrectionDifference:
    """Rewrite the approved record `activity` as `entry`, and return what changed.

    New claims count as recorded at `stated_at`. If the day, requirements, duties or doubts change, the record is
    approved again in the name of `by`. Otherwise its approval remains.
    """
    # Lock the submission first, as every step of a review does.
    Submission.objects.select_for_update().get(pk=activity.submission_id)
    activity = Activity.objects.get(pk=activity.pk)
    approved = _read_approved(activity)
    entry = replace(_keep_duties(entry, approved.claims.values()), decisions=_keep_decisions(activity, entry.decisions))
    entry = replace(entry, institutions=_keep_order(activity.institutions, entry.institutions))
    revision = plan_revision(activity, entry, by)
    duty_ids = {*approved.claims, *(claim.id for claim in revision.plan.claims)}
    decision_ids = {
        *(decision.decision_id for decision in approved.gathering.decisions),
        *(new.id for new in entry.decisions),
    }
    earlier = RecordEffects.read(activity, duty_ids, decision_ids, by)
    rewrite_record(activity, revision)
    _copy_claim_flags(activity, approved, stated_at)
    changes = revision.finish(activity, LOCKED_REMEDY)
    _update_decision_duties(approved.gathering, by)
    is_new_approval = _needs_new_approval(activity, approved)
    if is_new_approval:
        _approve_again(approved.gathering, answer, by)
    elif changes["before"].keys() - UNCOUNTED:
        update_record_points(activity_ids=[activity.pk], by=by)
    activity.refresh_from_db()
    return CorrectionDifference(
        **changes,
        **earlier.compare(RecordEffects.read(activity, duty_ids, decision_ids, by)),
        is_new_approval=is_new_approval,
        doubts=tuple(activity.doubts) if is_new_approval else (),
        declined_institutions=tuple(activity.declined_institutions) if is_new_approval else (),
    )


def _read_approved(activity: Activity) -> ApprovedRecord:
    claims = {claim.duty_id: claim for claim in activity.claims.select_related("duty__waiver")}
    gathering = load_gatherings([activity.submission_id])[0]
    return ApprovedRecord(gathering, frozenset(activity.institutions), claims, _list_doubts(activity))


def _list_doubts(activity: Activity) -> list[str]:
    doubtful = find_doubtful_records([activity.submission_id], PacksByDay.load().on)
    return [doubt.code for doubt in doubtful.get(activity, ())]


def _keep_order(stored: Sequence[str], chosen: Sequence[str]) -> tuple[str, ...]:
    """Return the `chosen` requirement codes in their `stored` order, because the form has an order of its own."""
    return tuple(code for code in dict.fromkeys((*stored, *chosen)) if code in chosen)


def _keep_duties(entry: RecordEntry, claims: Collection[Claim]) -> RecordEntry:
    """Return the corrected `entry` with the duties that the record already meets selected explicitly.

    Only duties whose period contains the gathering's day are kept. The default selection would skip them, because they
    are now met.
    """
    chosen = set(Duty.objects.filter(pk__in=entry.decision_duty_ids).values_list("institution", flat=True))
    duties = (claim.duty for claim in claims if claim.duty.standard_id and not hasattr(claim.duty, "waiver"))
    kept = (
        duty.pk
        for duty in duties
        if duty.institution in set(entry.institutions) - chosen and duty.starts_on <= entry.held_on <= duty.last_on
    )
    return replace(entry, decision_duty_ids=(*entry.decision_duty_ids, *kept))


def _keep_decisions(activity: Activity, decisions: Sequence[DecisionEntry]) -> tuple[DecisionEntry, ...]:
    """Give `decisions` the ids of the stored ones with the same or a similar text, so that their duties remain."""
    stored = list(activity.decisions.all())
    matched = list(decisions)
    unmatched = list(range(len(decisions)))
    for cutoff in (1, SIMILARITY):
        for index in list(unmatched):
            texts = [decision.text for decision in stored]
            for text in get_close_matches(decisions[index].text.strip(), texts, 1, cutoff):
                matched[index] = replace(decisions[index], id=stored.pop(texts.index(text)).pk)
                unmatched.remove(index)
    return tuple(matched)


def _copy_claim_flags(activity: Activity, approved: ApprovedRecord, stated_at: datetime) -> None:
    """Copy the review flags from a corrected record's old claims on duties to its new claims.

    A claim counts as recorded at `stated_at` if it is new, or if the correction has substantially changed it.
    """
    claims = list(activity.claims.all())
    for claim in claims:
        earlier = approved.claims.get(claim.duty_id)
        if earlier is not None:
            claim.doubted = earlier.doubted
            claim.confirmed_at = earlier.confirmed_at
            claim.declined = earlier.declined
            claim.stated_at = earlier.stated_at
        if earlier is None or _is_restated(earlier, approved, activity):
            claim.stated_at = stated_at
    Claim.objects.bulk_update(claims, ["doubted", "confirmed_at", "declined", "stated_at"])
    # A plan never claims a waived duty, so those claims are put back here.
    if activity.held_on == approved.gathering.held_on:
        waived = (claim for claim in approved.claims.values() if hasattr(claim.duty, "waiver"))
        Claim.objects.bulk_create(claim for claim in waived if claim.duty.institution in ("", *activity.institutions))


def _is_restated(claim: Claim, approved: ApprovedRecord, activity: Activity) -> bool:
    """Check whether a record's claim on a duty counts as recorded only at the time of a correction.

    It does if the corrected record describes a different gathering than it first did, for example one that now meets
    the deadline.
    """
    old_day = approved.gathering.held_on
    new_day = activity.held_on
    if claim.declined or (claim.doubted and not claim.confirmed_at):
        return new_day != old_day or approved.institutions != set(activity.institutions)
    is_more_punctual = any(new_day <= limit < old_day for limit in (claim.duty.due_on, claim.duty.grace_until))
    return is_more_punctual or new_day > max(old_day, _find_first_day(activity))


def _find_first_day(activity: Activity) -> date:
    """Return the day from which the record counts as entered: when it was completed, or else recorded."""
    return localdate(activity.completed_at or activity.recorded_at)


def _update_decision_duties(earlier: SubmittedGathering, by: Actor) -> None:
    """Update the duties of a corrected record's decisions.

    A decision that was already carried out can only be reworded, and removing it is refused.
    """
    decisions = load_gatherings([earlier.submission_id])[0].decisions
    if decisions == earlier.decisions:
        return
    removed = {decision.decision_id for decision in earlier.decisions} - {kept.decision_id for kept in decisions}
    if title := Duty.objects.met().filter(source_id__in=removed).values_list("title", flat=True).first():
        raise Refused(
            N_("The decision “{title}” has been carried out, so it cannot be removed or lose its deadline."),
            N_("Keep it in the record, or reopen it on the page of its duty first."),
            code="duties.decision-met",
            title=title,
        )
    drop_decisions(decision_ids=removed, because=in_site_language(CORRECTION_REASON), by=by)
    changed = [decision for decision in decisions if decision not in earlier.decisions]
    from_decisions(decisions=changed, by=by)
    revise_decisions(decisions=changed, by=by)
    for decision in changed:
        Duty.objects.filter(source_id=decision.decision_id, fulfilment=None).update(assignee=decision.assignee_id)


def _needs_new_approval(activity: Activity, approved: ApprovedRecord) -> bool:
    """Check whether the correction changed the record's day, requirements, claimed duties or doubts."""
    return (
        activity.held_on != approved.gathering.held_on
        or set(activity.institutions) != approved.institutions
        or set(activity.claims.values_list("duty_id", flat=True)) != approved.claims.keys()
        or _list_doubts(activity) != approved.doubts
    )


def _approve_again(earlier: SubmittedGathering, answer: DoubtAnswer | None, by: Actor) -> None:
    """Undo the effects of the earlier approval, except its decisions, and approve the corrected record."""
    because = in_site_language(CORRECTION_REASON)
    apply_move(submission_id=earlier.submission_id, move=Move.REOPEN, because=because, by=by)
    revoke_unsealed([earlier], by)
    undo_effects([replace(earlier, decisions=[])], because, by)
    # An earlier confirmation does not cover the corrected record.
    Claim.objects.filter(activity=earlier.id).update(confirmed_at=None)
    approve_records(submission_ids=[earlier.submission_id], answer=answer, by=by)
