"""Make an approved change of a branch together with the last step of its entry, and undo both together.

The audit entry of the change lists the rows that it wrote. Undoing restores them, unless later work builds on them.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from hashlib import sha256
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.core.safeguards.doubts import Doubt, report_doubts
from taizhang.core.undo.obstacles import MOST_NAMED, Obstacle, label_model
from taizhang.core.undo.row_log import Changes, RowLog, read_stored_rows
from taizhang.core.undo.undoing import build_built_on_error, undo_changes
from taizhang.domain.access.actions.grants import restore_lapsed_grants
from taizhang.domain.access.actions.staffing import change_secretary
from taizhang.domain.access.authority import Authority
from taizhang.domain.access.models import Account, Grant, Key
from taizhang.domain.access.roles import Permission
from taizhang.domain.cases.waiting import reopen_closed_offers
from taizhang.domain.inspections.waiting import restore_cancelled_visits
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organization, lock_tree
from taizhang.domain.orgs.actions.placements import close_organization, merge_organizations, split_organization
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Group, Membership, Office, Organization, Placement, Post
from taizhang.domain.orgs.signals import tenures_ended, tree_changed
from taizhang.domain.orgs.tree.followers import list_follower_changes, read_followers, restore_followers
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.orgs.tree.reorganizations import refuse_locked_change
from taizhang.domain.procedures.branch_changes.posts import list_ended_posts
from taizhang.domain.procedures.branch_changes.requests import OBSTACLE, BranchChange, ChangeRequest, require_request
from taizhang.domain.procedures.roster.actions.entries import relocate_entries_of
from taizhang.domain.records.actions.records import ROLL_LINES
from taizhang.domain.records.actions.unissuing import delete_settled_duties
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.actions.effects.progress import load_state
from taizhang.domain.registers.actions.entries.entries import lock_entry
from taizhang.domain.registers.actions.steps.steps import take_step
from taizhang.domain.registers.definitions.branch_changes import CHANGED
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.steps.rules import require_day, require_possible
from taizhang.kernel.errors import N_, Refused, name_with_address
from taizhang.kernel.ids import uuid7
from taizhang.kernel.workflow import State

MADE = "registers.change-branch"
UNDONE = "registers.undo-branch-change"
# The rows of these models that a change adds must be as it left them, or else undoing would lose a later change.
PINNED = (Placement, Membership, Post)


@dataclass(frozen=True, slots=True)
class NewBranch:
    """What a founding or a split needs beyond the approved request.

    Without a kind or category, the branch gets that of the requesting organisation, as far as that is a branch.
    """

    code: str = ""
    short_name: str = ""
    kind: Kind | None = None
    category: Category | None = None


@action
def make_branch_change(*, entry: Entry, on: date, because: str, new: NewBranch | None = None, by: Actor) -> StepTaken:
    """Make the change that was approved in `entry` from the day `on`, and complete the entry."""
    lock_tree()
    state = load_state(lock_entry(entry), by)
    step = require_possible(state, CHANGED)
    request = require_request(state)
    if request.is_made:
        rule = N_("This change has been made directly meanwhile.")
        raise Refused(rule, N_("Open the entry again."), code=OBSTACLE)
    _require_manager(request.place, request.into, by)
    if request.delay:
        raise request.delay
    require_day(state, step, on)

    posts = [list(post) for post in list_ended_posts(request, on)]
    new_id = uuid7()
    log = _watch_rows(request, new_id)
    followers = read_followers(by.on)
    _apply(request, on, because, _describe_branch(request, new or NewBranch(), new_id, on, because), by)
    rows = log.list_changes()
    followed = list_follower_changes(followers, by.on)
    taken = take_step(entry=entry, step=CHANGED, on=on, by=by)
    into_id = request.into.organization_id if request.change is BranchChange.MERGER and request.into else None
    details = {"on": on, "branch_id": request.place.organization_id, "into_id": into_id, "posts": posts}
    written = {"rows": rows, "followers": followed, "sha256": _hash_added_rows(rows)}
    note(Note(MADE, taken.entry, by, details={**details, **written}))
    return taken


def find_made_change(entry: Entry) -> AuditEntry | None:
    """Return the audit entry of the change that `entry` made, or None if it made none or that was undone."""
    last = AuditEntry.objects.filter(subject_id=entry.pk, verb__in=(MADE, UNDONE)).order_by("number").last()
    return last if last and last.verb == MADE else None


def undo_branch_change(entry: Entry, made: AuditEntry, because: str, by: Actor) -> None:
    """Undo the change that `entry` has `made`, within the calling action."""
    lock_tree()
    rows = made.details["rows"]
    on = date.fromisoformat(made.details["on"])
    place = find_nearest_place(UUID(made.details["branch_id"]), by.on)
    into = find_nearest_place(UUID(key), by.on) if (key := made.details["into_id"]) else None
    _require_manager(place, into, by)
    refuse_locked_change(on, *filter(None, (place, into)))
    if _hash_added_rows(rows) != made.details["sha256"]:
        raise Refused(
            N_("This can no longer be undone, because the branch, its members or its posts have changed since."),
            N_("Make a further change instead."),
            code="undo.built-on",
        )
    if Membership._meta.label_lower in rows:
        _refuse_later_rolls(into or place, on, made)
    holders = list(Post.objects.filter(pk__in=_list_added(rows, Post)).values_list("person", flat=True))
    moved = list(Membership.objects.filter(pk__in=_list_added(rows, Membership)).values_list("person", flat=True))
    below = list(Placement.objects.filter(pk__in=_list_added(rows, Placement)).values_list("organization", flat=True))
    ended_posts = Post.objects.filter(pk__in=rows.get(Post._meta.label_lower, {}).get("changed", ()))
    released = list(ended_posts.values_list("person", flat=True))
    _restore_rows(made, by)
    # The undoing appears in each history that shows the change.
    sides = [side.organization_id for side in (place, into) if side]
    subjects = sorted({*sides, *below, *moved, *holders, *released})
    note(Note(UNDONE, entry, by, details={"on": on, "because": because}, subjects=subjects))
    _restore_consequences(place.organization_id, made, by)
    tenures_ended.send(sender=Post, people=holders, by=by)
    tree_changed.send(sender=Placement, by=by)
    report_doubts(_find_revoked_keys(place.organization_id, made))


def _restore_rows(made: AuditEntry, by: Actor) -> None:
    """Undo the rows of the change `made`. A new branch is removed last, when it has lost what came to it by itself."""
    rows, since = made.details["rows"], made.number
    branch_ids = [UUID(key) for key in _list_added(rows, Organization)]
    members = list(Membership.objects.filter(organization__in=branch_ids).values_list("person", flat=True))
    of_branch = {Organization._meta.label_lower, Placement._meta.label_lower} if branch_ids else set()
    undo_changes({label: changes for label, changes in rows.items() if label not in of_branch}, since)
    restore_followers(made.details.get("followers", {}), by)
    if not branch_ids:
        return
    relocate_entries_of(members, by)
    tenures_ended.send(sender=Membership, people=members, by=by)  # What followed the members returns with them.
    delete_settled_duties(branch_ids, by)
    undo_changes({label: rows[label] for label in of_branch}, since)


def _restore_consequences(branch_id: UUID, made: AuditEntry, by: Actor) -> None:
    """Restore the roles, offers of help and visits that the change `made` has ended, at once or overnight."""
    restore_lapsed_grants(branch_id, made.number, by)
    reopen_closed_offers(branch_id, by)
    try:
        restore_cancelled_visits(branch_id, made.at, by)
    except Refused as refusal:
        # The visit is not named, because it may be an unannounced one of another office.
        raise Refused(
            N_("This can no longer be undone, because it cancelled a visit that can no longer take place."),
            N_("Make a further change instead."),
            code="undo.built-on",
        ) from refusal


def _find_revoked_keys(branch_id: UUID, made: AuditEntry) -> Iterator[Doubt]:
    """Ask about the API keys that ended with the roles in a branch. For safety, a revoked key never works again."""
    holders = Grant.objects.filter(organization=branch_id).values("person")
    is_automatic = Q(revoked_at=made.at) | Q(revoked_at__gt=made.at, revoked_by_id__isnull=True)
    keys = Key.objects.filter(is_automatic, account__person__in=holders)
    if names := sorted(set(keys.values_list("account__person__name", flat=True))):
        yield Doubt(
            N_("This change has revoked the API keys of {names}, and they stay revoked."),
            N_("Ask them to create new keys."),
            code="undo.revoked-keys",
            names=names,
        )


def _require_manager(place: Placement, into: Placement | None, by: Actor) -> None:
    """Refuse unless `by` may edit the requesting organisation and, in a merger, the one that takes it over."""
    authority = Authority(by, Permission.ORGS_EDIT)
    for needed in filter(None, (place, into)):
        if authority.held and not any(grant.part.covers(needed.path) for grant in authority.grants):
            rule = N_("Only an office that manages {name} can make or undo this change.")
            raise Refused(rule, N_("Ask the office above to do this."), code=OBSTACLE, name=needed.name)


def _describe_branch(request: ChangeRequest, new: NewBranch, key: UUID, on: date, because: str) -> OrganizationEntry:
    """Build the input for the branch that a founding or a split creates."""
    place = request.place
    return OrganizationEntry(
        code=new.code,
        name=request.new_name,
        short_name=new.short_name,
        kind=new.kind or (Kind(place.kind) if place.kind in BRANCHES else Kind.BRANCH),
        category=new.category or Category(place.category),
        founded_on=on,
        parent=place.organization if request.change is BranchChange.FOUNDING else place.parent,
        because=because,
        id=key,
    )


def _apply(request: ChangeRequest, on: date, because: str, new: OrganizationEntry, by: Actor) -> None:
    branch = request.place.organization
    match request.change:
        case BranchChange.FOUNDING:
            create_organization(entry=new, by=by)
        case BranchChange.SPLIT:
            split_organization(organization=branch, entry=new, people=request.people, on=on, by=by)
        case BranchChange.MERGER:
            into = Organization.objects.get(code=request.values["into"])
            merge_organizations(organization=branch, into=into, on=on, because=because, by=by)
        case BranchChange.CLOSURE:
            close_organization(organization=branch, on=on, because=because, by=by)
        case BranchChange.APPOINTMENT:
            change_secretary(person=request.people[0], organization=branch, starts_on=on, by=by)


def _watch_rows(request: ChangeRequest, new_id: UUID) -> RowLog:
    """Start a log of the rows that the change may write. `new_id` is the ID that a new branch gets."""
    log = RowLog()
    _watch(log, Organization.objects.filter(pk=new_id))
    _watch(log, Placement.objects.filter(organization=new_id))
    if request.change is BranchChange.FOUNDING:
        return log

    branch_id = request.place.organization_id
    below = list(Placement.objects.under(request.place.path).values_list("organization", flat=True))
    members = list(Membership.objects.filter(organization=branch_id).values_list("person", flat=True))
    _watch(log, Placement.objects.filter(organization__in=below))
    _watch(log, Membership.objects.filter(person__in=members))
    for rows in (Post.objects, Group.objects, Office.objects):
        _watch(log, rows.filter(organization=branch_id))
    if request.change is BranchChange.APPOINTMENT and not Account.objects.filter(person__in=request.people).exists():
        # A secretary without an account gets one, with a role.
        _watch(log, Account.objects.filter(person__in=request.people))
        _watch(log, Grant.objects.filter(person__in=request.people))
    return log


def _watch(log: RowLog, rows: QuerySet[Any]) -> None:
    log.watch(rows.model, rows.values_list("pk", flat=True), rows)


def _list_added(rows: Changes, model: type[Organization | Placement | Membership | Post]) -> list[str]:
    return list(rows.get(model._meta.label_lower, {}).get("added", ()))


def _hash_added_rows(rows: Changes) -> str:
    stored = [read_stored_rows(model, _list_added(rows, model)) for model in PINNED]
    return sha256(json.dumps(stored, sort_keys=True).encode()).hexdigest()


def _refuse_later_rolls(place: Placement, on: date, made: AuditEntry) -> None:
    """Refuse to move members back if a record of the branch at `place` has the roll that the change `made` gave it.

    A record that was filed before the change still has the former roll, unless a revision has updated that.
    """
    revisions = AuditEntry.objects.filter(number__gt=made.number, verb="records.revise")
    updated = revisions.filter(details__before__has_key=ROLL_LINES).values("subject_id")
    records = Activity.objects.filter(
        Q(recorded_at__gte=made.at) | Q(pk__in=updated), organization=place.organization_id, held_on__gte=on
    )
    standing = list(records.exclude(submission__state=State.WITHDRAWN).order_by("held_on", "pk"))
    if standing:
        names = [name_with_address(f"{row.title}（{row.held_on}）", f"/records/{row.pk}/") for row in standing]
        raise build_built_on_error([Obstacle(label_model(Activity), len(standing), names[:MOST_NAMED])])
