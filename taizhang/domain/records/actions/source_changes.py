"""Updating imported records from a later version of their list, through the same actions as manual changes."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from uuid import UUID

from taizhang.core.actions import Note, action, attempt, note
from taizhang.core.actor import Actor, system_actor
from taizhang.core.doubts import collect_doubts
from taizhang.core.language import in_site_language
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.notices.actions.notifications import notify, withdraw_notices
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.records.actions.completion import is_completable
from taizhang.domain.records.actions.corrections import preview_correction, request_correction, withdraw_correction
from taizhang.domain.records.actions.records import revise_record
from taizhang.domain.records.actions.withdrawing import (
    find_higher_approval,
    is_referred_to,
    refuse_higher_approvals,
    withdraw_records,
)
from taizhang.domain.records.attendance import AttendanceMark, load_roll
from taizhang.domain.records.corrections import CorrectionState
from taizhang.domain.records.differences import load
from taizhang.domain.records.doubts import is_empty
from taizhang.domain.records.entry import Absence, RecordEntry
from taizhang.domain.records.imports.differences import HISTORY_NAMES, PEOPLE, RecordChange
from taizhang.domain.records.imports.later_changes import RELISTING_VERB, REQUEST_VERB, find_requested_withdrawals
from taizhang.domain.records.imports.meeting_list import BATCH
from taizhang.domain.records.imports.recognition import Pair
from taizhang.domain.records.models import Activity, Presence
from taizhang.domain.records.submitted_roll import SubmittedRoll
from taizhang.domain.reviews.actions.transitions import withdraw_submissions
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.workflow import State

CORRECTION_REASON = N_("A later list of meetings states it differently.")
WITHDRAWAL_REASON = N_("A later list of meetings cancels it or no longer has it.")
SOURCE_COLUMNS = ("source_key", "source_number", "source_row")
# Rows of these relations belong to a record, and lose their effect with it.
OWN_RELATIONS = ("corrections", "evidence")


@action
def correct_listed(*, change: RecordChange, by: Actor) -> None:
    """Apply a later list's `change` to an imported record, leaving its other values as they are.

    An approved record gets a correction request. Any other is revised directly.
    """
    submission = Submission.objects.select_for_update(of=("self",)).get(activity=change.meeting.id)
    remember_rows([(change.listed, change.meeting)])
    origin = change.entry.origin
    if PEOPLE in change.parts and origin and origin.unlikely_headcount:
        Activity.objects.filter(pk=change.meeting.id).update(unlikely_headcount=origin.unlikely_headcount)
    activity = Activity.objects.get(pk=change.meeting.id)
    # Ask nothing, because the preview has shown the new values and the reviewer will see their doubts.
    with collect_doubts():
        if submission.state == State.APPROVED and not is_completable(activity):
            _request(activity, change, by)
        else:
            _revise(activity, submission, _apply(change, _read_entry(activity, change)), by)


@action
def withdraw_unlisted(*, activity_id: UUID, by: Actor) -> None:
    """Withdraw an imported record that a later list no longer has, and notify the people concerned.

    The same limits apply as for undoing its import.
    """
    records = Activity.objects.filter(pk=activity_id)
    if records.filter(is_referred_to(apart_from=OWN_RELATIONS)).exists():
        raise Refused(
            N_("A finding, a verdict or an appraisal refers to this record, so a list cannot withdraw it."),
            N_("If it is wrong, return it on its page."),
            code="imports.built-on",
        )
    refuse_higher_approvals(records, by)
    activity = records.select_related("submission").get()
    because = in_site_language(WITHDRAWAL_REASON)
    activity.corrections.end(CorrectionState.WITHDRAWN, by)
    withdraw_records(records, because, by)
    records.update(source_key="", source_number="", source_row=None)  # A later list may bring the meeting again.
    for kind in (Kind.RETURNED, Kind.CORRECTION_RETURNED):
        withdraw_notices(kind=kind, about_ids=[activity_id])
    if activity.submission.state == State.APPROVED:
        recorders = policy.holders(Permission.RECORDS_WRITE, on=by.on, organization_id=activity.organization_id)
        notify(
            people=list(filter(None, {*recorders, activity.submission.decided_by_id})),
            kind=Kind.APPROVAL_REVOKED,
            about=About("activity", activity_id, activity.title),
            link=f"/records/{activity_id}/",
            values={"because": because},
            by=by,
        )


@action
def withdraw_or_request(*, activity_id: UUID, by: Actor) -> None:
    """Withdraw an imported record that a later list no longer has.

    If a higher office has approved the record, it stays until the district office accepts that list.
    """
    records = Activity.objects.filter(pk=activity_id)
    if find_higher_approval(records, by) is None:
        withdraw_unlisted(activity_id=activity_id, by=by)
        return
    with attempt():  # Nothing is requested that the verdict could not do.
        withdraw_unlisted(activity_id=activity_id, by=system_actor(by.at, by.channel))
    note(Note(REQUEST_VERB, records.get(), by))


def end_withdrawal_requests(activity_ids: Collection[UUID], by: Actor) -> None:
    """End the requests to withdraw any of the records that a list has again. Call this inside an action."""
    for activity in find_requested_withdrawals().filter(pk__in=activity_ids):
        note(Note(RELISTING_VERB, activity, by))


def remember_rows(pairs: Iterable[Pair]) -> None:
    """Store the values of each imported row on its matched record, for comparison with the next imported list."""
    outdated = []
    for listed, meeting in pairs:
        number = listed.number or meeting.number
        if (meeting.key, meeting.number, meeting.source_row) != (listed.key, number, listed.source_row):
            values = (listed.key, number, listed.source_row.dump())
            outdated.append(Activity(pk=meeting.id, **dict(zip(SOURCE_COLUMNS, values, strict=True))))
    Activity.objects.bulk_update(outdated, SOURCE_COLUMNS, batch_size=BATCH)


def _request(activity: Activity, change: RecordChange, by: Actor) -> None:
    """Request a correction of an approved record whose row has changed in a later imported list.

    A pending request is extended. The importer's own request is withdrawn if the list has reverted the change.
    """
    waiting = activity.corrections.waiting().first()
    entry = _apply(change, load(RecordEntry, waiting.entry) if waiting else _read_entry(activity, change))
    is_own_request = waiting is not None and waiting.by_id == by.person_id
    if waiting and is_own_request and not preview_correction(activity=activity, entry=entry, by=by).before:
        withdraw_correction(correction=waiting, by=by)
    else:
        request_correction(entry=entry, because=in_site_language(CORRECTION_REASON), by=by)


def _revise(activity: Activity, submission: Submission, entry: RecordEntry, by: Actor) -> None:
    """Revise an imported record that is not approved.

    One that awaits review in a colleague's name is withdrawn and submitted again, and keeps its day of recording.
    """
    is_colleagues = submission.state == State.SUBMITTED and submission.submitted_by_id != by.person_id
    keeps_its_day = is_colleagues and not is_empty(activity.pk)
    if is_colleagues:
        withdraw_submissions(submissions=[submission], because=in_site_language(CORRECTION_REASON), by=by)
    revise_record(entry=entry, by=by)
    if keeps_its_day:
        Activity.objects.filter(pk=activity.pk).update(completed_at=activity.completed_at, late=activity.late)


def _read_entry(activity: Activity, change: RecordChange) -> RecordEntry:
    """Build the entry for the stored record `activity`, including its attendance.

    If `change` alters the roll, anyone who is only on the new roll is marked as not present.
    """
    stored = SubmittedRoll.load(activity)
    entry = replace(RecordEntry.of(activity), headcount=stored.headcount)
    marks = {mark.person_id: mark for mark in stored.marks if not mark.guest}
    may_change_roll = "held_on" in change.parts or "institutions" in change.parts
    if marks and may_change_roll:
        moved = _apply(change, entry)
        roll = load_roll(activity.organization_id, moved.institutions, moved.held_on)
        expected = {line.person_id for line in roll if line.counts}
        marks = {person_id: mark for person_id, mark in marks.items() if person_id in roll}
    else:
        expected = {person_id for person_id, mark in marks.items() if mark.counts or mark.reason}
    return _set_attendance(replace(entry, guests=frozenset(stored.guests)), marks, expected)


def _set_attendance(entry: RecordEntry, marks: Mapping[UUID, AttendanceMark], expected: set[UUID]) -> RecordEntry:
    """Return `entry` with the attendance in `marks`. Anyone `expected` who has no mark is entered as not present."""
    came = frozenset(person_id for person_id, mark in marks.items() if mark.came)
    absences = {}
    for person_id in expected - came:
        mark = marks.get(person_id)
        absences[person_id] = Absence(Presence.AWAY.value) if mark is None else Absence(mark.presence, mark.reason)
    return replace(entry, came=came, absences=absences)


def _apply(change: RecordChange, entry: RecordEntry) -> RecordEntry:
    """Return `entry` with the values that the later list changes according to `change`."""
    new = change.entry
    entry = replace(entry, **{part: getattr(new, part) for part in change.parts if part not in HISTORY_NAMES})
    if not {"held_on", "institutions"}.isdisjoint(change.parts):  # The duties are then chosen by default again.
        entry = replace(entry, decision_duty_ids=())
    if "chair" in change.parts:
        entry = replace(entry, chair_id=new.chair_id)
    if "guests" in change.parts or PEOPLE in change.parts:
        entry = replace(entry, guest_names=new.guest_names)
    if PEOPLE in change.parts:
        entry = replace(entry, headcount=new.headcount, came=new.came, absences=new.absences)
        entry = replace(entry, named=entry.named if entry.dues.paid is not None else None, update_roll=True)
    return entry
