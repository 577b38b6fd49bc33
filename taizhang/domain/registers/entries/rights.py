"""Decide what a user may fill in on a register entry, from their roles over its organisation or its parties.

A keeper is the organisation that owns an entry. A party is another organisation that one of its fields names
(`parties.py`). A `Filler` is the `filled_by` restriction of a field, step or log, by level and post
(`definitions/fillers.py`). The checks of `Rights` build on each other:

- `_is_filler`: one of the user's roles covers the organisation and satisfies the restriction.
- `may_fill`: that holds, or the user is in an office above and no active account satisfies the restriction.
- `may_edit`: as `may_fill`, but in a register with parties, even unrestricted items need a role over the keeper.
- `may_take`, `may_enter` and `may_report`: for a step, field or log, these also admit the party that it belongs to.

For example, a field is filled in by the branch's own secretary. The street office cannot fill it in while that
secretary has an active account, and can if there is none.

Without a restriction or parties, these checks allow everybody. The caller must check the basic permission to write to
the register.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from uuid import UUID

from django.contrib.postgres.expressions import ArraySubquery
from django.db.models import OuterRef

from taizhang.core.actor import Actor
from taizhang.core.rule_files.wording import Wording
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.duties.packfile.definitions import KINDS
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
    """A user's write roles over the organisations of some register entries, with the checks based on them.

    The operator, who runs management commands, has all rights.
    """

    operator: bool
    grants: tuple[policy.HeldGrant, ...] = ()
    # The path and kind of each organisation, keyed by id.
    places: Mapping[UUID, tuple[str, str]] = field(default_factory=dict)
    on: date = date.min
    parties: dict[str, PartyPlace] = field(default_factory=dict)  # Keyed by organisation code, and loaded on first use.
    # The kind of each organisation and the roles of its active accounts, keyed by path. It is loaded on first use.
    staff: dict[str, tuple[str, set[Role]]] = field(default_factory=dict)

    @classmethod
    def of(cls, by: Actor, organizations: Iterable[UUID], account: Account | None = None) -> Rights:
        """Load the rights of the user `by` over `organizations`.

        This takes three queries for any number of organisations, or one if `account` is given.
        """
        if by.channel in policy.OPERATOR_CHANNELS or by.person_id is None:
            return cls(operator=True)
        account = account or Account.objects.filter(person_id=by.person_id).first()
        held = policy.held(account, by.on) if account else ()
        grants = tuple(each for each in held if Permission.REGISTERS_WRITE in ROLES[each.role].permissions)
        wanted = {*organizations, *(grant.organization_id for grant in grants)}
        placements = find_last_places(wanted, by.on)
        return cls(
            False, grants, {key: (placement.path, placement.kind) for key, placement in placements.items()}, by.on
        )

    def may_fill(self, filler: Filler | None, organization_id: UUID) -> bool:
        """Return whether the user may fill in an organisation's entries under the restriction `filler`.

        `filler` says who is meant to fill them in, and None means anyone. A higher office may stand in if none of those
        people has an account.
        """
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
        """Return whether no active account satisfies `filler` for the organisation at `path`."""
        if Kind.DISTRICT in filler.levels or Role.DISTRICT_OFFICE in filler.posts:
            return False  # No office is above the district.
        if not self.staff:
            self.staff.update(
                _load_staff((organization_path for organization_path, _kind in self.places.values()), self.on)
            )
        for current_path in (path, *trees.above(path)):
            kind, roles = self.staff.get(current_path, ("", set()))
            levels = {kind, OWN if current_path == path else ABOVE}
            is_at_level = not filler.levels or not levels.isdisjoint(filler.levels)
            # A restriction without posts is satisfied by any write role at that level.
            if is_at_level and roles.intersection(filler.posts or roles):
                return False
        return True

    def keeps(self, entry: Entry) -> bool:
        """Return whether the user has a write role at the entry's organisation or above it."""
        return self.may_fill(Filler(), entry.organization_id)

    def may_edit(self, entry: Entry, filler: Filler | None = None) -> bool:
        """Return whether the user may edit the field or step of `entry` that has the restriction `filler`.

        Without `filler`, the check is for the entry as a whole. Only roles at the owning organisation or above it
        count.
        """
        if filler is None and list_party_fields(entry.register.definition):
            return self.keeps(entry)
        return self.may_fill(filler, entry.organization_id)

    def may_take(self, entry: Entry, step: StepDefinition) -> bool:
        """Return whether the user may take `step`, acting for the entry's owner or for the step's organisation."""
        return self.may_edit(entry, step.filled_by) or self._represents(find_party(entry, step))

    def receives_member(self, entry: Entry) -> bool:
        """Return whether the user acts for the organisation to which a step of `entry` transfers a member."""
        fields = (step.receiver_field for step in entry.register.definition.steps.values() if step.receiver_field)
        return any(self._represents(str(entry.values.get(code) or "")) for code in fields)

    def may_withdraw(self, entry: Entry, step: StepDefinition) -> bool:
        """Return whether the user may undo `step` while no office has approved it.

        Besides those who may take it, the receiving branch may undo its acceptance of a member.
        """
        return self.may_take(entry, step) or (bool(step.receiver_field) and self.receives_member(entry))

    def may_enter(self, entry: Entry, column: FieldDefinition) -> bool:
        """Return whether the user may fill in the field `column` of `entry`.

        An organisation that is only a party to the entry may do so only within its own steps.
        """
        steps = list_party_steps(entry.register.definition, column)
        return self.may_edit(entry, column.filled_by) or any(
            self._represents(find_party(entry, step)) for step in steps
        )

    def may_report(self, entry: Entry, log: LogDefinition, column: FieldDefinition | None = None) -> bool:
        """Return whether the user may fill in `log` of `entry`, or its field `column` if given.

        A party cannot fill in a field that has its own `filled_by` restriction.
        """
        if column and column.filled_by:
            return self.may_fill_log(entry, column.filled_by)
        return self.may_fill_log(entry, log.filled_by) or self._represents(find_party(entry, log))

    def may_fill_log(self, entry: Entry, filler: Filler | None) -> bool:
        """Return whether the user may write in a log of `entry` that has the restriction `filler`.

        A higher office cannot stand in for a vacant post here, because those who write in a log confirm each other's
        rows.
        """
        return self._is_filler(filler, entry.organization_id) if filler else self.may_edit(entry)

    def find_own_party(self, entry: Entry) -> UUID | None:
        """Return the id of the organisation through which the user takes part in an entry owned by another.

        This is an organisation that a field of `entry` names, or an office above it. Return None if there is none, or
        if the user acts for the entry's owner.
        """
        codes = () if self.keeps(entry) else list_parties(entry, self.on)
        return next((grant.organization_id for code in codes for grant in self._list_posts_over(code)), None)

    def _represents(self, code: str) -> bool:
        return bool(self._list_posts_over(code))

    def _list_posts_over(self, code: str) -> list[policy.HeldGrant]:
        """Return the user's grants that cover the organisation `code`, which a field of an entry names."""
        if code and self.grants and not self.parties:
            self.parties.update(locate_parties(self.on))
        party = self.parties.get(code)
        return [grant for grant in self.grants if party and grant.part.covers(party.path)]

    def require_step(self, entry: Entry, step: StepDefinition) -> None:
        """Refuse unless the user may take `step` on `entry`."""
        if not self.may_take(entry, step):
            raise refuse_not_filler(step.label, step.filled_by)

    def acts_for(self, office_id: UUID) -> bool:
        """Return whether the user has a write role at the office `office_id` or above it."""
        return self.find_office(office_id, Permission.REGISTERS_WRITE) is not None

    def find_office(self, office_id: UUID, permission: Permission) -> UUID | None:
        """Return the id of the nearest office at or above `office_id` where the user has `permission`, or None."""
        if self.operator:
            return office_id
        path = self._find_place(office_id)[0]
        held = [grant for grant in self.grants if permission in ROLES[grant.role].permissions]
        reaching = [each for each in held if each.organization_id == office_id or each.part.covers(path)]
        # The longest path is the lowest organisation, and so the nearest.
        return max(reaching, key=lambda each: len(each.part.path)).organization_id if reaching else None

    def _is_among(self, grant: policy.HeldGrant, filler: Filler, organization_id: UUID) -> bool:
        """Return whether `grant` has a level and role that the restriction `filler` allows.

        A grant matches two levels: the kind of the organisation at which it is held, and either `OWN` or `ABOVE`
        relative to `organization_id`.
        """
        levels = {
            OWN if grant.organization_id == organization_id else ABOVE,
            self._find_place(grant.organization_id)[1],
        }
        at_level = not filler.levels or bool(levels.intersection(filler.levels))
        return at_level and (not filler.posts or grant.role in filler.posts)

    def _find_place(self, organization_id: UUID) -> tuple[str, str]:
        return self.places.get(organization_id, ("", ""))

    def require(self, filler: Filler | None, organization_id: UUID, what: Wording) -> None:
        """Refuse unless the user may fill in an item for the organisation.

        `filler` says who may fill it in. `what` names the item in the error message.
        """
        if filler is not None and not self.may_fill(filler, organization_id):
            raise refuse_not_filler(what, filler)


