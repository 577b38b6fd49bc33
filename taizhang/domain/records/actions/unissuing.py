"""Deleting the duties that only an import required, as if they had never been issued.

The records that met them stay, and count for another duty if there is one.
"""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from datetime import datetime
from uuid import UUID

from django.db.models import Q

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.language import in_site_language
from taizhang.core.stored_faults import list_noted_keys, note_faults
from taizhang.core.undo.obstacles import MOST_NAMED
from taizhang.domain.duties.actions.waivers import lock_duties
from taizhang.domain.duties.issuing.begun_periods import (
    find_choice,
    is_left_out,
    select_settled_duties,
    select_unlocked_duties,
)
from taizhang.domain.duties.late_changes import build_locked_refusal
from taizhang.domain.duties.models import Duty, DutySubmission, Explanation, Fulfilment, Judgement, Seal, Waiver
from taizhang.domain.duties.models.duty import DutyQuerySet
from taizhang.domain.duties.models.judgement import JudgementKind, judged
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.advisory_locks import AdvisoryLock, limit_waiting, wait_for_lock
from taizhang.domain.points.actions.entries import reverse_sources
from taizhang.domain.records.actions.earlier_entries import count_earlier_entries
from taizhang.domain.records.actions.points import update_record_points
from taizhang.domain.records.duties.kept_duties import KEPT_DUTIES, find_kept_duty_ids, find_unrequired_ids
from taizhang.domain.records.duties.required_duties import find_required_ids
from taizhang.domain.records.facts import FACTS_SOURCE
from taizhang.domain.records.models import Activity, Claim
from taizhang.domain.records.reviews.notifications import withdraw_doubted_notices
from taizhang.kernel.errors import N_, Refused, name_with_address

REASON = N_("The import that covered this duty was undone.")


@contextmanager
def delete_duties_no_longer_required(since: datetime, label: str, by: Actor) -> Iterator[None]:
    """After the block, delete the duties issued from `since` on that were required before it, and are not after it.

    Refuse if a locked period shows one of them. `label` names the cause in the audit trail. Use this inside an action.
    """
    issued = Duty.objects.filter(standard__isnull=False, issued_at__gte=since)
    required = find_required_ids(issued, by.on)
    yield
    if not required:
        return
    with limit_waiting():
        wait_for_lock(AdvisoryLock.ISSUE)
    duties = Duty.objects.filter(pk__in=required - find_required_ids(issued, by.on))
    for seal, _shown in _list_locks(duties):
        raise build_locked_refusal(seal)
    if count := delete_duties(duties, by):
        note(Note("duties.uncover", None, by, label=label, details={"count": count}))


@action
def delete_uncovered_duties(*, by: Actor) -> None:
    """Delete the duties that versions before format 26 waived when their import was undone, or that had to be kept.

    Those of a locked period stay until it is unlocked.
    """
    waived = Duty.objects.filter(waiver__lapsed=True, waiver__because=in_site_language(REASON))
    noted = Duty.objects.filter(pk__in=list_noted_keys(KEPT_DUTIES))
    _delete_left_behind({*waived.values_list("pk", flat=True), *find_unrequired_ids(noted, by.on)}, by)


@action
def delete_kept_duties(*, by: Actor) -> None:
    """Delete the duties that versions before format 26 kept in force when their import was undone.

    Those that a lock or an office's waiver holds are noted for the district office, and for `delete_uncovered_duties`.
    """
    wait_for_lock(AdvisoryLock.ISSUE)
    keys = find_kept_duty_ids(by.on)
    _delete_left_behind(keys, by)
    if held := list(Duty.objects.filter(pk__in=keys).exclude(pk__in=list_noted_keys(KEPT_DUTIES))):
        note_faults({KEPT_DUTIES: held}, by)


