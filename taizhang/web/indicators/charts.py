"""Draw one column of a table: as a line over periods, or as bars."""

from collections.abc import Sequence
from typing import Any

from taizhang.domain.indicators.numbers import Number
from taizhang.domain.indicators.places import LEVELS
from taizhang.domain.indicators.query import PERIODS
from taizhang.web.indicators.addresses import RowAddresses
from taizhang.web.indicators.grids import Grid

MOST_BARS = 12  # More names do not fit below them, so longer tables have their bars in the cells.


def build_chart(grid: Grid, position: int, addresses: RowAddresses) -> dict[str, Any] | None:
    """Build the option of kit/chart.html for the column at a position; None where a chart would not help."""
    by = grid.table.query.by
    rows = grid.table.rows
    is_line = by in PERIODS
    if len(rows) < 2 or all(row.is_empty for row in rows) or by in LEVELS or (len(rows) > MOST_BARS and not is_line):
        return None
    heading = grid.headings[position]
    series = {heading.term.label: [row.numbers[position] for row in rows]}
    if heading.earlier:
        series[heading.earlier] = [row.earlier[position] for row in rows]
    return {
        "grid": {"left": 8, "right": 16, "top": 32, "bottom": 8, "containLabel": True},
        "legend": {"show": len(series) > 1, "top": 0, "right": 0},
        "tooltip": {"trigger": "axis"},
        "xAxis": {"type": "category", "data": [row.label for row in rows]},
        "yAxis": {
            "type": "value",
            "minInterval": 0 if heading.term.unit.places else 1,
            "axisLabel": {"formatter": "{value}%" if heading.term.unit.is_rate else "{value}"},
        },
        "series": [
            {
                "type": "line" if is_line else "bar",
                "name": name,
                "data": _list_points(numbers, addresses),
                "lineStyle": {"type": "dashed" if name == heading.earlier else "solid"},
            }
            for name, numbers in series.items()
        ],
    }


def measure_bars(grid: Grid) -> tuple[int, dict[str, int]]:
    """Choose the column that has bars in its cells, and return its position and their lengths in per cent by row."""
    terms = grid.table.query.terms
    rates = [position for position, term in enumerate(terms) if term.indicator.unit.is_rate]
    position = rates[-1] if rates else 0
    is_rate = terms[position].unit.is_rate
    rows = grid.rows if is_rate else grid.table.rows
    values = {row.key: value for row in rows if (value := row.numbers[position].value) is not None}
    longest = max([int(is_rate), *values.values()])
    if not longest or any(value < 0 for value in values.values()):
        return position, {}
    return position, {key: int(100 * value / longest) for key, value in values.items()}


def _list_points(numbers: Sequence[Number], addresses: RowAddresses) -> list[dict[str, Any]]:
    return [
        {"value": None if number.rounded is None else float(number.rounded), "url": addresses.build(number)}
        for number in numbers
    ]
