"""Rename, reclassify, move, merge, split and close organisations, each from a day on.

A `Placement` (often `place`) is a dated row with an organisation's name, kind and path in the tree. A change on the day
`on` ends the current row on the day before, and continues it with an edited copy (`change_placements` in
`organizations.py`). So a renaming on 1 March leaves the old name in all records up to February. A move does this for
every organisation below too, because their paths change.

The usual rules are these: changes are entered in date order (`get_changeable_placement`), need a manager of the
parent (`require_parent_manager`), and may not alter a locked period (`refuse_locked_change`). The locks only
serialise the transactions. `watch` logs the old rows, so that an import can be undone.

The two `correct_` actions are different: they overwrite a start date that was wrong, and start no new row.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Max

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.core.reasons import require_reason
from taizhang.core.safeguards.doubts import report_doubts
from taizhang.core.undo.row_log import watch
from taizhang.domain.orgs.actions.first_days import save_first_days
from taizhang.domain.orgs.actions.memberships import (
    end_dated_rows,
    move_members,
)
from taizhang.domain.orgs.actions.organizations import (
    OrganizationEntry,
    change_placements,
    check_parent_kind,
    create_organization,
    get_changeable_placement,
    later_change_error,
    lock_organizations,
    lock_tree,
    refuse_closed_placement,
)
from taizhang.domain.orgs.actions.people import (
    check_accepts_members,
)
from taizhang.domain.orgs.doubts import find_person_doubts, refuse_days_before_birth
from taizhang.domain.orgs.fields import ONE_DAY, require_near, require_past
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.merges.rules import load_rules
from taizhang.domain.orgs.models import Group, Membership, Office, Organization, Person, Placement, Post
from taizhang.domain.orgs.names import build_organization_names, first_day, placement
from taizhang.domain.orgs.signals import organization_closing, tenures_ended, tree_changed
from taizhang.domain.orgs.tree.change_rights import require_parent_manager
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.orgs.tree.reorganizations import (
    find_first_open_day,
    list_locks,
    refuse_locked_change,
    refuse_locked_removal,
)
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.periods import Span


@action
def rename_organization(
    *, organization: Organization, name: str, short_name: str, on: date, because: str, by: Actor
) -> Organization:
    """Give an organisation another name from a day on."""
    names = build_organization_names(name, short_name, organization.code)
    columns = {**names.columns(), "because": require_reason(because)}
    return _change_placement(organization, on, columns, _note("orgs.rename", organization, by, name=names.name))


@action
def reclassify_organization(
    *, organization: Organization, kind: Kind, category: Category, on: date, because: str, by: Actor
) -> Organization:
    """Change an organisation's kind or category from the day `on`.

    The new kind must be compatible with the kinds of its parent and its children.
    """
    place = placement(organization, on)
    if place.parent_id is not None:
        check_parent_kind(kind, placement(place.parent_id, on))
    for below in Placement.objects.between(on, date.max).filter(parent=organization):
        check_parent_kind(Kind(below.kind), _as_kind(place, kind))
    _refuse_members(organization, place, kind, on)
    columns = {"kind": kind.value, "category": category.value, "because": require_reason(because)}
    return _change_placement(
        organization, on, columns, _note("orgs.reclassify", organization, by, kind=kind.value, category=category.value)
    )


@action
def move_organization(
    *, organization: Organization, under: Organization, on: date, because: str, by: Actor
) -> Organization:
    """Put an organisation, with everything below it, under another from a day on."""
    require_near(on, by.on)
    because = require_reason(because)
    lock_tree()
    place = get_changeable_placement(organization, on)
    require_parent_manager(place, by)
    above = _find_new_parent(place, under, on)
    refuse_locked_change(on, place, above)
    rows = list(Placement.objects.on(on).under(place.path).order_by("path"))
    _refuse_later_below(place, on)
    old = place.path
    new = trees.child(above.path, organization.label)

    def put(row: Placement) -> None:
        row.path = trees.moved(row.path, old, new)
        row.because = because
        if row.organization_id == organization.pk:
            row.parent_id = above.organization_id

    change_placements(on, rows, put)
    details = {"old": old, "new": new, "under": above.name, "moved": len(rows)}
    note(_note("orgs.move", organization, by, name=place.name, on=on, because=because, **details))
    tree_changed.send(sender=Placement, by=by)
    return organization


def _change_placement(organization: Organization, on: date, columns: dict[str, Any], audit_note: Note) -> Organization:
    """Change `columns` of an organisation's placement from `on`, unless it already has these values."""
    watch(Placement.objects.filter(organization=organization))
    require_near(on, audit_note.by.on)
    lock_organizations([organization.pk])
    place = get_changeable_placement(organization, on)
    if all(getattr(place, name) == value for name, value in columns.items() if name != "because"):
        return organization
    require_parent_manager(place, audit_note.by)
    refuse_locked_change(on, place)
    audit_note.label = place.name
    audit_note.details |= {"on": on, "old": place.name, "because": columns["because"]}

    def edit(row: Placement) -> None:
        for name, value in columns.items():
            setattr(row, name, value)

    change_placements(on, [place], edit)
    note(audit_note)
    return organization


