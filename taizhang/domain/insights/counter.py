"""Count cells, with as few queries as their days of knowledge allow."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import date
from uuid import UUID

from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Days, Viewer
from taizhang.domain.indicators.numbers import Number
from taizhang.domain.indicators.terms import Term
from taizhang.domain.insights.cells import Cell, format_distance


class CellCounter:
    """The numbers of cells for one viewer. `calculate` builds the calculation of the office for a viewer."""

    def __init__(self, catalogue: Catalogue, viewer: Viewer, calculate: Callable[[Viewer], Calculation]) -> None:
        self._catalogue = catalogue
        self._viewer = viewer
        self._calculate = calculate
        self._calculations: dict[date | None, Calculation] = {}
        self._terms: dict[str, Term | None] = {}

    def has(self, code: str) -> bool:
        """Check whether this installation has a term, and the viewer may see it."""
        if code not in self._terms:
            self._terms[code] = self._catalogue.find(code)
        term = self._terms[code]
        return term is not None and self._find_calculation(None).access.may_see(term)

    def load(self, cells: Iterable[Cell]) -> None:
        """Calculate many cells beforehand."""
        wanted = defaultdict[date | None, list[tuple[Term, Days]]](list)
        for cell in cells:
            for part in filter(None, (cell, cell.minus)):
                wanted[part.known_on].append((self._parse(part.code), part.find_days(self._viewer.on)))
        for known_on, pairs in wanted.items():
            self._find_calculation(known_on).load(pairs)

    def read(self, cell: Cell) -> Number:
        """Return the number of a cell, without subtracting anything."""
        days = cell.find_days(self._viewer.on)
        return self._find_calculation(cell.known_on).read(self._parse(cell.code), days, cell.area)

    def count(self, cell: Cell) -> int:
        """Return a count; one without data is zero, since no insight rests on an absence of rows."""
        return int(self.read(cell).part)

    def list_keys(self, cell: Cell) -> set[UUID]:
        """List the keys of the rows of a count."""
        return {row.key for row in self.read(cell).list_rows()} if self.count(cell) else set()

    def format(self, cell: Cell) -> str:
        """Return the text of a cell."""
        number = self.read(cell)
        return format_distance(number, self.read(cell.minus)) if cell.minus else number.text

    def _parse(self, code: str) -> Term:
        term = self._terms.get(code) or self._catalogue.parse(code)
        if term.indicator.remarks:  # They are costly, and never printed.
            term = replace(term, indicator=replace(term.indicator, remarks=()))
        self._terms[code] = term
        return term

    def _find_calculation(self, known_on: date | None) -> Calculation:
        if known_on not in self._calculations:
            viewer = replace(self._viewer, on=known_on, ignores_locks=True) if known_on else self._viewer
            self._calculations[known_on] = self._calculate(viewer)
        return self._calculations[known_on]
