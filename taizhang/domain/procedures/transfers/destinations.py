"""Notice a destination that was typed as one outside the district, but names an organisation inside it."""

from collections.abc import Iterator, Mapping
from datetime import date
from difflib import get_close_matches
from typing import Any

from django.utils.functional import cached_property

from taizhang.core.doubts import Doubt
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.finder.directory import Directory
from taizhang.domain.imports.finder.finder import Finder, Naming
from taizhang.domain.imports.finder.names import BRANCH, core_name
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.procedures.transfers.shapes import Direction, find_shape
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.values.directory import Listing, load_directory
from taizhang.kernel.errors import N_, Refused

SHORTEST_PART = 4  # characters that one name must share with another that contains it
LIKENESS = 0.8
MOST_NAMED = 3
REMEDY = N_("Choose the receiving branch from the list. If it is outside, write its name with its city or county.")


class Destinations:
    """The organisations of the district on a day, by the essence of their names."""

    def __init__(self, on: date) -> None:
        self._on = on

    def find_doubts(self, definition: RegisterDefinition, values: Mapping[str, Any]) -> Iterator[Doubt]:
        """Doubt a destination outside whose name is like one inside. The exact name of a branch chooses that branch."""
        text = _read_outside(definition, values)
        if text and not self._names_branch(text) and (alike := self._find_alike(text)):
            rule = N_("“{name}” counts as outside the district, so the member will leave it. The district has {known}.")
            yield Doubt(rule, REMEDY, code="registers.destination-alike", name=text, known=alike)

    def require_outside(self, definition: RegisterDefinition, values: Mapping[str, Any]) -> None:
        """Refuse to let a member leave the district for one of its own organisations."""
        text = _read_outside(definition, values)
        if self.is_inside(text):
            rule = N_("“{name}” is the name of an organisation of this district, so the member does not leave it.")
            raise Refused(rule, REMEDY, code="registers.destination", name=text)

    def is_inside(self, name: str) -> bool:
        """Check whether a name is a spelling of one in the district."""
        return bool(name) and _reduce(name) in self._listings

    @cached_property
    def _listings(self) -> dict[str, list[Listing]]:
        listings: dict[str, list[Listing]] = {}
        for listing in load_directory(self._on).values():
            for essence in {_reduce(name) for name in _list_names(listing)} - {""}:
                listings.setdefault(essence, []).append(listing)
        return listings

    @cached_property
    def _finder(self) -> Finder:
        return Finder(Directory(self._on, WholeTree()))

    def _names_branch(self, text: str) -> bool:
        same = self._listings.get(_reduce(text), ())
        named = [listing for listing in same if text in _list_names(listing) and not listing.has_ended]
        return len(named) == 1 and named[0].kind in BRANCHES

    def _find_alike(self, text: str) -> list[str]:
        essence = _reduce(text)
        if essence in self._listings:
            names = [essence]
        else:
            characters = set(essence)
            near = [name for name in self._listings if 2 * len(characters.intersection(name)) >= len(set(name))]
            names = get_close_matches(essence, near, MOST_NAMED, LIKENESS)
            names += sorted((name for name in self._listings if _overlap(essence, name)), key=len, reverse=True)
        # A former or short name may be that of a place outside too, so it is doubted and not taken.
        directory = load_directory(self._on)
        listings = [directory[known.code] for known in self._finder.find(Naming(text))]
        listings += [listing for name in names for listing in self._listings[name]]
        return list(dict.fromkeys(listing.label for listing in listings))[:MOST_NAMED]


def _read_outside(definition: RegisterDefinition, values: Mapping[str, Any]) -> str:
    shape = find_shape(definition)
    if shape is None or shape.find_direction(values) is not Direction.OUT:
        return ""
    return str(values.get(shape.destination) or "")


def _list_names(listing: Listing) -> tuple[str, ...]:
    return listing.code, listing.name, listing.short_name, listing.label


def _reduce(name: str) -> str:
    return BRANCH.sub("", core_name(name))


def _overlap(one: str, other: str) -> bool:
    return min(len(one), len(other)) >= SHORTEST_PART and (one in other or other in one)
