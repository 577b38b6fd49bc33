"""Decide which people a user may see, and which of their details, whatever day is asked for.

A roster follows its organisation: the members of any day are listed for those who reach the organisation today.
A person's page and present details follow the person: they are for those who reach the person's home today.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any, Self
from uuid import UUID

from django.db.models import Case, QuerySet, When

from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.access.past_scopes import covered, covered_condition
from taizhang.domain.access.roles import Permission, Reach
from taizhang.domain.orgs.details import PLAIN_DETAILS
from taizhang.domain.orgs.homes import find_home_paths, select_home_path
from taizhang.kernel import trees

# These fields of a person change over time but have no history, so an earlier day would show today's values.
PRESENT_DETAILS = frozenset(
    {"id_number", "phone", "address", *(name for name, detail in PLAIN_DETAILS.items() if not detail.is_in_roster)}
)
WHOLE_TREE = policy.Scope((policy.Reachable(trees.ROOT, Reach.SUBTREE),))


@dataclass(frozen=True, slots=True)
class Visibility:
    """The people whom one permission of a user reaches, by today's grants and today's tree."""

    scope: policy.Scope
    today: date

    @classmethod
    def of(cls, account: Account | None, today: date, permission: Permission = Permission.PEOPLE_VIEW) -> Self:
        """Return that of an account. The operator of a command has no account, and reaches the whole tree."""
        return cls(WHOLE_TREE if account is None else policy.scope(account, permission, on=today), today)

    def filter_roster(self, memberships: QuerySet[Any], *, by_present_details: bool = False) -> QuerySet[Any]:
        """Keep the memberships of any days that the user may list, and annotate `is_reached`.

        If they were selected `by_present_details`, being on the list gives these details away.
        """
        listed = self.annotate_reach(memberships.filter(organization__in=policy.standing_in(self.scope, on=self.today)))
        return listed.filter(is_reached=True) if by_present_details else listed

    def annotate_reach(self, rows: QuerySet[Any], person: str = "person") -> QuerySet[Any]:
        """Annotate `is_reached`: whether the user may see the page and present details of the person in a column."""
        is_reached = Case(When(covered_condition(self.scope, "home_path"), then=True), default=False)
        placed = rows.alias(home_path=select_home_path(person, self.today))
        annotated: QuerySet[Any] = placed.annotate(is_reached=is_reached)
        return annotated

    def reaches(self, home_path: str | None) -> bool:
        """Check the same for a person whose home has been loaded."""
        return self.scope == WHOLE_TREE or (home_path is not None and covered(self.scope, home_path))

    def find_reached(self, people: Iterable[UUID]) -> set[UUID]:
        """Find those among some people whom the user reaches."""
        return {key for key, path in find_home_paths(people, self.today).items() if self.reaches(path)}


def may_see_named(account: Account, row: Any, today: date) -> bool:
    """Check whether a user may see whom a placed row names: by its place of then, or its organisation's of today."""
    was_in_scope = covered(policy.scope(account, Permission.PEOPLE_VIEW, on=today), row.org_path or "")
    return was_in_scope or policy.may(account, Permission.PEOPLE_VIEW, row.organization_id, on=today)


def read_present_detail(column: str, membership: Any) -> str:
    """Read a column of the person of a row with `is_reached`; it is empty if the person has moved out of reach."""
    return str(getattr(membership.person, column)) if membership.is_reached else ""
