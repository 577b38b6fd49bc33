"""What somebody may fill in at an entry, by the posts that this person holds over it or over its parties."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from uuid import UUID

from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import OuterRef

from taizhang.core.actor import Actor
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.duties.packfile.definitions import KINDS, Wording
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.fillers import ABOVE, OWN, POSTS, Filler
from taizhang.domain.registers.definitions.register import LogDefinition, RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.parties import (
    PartyPlace,
    find_party,
    list_parties,
    list_party_fields,
    list_party_steps,
    locate_parties,
)
from taizhang.domain.registers.models import Entry
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused, Word

OFFICE_ROLES = (Role.OFFICE, Role.DISTRICT_OFFICE)
LEVELS = {OWN: N_("the organisation itself"), ABOVE: N_("an office above")}


@dataclass(frozen=True, slots=True)
class Rights:
    """The posts of a person over the organisations of some entries; whoever runs a command has all."""

    operator: bool
    grants: tuple[policy.Held, ...] = ()
    places: Mapping[UUID, tuple[str, str]] = field(default_factory=dict)  # path and kind, by organisation
    on: date = date.min
    parties: dict[str, PartyPlace] = field(default_factory=dict)  # by code; loaded when the first one is asked for
    # By the path of an organisation: its kind, and the roles of its active accounts. It is loaded like `parties`.
    staff: dict[str, tuple[str, set[Role]]] = field(default_factory=dict)

    @classmethod
    def of(cls, by: Actor, organizations: Iterable[UUID], account: Account | None = None) -> Rights:
        """Load them, with three queries for any number of organisations; with one where the account is given."""
        if by.channel in policy.OPERATOR_CHANNELS or by.person_id is None:
            return cls(operator=True)
        account = account or Account.objects.filter(person_id=by.person_id).first()
        held = policy.held(account, by.on) if account else ()
        grants = tuple(each for each in held if Permission.REGISTERS_WRITE in ROLES[each.role].permissions)
        wanted = {*organizations, *(grant.organization_id for grant in grants)}
        places = find_last_places(wanted, by.on)
        return cls(False, grants, {key: (place.path, place.kind) for key, place in places.items()}, by.on)

    def may_fill(self, filler: Filler | None, organization_id: UUID) -> bool:
        """Whether the person is among those who fill something in for an organisation, or stands in for them."""
        if filler is None or self._is_filler(filler, organization_id):
            return True
        path = self._find_place(organization_id)[0]
        offices = [grant for grant in self.grants if grant.role in OFFICE_ROLES and grant.part.covers(path)]
        is_above = any(grant.organization_id != organization_id for grant in offices)
        return is_above and self._is_vacant(filler, path)

    def _is_filler(self, filler: Filler, organization_id: UUID) -> bool:
        path = self._find_place(organization_id)[0]
        grants = (grant for grant in self.grants if grant.part.covers(path))
        return self.operator or any(self._is_among(grant, filler, organization_id) for grant in grants)

    def _is_vacant(self, filler: Filler, path: str) -> bool:
        """Whether nobody who fills something in for the organisation at a path has an account."""
        if Kind.DISTRICT in filler.levels or Role.DISTRICT_OFFICE in filler.posts:
            return False  # No office is above the district.
        if not self.staff:
            self.staff.update(_load_staff((own for own, _kind in self.places.values()), self.on))
        for place in (path, *trees.above(path)):
            kind, roles = self.staff.get(place, ("", set()))
            levels = {kind, OWN if place == path else ABOVE}
            is_at_level = not filler.levels or not levels.isdisjoint(filler.levels)
            if is_at_level and roles.intersection(filler.posts or roles):
                return False
        return True

    def keeps(self, entry: Entry) -> bool:
        """Whether the person has a post at the organisation of an entry, or above it."""
        return self.may_fill(Filler(), entry.organization_id)

    def may_edit(self, entry: Entry, filler: Filler | None = None) -> bool:
        """Whether the person fills something in otherwise than as a party; without a filler, the entry as a whole."""
        if filler is None and list_party_fields(entry.register.definition):
            return self.keeps(entry)
        return self.may_fill(filler, entry.organization_id)

    def may_take(self, entry: Entry, step: StepDefinition) -> bool:
        """Whether the person takes a step."""
        return self.may_edit(entry, step.filled_by) or self._represents(find_party(entry, step))

    def may_enter(self, entry: Entry, column: FieldDefinition) -> bool:
        """Whether the person fills in a field of an entry; a party does so only with a step."""
        steps = list_party_steps(entry.register.definition, column)
        return self.may_edit(entry, column.filled_by) or any(
            self._represents(find_party(entry, step)) for step in steps
        )

    def may_report(self, entry: Entry, log: LogDefinition, column: FieldDefinition | None = None) -> bool:
        """Whether the person fills in a log, or a column of it; one with fillers of its own is closed to a party."""
        if column and column.filled_by:
            return self.may_fill_log(entry, column.filled_by)
        return self.may_fill_log(entry, log.filled_by) or self._represents(find_party(entry, log))

    def may_fill_log(self, entry: Entry, filler: Filler | None) -> bool:
        """Whether the person is among the fillers of a log. No office stands in, as they confirm each other's rows."""
        return self._is_filler(filler, entry.organization_id) if filler else self.may_edit(entry)

    def find_own_party(self, entry: Entry) -> UUID | None:
        """Return the party of an entry, or the office above it, at which the person acts; None for its keepers."""
        codes = () if self.keeps(entry) else list_parties(entry)
        return next((grant.organization_id for code in codes for grant in self._list_posts_over(code)), None)

    def _represents(self, code: str) -> bool:
        return bool(self._list_posts_over(code))

    def _list_posts_over(self, code: str) -> list[policy.Held]:
        """List the posts of the person at a party, or above it."""
        if code and self.grants and not self.parties:
            self.parties.update(locate_parties(self.on))
        party = self.parties.get(code)
        return [grant for grant in self.grants if party and grant.part.covers(party.path)]

    def require_step(self, entry: Entry, step: StepDefinition) -> None:
        """Refuse whoever does not take a step."""
        if not self.may_take(entry, step):
            raise not_yours(step.label, step.filled_by)

    def acts_for(self, office_id: UUID) -> bool:
        """Whether the person has a post at an office, or at one above it."""
        return self.find_office(office_id, Permission.REGISTERS_WRITE) is not None

    def find_office(self, office_id: UUID, permission: Permission) -> UUID | None:
        """Return the nearest office, from one upwards, at which the person holds a permission."""
        if self.operator:
            return office_id
        path = self._find_place(office_id)[0]
        held = [grant for grant in self.grants if permission in ROLES[grant.role].permissions]
        reaching = [each for each in held if each.organization_id == office_id or each.part.covers(path)]
        return max(reaching, key=lambda each: len(each.part.path)).organization_id if reaching else None

    def _is_among(self, grant: policy.Held, filler: Filler, organization_id: UUID) -> bool:
        levels = {
            OWN if grant.organization_id == organization_id else ABOVE,
            self._find_place(grant.organization_id)[1],
        }
        at_level = not filler.levels or bool(levels.intersection(filler.levels))
        return at_level and (not filler.posts or grant.role in filler.posts)

    def _find_place(self, organization_id: UUID) -> tuple[str, str]:
        return self.places.get(organization_id, ("", ""))

    def require(self, filler: Filler | None, organization_id: UUID, what: Wording) -> None:
        """Refuse whoever does not fill something in."""
        if filler is not None and not self.may_fill(filler, organization_id):
            raise not_yours(what, filler)


