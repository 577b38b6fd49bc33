"""Let no merger or closure of an organisation hide what is recorded for it."""

from datetime import date

from django.db.models import Max

from taizhang.domain.orgs.merges.rules import load_rules
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.errors import N_, Refused, Word


def refuse_later_events(place: Placement, on: date) -> None:
    """Refuse to end an organisation from a day on which, or after which, something took place there."""
    for events in load_rules().events:
        last = events.find().filter(organization=place.organization_id).aggregate(last=Max(events.day))["last"]
        if last is not None and last >= on:
            raise Refused(
                N_("{name} has {what} on {day}, which would disappear from the ledgers."),
                N_("Choose a date after that day, or withdraw the entry first."),
                code="orgs.later-event",
                name=place.name,
                what=Word(events.what),
                day=last,
            )
