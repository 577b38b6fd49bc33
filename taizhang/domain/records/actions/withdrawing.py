"""Withdrawing imported records, including approved ones, and the checks that can forbid it.

The caller decides which records to withdraw.
"""

from collections.abc import Collection

from django.db import models
from django.db.models import Q

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.late_changes import report_late_entries
from taizhang.domain.records.actions.reviews import revoke_unsealed, undo_effects
from taizhang.domain.records.models import Activity, ActivityQuerySet
from taizhang.domain.records.queries import load_gatherings
from taizhang.domain.reviews.actions.transitions import withdraw_submissions
from taizhang.kernel.errors import Refused
from taizhang.kernel.workflow import State

# Rows of these relations only check a record, so they do not prevent its withdrawal.
CHECKING_RELATIONS = ("samples", "oddities", "recounts", "discarded_sheets")


def withdraw_records(records: ActivityQuerySet, because: str, by: Actor) -> None:
    """Withdraw `records`, and undo the effects of their approvals. Call this inside an action."""
    activities = list(records.select_related("submission").select_for_update(of=("submission",)).defer("minutes"))
    submissions = [activity.submission for activity in activities]
    approved = [submission.pk for submission in submissions if submission.state == State.APPROVED]
    withdraw_submissions(submissions=submissions, because=because, by=by)
    if approved:
        gatherings = load_gatherings(approved)
        revoke_unsealed(gatherings, by)
        undo_effects(gatherings, because, by)
    report_late_entries(*((activity.organization_id, activity.held_on) for activity in activities))
    for activity in activities:
        note(Note("records.withdraw", activity, by, details={"because": because}))


def is_referred_to(apart_from: Collection[str] = ()) -> Q:
    """Return the filter for records to which a finding, verdict, appraisal or similar row refers.

    The relations named in `apart_from` are ignored. So are the withdrawn rows, which a queryset's `active` leaves out.
    """
    is_used = Q()
    for relation in Activity._meta.related_objects:
        if relation.on_delete is models.PROTECT and relation.name not in (*CHECKING_RELATIONS, *apart_from):
            rows = relation.related_model._default_manager.all()
            active = rows.active() if hasattr(rows, "active") else rows
            is_used |= Q(pk__in=active.values(relation.field.name))
    return is_used


def refuse_higher_approvals(records: ActivityQuerySet, by: Actor) -> None:
    """Refuse if any of `records` was approved by an office above that of `by`."""
    if refusal := find_higher_approval(records, by):
        raise refusal


def find_higher_approval(records: ActivityQuerySet, by: Actor) -> Refused | None:
    """Return the refusal to undo an approval of `records` by an office above that of `by`, or None if there is none.

    Only one record is checked for each reviewer and time of approval.
    """
    authority = Authority(by, Permission.RECORDS_REVIEW)
    if not authority.has_office_above:
        return None
    decision = ("submission__decided_by_id", "submission__decided_at")
    approvals = records.approved().order_by(*decision).distinct(*decision).values_list("organization_id", *decision)
    for organization_id, decider_id, decided_at in approvals:
        if refusal := authority.find_higher_decision(organization_id, decider_id, decided_at):
            return refusal
    return None
