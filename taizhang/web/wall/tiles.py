"""Place the parts of an organisation on a grid, with their lights."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from math import ceil, sqrt
from pathlib import Path
from typing import NamedTuple, TypeVar
from urllib.parse import quote, urlencode

from django.utils.translation import gettext, pgettext

from taizhang.core.yaml_files import load_yaml
from taizhang.domain.duties.queries import Lights, LightStatus
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import DistrictWord, Kind, district_label
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.names import Named, named_under
from taizhang.kernel.measures import Light

FOLDER = Path(__file__).with_name("cartograms")
REST = ""  # the code of the one cell for everything that is no street
WIDEST, HIGHEST = 5, 4  # columns and rows: more would not hold a name and a number at the smallest legible size
# The longest name that fits, and the columns and rows of such a screen; from three rows on, a name has two lines.
SIZES = ((4, WIDEST, HIGHEST), (5, 4, HIGHEST), (7, 3, HIGHEST), (14, 3, 3), (22, 2, 3))
LARGEST_TILES = (1, 3)
QUIET_FROM = 95  # per cent of green lights

Cell = tuple[int, int]  # row and column, from 1
Spread = Counter[Light]
T = TypeVar("T")
SAID_ANYWAY = ("街道", "社区")  # the same for all, so not needed in each tile


@dataclass(frozen=True, slots=True)
class Cartogram:
    """The size of one screen's grid, and the cell of each part on it."""

    columns: int
    rows: int
    cells: Mapping[str, Cell]


def build_cartograms(code: str, names: Mapping[str, str]) -> list[Cartogram]:
    """Build the screens of an organisation for the parts with these codes and names; none is left out.

    They stand as they were drawn after the geography, if a drawing knows them all, and otherwise in their order.
    """
    grid = _drawn(code)
    if grid and names.keys() <= grid.cells.keys():
        return [Cartogram(grid.columns, grid.rows, {part: grid.cells[part] for part in names})]
    longest = max(map(_measure_width, names.values()), default=0)
    columns, rows = next((size[1:] for size in SIZES if longest <= size[0]), LARGEST_TILES)
    return [_arrange(parts, columns) for parts in split_evenly(list(names), columns * rows)]


def split_evenly(items: Sequence[T], most: int) -> list[Sequence[T]]:
    """Split items into as few screens as hold them, so that the last is about as full as the first."""
    size = ceil(len(items) / ceil(len(items) / most)) if items else most
    return [items[start : start + size] for start in range(0, len(items), size)]


def calculate_green_percent(lights: Spread) -> int:
    """Calculate the share of green lights, rounded down so that the number and the colour of a tile agree."""
    return 100 * lights[Light.GREEN] // lights.total()


def _measure_width(name: str) -> float:
    """Measure a name in Chinese signs; a Latin letter is half as wide."""
    return sum(0.5 if letter.isascii() else 1 for letter in name)


def _arrange(parts: Sequence[str], most_columns: int) -> Cartogram:
    """Place parts row by row, a little wider than high."""
    columns = min(most_columns, max(ceil(sqrt(1.3 * len(parts))), ceil(len(parts) / 3)))
    cells = {part: (1 + place // columns, 1 + place % columns) for place, part in enumerate(parts)}
    return Cartogram(columns, ceil(len(parts) / columns), cells)


@cache
def _drawn(code: str) -> Cartogram | None:
    """Load what was drawn for an organisation, if anything; the file is named by its code."""
    path = FOLDER / f"{code}.yaml"
    if not code.isalnum() or not path.is_file():
        return None
    read = load_yaml(path)
    cells = {str(part): (cell[0], cell[1]) for part, cell in {**read["cells"], REST: read["rest"]}.items()}
    return Cartogram(read["columns"], read["rows"], cells)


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
    row: int = 1
    column: int = 1
    own: LightStatus | None = None  # the light of the organisation that it is named after

    @property
    def is_slow(self) -> bool:
        """Whether late reviews are among the reasons why that light is not green."""
        return self.own is not None and self.own.light is not Light.GREEN and self.own.reviews > 0

    @property
    def light(self) -> Light | None:
        """The colour of a part that is one organisation."""
        return next(iter(self.lights)) if self.lights.total() == 1 else None

    @property
    def percent(self) -> int:
        """The share of its organisations that are green."""
        return calculate_green_percent(self.lights)

    @property
    def tone(self) -> str:
        """The class of its colour, which is never better than the light of the organisation that it is named after."""
        if not self.lights:
            return "none"
        own = self.own.light if self.own else self.light
        if own is Light.RED:
            return "red"
        return "quiet" if self.percent >= QUIET_FROM and own is not Light.YELLOW else "behind"

    @property
    def words(self) -> str:
        """The same for screen readers."""
        counts = [f"{word} {self.lights[light]}" for light, word in words().items() if self.lights[light]]
        if self.is_slow:
            counts.append(pgettext("wall", "slow reviews"))
        return gettext("{name}: {lights}").format(name=self.whole, lights=gettext(", ").join(counts))


@dataclass(frozen=True, slots=True)
class Picture:
    """The tiles of one screen in reading order, and their grid."""

    grid: Cartogram
    tiles: list[Tile]


def words() -> dict[Light, str]:
    """Return the label of each colour."""
    return {Light.GREEN: gettext("Green"), Light.YELLOW: gettext("Yellow"), Light.RED: gettext("Red")}


def find_parts(place: Placement, on: date) -> Parts:
    """Return the parts below a place: its streets, or else its committees, or else everyone; one query."""
    children = named_under(place, on)
    streets = [child for child in children if child.kind == Kind.STREET]
    own = streets or [child for child in children if not KIND_RULES[Kind(child.kind)].members] or children
    known = {child.path for child in own}
    return Parts(own, [child for child in children if child.path not in known])


def build_pictures(place: Placement, below: Parts, lights: dict[str, Spread], own: Lights, on: str) -> list[Picture]:
    """Build a tile for each part, and one for everything else together."""
    tiles = {part.code: replace(_part(part, lights, on), own=own[part.organization_id]) for part in below.own}
    if below.rest:
        tiles[REST] = _rest(place, below.rest, lights, on)
    pictures = []
    for grid in build_cartograms(place.organization.code, {code: tile.name for code, tile in tiles.items()}):
        cells = sorted((cell, code) for code, cell in grid.cells.items())
        pictures.append(Picture(grid, [replace(tiles[code], row=row, column=column) for (row, column), code in cells]))
    return pictures


def _part(part: Named, lights: dict[str, Spread], on: str) -> Tile:
    name = next((part.name.removesuffix(end) for end in SAID_ANYWAY if part.name.endswith(end)), "")
    url = f"/organizations/{quote(part.code)}/" + (f"?{urlencode({'on': on})}" if on else "")
    return Tile(name or part.name, part.name, lights.get(part.path, Spread()), url)


def _rest(place: Placement, rest: Sequence[Named], lights: dict[str, Spread], on: str) -> Tile:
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
    return Tile(name, full_name, summed, url)