def _load_staff(paths: Iterable[str], on: date) -> dict[str, tuple[str, set[Role]]]:
    """Return the kind and the active write roles of the organisations at `paths` and above, keyed by path."""
    wanted = {place for path in paths for place in (path, *trees.above(path))}
    placements = Placement.objects.on(on).filter(path__in=wanted)
    grants = Grant.objects.on(on).filter(role__in=POSTS, person__account__is_active=True)
    roles = ArraySubquery(grants.filter(organization=OuterRef("organization")).values("role"))
    rows = placements.annotate(roles=roles).values_list("path", "kind", "roles")
    return {path: (kind, set(map(Role, held))) for path, kind, held in rows}


def require_keeper(entries: Iterable[Entry], by: Actor) -> None:
    """Refuse if the user's organisation is involved in one of `entries` but does not own it.

    Only the owner can edit, remove or restore an entry.
    """
    shared = [entry for entry in entries if list_party_fields(entry.register.definition)]
    if shared:
        rights = Rights.of(by, {entry.organization_id for entry in shared})
        for entry in shared:
            if not rights.keeps(entry):
                raise refuse_not_filler(entry.reference, None)


def find_own_party(entry: Entry, by: Actor) -> UUID | None:
    """Return the id of the organisation through which `by` takes part in an entry owned by another, or None.

    No query runs if the entry names no participating organisation.
    """
    return Rights.of(by, [entry.organization_id]).find_own_party(entry) if list_parties(entry, by.on) else None


def list_reserved_fields(definition: RegisterDefinition) -> list[FieldDefinition]:
    """Return the required fields that only certain roles may fill in. Only those roles can add or remove entries."""
    return [column for column in definition.typed_fields.values() if column.required and column.filled_by]


def name_filler(filler: Filler) -> list[object]:
    """Return the levels and roles that `filler` allows, as translatable words for a refusal's message."""
    levels = [Word(LEVELS[level]) if level in LEVELS else Wording(*map(str, KINDS[level])) for level in filler.levels]
    return [*levels, *(str(ROLES[post].name) for post in filler.posts)]


def refuse_not_filler(what: Wording, filler: Filler | None) -> Refused:
    """Return the refusal for a user who may not fill in `what`, naming the people who may."""
    return Refused(
        N_("“{what}” is filled in by: {who}."),
        N_("Ask them to enter it."),
        code="registers.filler",
        what=what,
        who=name_filler(filler) if filler else [Word(N_("the organisation that keeps this entry"))],
    )
