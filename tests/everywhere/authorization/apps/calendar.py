"""The calendar, working days and feeds; visits."""

from typing import Any

from taizhang.core.actor import Actor
from taizhang.domain.feeds.actions import hash_token
from taizhang.domain.feeds.models import Feed
from taizhang.domain.inspections.models import Conclusion, Inspector, Picture, PictureKind, Plan, Visit, Widening
from taizhang.domain.inspections.visits.actions.observations import PictureEntry, store_picture
from taizhang.domain.orgs.models import CalendarChange, Organization
from taizhang.kernel.ids import uuid7
from tests.domain.records.helpers import picture as photo
from tests.everywhere.authorization.matrix import rows
from tests.everywhere.authorization.nouns import code
from tests.everywhere.authorization.world import DAY, MOMENT, World
from tests.support.factories.records import Upload

Keys = dict[str, Any]


def feed(world: World, at: Organization) -> Keys:
    """A calendar that shows an organisation, made by somebody of the place."""

    def make() -> Feed:
        of = world.member(at)
        return Feed.objects.create(
            person=of, organization=at, token_hash=at.code, made_at=MOMENT, expires_on=DAY.replace(year=2019)
        )

    return {"key": world.once("feed", at, make).pk}


def secret(world: World, _at: Organization) -> Keys:
    """The address that the secretary made for himself; whoever has it reads."""
    token = "s" * 43

    def make() -> Feed:
        days = {"made_at": MOMENT, "expires_on": DAY.replace(year=2019)}
        return Feed.objects.create(person=world.cast.secretary.person, token_hash=hash_token(token), **days)

    world.once("secret", world.cast.first, make)
    return {"token": token}


def feed_of_organization(world: World, at: Organization) -> Keys:
    """The same, named within its organisation."""
    return {**code(world, at), **feed(world, at)}


def plan(world: World, at: Organization) -> Keys:
    """What the office of an organisation comes for."""
    return {"key": _plan(world, at).pk}


def widening(world: World, at: Organization) -> Keys:
    """The latest change of a plan."""

    def make() -> Widening:
        return Widening.objects.create(plan=_plan(world, at), subject="三会一课", basis="计划", at=MOMENT)

    return {**plan(world, at), "widening": world.once("widening", at, make).pk}


def inspector(world: World, at: Organization) -> Keys:
    """Somebody whom the office of a plan sends on visits."""

    def make() -> Inspector:
        values = {"number": 1, "starts_on": DAY, "added_at": MOMENT}
        return Inspector.objects.create(organization=at, person=world.member(at), **values)

    return {**plan(world, at), "inspector": world.once("inspector", at, make).pk}


def visit(world: World, at: Organization) -> Keys:
    """A visit within the plan of an office, to that very organisation."""

    def make() -> Visit:
        values = {"visits_on": DAY, "visitors": "二人", "purpose": "查看", "planned_at": MOMENT}
        return Visit.objects.create(plan=_plan(world, at), organization=at, **values)

    return {"key": world.once("visit", at, make).pk}


def picture(world: World, at: Organization) -> Keys:
    """A photo from a visit that was made and concluded, taken by somebody of the place."""

    def make() -> Picture:
        who = world.member(at)
        days = {"visits_on": DAY, "visitors": who.name, "purpose": "查看", "planned_at": MOMENT}
        seen = Visit.objects.create(plan=_plan(world, at), organization=at, **days)
        seen.assignments.create(person=who, leads=True, assigned_at=MOMENT)
        entry = PictureEntry(uuid7(), PictureKind.PHOTO, "", "", device_at=MOMENT, sent_at=MOMENT)
        store_picture(visit=seen, entry=entry, upload=Upload("会场.jpg", photo()), by=Actor(who.name, MOMENT, who.pk))
        Conclusion.objects.create(visit=seen, held_on=DAY, earned=1, possible=1, concluded_at=MOMENT)
        return seen.pictures.get()

    made = world.once("picture", at, make)
    return {"key": made.visit_id, "picture": made.pk}


def _plan(world: World, at: Organization) -> Plan:
    def make() -> Plan:
        return Plan.objects.create(organization=at, year=2018, subject="三会一课", basis="计划", made_at=MOMENT)

    return world.once("plan", at, make)


def change(world: World, at: Organization) -> Keys:
    """A change of the calendar, which belongs to no organisation."""
    values = {"at": MOMENT, "days": [{"day": "2018-05-01", "before": None, "after": None}]}
    return {"key": world.once("change", at, lambda: CalendarChange.objects.create(**values)).pk}


rows("duties.view", "calendar:month", "calendar:workdays")
rows("calendar.set", "calendar:loading", "calendar:changing")
rows("calendar.set", "calendar:undoing", keys=change, over="whole")
rows("public", "feeds:feed", keys=secret)
rows("signed-in", "feeds:feeds")
rows("nobody", "feeds:renewal", "feeds:revocation", keys=feed)  # of another person
rows("duties.view", "feeds:organization_feeds", keys=code)
rows("orgs.edit", "feeds:organization_revocation", keys=feed_of_organization)
rows("public", "inspections:script")
rows("visits.view", "inspections:visits", "inspections:plans")
rows("visits.view", "inspections:plan", keys=plan)
rows("visits.view", "inspections:visit", keys=visit)
rows("visits.plan", "inspections:new_plan", "inspections:new_visit")
rows(
    "visits.plan",
    "inspections:withdrawal",
    "inspections:widening",
    "inspections:arranging",
    "inspections:staff",
    keys=plan,
)
rows("visits.plan", "inspections:inspectors", keys=plan)
rows("visits.plan", "inspections:release", "inspections:return", keys=inspector)
rows("visits.plan", "inspections:undoing", keys=widening)
rows("visits.plan", "inspections:cancellation", "inspections:restoration", keys=visit)
rows("visits.plan", "inspections:assignment", "inspections:sheet", keys=visit)
rows("visits.plan", "inspections:conclusion", "inspections:reopening", keys=visit)
rows("nobody", "inspections:observing", keys=visit)  # of those who go on it
rows("visits.view", "inspections:picture", keys=picture)
rows("visits.view", "field:page", "field:worker", "field:manifest")
