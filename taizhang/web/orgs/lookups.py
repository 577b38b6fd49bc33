"""Resolve a code, name or pinyin typed into a form to an organisation or person, and serve autocomplete choices."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.http import HttpResponse

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Membership, Organization, Person, Placement
from taizhang.domain.orgs.people.namesakes import NAME_COLUMNS, distinguish_names
from taizhang.domain.orgs.search import matches_words
from taizhang.kernel.text.names import normal_name
from taizhang.web.ui.pages import PageRequest, find_highest_organization, page, render_page, within
from taizhang.web.ui.shortcuts import first_or_refuse
from taizhang.web.ui.typed_names import NAMED, build_not_one_error, find_meant_organization, match_places

OFFERED = 12  # The most suggestions shown while the user types.


@page(Permission.ORGS_VIEW)
def organization_choices(request: PageRequest) -> HttpResponse:
    """Suggest organisations in the user's scope that contain the text being typed."""
    _name, words = _read_input(request)
    places = match_places(within(request, Placement.objects.all()), words)[:OFFERED]
    offered = [(place.organization.code, place.name) for place in places]
    return render_page(request, "orgs/choices.html", {"offered": offered})


@page(Permission.PEOPLE_VIEW)
def person_choices(request: PageRequest) -> HttpResponse:
    """Suggest members in scope whose name contains the text being typed, with their identifiers."""
    name, words = _read_input(request)
    offered = suggest_people_in_reach(request, words, Permission.PEOPLE_VIEW)
    return render_page(request, "orgs/people.html", {"offered": offered, "name": name})


def find_recorded_branch(request: PageRequest) -> Placement | None:
    """Return the first branch for which the user may enter records, or None.

    A committee is skipped, because it has no members of its own.
    """
    place = find_highest_organization(request, Permission.RECORDS_WRITE)
    if place is None or place.kind in BRANCHES:
        return place
    branches = policy.reachable(request.account, Permission.RECORDS_WRITE, on=request.today).branches()
    return branches.select_related("organization").order_by("path").first()


def find_organization_in_reach(request: PageRequest, words: str, permission: Permission) -> Organization:
    """Return the organisation in the user's scope that `words` identifies. Refuse if none or several match."""
    return find_meant_organization(within(request, Placement.objects.all(), permission), words)


def find_person_in_reach(request: PageRequest, words: str, permission: Permission) -> Person:
    """Return the member in the user's scope whom `words` identifies. Refuse if none or several match.

    `words` is a person's ID or name.
    """
    with suppress(ValueError):
        return get_member_in_reach(request, UUID(words), permission)
    matches = _find_by_name(_members(request, words, permission), words)
    if len(matches) == 1:
        return Person.objects.get(pk=matches[0]["person_id"])
    raise build_not_one_error(words, list(_labels(matches).values()))


def suggest_people_in_reach(request: PageRequest, words: str, permission: Permission) -> list[tuple[str, str]]:
    """List (ID, label) suggestions for the members in the user's scope whose name contains `words`.

    The labels distinguish people of the same name.
    """
    return [(str(key), label) for key, label in _labels(_members(request, words, permission)[:OFFERED]).items()]


def get_member_in_reach(request: PageRequest, key: UUID, permission: Permission) -> Person:
    """Return the member in the user's scope whose person ID is `key`, or raise `Refused`."""
    return _named(within(request, Membership.objects.on(request.on), permission), key)


def get_chosen_member(organization_id: UUID, key: UUID | str | None, request: PageRequest) -> Person | None:
    """Return the current member of the organisation whose person ID is `key`, or None if `key` is empty."""
    return _named(Membership.objects.on(request.today).filter(organization_id=organization_id), key) if key else None


def _named(rows: QuerySet[Membership], key: UUID | str) -> Person:
    memberships = rows.filter(person_id=key).select_related("person")
    return first_or_refuse(memberships, build_not_one_error(str(key), [])).person


def _read_input(request: PageRequest) -> tuple[str, str]:
    """Return the name and the text of the input that asks for suggestions, whatever its form calls it."""
    name = request.headers.get("HX-Trigger-Name") or next(iter(request.GET), "")
    return name, request.GET.get(name, "")


def _members(request: PageRequest, query: str, permission: Permission) -> QuerySet[Any, Any]:
    rows: QuerySet[Any] = within(request, Membership.objects.on(request.on), permission)
    contain = matches_words(query, "person__search") if query.strip() else Q(pk__in=[])
    ordered = rows.filter(contain).order_by("person__sort_key", "person_id")
    return ordered.values(*NAME_COLUMNS, "group__name", "organization_id", "org_name")


def _find_by_name(members: QuerySet[Any, Any], name: str) -> list[Any]:
    """Find members of exactly that name, else those whose name contains it."""
    return list(members.filter(person__name=normal_name(name))[: NAMED + 1]) or list(members[: NAMED + 1])


def _labels(rows: Iterable[Any]) -> dict[UUID, str]:
    """Return a "name · branch" label for each person ID. Namesakes within one branch get distinguishable names."""
    listed = list(rows)
    branches: dict[UUID, list[Any]] = {}
    for row in listed:
        branches.setdefault(row["organization_id"], []).append(row)
    names = {key: name for people in branches.values() for key, name in distinguish_names(people).items()}
    return {row["person_id"]: f"{names[row['person_id']]} · {row['org_name']}" for row in listed}