def _find_new_parent(place: Placement, under: Organization, on: date) -> Placement:
    """Return the placement of the new parent `under` on `on`.

    Refuse a parent that closes, moves later, is of the wrong kind, or would create a cycle.
    """
    above = placement(under, on)
    refuse_closed_placement(above, on)
    last = Placement.objects.filter(organization=under, starts_on__gt=on).order_by("-starts_on").first()
    if last is not None:
        refuse_closed_placement(last, on)
        if last.path != above.path:
            raise later_change_error(above.name, last.starts_on)
    if trees.under(above.path, place.path):
        raise Refused(
            N_("{name} cannot be placed under {parent}, which is the same organisation or is below it."),
            N_("Choose an organisation that is not itself or below it."),
            code="orgs.cycle",
            name=place.name,
            parent=above.name,
        )
    check_parent_kind(Kind(place.kind), above)
    return above


def _refuse_later_below(place: Placement, on: date) -> None:
    """Refuse if an organisation at or below `place` already has a change scheduled after `on`.

    The placements of that change would keep the old tree path.
    """
    later = Placement.objects.under(place.path).filter(starts_on__gt=on).order_by("starts_on").first()
    if later is not None:
        raise later_change_error(later.name, later.starts_on)


def _refuse_members(organization: Organization, place: Placement, kind: Kind, on: date) -> None:
    """Refuse to give an organisation with members a `kind` that cannot have direct members."""
    count = organization.memberships.between(on, date.max).count()
    if count and not KIND_RULES[kind].members:
        raise Refused(
            N_("{name} has {count} members, but this type of organisation cannot have direct members: {kind}."),
            N_("Transfer the members first."),
            code="orgs.kind-members",
            name=place.name,
            count=count,
            kind=str(kind.label),
        )


def _as_kind(place: Placement, kind: Kind) -> Placement:
    return Placement(name=place.name, kind=kind.value)


def _note(verb: str, organization: Organization, by: Actor, *, name: str = "", **details: Any) -> Note:
    if name:
        details["name"] = name
    return Note(verb=verb, subject=organization, by=by, organization_id=organization.pk, label=name, details=details)


@action
def close_organization(*, organization: Organization, on: date, because: str, by: Actor) -> Placement:
    """Close an organisation, so that it no longer exists from the day `on`.

    Refuse if it still has members or subordinate organisations.
    """
    require_near(on, by.on)
    because = require_reason(because)
    lock_tree()
    place = get_changeable_placement(organization, on)
    require_parent_manager(place, by)
    if refusal := find_closure_obstacle(place, on):
        raise refusal
    refuse_locked_change(on, place)
    organization_closing.send(sender=Placement, place=place, by=by)
    return _end_organization(place, on, Note("orgs.close", organization, by, details={"on": on, "because": because}))


