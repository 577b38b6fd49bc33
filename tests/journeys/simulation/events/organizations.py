"""Branches are founded, renamed, moved, split and merged, and get new secretaries."""

from contextlib import suppress
from datetime import date

from django.utils import timezone

from taizhang.core.actor import system_actor
from taizhang.domain.access.actions.staffing import change_secretary
from taizhang.domain.access.models import Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.notices.actions.rights import grant_roles_of_posts
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Membership, Placement, Post
from taizhang.domain.orgs.models.person import Standing
from taizhang.kernel.errors import Refused
from tests.journeys.simulation.district import LASTING_BRANCH, STREETS, District, NoSubject
from tests.journeys.simulation.events import event
from tests.journeys.simulation.model import Branch
from tests.journeys.simulation.users import BECAUSE

FEWEST_BRANCHES = 3
MOST_BRANCHES = 6


def invent_code(district: District) -> str:
    if len(district.open_branches) >= MOST_BRANCHES:
        raise NoSubject
    return f"B{district.random.randrange(10**5, 10**6)}"


def note_new_branch(district: District, code: str, street: str) -> None:
    place = Placement.objects.get(organization__code=code)
    district.branches[code] = Branch(place.organization_id, code, {place.starts_on: street})
    _require_open(district, place.starts_on)


@event(0.4, then="close_branch transfer fill_vacancies")
def found_branch(district):
    code = invent_code(district)
    street = district.random.choice(STREETS)
    values = {"code": code, "name": f"{code}支部", "kind": "branch", "category": "A", "under": street}
    district.office(street).send("organizations", **values, founded_on=district.choose_day(), because=BECAUSE)
    note_new_branch(district, code, street)


@event(1)
def rename_branch(district):
    branch = district.choose_branch()
    name = f"{branch.code}第{district.random.randrange(1000)}支部"
    _require_open(district, _change(district, branch, "renaming", name=name, short_name=name))


@event(0.5)
def reclassify_branch(district):
    category = district.random.choice("ABCD")
    branch = district.choose_branch()
    places = Placement.objects.filter(organization=branch.pk).values_list("starts_on", "category")
    before = set(places.all())
    day = _change(district, branch, "kind", kind="branch", category=category)
    if set(places.all()) != before:  # Naming the category that it has changes nothing, and is allowed on any day.
        _require_open(district, day)


@event(1.2)
def move_branch(district):
    branch = district.choose_branch()
    street = next(street for street in STREETS if street != branch.street)
    day = _change(district, branch, "move", under=street)
    branch.streets[day] = street
    _require_open(district, day)


@event(0.5, then="fill_vacancies")
def split_branch(district):
    branch = district.choose_branch()
    code = invent_code(district)
    members = district.list_members(branch.code, district.today)[3:]
    if not members:
        raise NoSubject
    day = _change(district, branch, "split", code=code, name=f"{code}支部", people=[member.pk for member in members])
    for member in members:
        member.reorganize(code, day)
    note_new_branch(district, code, branch.street)


@event(1, then="take_over_dues")
def merge_branches(district):
    if len(district.open_branches) <= FEWEST_BRANCHES:
        raise NoSubject
    branch = district.choose_branch(other_than=LASTING_BRANCH)
    into = district.choose_branch(other_than=branch.code).code
    day = _change(district, branch, "merger", into=into)
    branch.merged_into = into
    branch.streets[day] = ""
    for member in district.list_members(branch.code, day):
        member.reorganize(into, day)
    _require_open(district, day)


@event(2)
def close_branch(district):
    empty = (branch for branch in district.open_branches if not district.list_members(branch.code, district.today))
    branch = district.choose(branch for branch in empty if branch.code != LASTING_BRANCH)
    day = _change(district, branch, "closure")
    branch.streets[day] = ""
    _require_open(district, day)


@event(1)
def appoint(district):
    member = district.choose_member()
    values = {"person": member.pk, "kind": PostKind.ORGANIZATION, "starts_on": district.today}
    district.office(member.branch).send(f"organizations/{member.branch}/posts", **values)


@event(1, then="fill_vacancies")
def replace_secretary(district):
    _appoint_secretary(district, district.choose_branch())


@event(0)
def fill_vacancies(district):
    """Give each branch a secretary, and each secretary the role."""
    grants = Grant.objects.on(district.today).filter(role=Role.SECRETARY)
    posts = Post.objects.on(district.today).filter(kind=PostKind.SECRETARY)
    staffed = set(grants.values_list("organization", flat=True))
    for branch in (branch for branch in district.open_branches if branch.pk not in staffed):
        with suppress(NoSubject, Refused):
            post = posts.filter(organization=branch.pk).first() or _appoint_secretary(district, branch)
            if not grants.filter(organization=branch.pk).exists():
                grant_roles_of_posts(posts=[post], by=system_actor(timezone.localtime()))


def _appoint_secretary(district: District, branch: Branch) -> Post:
    row = district.choose(
        Membership.objects.on(district.today).filter(organization=branch.pk, standing=Standing.FORMAL)
    )
    by = district.office(branch.code).by
    return change_secretary(person=row.person, organization=row.organization, starts_on=district.today, by=by)


def _change(district: District, branch: Branch, change: str, **values: object) -> date:
    day = district.choose_day(after=max(branch.streets))
    district.office().change(f"organizations/{branch.code}", change, on=day, because=BECAUSE, **values)
    return day


def _require_open(district: District, day: date) -> None:
    assert day > district.locked_until, f"The tree was changed from {day}, which is locked."