def delete_duties(candidates: DutyQuerySet, by: Actor) -> int:
    """Delete the duties `candidates` with all that was said about them, except those that a locked period shows.

    Return their number. Refuse if an office has waived one, or has asked for that. Call this inside an action, which
    writes the audit entry.
    """
    duties = Duty.objects.filter(pk__in=[duty.pk for duty in lock_duties(candidates.values_list("pk", flat=True))])
    locked = {key for _seal, shown in _list_locks(duties) for key in shown.values_list("pk", flat=True)}
    keys = list(duties.exclude(pk__in=locked).values_list("pk", flat=True))
    if not keys:
        return 0
    _refuse_waived(Duty.objects.filter(pk__in=keys))
    records = Activity.objects.active().filter(claims__duty__in=keys)
    owners = dict(records.values_list("pk", "organization_id"))
    codes = set(duties.values_list("institution", flat=True))

    reverse_sources(source_ids=keys, kind=FACTS_SOURCE, because=in_site_language(REASON), by=by)
    doubts = Judgement.objects.active().filter(duty__in=keys, kind=JudgementKind.DOUBTED)
    withdraw_doubted_notices(set(doubts.values_list("source_id", flat=True)))
    Notice.objects.filter(about_id__in=keys).delete()
    for revocable in (Fulfilment, Waiver):
        revocable.objects.filter(Q(duty__in=keys) | Q(was_of__in=keys)).delete()
    for model in (Claim, Judgement, Explanation, DutySubmission):
        model.objects.filter(duty__in=keys).delete()
    Duty.objects.filter(pk__in=keys).delete()

    if owners:
        others = Duty.objects.filter(organization__in=set(owners.values()), institution__in=codes)
        count_earlier_entries(select_unlocked_duties(others.within_reach(by.on)), by)
        update_record_points(activity_ids=list(owners), by=by)
    return len(keys)


def delete_settled_duties(organization_ids: Collection[UUID], by: Actor) -> None:
    """Delete the duties that were waived or marked as done automatically, of organisations that an undo removes.

    Their open duties are deleted along with them, but these would prevent the undoing. Call this inside an action.
    """
    is_settled = Q(waiver__lapsed=True)
    if choice := find_choice():
        is_settled |= Q(pk__in=select_settled_duties(choice).values("pk"))
    delete_duties(Duty.objects.filter(is_settled, organization__in=organization_ids, standard__isnull=False), by)


def _delete_left_behind(keys: Collection[UUID], by: Actor) -> None:
    """Delete the duties `keys` of an undone import, except those that a lock or an office's waiver holds."""
    duties = Duty.objects.filter(pk__in=keys)
    if count := delete_duties(duties.exclude(pk__in=_filter_waived(duties).values("pk")), by):
        note(Note("duties.uncover", None, by, label=in_site_language(REASON), details={"count": count}))


def _filter_waived(duties: DutyQuerySet) -> DutyQuerySet:
    """Filter `duties` to those that an office has waived, or has asked to waive."""
    is_waived = Q(waiver__lapsed=False) & ~is_left_out()
    return duties.filter(is_waived | judged(None, JudgementKind.WAIVER_PENDING))


def _refuse_waived(duties: DutyQuerySet) -> None:
    shown = _filter_waived(duties).select_related("standard")[:MOST_NAMED]
    if named := [name_with_address(f"{duty.standard} {duty.occurrence}", f"/duties/{duty.pk}/") for duty in shown]:
        raise Refused(
            N_("This can no longer be undone, as later entries build on it: {things}."),
            N_("Revoke the waivers of these duties first."),
            code="undo.built-on",
            things=named,
        )


def _list_locks(duties: DutyQuerySet) -> Iterator[tuple[Seal, DutyQuerySet]]:
    """Yield each lock whose period shows some of `duties`, with those duties.

    A period shows the duties that are due in it, and those of later periods that were met in it.
    """
    for seal in Seal.objects.active().select_related("organization"):
        days = (seal.first_on, seal.last_on)
        met = Fulfilment.objects.filter(held_on__range=days, learnt_at__lte=seal.at).exclude(undone_at__lt=seal.at)
        is_shown = Q(due_on__range=days) | Q(pk__in=met.values("duty")) | Q(pk__in=met.values("was_of"))
        shown = duties.filter(is_shown, organization__in=seal.select_places().values("organization"))
        if shown.exists():
            yield seal, shown
