"""Find the members whom a roster no longer lists. Nothing about them is changed."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.imports.cells import name_some
from taizhang.domain.imports.rosters.row_checks import RosterRow
from taizhang.domain.orgs.models import Membership

MOST_NAMED = 50


class MissingMember(NamedTuple):
    """A member of today who is in no row."""

    key: UUID
    name: str
    branch: UUID


def find_missing_members(rows: Iterable[RosterRow], branches: Collection[UUID], today: date) -> list[MissingMember]:
    """Find the members of some branches whom no row means; a row that is refused or waits may mean a namesake."""
    keys = set[UUID | None]()
    names = set[str]()
    for row in rows:
        keys.add(row.person_id)
        if row.known is None and not (row.is_ready and row.branch):
            names.add(row.said.get("name", ""))
    members = Membership.objects.on(today).filter(organization__in=branches).order_by("person__sort_key")
    found = map(MissingMember._make, members.values_list("person_id", "person__name", "organization_id"))
    return [member for member in found if member.key not in keys and member.name not in names]


def list_repeated_branches(rows: Iterable[RosterRow]) -> set[UUID]:
    """List the branches of which some rows are known people; a list of newcomers alone lacks nobody."""
    pairs = ((row.known.last, row.branch) for row in rows if row.known and row.branch)
    return {last.organization_id for last, branch in pairs if last and last.organization_id == branch.key}


def describe_missing_members(members: Sequence[MissingMember]) -> tuple[str, ...]:
    """Return the sentence that names them, if there are any."""
    text = gettext(
        "%(count)s members of these branches are not in the roster, and stay as they are: %(names)s. If one has left, "
        "end the membership on the person's page."
    )
    names = name_some([member.name for member in members], MOST_NAMED)
    return (text % {"count": len(members), "names": names},) if members else ()
