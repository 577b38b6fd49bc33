"""The organisations that a user's question can name."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple
from uuid import UUID

from taizhang.core.cache import cached
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Placement
from taizhang.kernel import trees
from taizhang.kernel.asking.places import list_spoken_names
from taizhang.kernel.asking.question import Question
from taizhang.kernel.asking.vocabulary import Meaning, Role, index_names
from taizhang.web.ui.pages import PageRequest


class Place(NamedTuple):
    """An organisation that a question can name, as of today or of its last day in the user's scope."""

    id: UUID
    code: str
    name: str
    short_name: str
    path: str
    kind: str


@dataclass(frozen=True)
class Gazetteer:
    """An index of the organisations in a user's scope, by path in tree order, and by all their names."""

    places: Mapping[str, Place]
    names: Mapping[str, Meaning]
    former: Gazetteer | None = None  # Earlier names, and the organisations that have ended or left the scope.

    def include_former(self) -> Gazetteer:
        """Return an index of organisation names that also has former organisations and former names.

        Current names take precedence.
        """
        if self.former is None:
            return self
        return Gazetteer({**self.places, **self.former.places}, {**self.former.names, **self.names})

    def choose(self, question: Question, posts: Iterable[UUID]) -> list[Place]:
        """List the organisations that `question` can refer to, or the highest visible ones if it names none.

        If the question names several, each name is looked for first below the previous one, as in "X street Y branch".
        `posts` contains the IDs of the user's own organisations.
        """
        own_ids = set(posts) if question.has(Role.OWN_PLACE) else set()
        paths = [place.path for place in self.places.values() if place.id in own_ids]
        for named in question.list_values(Role.PLACE):
            below = [path for path in named if any(trees.under(path, above) for above in paths)]
            paths = below or [*paths, *named]
        return [self.places[path] for path in _keep_highest(paths or list(self.places))]

    def spell(self, place: Place) -> str:
        """Return a word that identifies `place` in a question: its name if that is unique, or else its code."""
        is_unique = sum(other.name == place.name for other in self.places.values()) == 1
        return place.name if is_unique else place.code


def find_place_scope(request: PageRequest) -> policy.Scope:
    """Find the parts of the tree whose organisations a user may see."""
    return policy.scope(request.account, Permission.ORGS_VIEW, on=request.today)


def load_gazetteer(request: PageRequest) -> Gazetteer:
    """Load the organisations that a user may see."""
    scope = find_place_scope(request)
    return _load(scope, request.today) if scope else Gazetteer({}, {})


@cached(*TREE_TABLES)
def _load(scope: policy.Scope, on: date) -> Gazetteer:
    rows = Placement.objects.filter(scope.condition(), starts_on__lte=on).order_by("starts_on")
    columns = ("ends_on", "search", "organization_id", "organization__code", "name", "short_name", "path", "kind")
    present: list[tuple[Place, str]] = []
    past: list[tuple[Place, str]] = []
    for ends_on, search, *row in rows.values_list(*columns):
        spelled = past if ends_on and ends_on < on else present
        spelled.append((Place(*row), search))
    present.sort(key=lambda pair: pair[0].path)
    changed = {place.id for place, _search in past}
    past += [(place, search) for place, search in present if place.id in changed]
    return replace(_index(present), former=_index(past) if past else None)


def _index(spelled: Sequence[tuple[Place, str]]) -> Gazetteer:
    """Build a `Gazetteer` that maps every past and present name of an organisation to its latest placement."""
    last = {place.id: place for place, _search in spelled}
    names = {place.path: {place.code} for place in last.values()}
    for place, search in spelled:
        names[last[place.id].path].update(search.split(), list_spoken_names((place.name, place.short_name)))
    return Gazetteer({place.path: place for place in last.values()}, index_names(Role.PLACE, names))


def _keep_highest(paths: Sequence[str]) -> list[str]:
    among = set(paths)
    return sorted(path for path in among if among.isdisjoint(trees.above(path)))
