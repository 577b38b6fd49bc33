"""Counts in plain Python over whole tables, which share no query with the catalogue.

Each file has `count(case)`, which returns values by the code of a term. A ratio is a pair of its part and its whole.
"""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from taizhang.domain.indicators.extents import Days
from taizhang.domain.orgs.models import Placement


@dataclass
class Case:
    """An organisation and some days, as they were known `on` a day, which is a `LockedDay` if they are locked."""

    place: Placement
    days: Days
    on: date

    @property
    def day(self):
        """The day of stocks."""
        return date.fromordinal(min(self.days.last, self.on).toordinal())

    @cached_property
    def placements(self):
        by_organization = defaultdict(list)
        for place in Placement.objects.select_related("organization").order_by("starts_on"):
            by_organization[place.organization_id].append(place)
        return by_organization

    def locate(self, organization_id, day):
        """Return the place of an organisation on a day if it was within the counted one, else None."""
        step = f"/{self.place.organization.label}/"
        return next(
            (place for place in self.placements[organization_id] if place.holds(day) and step in place.path), None
        )

    def has(self, day):
        return self.days.first <= day <= self.days.last
