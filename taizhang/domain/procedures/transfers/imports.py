"""The rules by which the engine of registers imports a list of transfers."""

from collections.abc import Iterable, Iterator
from datetime import date

from taizhang.core.doubts import Doubt
from taizhang.domain.procedures.transfers.destinations import Destinations
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import EntryRow, Values
from taizhang.domain.registers.imports.rules import ImportRules


class TransferImportRules(ImportRules):
    """Checks the destinations of imported transfers."""

    def find_doubts(
        self, definition: RegisterDefinition, rows: Iterable[tuple[EntryRow, Values]], today: date
    ) -> Iterator[Doubt]:
        """Doubt each destination outside the district whose name is like one inside it."""
        destinations = Destinations(today)
        for row, values in rows:
            for doubt in destinations.find_doubts(definition, values):
                doubt.row = (row.table, row.number)
                yield doubt
