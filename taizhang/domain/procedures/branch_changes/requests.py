"""Read what a register entry asks to change, and compare it with the present tree and roster."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from functools import cached_property
from typing import Any
from uuid import UUID

from taizhang.domain.orgs.actions.placements import find_closure_obstacle
from taizhang.domain.orgs.kind_rules import BRANCHES, KIND_RULES
from taizhang.domain.orgs.kinds import Kind, PostKind
from taizhang.domain.orgs.models import Membership, Person, Placement, Post
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.orgs.tree.past_places import choose_nearest
from taizhang.domain.orgs.tree.successions import find_mergers
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.values.links import read_uuids
from taizhang.domain.registers.values.queries import flatten
from taizhang.kernel.errors import N_, Refused

LEAST_FORMAL = 3  # Article 5 of the Regulations on the Work of Party Branches.
OBSTACLE = "registers.branch-change"
REMEDY = N_("Correct the request, or withdraw it.")


class BranchChange(StrEnum):
    """The changes that can be requested, by their codes in the register's field `change`."""

    FOUNDING = "founding"
    SPLIT = "split"
    MERGER = "merger"
    CLOSURE = "closure"
    APPOINTMENT = "appointment"


# The fields that each change needs, besides the branch and the reason.
FIELDS: Mapping[BranchChange, tuple[str, ...]] = {
    BranchChange.FOUNDING: ("new_name", "formal_count"),
    BranchChange.SPLIT: ("new_name", "moving"),
    BranchChange.MERGER: ("into",),
    BranchChange.CLOSURE: (),
    BranchChange.APPOINTMENT: ("secretary",),
}
# The kinds of organisation that can request each change. A founding is requested by the future parent.
REQUESTERS: Mapping[BranchChange, tuple[Kind, ...]] = {
    BranchChange.FOUNDING: KIND_RULES[Kind.BRANCH].under,
    BranchChange.SPLIT: BRANCHES,
    BranchChange.MERGER: (*BRANCHES, Kind.GENERAL),
    BranchChange.CLOSURE: (*BRANCHES, Kind.GENERAL),
    BranchChange.APPOINTMENT: (*BRANCHES, Kind.GENERAL),
}


