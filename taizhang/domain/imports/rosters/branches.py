"""Find the branches to which people of a roster belong, and since when."""

from collections.abc import Iterable, Sequence
from datetime import date
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.domain.imports.finder.directory import Directory, Found, KnownOrganization
from taizhang.domain.imports.finder.names import core_name
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.orgs.names import first_day
from taizhang.domain.orgs.reorganizations import Lock, find_first_open_day, list_locks
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import mask_numbers

MOST_OFFERED = 20  # branches that a question offers


def takes_members(one: KnownOrganization) -> bool:
    """Return whether people belong to an organisation directly."""
    return one.kind is not None and KIND_RULES[one.kind].members


class BranchFinder:
    """The branches of a directory, with what must hold for those who belong to them; three queries."""

    def __init__(self, directory: Directory, on: date) -> None:
        self.directory = directory
        self._on = on
        lasting = Placement.objects.filter(starts_on__gt=on, ends_on__isnull=True)
        self._renamed_later = set(lasting.values_list("organization_id", flat=True))
        self._begins = first_day()
        self._with_members: set[UUID] | None = None
        self._below: dict[int, Found] | None = None

    @cached_property
    def locks(self) -> list[Lock]:
        """The locked periods of all offices."""
        return list_locks()

    @property
    def names(self) -> dict[UUID, str]:
        """The names of all organisations of the directory."""
        return {
            organization.key: organization.name for organization in self.directory.by_code.values() if organization.key
        }

    def find(self, text: str, near: Sequence[KnownOrganization] = ()) -> Found:
        """Return the branches that a text may mean; a village or office means its branch if it has only one."""
        organizations = self.directory.find(text, near)
        if len(organizations) == 1:
            return self.only(organizations[0]) or organizations
        return [organization for organization in organizations if takes_members(organization)] or organizations

    def only(self, one: KnownOrganization) -> Found:
        """Return an organisation if people belong to it, else the only branch below it, if there is just one."""
        below = [one] if takes_members(one) else self.below(one)
        return below if len(below) == 1 else []

    def below(self, above: KnownOrganization) -> Found:
        """Return the branches below an organisation."""
        if self._below is None:
            self._below = {}
            for organization in self.directory.by_code.values():
                for each in organization.all_above() if takes_members(organization) else ():
                    self._below.setdefault(id(each), []).append(organization)
        return self._below.get(id(above), [])

    def options(self, found: Iterable[KnownOrganization]) -> list[tuple[str, str]]:
        """Return code and name of branches, for organisations without members those below them."""
        branches = (
            organization for one in found for organization in ([one] if takes_members(one) else self.below(one))
        )
        return [(organization.code, organization.name) for organization in dict.fromkeys(branches)][:MOST_OFFERED]

    def similar(self, text: str, near: Sequence[KnownOrganization] = ()) -> list[tuple[str, str]]:
        """Return code and name of the branches that may be meant by a text that names none, the nearest first."""
        close = [organization for above in near for organization in self.below(above)]
        if not text:  # all of a small register
            offered = self.options(close or self.directory.by_code.values())
            return offered if close or len(offered) < MOST_OFFERED else []
        core = core_name(text)
        branches = (
            (organization, core_name(organization.name))
            for organization in self.directory.by_code.values()
            if takes_members(organization)
        )
        organizations = [organization for organization, other in branches if core and (core in other or other in core)]
        return self.options(
            [*(organization for organization in close if organization in organizations), *organizations]
        )

    def refuse_unfit(self, one: KnownOrganization, since: date) -> None:
        """Refuse an organisation without members, one that closes, or one founded after people should belong to it."""
        if not takes_members(one):
            raise Refused(
                N_("{name} has no direct members."),
                N_("Choose a branch below it."),
                code="orgs.takes-no-members",
                name=one.name,
            )
        if one.ends_on is not None and one.key not in self._renamed_later:
            raise Refused(
                N_("{name} closes after {day}."),
                N_("Enter the branch that will receive its members."),
                code="imports.branch-closes",
                name=one.name,
                day=one.ends_on,
            )
        if one.founded_on and max(since, self._begins or since) < one.founded_on:
            raise Refused(
                N_("{name} was founded on {founded} and had no members before then."),
                N_("Choose the date it was founded or a later date."),
                code="imports.before-founding",
                name=one.name,
                founded=one.founded_on,
            )

    def member_since(self, branch: KnownOrganization, joined_on: date | None) -> date:
        """Return since when a newcomer belongs to a branch whose roster names no day.

        The first roster of a branch says who has belonged to it since the register began, or since the last locked
        period; later ones add people today.
        """
        if self._with_members is None:
            self._with_members = set(Membership.objects.order_by().values_list("organization_id", flat=True).distinct())
        if branch.key in self._with_members or branch.founded_on is None:
            return self._on
        founded = branch.founded_on
        first_open_day = find_first_open_day(self.locks, branch.path) if self.locks else founded
        return max(founded, self._begins or founded, joined_on or founded, first_open_day)


def unknown_branch_error(name: str) -> Refused:
    """Build the refusal of a branch that is not within reach."""
    return Refused(
        N_("There is no branch “{name}” among those you manage."),
        N_("Enter its full name or code as shown on the organisations page. Set up a new branch on that page first."),
        code="imports.branch-unknown",
        name=mask_numbers(name),
    )
