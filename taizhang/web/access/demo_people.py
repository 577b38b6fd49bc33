"""List the people as whom a visitor of the demo signs in with one tap, and what to try as each."""

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import QuerySet
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise

from taizhang.core.statements import Keys, bind_keys, prepare, prepare_all
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Role
from taizhang.web.ui import clock

# The first person with each of these roles gets an invitation: a promise, the first thing to try, and an icon.
# The key None stands for a member without a role.
SUGGESTIONS: Mapping[Role | None, tuple[StrPromise, StrPromise, str]] = {
    Role.LEADER: (
        _("See the whole programme on one page"),
        _("The overview shows the theme, three mechanisms, six projects and 19 requirements."),
        "pack",
    ),
    Role.SECRETARY: (
        _("Record a meeting in one minute"),
        _("Press “Record” beside the meeting that is due, enter its topic, and submit it."),
        "record",
    ),
    Role.OFFICE: (
        _("See which branch needs help"),
        _("Read “What needs attention” on the home page, then open “Reviews”."),
        "review",
    ),
    Role.DISTRICT_OFFICE: (
        _("Ask a question and get the list"),
        _("Search for “Which branches have a red light?”, then open the wall screen from “Overview”."),
        "search",
    ),
    None: (
        _("See all your information on one page"),
        _("Ask for leave from the next gathering, and see where each point comes from."),
        "person",
    ),
}


class DemoPerson(NamedTuple):
    """A person of the demo; only those with an invitation have a promise, a first step and an icon."""

    name: str
    username: str
    post: str
    promise: StrPromise | str = ""
    first_step: StrPromise | str = ""
    icon: str = ""


class Post(NamedTuple):
    """A role, its name with that of the organisation, and how deep that stands in the tree."""

    role: Role | None
    name: str
    depth: int = 0


def list_demo_people() -> list[DemoPerson]:
    """List the highest leader, whose home is the overview, and then the others in the order of their accounts."""
    accounts = prepare_all(Account).filter(demo=True, is_active=True).select_related("person").order_by("id").fetch()
    posts = _find_posts([account.person_id for account in accounts])
    leaders = [person for person, post in posts.items() if post.role is Role.LEADER]
    highest = min(leaders, key=lambda person: posts[person].depth, default=None)
    unused = dict(SUGGESTIONS)
    people = []
    for account in sorted(accounts, key=lambda account: account.person_id != highest):
        post = posts.get(account.person_id, Post(None, gettext("Member")))
        people.append(DemoPerson(account.person.name, account.username, post.name, *unused.pop(post.role, ())))
    return people


def _find_posts(people: list[UUID]) -> dict[UUID, Post]:
    """Return the post of each person's first grant."""
    grants = prepare(_select_grants, bind_keys(people), clock.today()).fetch_tuples()
    return {
        person: Post(Role(role), f"{ROLES[Role(role)].name} · {name}", (path or "").count("/"))
        for person, role, name, path in grants
    }


def _select_grants(people: Keys, on: date) -> QuerySet[Any, Any]:
    grants = Grant.objects.on(on).placed(on).filter(person__in=people).order_by("-starts_on", "-id")
    return grants.values_list("person_id", "role", "org_short", "org_path")
