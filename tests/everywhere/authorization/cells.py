"""Choose the cells of the permission matrix: who asks a route, about which place, and by which method.

A gate is code that all routes share, so it is compared with the table instead of being asked by every role. But each
view finds its record itself, and so each route is asked inside and outside a scope.
"""

from collections.abc import Iterator
from typing import NamedTuple

from tests.everywhere.authorization.matrix import ROWS
from tests.everywhere.authorization.rights import (
    ANONYMOUS,
    BELOW,
    BESIDE,
    ELSEWHERE,
    MIXED,
    OWN,
    PLACES,
    REACH,
    ROLES,
    Right,
)
from tests.support.site_routes import Address

NARROWEST_FIRST = (ANONYMOUS, *"MRSOLDYCA")


class Cell(NamedTuple):
    """The letter of a role or the name of a mixed account, and the relation to it of the place that it asks about."""

    asker: str
    relation: str = BELOW

    @property
    def place(self) -> str:
        if self.asker in MIXED:
            return MIXED[self.asker][0]
        return PLACES.get(self.asker, {BELOW: "first"})[self.relation]

    def is_allowed(self, right: Right) -> bool:
        """Two roles open what either opens, but never the one's permission in the other's reach."""
        if self.asker in MIXED:
            return right.permission != "nobody" and any(right.allows(*cell) for cell in MIXED[self.asker][1])
        return right.allows(self.asker, self.relation)


def list_places(letter: str) -> list[Cell]:
    """List the cells of a role at every place."""
    return [Cell(letter, relation) for relation in PLACES.get(letter, (BELOW,))]


def at_first_branch(letter: str) -> Cell:
    """Return the cell in which a role asks about the first branch, which is within the reach of all that have one."""
    return next(cell for cell in list_places(letter) if cell.place == "first")


def choose_cells(route: Address, *, is_first_of_lookup: bool) -> list[tuple[Cell, str]]:
    """List the cells in which a route is asked, each with a method.

    Of several routes that find the same record by the same right, the first is asked in some more cells.
    """
    right = ROWS[route.name].right
    methods = route.gate.methods
    # A view finds its record before it looks at the method, so the further cells need only the one that changes.
    chosen = [(cell, method) for cell in _list_main_cells(route, right) for method in methods]
    chosen += [(cell, methods[-1]) for cell in _list_further_cells(route, right, is_first_of_lookup)]
    if right.over == "whole":  # The place makes no difference.
        chosen = [(cell if cell.asker in MIXED else at_first_branch(cell.asker), method) for cell, method in chosen]
    return list(dict.fromkeys(chosen))


def _list_holders(right: Right) -> list[str]:
    return [letter for letter in NARROWEST_FIRST if any(cell.is_allowed(right) for cell in list_places(letter))]


def _is_decided_by_view(route: Address, right: Right) -> bool:
    """Check whether the gate lets users in whom the view must turn away."""
    return right.permission not in (route.gate.permission, "signed-in", "public")


def _list_main_cells(route: Address, right: Right) -> Iterator[Cell]:
    # The narrowest holder passes, and is refused at the nearest place outside its reach.
    for letter in _list_holders(right)[:1]:
        yield at_first_branch(letter)
        if right.over == "place" and letter in PLACES:
            yield Cell(letter, BESIDE if BESIDE in PLACES[letter] else ELSEWHERE)
    # The view must find its record by the right itself, and not by one that is held more widely.
    if right.over == "place" and not right.allows("L", BELOW):
        yield Cell("leader_with_posts")
    for name in sorted(right.also | right.never):
        letter, _colon, relation = name.partition(":")
        yield from [Cell(letter, relation)] if relation else list_places(letter)
    if _is_decided_by_view(route, right):
        yield from (cell for letter in "MRSOLD" for cell in list_places(letter) if cell.relation in REACH)
        yield from (Cell("Y"), Cell("officer_who_left"))


def _list_further_cells(route: Address, right: Right, is_first_of_lookup: bool) -> Iterator[Cell]:
    holders = _list_holders(right)
    if holders:
        yield from list_places(holders[0])
    if "O" in holders:
        yield Cell("O", BESIDE)
    # The holder above the branches who has the fewest other permissions passes too.
    if right.over == "place":
        yield from [Cell(letter) for letter in "LO" if letter in holders][:1]
    # The gate stands in front of the view.
    yield from (Cell(letter, OWN) for letter in "MS" if letter not in holders)
    if route.gate.permission is None:
        yield from (Cell(ANONYMOUS), Cell("S", OWN), Cell("Y"))
    if is_first_of_lookup or _is_decided_by_view(route, right):
        yield from (Cell("leader_and_secretary"), Cell("officer_who_left"))
        yield from list_places("D") if "D" in holders else ()


def list_all_cells(route: Address) -> list[tuple[Cell, str]]:
    """List every role at the first branch, and the cells that are chosen for the first route of a lookup."""
    roles = [(at_first_branch(letter), method) for letter in (*ROLES, ANONYMOUS) for method in route.gate.methods]
    return list(dict.fromkeys([*roles, *choose_cells(route, is_first_of_lookup=True)]))
