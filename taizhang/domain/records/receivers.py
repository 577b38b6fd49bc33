"""Signal receivers that update duties and points after changes to waivers, judgements and the register."""

from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import Any
from uuid import UUID

from django.db.models import Model
from django.dispatch import receiver

from taizhang.core.actions import Note, action_finishing, consequences
from taizhang.core.actor import Actor
from taizhang.core.tracking import Changes
from taizhang.core.undo import row_log
from taizhang.domain.duties.models import Coverage, Duty
from taizhang.domain.duties.signals import duties_judged, waivers_withdrawn
from taizhang.domain.orgs.models import Group, ImportRun, Membership, Organization, Post
from taizhang.domain.orgs.signals import import_followers_wanted, import_undoing
from taizhang.domain.records.actions.coverage import complete_covered
from taizhang.domain.records.actions.facts import check_duties_against_facts
from taizhang.domain.records.actions.points import update_points_of_facts, update_record_points
from taizhang.domain.records.actions.unissuing import delete_duties_no_longer_required, delete_settled_duties
from taizhang.domain.records.models import Claim


@receiver(waivers_withdrawn, dispatch_uid="taizhang.facts-of-waived-duties")
def meet_unwaived_duties(duties: Sequence[Duty], by: Actor, **more: Any) -> None:
    """When the waivers of `duties` are withdrawn, fulfil each duty that the data recorded meanwhile satisfies."""
    check_duties_against_facts(duties=Duty.objects.filter(pk__in=[duty.pk for duty in duties]), by=by)


@receiver(duties_judged, dispatch_uid="taizhang.points-of-judged-duties")
def update_points_of_judged_duties(duty_ids: set[UUID], by: Actor, **more: Any) -> None:
    """Recalculate the points that were earned for `duty_ids`, after the judgements of those duties changed."""
    update_record_points(activity_ids=Claim.objects.filter(duty__in=duty_ids).values_list("activity", flat=True), by=by)
    update_points_of_facts(duty_ids, by)


@receiver(action_finishing, dispatch_uid="taizhang.covered-duties-of-new-committees")
def issue_covered_duties_after_register_change(changes: Changes, notes: list[Note], **_signal: Any) -> None:
    """After an action changes posts or Party groups, issue the past duties that now apply as a result.

    This concerns only periods that an import of past records covers. The nightly job does the same after all other
    changes to the membership register.
    """
    post_ids = _list_changed(changes, Post)
    group_ids = _list_changed(changes, Group)
    if not (notes and (post_ids or group_ids) and Coverage.objects.issued().exists()):
        return
    by = notes[-1].by
    posts = Post.objects.filter(pk__in=post_ids)
    # A leading cadre's post concerns the branch of which the cadre is a member.
    memberships = Membership.objects.on(by.on).filter(person__in=posts.values("person"))
    organization_ids = set[UUID]()
    for rows in (posts, memberships, Group.objects.filter(pk__in=group_ids)):
        organization_ids.update(rows.values_list("organization_id", flat=True))
    with consequences(changes, notes):
        complete_covered(organization_ids=organization_ids, by=by)


@receiver(import_followers_wanted, dispatch_uid="taizhang.duties-of-undone-imports")
def follow_undoing_with_duties(run: ImportRun, by: Actor, **_signal: Any) -> AbstractContextManager[None]:
    """Let the undoing of an import delete the duties that were issued only because of it, such as a committee's."""
    return delete_duties_no_longer_required(run.ended_at or run.offered_at, run.title, by)


@receiver(import_undoing, dispatch_uid="taizhang.duties-of-undone-organizations")
def delete_settled_duties_of_undone_organizations(changes: row_log.Changes, by: Actor, **_signal: Any) -> None:
    """Delete the duties of an import's new organisations that were waived or marked as done automatically."""
    if added_ids := changes.get(Organization._meta.label_lower, {}).get("added"):
        delete_settled_duties([UUID(key) for key in added_ids], by)


def _list_changed(changes: Changes, model: type[Model]) -> list[str]:
    table = changes.get(model._meta.db_table)
    return list(table.before) if table else []
