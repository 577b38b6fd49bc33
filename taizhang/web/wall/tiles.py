"""Place the parts of an organisation on a grid, with their lights."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from math import ceil, sqrt
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote, urlencode

from django.utils.translation import gettext, pgettext

from taizhang.core.yaml_files import load_yaml
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import DistrictWord, Kind, district_label
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import Named, named_under
from taizhang.kernel.measures import Light

FOLDER = Path(__file__).with_name("cartograms")
REST = ""  # the code of the one cell for everything that is no street
CORNER = (1, 1)  # free for the heading, unless drawn otherwise
NARROWEST, WIDEST = 3, 5  # columns: more would not hold a name and a count at the smallest legible size
HIGHEST = 4  # rows: more would not hold two lines
MOST = WIDEST * HIGHEST - 1  # parts

Cell = tuple[int, int]  # row and column, from 1
Spread = Counter[Light]
MANY = 0.05  # the share that is not green from which a tile takes the deepest tone
SAID_ANYWAY = ("街道", "社区")  # said by the heading of all of them, so not needed in each tile


@dataclass(frozen=True, slots=True)
class Cartogram:
    """The size of the grid, and the cell of each part; `drawn` when it was drawn by hand after the geography."""

    columns: int
    rows: int
    cells: Mapping[str, Cell]
    drawn: bool


def build_cartogram(code: str, parts: Sequence[str]) -> Cartogram:
    """Build the grid of an organisation for the parts with these codes, in their order if nothing was drawn.

    In a drawn grid, parts that it does not know take the free cells, from the end.
    """
    grid = _drawn(code)
    if grid is None or not set(parts) & set(grid.cells):
        return _tidy(parts)
    placed = {part: grid.cells[part] for part in parts if part in grid.cells}
    new = [part for part in parts if part not in placed]
    free = _free(grid, set(placed.values()), len(new))
    cells = {**placed, **dict(zip(new, free, strict=True))}
    return Cartogram(grid.columns, max(grid.rows, *(row for row, _column in cells.values())), cells, True)


def _tidy(parts: Sequence[str]) -> Cartogram:
    """Row by row after the corner, a little wider than high."""
    count = len(parts) + 1
    columns = min(WIDEST, max(NARROWEST, ceil(sqrt(1.3 * count))))
    cells = {part: (1 + place // columns, 1 + place % columns) for place, part in enumerate(parts, start=1)}
    return Cartogram(columns, ceil(count / columns), cells, False)


def _free(grid: Cartogram, taken: set[Cell], count: int) -> list[Cell]:
    """Return so many free cells: those of the grid from its end, then new rows below."""
    found: list[Cell] = []
    for cell in (*_backwards(grid), *_below(grid, count)):
        if cell not in taken and len(found) < count:
            found.append(cell)
    return found


def _backwards(grid: Cartogram) -> Iterator[Cell]:
    return ((row, column) for row in range(grid.rows, 0, -1) for column in range(grid.columns, 0, -1))


def _below(grid: Cartogram, count: int) -> Iterator[Cell]:
    return ((grid.rows + 1 + place // grid.columns, 1 + place % grid.columns) for place in range(count))


@cache
def _drawn(code: str) -> Cartogram | None:
    """Load what was drawn for an organisation, if anything; the file is named by its code."""
    path = FOLDER / f"{code}.yaml"
    if not code.isalnum() or not path.is_file():
        return None
    read = load_yaml(path)
    cells = {str(part): (cell[0], cell[1]) for part, cell in {**read["cells"], REST: read["rest"]}.items()}
    return Cartogram(read["columns"], read["rows"], cells, True)


class Parts(NamedTuple):
    """Those with a tile of their own, by name, and those that share the last one."""

    own: Sequence[Named]
    rest: Sequence[Named]


@dataclass(frozen=True, slots=True)
class Tile:
    """One part: its name short and whole, its lights, where it opens, and its cell."""

    name: str
    whole: str
    lights: Spread
    url: str
    row: int
    column: int
    rest: bool = False  # everything that is no street

    @property
    def all(self) -> int:
        """The number of organisations in it."""
        return sum(self.lights.values())

    @property
    def light(self) -> Light | None:
        """The colour of a part that is one organisation."""
        return next(iter(self.lights), None) if self.all == 1 else None

    @property
    def tone(self) -> int:
        """0 if all its organisations are green, 1 if few are not, 2 if many are not."""
        others = self.all - self.lights[Light.GREEN]
        if not others:
            return 0
        return 1 if others / self.all < MANY else 2

    @property
    def words(self) -> str:
        """The same for screen readers."""
        counts = [f"{word} {self.lights[light]}" for light, word in words().items() if self.lights[light]]
        return gettext("{name}: {lights}").format(name=self.whole, lights=gettext(", ").join(counts))


@dataclass(frozen=True, slots=True)
class Picture:
    """All tiles in reading order, and their grid."""

    grid: Cartogram
    tiles: list[Tile]
    left: int  # parts that do not fit
    streets: bool

    @property
    def corner(self) -> bool:
        """Whether the first cell is free for the heading."""
        return CORNER not in self.grid.cells.values()


def words() -> dict[Light, str]:
    """Return the label of each colour."""
    return {Light.GREEN: gettext("Green"), Light.YELLOW: gettext("Yellow"), Light.RED: gettext("Red")}


def parts(place: Placement, on: date) -> Parts:
    """Return the parts below a place: its streets, or else its committees, or else everyone; one query."""
    children = named_under(place, on)
    streets = [child for child in children if child.kind == Kind.STREET]
    own = streets or [child for child in children if not KIND_RULES[Kind(child.kind)].members] or children
    known = {child.path for child in own}
    return Parts(own, [child for child in children if child.path not in known])


def picture(place: Placement, below: Parts, lights: dict[str, Spread], on: str) -> Picture:
    """Build a tile for each part; everything else is in one together."""
    shown = below.own[: MOST - bool(below.rest)]
    codes = [part.code for part in shown]
    grid = build_cartogram(place.organization.code, [*codes, *([REST] if below.rest else [])])
    tiles = [_part(part, lights, grid, on) for part in shown]
    if below.rest:
        tiles.append(_rest(place, below.rest, lights, grid, on))
    tiles.sort(key=lambda tile: (tile.row, tile.column))
    streets = any(part.kind == Kind.STREET for part in below.own)
    return Picture(grid, tiles, len(below.own) - len(shown), streets)


def _part(part: Named, lights: dict[str, Spread], grid: Cartogram, on: str) -> Tile:
    name = next((part.name.removesuffix(end) for end in SAID_ANYWAY if part.name.endswith(end)), "")
    url = f"/organizations/{quote(part.code)}/" + (f"?{urlencode({'on': on})}" if on else "")
    return Tile(name or part.name, part.name, lights.get(part.path, Spread()), url, *grid.cells[part.code])


def _rest(place: Placement, rest: Sequence[Named], lights: dict[str, Spread], grid: Cartogram, on: str) -> Tile:
    """Build the tile of the rest: the units of a district, the branches right under a committee."""
    summed = sum((lights.get(child.path, Spread()) for child in rest), Spread())
    code, query = place.organization.code, {"on": on} if on else {}
    if all(child.kind == Kind.UNIT for child in rest):
        name, full_name = (
            str(district_label(gettext("{district} units"))),
            gettext("Units directly under the {district}").format(district=DistrictWord()),
        )
        url = f"/organizations/?{urlencode({'street': code, 'kind': Kind.UNIT.value, **query})}"
    else:
        name, full_name = pgettext("wall", "Right below"), gettext("Branches directly below")
        url = f"/organizations/{quote(code)}/" + (f"?{urlencode(query)}" if query else "")
    return Tile(name, full_name, summed, url, *grid.cells[REST], rest=True)
