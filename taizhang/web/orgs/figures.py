"""Count members, completion and lights for a list of organisations, in a few queries each."""

from collections import Counter
from collections.abc import Mapping
from datetime import date
from functools import reduce
from operator import or_
from uuid import UUID

from django.db.models import Count, Q
from django.utils.functional import cached_property

from taizhang.core.cache import cached
from taizhang.core.days import keep_cutoff
from taizhang.domain.duties import measures
from taizhang.domain.duties.models import met
from taizhang.domain.duties.queries import Lights, LightStatus, calculate_lights, find_published_day
from taizhang.domain.indicators.places import list_labels
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.kernel import trees
from taizhang.kernel.measures import Light, Measure
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period

UNKNOWN = Measure(0, 0)
FEWEST_SHOWN = 5  # organisations that are compared; among fewer each would be known by its place


class OrganizationFigures:
    """Figures of every organisation at or below some paths, each including those below it; loaded on first use."""

    def __init__(self, paths: tuple[str, ...], on: date) -> None:
        self.paths, self.on = tuple(sorted(paths)), on

    def load_progress(self) -> None:
        """Count the lights and the completion now instead of on first use."""
        _counted = self.lights, self._completion

    def members(self, path: str) -> int:
        """Count the people in an organisation and those below it."""
        return self._members[path]

    @property
    def member_counts(self) -> Mapping[str, int]:
        """The number of people in each organisation and those below it; zeros are left out."""
        return self._members

    @property
    def shares(self) -> dict[str, float]:
        """The share that each has met, where anything was due."""
        return {path: float(share.rate) for path, share in self._completion.items() if share.rate is not None}

    @cached_property
    def ranks(self) -> dict[str, int]:
        """The place of each among those of its kind and category, where five or more can be compared."""
        found: dict[str, int] = {}
        places = Placement.objects.on(self.on).filter(_below(self.paths, "path"))
        groups: dict[tuple[str, str], list[tuple[float, str]]] = {}
        shares = self.shares
        for path, kind, category in places.values_list("path", "kind", "category"):
            if path in shares:
                groups.setdefault((kind, category), []).append((shares[path], path))
        for group in groups.values():
            if len(group) >= FEWEST_SHOWN:
                ordered = sorted((share for share, _path in group), reverse=True)
                found |= {path: ordered.index(share) + 1 for share, path in group}
        return found

    def completion(self, path: str) -> Measure:
        """Return what is met of what is due this month, by it and those below."""
        return self._completion.get(path, UNKNOWN)

    def light(self, organization_id: UUID) -> LightStatus:
        """Return the light of an organisation's own duties, as those above see it."""
        return self.lights[organization_id]

    def shining(self, colour: Light) -> list[UUID]:
        """List the organisations of a colour; green if nothing is owed."""
        return [key for key, _path in self._places if self.lights[key].light is colour]

    @property
    def colours(self) -> Counter[Light]:
        """The number of organisations by colour; green if nothing is owed."""
        return Counter(self.lights[key].light for key, _path in self._places)

    @cached_property
    def lights(self) -> Lights:
        """The lines of all, by organisation; none while no pack rules."""
        return calculate_lights(self.paths, keep_cutoff(find_published_day(self.on), self.on))

    @cached_property
    def _places(self) -> list[tuple[UUID, str]]:
        return _places(self.paths, self.on)

    @cached_property
    def _members(self) -> Counter[str]:
        return _members(self.paths, self.on)

    @cached_property
    def _completion(self) -> dict[str, Measure]:
        return _completion(self.paths, self.on)


def _below(paths: tuple[str, ...], field: str) -> Q:
    """Build the condition for being at or below one of some paths."""
    return reduce(or_, (Q(**{f"{field}__startswith": path}) for path in paths), Q(pk__in=[]))


@cached(*TREE_TABLES)
def _places(paths: tuple[str, ...], on: date) -> list[tuple[UUID, str]]:
    """List the organisations there with their paths."""
    return list(Placement.objects.on(on).filter(_below(paths, "path")).values_list("organization_id", "path"))


@cached(Membership._meta.db_table, *TREE_TABLES)
def _members(paths: tuple[str, ...], on: date) -> Counter[str]:
    """Count the people in each organisation and those below it; leave out zeros."""
    counts: Counter[str] = Counter()
    rows = Membership.objects.on(on).placed(on).filter(_below(paths, "org_path")).order_by()
    for path, count in rows.values_list("org_path").annotate(count=Count("pk")):
        for step in (*trees.above(path), path):
            counts[step] += count
    return counts


@cached
def _completion(paths: tuple[str, ...], on: date) -> dict[str, Measure]:
    """Sum up what is met of what is due this month, by each and those that were below it on the due day."""
    month = Period.containing(on, Kind.MONTH)
    rows = measures.find_duties_to_date(trees.ROOT, month, on=on).filter(_below(paths, "org_path"))
    groups = rows.order_by().values_list("org_path").annotate(done=Count("pk", filter=met(on)), owed=Count("pk"))
    done: Counter[str] = Counter()
    owed: Counter[str] = Counter()
    for path, own_done, own_owed in groups:
        for label in list_labels(path):
            done[label] += own_done
            owed[label] += own_owed
    labels = {path: trees.label(path) for _key, path in _places(paths, on)}
    return {path: Measure(done[label], owed[label]) for path, label in labels.items() if owed[label]}