@action
def merge_organizations(
    *, organization: Organization, into: Organization, on: date, because: str, by: Actor
) -> Placement:
    """Merge `organization` into another, which takes over its members and lower organisations.

    `organization` ends on the day before `on`.
    """
    require_near(on, by.on)
    because = require_reason(because)
    lock_tree()
    place = get_changeable_placement(organization, on)
    require_parent_manager(place, by)
    if organization.pk == into.pk:
        raise Refused(
            N_("{name} cannot be merged into itself."), N_("Choose another."), code="orgs.merge-self", name=place.name
        )
    refuse_locked_change(on, place, *Placement.objects.on(on).filter(organization=into))
    _refuse_later_below(place, on)
    for below in Placement.objects.on(on).filter(parent=organization).select_related("organization"):
        move_organization(organization=below.organization, under=into, on=on, because=because, by=by)
    members = _lock_members(place, on)
    if members:
        check_accepts_members(into, list(Placement.objects.filter(organization=into).order_by("starts_on")), on)
        move_members(members, into, on, because)
    receiver = {"into": into.code, "into_name": find_nearest_place(into.pk, on).name}
    details = {"on": on, "because": because, **receiver, "members": len(members)}
    subjects = [into.pk, *(row.person_id for row in members)]
    return _end_organization(place, on, Note("orgs.merge", organization, by, details=details, subjects=subjects))


@action
def split_organization(
    *, organization: Organization, entry: OrganizationEntry, people: Sequence[Person], on: date, by: Actor
) -> Organization:
    """Create a new organisation on `on`, and move `people` to it from `organization`.

    Their posts in `organization` end the day before.
    """
    place = get_changeable_placement(organization, on)
    keys = {person.pk for person in people}
    if not keys:
        raise Refused(
            N_("No one would move to the new organisation."),
            N_(
                "Choose the members who will move to it. To set up an organisation without members, create a new "
                "one instead."
            ),
            code="orgs.split-nobody",
        )
    leaving = [row for row in _lock_members(place, on) if row.person_id in keys]
    if len(leaving) != len(keys):
        raise Refused(
            N_("{count} of these people do not belong to {name} on {day}."),
            N_("Choose one of its members."),
            code="orgs.split-strangers",
            count=len(keys) - len(leaving),
            name=place.name,
            day=on,
        )
    refuse_locked_change(on, place)
    created = create_organization(entry=replace(entry, founded_on=on), by=by)
    move_members(leaving, created, on, entry.because)
    end_dated_rows(Post.objects.filter(organization=organization, person__in=keys), on)
    Group.objects.filter(organization=organization, leader__in=keys).update(leader=None)
    tenures_ended.send(sender=Membership, people=keys, by=by)
    origin = {"from": organization.code, "from_name": place.name}
    details = {"on": on, **origin, "members": len(leaving), "because": entry.because}
    subjects = [organization.pk, *(row.person_id for row in leaving)]
    note(Note("orgs.split", created, by, created.pk, entry.name, details, subjects=subjects))
    return created


def _end_organization(place: Placement, on: date, audit_note: Note) -> Placement:
    """End an organisation's placement, posts, groups and offices on the day before `on`."""
    organization = place.organization
    if not Placement.objects.filter(organization=organization, starts_on__lt=on).exists():
        raise Refused(
            N_("{name} was founded on {founded} and cannot be closed on that day."),
            N_("Choose a later date."),
            code="orgs.ends-same-day",
            name=place.name,
            founded=place.starts_on,
        )
    _refuse_later_events(place, on)
    if place.starts_on < on:
        place.ends_on = on - ONE_DAY
        place.save(update_fields=["ends_on"])
    else:  # It was renamed or moved on this very day, so the previous placement is its last.
        place.delete()
        place = Placement.objects.filter(organization=organization).latest("starts_on")
    groups = Group.objects.filter(organization=organization)
    # Groups that would only start from `on` are deleted below, so no membership may refer to them.
    Membership.objects.filter(group__in=groups.filter(starts_on__gte=on)).update(group=None)
    holders = set(Post.objects.filter(organization=organization).values_list("person_id", flat=True))
    for rows in (
        Post.objects.filter(organization=organization),
        groups,
        Office.objects.filter(organization=organization),
    ):
        end_dated_rows(rows, on)
    tenures_ended.send(sender=Post, people=holders, closed=organization.pk, by=audit_note.by)
    audit_note.organization_id = organization.pk
    audit_note.label = place.name
    note(audit_note)
    tree_changed.send(sender=Placement, by=audit_note.by)
    return place


