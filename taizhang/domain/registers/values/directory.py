"""Name organisations so that they can be told apart, and find those that a text may mean."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from difflib import get_close_matches
from operator import attrgetter
from typing import NamedTuple

from taizhang.core.cache import cached
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.spelling import plain_words
from taizhang.domain.orgs.whole_tree import map_last_places


class Listing(NamedTuple):
    """An organisation on a day, or as it was last."""

    code: str
    name: str
    short_name: str
    unique_name: str  # empty if other organisations have both of its names
    path: str
    kind: str
    search: str
    has_ended: bool

    @property
    def label(self) -> str:
        """What pages call it; a field reads this text back."""
        return self.unique_name or f"{self.name}（{self.code}）"


@cached(*TREE_TABLES)
def load_directory(on: date) -> Mapping[str, Listing]:
    """Return all organisations that had been founded by a day, in the order of their codes."""
    places = map_last_places(on)
    bearers = defaultdict[str, set[str]](set)
    for place in places.values():
        if not place.has_ended(on):
            bearers[place.name].add(place.code)
            bearers[place.short_name].add(place.code)
    directory = {}
    for place in sorted(places.values(), key=attrgetter("code")):
        above = places[place.parent_id].short_name if place.parent_id in places else ""
        is_relative = place.kind in BRANCHES and place.name == above + place.short_name
        names = [place.name] if is_relative else [place.short_name, place.name]
        unique = next((name for name in names if bearers[name] <= {place.code}), "")
        directory[place.code] = Listing(
            place.code, place.name, place.short_name, unique, place.path, place.kind, place.search, place.has_ended(on)
        )
    return directory


def match_listings(text: str, listings: Sequence[Listing], home: str, most: int) -> list[Listing]:
    """Return those that contain a text in a name, its pinyin or the code; if none does, those with a similar name."""
    words = plain_words(text)
    matches = [listing for listing in listings if all(word in listing.search for word in words)]
    if matches:
        return sorted(
            matches,
            key=lambda listing: (
                not listing.label.startswith(text),
                not listing.path.startswith(home),
                len(listing.path),
            ),
        )[:most]
    by_label = {listing.label: listing for listing in listings}
    return [by_label[label] for label in get_close_matches(text, by_label, most)]
