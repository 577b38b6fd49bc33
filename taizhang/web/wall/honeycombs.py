"""Lay out the organisations below an office as a schematic map of hexagons.

Positions never depend on performance.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import product
from math import ceil
from pathlib import Path

from taizhang.core.rule_files.yaml_files import load_yaml

FOLDER = Path(__file__).with_name("cartograms")
REST = ""  # The code of the single cell for all units that are not streets.
WIDEST = 7
HIGHEST = 5
# The longest name that fits, and how many such hexagons one screen holds.
CAPACITIES = ((6, 33), (10, 18), (18, 8))
LEAST_CAPACITY = 5
ASPECT_RATIO = 1.35  # The aspect ratio of the area that the map may fill.
# In widths of a hexagon.
HEXAGON_HEIGHT = 1.155
ROW_HEIGHT = 0.866
LOW_ENOUGH = 3  # The hexagons of any lower shape are large enough.

Cell = tuple[int, int]  # The row, and the distance from the left in half hexagons, both counted from 0.


@dataclass(frozen=True, slots=True)
class Honeycomb:
    """The layout of one screen of the hexagon map: a cell for each unit's code."""

    cells: Mapping[str, Cell]

    @property
    def width(self) -> float:
        """The layout's width, in widths of a hexagon."""
        return 1 + max(column for _row, column in self.cells.values()) / 2

    @property
    def height(self) -> float:
        """The layout's height, in widths of a hexagon."""
        return round(HEXAGON_HEIGHT + ROW_HEIGHT * max(row for row, _column in self.cells.values()), 3)


def build_honeycombs(code: str, names: Mapping[str, str]) -> list[Honeycomb]:
    """Lay out the organisations in `names` as hexagons, on as many screens as they need.

    If their parent organisation, `code`, has a hand-drawn geographical map that includes them all, that map is used.
    Otherwise they are arranged in order.
    """
    drawn = _load_drawing(code)
    if names and names.keys() <= drawn.keys():
        return [_align({part: drawn[part] for part in names})]
    longest = max(map(measure_name, names.values()), default=0)
    capacity = next((capacity for length, capacity in CAPACITIES if longest <= length), LEAST_CAPACITY)
    return [_arrange(parts) for parts in split_evenly(list(names), capacity)]


def split_evenly[T](items: Sequence[T], most: int) -> list[Sequence[T]]:
    """Split `items` into the fewest chunks of at most `most`, of roughly equal size."""
    size = ceil(len(items) / ceil(len(items) / most)) if items else most
    return [items[start : start + size] for start in range(0, len(items), size)]


def measure_name(name: str) -> float:
    """Return the display width of a name in Chinese characters, counting a Latin letter as 0.55."""
    return sum(0.55 if letter.isascii() else 1 for letter in name)


def _arrange(parts: Sequence[str]) -> Honeycomb:
    """Lay out units in the shape with the largest hexagons and, among those, the fewest empty cells."""
    shapes = [lengths for lengths in _list_shapes() if sum(lengths[:-1]) < len(parts) <= sum(lengths)]
    lengths = min(shapes, key=_rate_shape)
    cells: list[Cell] = []
    for row, length in enumerate(lengths):
        filled = min(length, len(parts) - len(cells))
        start = max(lengths) - length + (length - filled) // 2 * 2
        cells += [(row, start + 2 * position) for position in range(filled)]
    return _align(dict(zip(parts, cells, strict=True)))


def _list_shapes() -> Iterator[list[int]]:
    """Yield every possible shape of a hexagon map, as a list of its row lengths. Long and short rows alternate."""
    for rows, longest, first_is_short in product(range(1, HIGHEST + 1), range(2, WIDEST + 1), (0, 1)):
        yield [longest - (row + first_is_short) % 2 for row in range(rows)]


def _rate_shape(lengths: Sequence[int]) -> tuple[float, int, float]:
    height = max(max(lengths) / ASPECT_RATIO, HEXAGON_HEIGHT + ROW_HEIGHT * (len(lengths) - 1))
    return max(height, LOW_ENOUGH), sum(lengths), height


def _align(cells: Mapping[str, Cell]) -> Honeycomb:
    top = min(row for row, _column in cells.values())
    left = min(column for _row, column in cells.values())
    return Honeycomb({part: (row - top, column - left) for part, (row, column) in cells.items()})


@cache
def _load_drawing(code: str) -> Mapping[str, Cell]:
    """Load the hand-drawn hexagon positions for the organisation `code`, or return {} if it has none."""
    path = FOLDER / f"{code}.yaml"
    if not code.isalnum() or not path.is_file():
        return {}
    drawing = load_yaml(path)
    cells = {**drawing["cells"], REST: drawing["rest"]}
    return {str(part): (row, 2 * column - row % 2) for part, (row, column) in cells.items()}