def _lock_members(place: Placement, on: date) -> list[Membership]:
    """Lock an organisation's members, and return their memberships on `on`. Refuse if somebody joins after `on`."""
    rows = Membership.objects.filter(organization=place.organization_id)
    later = rows.filter(starts_on__gt=on).order_by("starts_on").first()
    if later is not None:
        raise Refused(
            N_("Someone transfers to {name} on {later}, after {day}."),
            N_("Choose that date or a later one."),
            code="orgs.later-member",
            name=place.name,
            later=later.starts_on,
            day=on,
        )
    members: list[Membership] = list(rows.on(on))
    # The query is evaluated only to take the locks.
    list(Person.objects.select_for_update().filter(pk__in=[row.person_id for row in members]).values_list("pk"))
    return members


def find_closure_obstacle(place: Placement, on: date) -> Refused | None:
    """Return the refusal to close an organisation that has members or other organisations under it, or None."""
    members = Membership.objects.between(on, date.max).filter(organization=place.organization_id).count()
    below = Placement.objects.between(on, date.max).filter(parent=place.organization_id)
    organizations = below.values("organization").distinct().count()
    if members or organizations:
        rule = N_("{name} still has {members} members and {organizations} organisations below it.")
        if not organizations:
            rule = N_("{name} still has members ({members}).")
        elif not members:
            rule = N_("{name} still has organisations below it ({organizations}).")
        return Refused(
            rule,
            N_(
                "Transfer the members and move or close the organisations below it first, or merge it into "
                "another organisation."
            ),
            code="orgs.close-in-use",
            name=place.name,
            members=members,
            organizations=organizations,
        )
    return None


@action
def correct_founding_day(*, organization: Organization, on: date, because: str, by: Actor) -> Organization:
    """Correct an organisation's founding date, and the start of the rows that depend on it.

    An earlier date is stored as given, but the placement starts neither before the register nor in a locked period. A
    later date also postpones memberships, posts, groups and offices.
    """
    require_past(on, by.on)
    because = require_reason(because)
    parent_ids = Placement.objects.filter(organization=organization).values_list("parent_id", flat=True)
    lock_organizations([organization.pk, *filter(None, parent_ids)])
    organization = Organization.objects.select_for_update().get(pk=organization.pk)
    place = Placement.objects.filter(organization=organization).order_by("starts_on")[0]
    require_parent_manager(place, by)
    # `since` is the placement's new start. Only the root may start before the register, whose first day it defines.
    since = max(on, first_day() or on) if place.parent_id else on
    if since < place.starts_on:
        _refuse_younger_parent(place, since)
        # The start moves back only as far as the locks allow, and a lock never moves it forward.
        since = min(place.starts_on, max(since, find_first_open_day(list_locks(), place.path)))
    elif since > place.starts_on:
        refuse_locked_removal(place, Span(place.starts_on, since - ONE_DAY))
        _refuse_earlier_events(place, since)
    watch(Organization.objects.filter(pk=organization.pk))
    for rows in (Placement.objects, Membership.objects, Post.objects, Group.objects, Office.objects):
        watch(rows.filter(organization=organization))
    Placement.objects.filter(pk=place.pk).update(starts_on=since)
    if since > place.starts_on:
        for rows in (Membership.objects, Post.objects, Group.objects, Office.objects):
            rows.filter(organization=organization, starts_on__lt=since).update(starts_on=since)
    details = {"before": organization.founded_on, "after": on, "because": because}
    organization.founded_on = on
    organization.save(update_fields=["founded_on"])
    note(Note("orgs.correct-founding", organization, by, organization.pk, label=place.name, details=details))
    return organization


