"""What waits for an office or a branch about courses, on its home page."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from django.db.models import Exists, F, OuterRef
from django.urls import reverse
from django.utils.translation import gettext

from taizhang.modules.learning.lookups import INVITE, OFFER
from taizhang.modules.learning.models import Invitation, Session, Share
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.home.desk import Desk, View
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

SHOWN = 2


@dataclass(frozen=True, slots=True)
class OpenRoll:
    """A session that was held and has no roll."""

    id: UUID
    name: str
    held_on: date


@dataclass(frozen=True, slots=True)
class OpenShare:
    """Places of a branch for which it has invited nobody."""

    course_id: UUID
    name: str
    places: int


def add_to_home(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield an office's rolls to take, or the places that a branch has to give."""
    organization_id, name = desk.place.organization_id, F("course__entry__name")
    if desk.may(OFFER):
        sessions = Session.objects.filter(
            course__organization=organization_id, course__entry__removed_at=None, log_row=None, held_on__lte=request.on
        )
        yield Lookup(sessions.annotate(name=name)[:SHOWN], OpenRoll, _describe_rolls)
    elif desk.view is View.OWN and desk.may(INVITE):
        invited = Invitation.objects.filter(course=OuterRef("course"), organization=organization_id)
        coming = Session.objects.filter(course=OuterRef("course"), held_on__gte=request.on)
        shares = Share.objects.filter(Exists(coming), ~Exists(invited), organization=organization_id)
        shares = shares.filter(course__entry__removed_at=None).annotate(name=name).order_by("pk")
        yield Lookup(shares[:SHOWN], OpenShare, _describe_shares)


def _describe_rolls(rolls: list[OpenRoll]) -> Iterator[ToDo]:
    for roll in rolls:
        what = gettext("Take the attendance of %(day)s") % {"day": format_day(roll.held_on, "short")}
        yield ToDo(what, roll.name, reverse("learning:roll", args=[roll.id]), "learn")


def _describe_shares(shares: list[OpenShare]) -> Iterator[ToDo]:
    for share in shares:
        what = gettext("Places for your branch in a course: %(count)s") % {"count": share.places}
        yield ToDo(what, share.name, reverse("learning:course", args=[share.course_id]), "learn")
