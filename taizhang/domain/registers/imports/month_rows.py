"""Find the months in a file that the logs of its entries do not have yet, or have with other numbers."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.registers.actions.logs import LogInput
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.amounts import Units
from taizhang.domain.registers.imports.matching import Matter
from taizhang.domain.registers.imports.months import group_by_month
from taizhang.domain.registers.imports.reading import EntryReading
from taizhang.domain.registers.models import LogRow
from taizhang.domain.registers.values import Accepted, ValuesRefused, read_values


class MonthRows:
    """The rows of monthly logs in a file, beside those that the entries have."""

    def __init__(
        self,
        reading: EntryReading,
        definition: RegisterDefinition,
        units: Units,
        today: date,
        matters: Sequence[Matter],
    ) -> None:
        self._reading, self._logs, self._units = reading, definition.logs, units
        self._stored: defaultdict[UUID, dict[tuple[str, date], Mapping[str, Any]]] = defaultdict(dict)
        self._columns: dict[int, dict[tuple[str, date], dict[str, str]]] = {}
        passed_over = list[str]()
        for table in reading.tables:
            month = reading.months.get(id(table))
            months = group_by_month(table.head.columns, month) if month else {}
            self._columns[id(table)] = {period: keys for period, keys in months.items() if period[1] <= today}
            ahead = [key for period, keys in months.items() if period[1] > today for key in keys.values()]
            passed_over += [table.head.title(key) for key in ahead if any(key in row.cells for row in reading.rows)]
        if passed_over:
            text = gettext("These months have not come yet and are not read: %(months)s.")
            reading.notes = (*reading.notes, text % {"months": "、".join(dict.fromkeys(passed_over))})
        if any(self._columns.values()):
            self._load(matter.entry.pk for matter in matters if matter.entry)

    def _load(self, entries: Iterable[UUID]) -> None:
        rows = LogRow.objects.standing().filter(entry__in=list(entries))
        for entry, log, on, values in rows.values_list("entry_id", "log", "on", "values"):
            self._stored[entry][log, on] = values

    def find_stored(self, entry: UUID, log: str, first: date) -> Mapping[str, Any]:
        """Return the values that an entry has for a month."""
        return self._stored[entry].get((log, first), {})

    def find_new(self, matter: Matter) -> dict[str, list[LogInput]]:
        """Return the rows to add by log; a cell that is empty leaves what there is."""
        inputs: defaultdict[str, list[LogInput]] = defaultdict(list)
        before = self._stored[matter.entry.pk] if matter.entry else {}
        for (log, first), keys in self._columns[id(matter.row.table)].items():
            cells = {
                field: self._units.read(matter.row, key, matter.row.cells[key])
                for field, key in keys.items()
                if key in matter.row.cells
            }
            if not cells:
                continue
            typed, stored = self._logs[log].typed_fields, before.get((log, first), {})
            kept = {code: value for code, value in stored.items() if code in typed}
            try:
                values = read_values(typed, {**_accept(kept), **cells}, replace(matter.place, kept=[kept]))
            except ValuesRefused as refused:
                for code, refusal in refused.faults.items():
                    self._reading.refuse(matter.row, keys.get(code, next(iter(keys.values()))), refusal)
            else:
                if values != kept:
                    inputs[log].append(LogInput(first, _accept(values)))
        return inputs


def _accept(values: Mapping[str, Any]) -> dict[str, Accepted]:
    return {code: Accepted(value) for code, value in values.items()}