def _load_staff(paths: Iterable[str], on: date) -> dict[str, tuple[str, set[Role]]]:
    """Load the kind and the roles that can write of some organisations and those above them, with one query."""
    wanted = {place for path in paths for place in (path, *trees.above(path))}
    places = Placement.objects.on(on).filter(path__in=wanted)
    grants = Grant.objects.on(on).filter(role__in=POSTS, person__account__is_active=True)
    roles = ArraySubquery(grants.filter(organization=OuterRef("organization")).values("role"))
    rows = places.annotate(roles=roles).values_list("path", "kind", "roles")
    return {path: (kind, set(map(Role, held))) for path, kind, held in rows}


def require_keeper(entries: Iterable[Entry], by: Actor) -> None:
    """Refuse a party that would edit, remove or restore entries."""
    shared = [entry for entry in entries if list_party_fields(entry.register.definition)]
    if shared:
        rights = Rights.of(by, {entry.organization_id for entry in shared})
        for entry in shared:
            if not rights.keeps(entry):
                raise not_yours(entry.reference, None)


def find_own_party(entry: Entry, by: Actor) -> UUID | None:
    """Return the party for which somebody acts in an entry; without a query if the entry has none."""
    return Rights.of(by, [entry.organization_id]).find_own_party(entry) if list_parties(entry) else None


def list_reserved_fields(definition: RegisterDefinition) -> list[FieldDefinition]:
    """List the required fields that only some may fill in. Nobody else can add or remove an entry."""
    return [column for column in definition.typed_fields.values() if column.required and column.filled_by]


def name_filler(filler: Filler) -> list[object]:
    """Return levels and posts, as values of a sentence."""
    levels = [Word(LEVELS[level]) if level in LEVELS else Wording(*map(str, KINDS[level])) for level in filler.levels]
    return [*levels, *(str(ROLES[post].name) for post in filler.posts)]


def not_yours(what: Wording, filler: Filler | None) -> Refused:
    """Return the refusal of somebody who does not fill something in."""
    return Refused(
        N_("“{what}” is filled in by: {who}."),
        N_("Ask them to enter it."),
        code="registers.filler",
        what=what,
        who=name_filler(filler) if filler else [Word(N_("the organisation that keeps this entry"))],
    )
