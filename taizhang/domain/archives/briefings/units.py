"""The warning lights in an office's briefing, and the standing of each unit directly below the district."""

from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.duties.queries import count_lights, find_published_day
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.measures import Light, Measure

NO_RATE = "—"


class Standing(NamedTuple):
    """A unit's printed completion rate of the month, the month's duties that await review, and its red lights."""

    name: str
    rate: str
    waiting: int
    red_lights: int


def describe_lights(scope: BriefingScope) -> str:
    """State the numbers of red and yellow lights, as of the day on which offices see them."""
    day = find_published_day(scope.on)
    counts = sum(count_lights(scope.place.path, day).values(), Counter[Light]())
    if not counts:
        return ""
    return f"截至{scope.name_day(day)}，红灯党组织{counts[Light.RED]}个，黄灯{counts[Light.YELLOW]}个。"


def read_standings(scope: BriefingScope, units: Mapping[str, Placement]) -> dict[str, Standing]:
    """Return the standing of each of the district's `units` that has duties this month or a red light, by path."""
    owed, met, waiting = (scope.read_by_unit(f"duties.{state}", scope.month) for state in ("owed", "met", "waiting"))
    lights = count_lights(scope.place.path, find_published_day(scope.on))
    standings = {}
    for path, unit in units.items():
        red_lights = lights[path][Light.RED] if path in lights else 0
        if owed[path] or red_lights:
            rate = Measure(met[path], owed[path]).percent("zh") if owed[path] else NO_RATE
            standings[path] = Standing(unit.short_name, rate, waiting[path], red_lights)
    return standings
