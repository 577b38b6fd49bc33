"""Name organisations so that they can be told apart, and find those that a text may mean."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from difflib import get_close_matches
from typing import NamedTuple

from taizhang.core.cache import cached
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.spelling import plain_words

COLUMNS = (
    "organization_id",
    "organization__code",
    "parent_id",
    "name",
    "short_name",
    "path",
    "kind",
    "search",
    "ends_on",
)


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
    rows = Placement.objects.filter(starts_on__lte=on).order_by("starts_on")
    places = {row["organization_id"]: row for row in rows.values(*COLUMNS)}
    ended = {key for key, row in places.items() if row["ends_on"] and row["ends_on"] < on}
    bearers = defaultdict[str, set[str]](set)
    for key in places.keys() - ended:
        for column in ("name", "short_name"):
            bearers[places[key][column]].add(places[key]["organization__code"])
    directory = {}
    for key, row in sorted(places.items(), key=lambda pair: pair[1]["organization__code"]):
        code = row["organization__code"]
        above = places[row["parent_id"]]["short_name"] if row["parent_id"] in places else ""
        is_relative = row["kind"] in BRANCHES and row["name"] == above + row["short_name"]
        names = [row["name"]] if is_relative else [row["short_name"], row["name"]]
        unique = next((name for name in names if bearers[name] <= {code}), "")
        directory[code] = Listing(
            code, row["name"], row["short_name"], unique, row["path"], row["kind"], row["search"], key in ended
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
