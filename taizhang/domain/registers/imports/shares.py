"""Ask what numbers up to 1 mean below a heading that counts in percent: 0.85 is 85% where the sheet calculates it."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext

from taizhang.domain.orgs.imports.cells import Question
from taizhang.domain.registers.field_definitions import FieldDefinition
from taizhang.domain.registers.imports.reading import EntryReading, EntryRow
from taizhang.domain.registers.units import holds_percent
from taizhang.kernel.tables.sheets import Table

SHARES, PERCENT = "share", "percent"
SHOWN = 3


def share_key(key: str) -> str:
    """Return the key of the question what the numbers of a column mean."""
    return f"share:{key}"


class Shares:
    """The columns of percentages that hold shares of 1."""

    def __init__(self, reading: EntryReading, fields: Mapping[str, FieldDefinition]) -> None:
        self._found = set[tuple[int, str]]()
        for table in reading.tables:
            for key in table.head.columns.keys() & fields.keys():
                if holds_percent(fields[key]):
                    self._settle(reading, table, key)

    def read(self, row: EntryRow, key: str, cell: Any) -> Any:
        """Return a share as a percentage."""
        is_share = (id(row.table), key) in self._found and type(cell) in (int, float)
        return Decimal(str(cell)) * 100 if is_share else cell

    def _settle(self, reading: EntryReading, table: Table, key: str) -> None:
        """Find out what a column holds: only numbers up to 1, some of them fractions, may be shares."""
        cells = [
            row.cells[key] for row in reading.rows if row.table is table and type(row.cells.get(key)) in (int, float)
        ]
        if not any(0 < cell < 1 for cell in cells) or any(not 0 <= cell <= 1 for cell in cells):
            return
        if share_key(key) not in reading.answers:
            text = gettext("The numbers below “%(title)s” are all up to 1. What does %(cell)s mean?")
            cell = next(cell for cell in cells if 0 < cell < 1)
            said = text % {"title": table.head.title(key), "cell": f"{cell:g}"}
            options = ((SHARES, f"{cell * 100:g}%"), (PERCENT, f"{cell:g}%"))
            example = "、".join(f"{each:g}" for each in cells[:SHOWN])
            reading.ask([Question(share_key(key), said, len(cells), options, example=example)])
        if reading.answers.get(share_key(key), SHARES) == SHARES:
            self._found.add((id(table), key))