@dataclass(frozen=True)
class ChangeRequest:
    """A requested change, as it stands on the day `on`. `place` is that of the requesting organisation.

    That organisation is read from a field, because the entry itself passes to the successor in a merger.
    """

    change: BranchChange
    place: Placement
    values: Mapping[str, Any]
    on: date

    @property
    def new_name(self) -> str:
        """The full name of the branch that is founded or split off, or ""."""
        return str(self.values.get("new_name", "")).strip()

    @property
    def parent_id(self) -> UUID | None:
        """The ID of the organisation directly above the new or changed branch."""
        return self.place.organization_id if self.change is BranchChange.FOUNDING else self.place.parent_id

    @cached_property
    def into(self) -> Placement | None:
        """The placement of the organisation that takes over the branch in a merger."""
        return _find_place(self.values.get("into"), self.on)

    @cached_property
    def people(self) -> list[Person]:
        """The members who move in a split, or else the proposed secretary."""
        stored = self.values.get("moving" if self.change is BranchChange.SPLIT else "secretary")
        keys = read_uuids([str(key) for key in flatten([stored or []])]).values()
        return list(Person.objects.filter(pk__in=keys).order_by("sort_key", "pk"))

    @cached_property
    def is_made(self) -> bool:
        """Whether the tree and the roster show this change, however it was made."""
        branch_id = self.place.organization_id
        match self.change:
            case BranchChange.FOUNDING:
                return self.new_place is not None
            case BranchChange.SPLIT:
                return self.new_place is not None and not self._list_outsiders(self.new_place)
            case BranchChange.MERGER:
                return self._has_ended(self.place) and find_mergers([branch_id]).get(branch_id) == self.values["into"]
            case BranchChange.CLOSURE:
                return self._has_ended(self.place) and not find_mergers([branch_id])
            case BranchChange.APPOINTMENT:
                secretaries = Post.objects.on(self.on).filter(organization=branch_id, kind=PostKind.SECRETARY)
                return secretaries.filter(person__in=self.people).exists()

    @cached_property
    def obstacle(self) -> Refused | None:
        """The reason why the change cannot be made as it was requested, or None if it can be or has been."""
        if self.is_made:
            return None
        if self._has_ended(self.place):
            return _build_ended_refusal(self.place)
        if self.place.kind not in REQUESTERS[self.change]:
            rule = N_("This change is not possible for {name}.")
            remedy = N_("A branch requests its own changes. A founding is requested by the organisation above it.")
            return Refused(rule, remedy, code=OBSTACLE, name=self.place.name)
        match self.change:
            case BranchChange.SPLIT:
                return self._find_split_obstacle()
            case BranchChange.MERGER:
                return self._find_merger_obstacle()
            case BranchChange.APPOINTMENT:
                return self._find_appointment_obstacle()
        return None

    @cached_property
    def delay(self) -> Refused | None:
        """The reason why a branch cannot end yet, although that may be requested and approved, or None."""
        if self.change not in (BranchChange.MERGER, BranchChange.CLOSURE):
            return None
        if self.change is BranchChange.CLOSURE and (refusal := find_closure_obstacle(self.place, self.on)):
            return refusal
        if Placement.objects.filter(organization=self.place.organization_id, starts_on__lt=self.on).exists():
            return None
        return Refused(
            N_("{name} was founded on {founded} and cannot be closed on that day."),
            N_("Make the change tomorrow or later. If it was founded by mistake on a request, undo that step instead."),
            code="orgs.ends-same-day",
            name=self.place.name,
            founded=self.place.starts_on,
        )

    def _find_split_obstacle(self) -> Refused | None:
        if self.new_place:
            rule = N_("{name} exists already, but not with these members.")
            return Refused(rule, REMEDY, code=OBSTACLE, name=self.new_name)
        if outsiders := self._list_outsiders(self.place):
            rule = N_("These people are not members of {name}: {people}.")
            return Refused(rule, REMEDY, code=OBSTACLE, name=self.place.name, people=outsiders)
        members = Membership.objects.on(self.on).filter(organization=self.place.organization_id)
        formal = members.filter(standing=Standing.FORMAL)
        moving = formal.filter(person__in=self.people).count()
        if min(moving, formal.count() - moving) < LEAST_FORMAL:
            rule = N_("After a split, each of the two branches needs at least {least} full members.")
            return Refused(rule, REMEDY, code=OBSTACLE, least=LEAST_FORMAL)
        return None

    def _find_merger_obstacle(self) -> Refused | None:
        if self.into and self.into.organization_id == self.place.organization_id:
            return Refused(N_("{name} cannot be merged into itself."), REMEDY, code=OBSTACLE, name=self.place.name)
        return _build_ended_refusal(self.into) if self.into and self._has_ended(self.into) else None

    def _find_appointment_obstacle(self) -> Refused | None:
        rows = Membership.objects.on(self.on).filter(person__in=self.people, standing=Standing.FORMAL)
        branches = Placement.objects.on(self.on).under(self.place.path).values("organization")
        if rows.filter(organization__in=branches).exists():
            return None
        rule = N_("These people are not members of {name}: {people}.")
        names = [person.name for person in self.people]
        return Refused(rule, REMEDY, code=OBSTACLE, name=self.place.name, people=names)

    @cached_property
    def new_place(self) -> Placement | None:
        """The placement of the branch that is founded or split off, once it exists."""
        place: Placement | None = (
            Placement.objects.on(self.on).filter(parent=self.parent_id, name=self.new_name).first()
        )
        return place

    def _list_outsiders(self, place: Placement) -> list[str]:
        """List the names of those among `people` who are not members of the branch at `place`."""
        rows = Membership.objects.on(self.on).filter(organization=place.organization_id, person__in=self.people)
        members = set(rows.values_list("person", flat=True))
        return [person.name for person in self.people if person.pk not in members]

    def _has_ended(self, place: Placement) -> bool:
        return place.ends_on is not None and place.ends_on < self.on


def read_request(state: EntryState) -> ChangeRequest | None:
    """Return what an entry asks for, or None if it lacks a value for that, as an imported entry may."""
    values = state.entry.values
    if values.get("change") not in BranchChange:
        return None
    change = BranchChange(values["change"])
    place = _find_place(values.get("branch"), state.on)
    if place is None or not all(values.get(code) for code in FIELDS[change]):
        return None
    return ChangeRequest(change, place, values, state.on)


def require_request(state: EntryState) -> ChangeRequest:
    """Return what an entry asks for. Refuse if it is incomplete, or can no longer be done."""
    request = read_request(state)
    if request is None:
        raise Refused(N_("This request does not say what is to change."), REMEDY, code=OBSTACLE)
    if request.obstacle:
        raise request.obstacle
    return request


def _find_place(code: object, on: date) -> Placement | None:
    """Return the placement on `on` of the organisation `code`, or its last one if it has ended."""
    rows = Placement.objects.filter(organization__code=str(code)).select_related("organization").order_by("starts_on")
    return choose_nearest(list(rows), on) if code and rows else None


def _build_ended_refusal(place: Placement) -> Refused:
    return Refused(N_("{name} has been merged or closed meanwhile."), REMEDY, code=OBSTACLE, name=place.name)