@action
def correct_joining_day(*, person: Person, on: date, because: str, by: Actor) -> Membership:
    """Correct the start date of a person's current membership to `on`.

    The person's posts in that organisation that began before `on` then start on `on` too.
    """
    require_past(on, by.on)
    because = require_reason(because)
    Person.objects.select_for_update().get(pk=person.pk)
    rows: list[Membership] = list(Membership.objects.filter(person=person).order_by("starts_on"))
    current = next((row for row in reversed(rows) if row.holds(by.on)), None)
    if current is None:
        raise Refused(
            N_("{name} does not currently belong to any organisation."),
            N_("Register the person with an organisation first."),
            code="orgs.belongs-nowhere",
            name=person.name,
        )
    _refuse_overlap(person, current, rows, on)
    if on != current.starts_on:
        refuse_days_before_birth(person, starts_on=on)
        report_doubts(find_person_doubts(person, (), by.on, starts_on=on))
    details = {"before": current.starts_on, "after": on, "because": because}
    save_first_days({current: on})
    Post.objects.filter(person=person, organization=current.organization_id, starts_on__lt=on).update(starts_on=on)
    note(Note("people.correct-joining", person, by, current.organization_id, details=details))
    return current


def _refuse_younger_parent(place: Placement, since: date) -> None:
    """Refuse a founding date `since` that precedes the parent organisation's first day."""
    if place.parent_id is None:
        return
    above = Placement.objects.filter(organization=place.parent_id).order_by("starts_on")[0]
    if above.starts_on > since:
        raise Refused(
            N_("{name}, the organisation above it, was founded on {founded}."),
            N_("Correct the founding date of {name} first."),
            code="orgs.parent-younger",
            name=above.name,
            founded=above.starts_on,
        )


def _refuse_earlier_events(place: Placement, since: date) -> None:
    """Refuse to postpone a founding date to `since` if the organisation has earlier history."""
    refuse_closed_placement(place, since)
    key = place.organization_id
    below = Placement.objects.filter(parent=key, starts_on__lt=since).exists()
    has_ended_rows = any(
        rows.filter(organization=key, ends_on__lt=since).exists()
        for rows in (Membership.objects, Post.objects, Group.objects, Office.objects)
    )
    if below or has_ended_rows or AuditEntry.objects.filter(organization_id=key, verb__startswith="records.").exists():
        raise Refused(
            N_("{name} already had gatherings, members who left, or organisations below it before {day}."),
            N_("Choose an earlier date."),
            code="orgs.lived-before",
            name=place.name,
            day=since,
        )


def _refuse_overlap(person: Person, current: Membership, rows: list[Membership], on: date) -> None:
    """Refuse a membership start date that overlaps the previous membership or precedes the branch."""
    before = [row for row in rows if row.starts_on < current.starts_on]
    if before and before[-1].ends_on is not None and on <= before[-1].ends_on:
        raise Refused(
            N_("Until {last}, {name} belonged to another organisation or was a probationary member."),
            N_("Choose a date after it."),
            code="orgs.belonged-elsewhere",
            name=person.name,
            last=before[-1].ends_on,
        )
    place = Placement.objects.filter(organization=current.organization_id).order_by("starts_on")[0]
    # A branch that starts with the register may be older, so its members may have joined before that day.
    if on < place.starts_on and place.starts_on != first_day():
        raise Refused(
            N_("{name} was founded on {founded} and had no members before then."),
            N_("Choose a date after it was founded, or correct the founding date first."),
            code="orgs.joined-before-founding",
            name=place.name,
            founded=place.starts_on,
        )


def _refuse_later_events(place: Placement, on: date) -> None:
    """Refuse to end an organisation from `on` if it has recorded events on or after that day."""
    for events in load_rules().events:
        last = events.find().filter(organization=place.organization_id).aggregate(last=Max(events.day))["last"]
        if last is not None and last >= on:
            raise Refused(
                N_("{name} has {what} on {day}, which would disappear from the ledgers."),
                N_("Choose a date after that day, or withdraw the entry first."),
                code="orgs.later-event",
                name=place.name,
                what=Word(events.what),
                day=last,
            )
