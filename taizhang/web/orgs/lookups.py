"""Find the organisation or person that a form names by code, name or pinyin, and suggest some."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.http import HttpResponse

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Membership, Organization, Person, Placement
from taizhang.domain.orgs.queries import NAME_COLUMNS, distinguish_names
from taizhang.domain.orgs.search import matches_words
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.names import DOT, normal_name
from taizhang.web.ui.pages import PageRequest, page, render_page, within
from taizhang.web.ui.shortcuts import first_or_refuse

OFFERED, NAMED = 12, 4  # while one types; in a sentence
TYPED = ("q", "under", "into", "to", "leader", "person", "organization", "street", "office")


@page(Permission.ORGS_VIEW)
def organization_choices(request: PageRequest) -> HttpResponse:
    """Suggest organisations in the user's scope that contain the text being typed."""
    places = _organizations(request, _typed(request), Permission.ORGS_VIEW)[:OFFERED]
    offered = [(place.organization.code, place.name) for place in places]
    return render_page(request, "orgs/choices.html", {"offered": offered})


@page(Permission.PEOPLE_VIEW)
def person_choices(request: PageRequest) -> HttpResponse:
    """Suggest members in scope whose name contains the text being typed, with their identifiers."""
    name = next((name for name in TYPED if request.GET.get(name)), "person")
    offered = suggest_people_in_reach(request, request.GET.get(name, ""), Permission.PEOPLE_VIEW)
    return render_page(request, "orgs/people.html", {"offered": offered, "name": name})


def find_organization_in_reach(request: PageRequest, words: str, permission: Permission) -> Organization:
    """Find the one organisation in scope that the text means; refuse none or several."""
    words = words.strip()
    standing = within(request, Placement.objects.all(), permission).select_related("organization")
    exact = list(standing.filter(Q(organization__code=words) | Q(name=words) | Q(short_name=words))[:2])
    places = exact or list(_organizations(request, words, permission)[: NAMED + 1])
    if len(places) == 1:
        return places[0].organization
    raise _not_one_error(words, [f"{place.short_name} ({place.organization.code})" for place in places])


def find_person_in_reach(request: PageRequest, words: str, permission: Permission) -> Person:
    """Find the one member in scope that is meant: by identifier, name, or name and code of the branch."""
    with suppress(ValueError):
        return get_member_in_reach(request, UUID(words), permission)
    found = _find_by_name(_members(request, words, permission), words)
    if not found:  # "name · code of the branch", as programs write it that learned it from an earlier version
        name, _dot, code = words.rpartition(DOT)
        found = _find_by_name(_members(request, name, permission).filter(organization__code=code.strip()), name)
    if len(found) == 1:
        return Person.objects.get(pk=found[0]["person_id"])
    raise _not_one_error(words, list(_labels(found).values()))


def suggest_people_in_reach(request: PageRequest, words: str, permission: Permission) -> list[tuple[str, str]]:
    """List members in the user's scope whose name contains the text: identifiers, and unambiguous names."""
    return [(str(key), label) for key, label in _labels(_members(request, words, permission)[:OFFERED]).items()]


def get_member_in_reach(request: PageRequest, key: UUID, permission: Permission) -> Person:
    """Return the one member in scope with an identifier."""
    return _named(within(request, Membership.objects.on(request.on), permission), key)


def get_chosen_member(organization_id: UUID, key: UUID | str | None, request: PageRequest) -> Person | None:
    """Return the member of an organisation chosen by identifier; None for no choice."""
    return _named(Membership.objects.on(request.today).filter(organization_id=organization_id), key) if key else None


def _named(rows: QuerySet[Membership], key: UUID | str) -> Person:
    membership = first_or_refuse(rows.filter(person_id=key).select_related("person"), _not_one_error(str(key), []))
    return membership.person


def _typed(request: PageRequest) -> str:
    return next((request.GET[name] for name in TYPED if request.GET.get(name)), "")


def _organizations(request: PageRequest, query: str, permission: Permission) -> "QuerySet[Placement]":
    rows: QuerySet[Placement] = within(request, Placement.objects.all(), permission)
    contain = matches_words(query) if query.strip() else Q(pk__in=[])
    return rows.filter(contain).select_related("organization").order_by("sort_key", "path")


def _members(request: PageRequest, query: str, permission: Permission) -> "QuerySet[Any, Any]":
    rows: QuerySet[Any] = within(request, Membership.objects.on(request.on), permission)
    contain = matches_words(query, "person__search") if query.strip() else Q(pk__in=[])
    ordered = rows.filter(contain).order_by("person__sort_key", "person_id")
    return ordered.values(*NAME_COLUMNS, "group__name", "organization_id", "org_name")


def _find_by_name(members: "QuerySet[Any, Any]", name: str) -> list[Any]:
    """Find members of exactly that name, else those whose name contains it."""
    return list(members.filter(person__name=normal_name(name))[: NAMED + 1]) or list(members[: NAMED + 1])


def _labels(rows: Iterable[Any]) -> dict[UUID, str]:
    """Label people by name and branch; those of the same name within one branch are distinguished."""
    listed = list(rows)
    branches: dict[UUID, list[Any]] = {}
    for row in listed:
        branches.setdefault(row["organization_id"], []).append(row)
    names = {key: name for people in branches.values() for key, name in distinguish_names(people).items()}
    return {row["person_id"]: f"{names[row['person_id']]} · {row['org_name']}" for row in listed}


def _not_one_error(query: str, several: list[str]) -> Refused:
    if not several:
        return Refused(
            N_("Nothing you have access to is called “{words}”."),
            N_("Enter the code or the full name, or choose from the suggestions."),
            code="orgs.meant-none",
            words=query,
        )
    return Refused(
        N_("“{words}” could mean: {several}."),
        N_("Choose one of them from the suggestions."),
        code="orgs.meant-several",
        words=query,
        several=several[:NAMED],
    )
