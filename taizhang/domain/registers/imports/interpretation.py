"""Find out what the rows of a file mean: whose entries they are, their keys, values and days."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.orgs.imports.directory import Directory
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PEOPLE, PROTECTED, REFERENCES, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.amounts import Units
from taizhang.domain.registers.imports.column_questions import show_cell
from taizhang.domain.registers.imports.columns import STEP
from taizhang.domain.registers.imports.days import Days
from taizhang.domain.registers.imports.keepers import Keepers
from taizhang.domain.registers.imports.matching import Matter, StoredEntries
from taizhang.domain.registers.imports.months import MONTH, split_key
from taizhang.domain.registers.imports.reading import EntryReading, EntryRow
from taizhang.domain.registers.imports.shares import Shares
from taizhang.domain.registers.imports.words import Words
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.names import Names
from taizhang.domain.registers.protected import is_masked
from taizhang.domain.registers.queries import find_known_names
from taizhang.domain.registers.values import (
    Accepted,
    Place,
    ValuesRefused,
    missing,
    read_value,
    read_values,
    split_names,
)
from taizhang.kernel.errors import Refused

Values = Mapping[str, object]


class Interpreter:
    """Reads the rows of a file for a register; what is wrong with one becomes a fault of the file."""

    def __init__(self, reading: EntryReading, definition: RegisterDefinition, directory: Directory, by: Actor) -> None:
        self._reading, self._definition, self._on = reading, definition, by.on
        self._optional = {
            code: replace(field_definition, required=False, least=None, most=None)
            for code, field_definition in definition.typed_fields.items()
        }
        self.keepers = Keepers(reading, definition, directory)
        self.places = self._find_places()
        self.days, self.words = Days(reading, by.on), Words(reading)
        matters = list(self._read_keys())
        self.stored = StoredEntries(definition, matters)
        self._by_row = {(id(matter.row.table), matter.row.number): matter for matter in matters}
        self.shares = Shares(reading, definition.typed_fields, self._find_earlier)
        self.units = Units(reading, self._list_columns(), self._find_earlier)
        self.matters = [matter for matter in matters if self._read_values(matter)]
        self.days.ask()
        self.words.ask(definition.typed_fields)

    def _find_places(self) -> dict[int, Place]:
        """Return of each row, by its place among the others, whose entry it is."""
        found: dict[int, UUID] = {}
        for place, row in enumerate(self._reading.rows):
            try:
                one = self.keepers.settle(row)
            except Refused as refused:
                self._reading.refuse(row, self.keepers.name_column(row), refused)
            else:
                if one.key is not None:
                    found[place] = one.key
        organizations = Organization.objects.in_bulk(set(found.values()))
        names = self._load_names(organizations.values())
        places = {key: Place(organization, self._on, names) for key, organization in organizations.items()}
        return {place: places[key] for place, key in found.items()}

    def _load_names(self, organizations: Iterable[Organization]) -> Names:
        """Load all people and organisations that the cells name."""
        fields = [definition for definition in self._definition.typed_fields.values() if definition.type in REFERENCES]
        if not fields:
            return Names(self._on)
        written = find_known_names(self._definition, organizations, self._on)
        people = [field for field in fields if field.type in PEOPLE]
        known = {key for names in written.values() for key in names.values()} if people else set()
        others = self._list_names(field for field in fields if field.type is FieldType.ORGANIZATION)
        names = Names.load(self._on, others, {*self._list_names(people), *known})
        names.written = written
        names.describe_people(known)
        for field in fields:
            if field.type is FieldType.ENTRY:
                names.load_links(field.register, set(self._list_names([field])))
        return names

    def _list_names(self, fields: Iterable[FieldDefinition]) -> Iterator[str]:
        for field in fields:
            for row in self._reading.rows:
                text = show_cell(row.cells.get(field.code)).strip()
                yield from split_names(text) if field.type is FieldType.PEOPLE else [text]

    def _read_keys(self) -> Iterator[Matter]:
        """Yield the rows that name their entry."""
        field = self._definition.fields[self._definition.key]
        masked = _MaskedKeys(self._definition, {place.organization.pk for place in self.places.values()})
        for number, place in self.places.items():
            row = self._reading.rows[number]
            try:
                kept = masked.find(row, place.organization.pk)
                key = read_value(field, row.cells.get(field.code), replace(place, kept=kept))
                if key is None:
                    raise missing(field)
            except Refused as refused:
                self._reading.refuse(row, field.code, refused)
            else:
                yield Matter(row, place, str(key))

    def _list_columns(self) -> dict[str, FieldDefinition]:
        """Return the field of each column that has one, those of monthly logs included."""
        keys = {key for table in self._reading.tables for key in table.head.columns if key.startswith(MONTH)}
        logs = self._definition.logs
        monthly = {key: logs[log].fields[field] for key in keys for log, field in [split_key(key)]}
        return {**self._definition.typed_fields, **monthly}

    def _find_earlier(self, row: EntryRow, key: str) -> Sequence[object]:
        """Return the stored values of the entries that a row may mean."""
        matter = self._by_row.get((id(row.table), row.number))
        return [entry.values.get(key) for entry in self.stored.found.get(matter.identity, ())] if matter else ()

    def _read_values(self, matter: Matter) -> bool:
        """Read the cells of a row; return whether all can be read."""
        row, before = matter.row, len(self._reading.faults)
        matter.steps = {
            key.removeprefix(STEP): day
            for key in row.cells
            if key.startswith(STEP) and (day := self.days.read(row, key))
        }
        given = {**dict(self._prepare(row)), self._definition.key: Accepted(matter.key)}
        hidden = [code for code, cell in given.items() if self._optional[code].type in PROTECTED and _is_hidden(cell)]
        matter.masked = {code: given.pop(code) for code in hidden}
        place = replace(matter.place, kept=[entry.values for entry in self.stored.found.get(matter.identity, ())])
        try:
            matter.values = read_values(self._optional, given, place)
        except ValuesRefused as refused:
            others = self.words.add(row, refused.faults)
            for code, refusal in others.items():
                self._reading.refuse(row, code, refusal)
            clear = {code: cell for code, cell in given.items() if code not in refused.faults}
            matter.values = {} if others else read_values(self._optional, clear, place)
        return len(self._reading.faults) == before

    def _prepare(self, row: EntryRow) -> Iterator[tuple[str, object]]:
        """Yield the cells of fields, with days and amounts as the file means them."""
        for code, cell in row.cells.items():
            field = self._optional.get(code)
            if field is not None and field.type is FieldType.DAY:
                day = self.days.read(row, code)
                yield code, day and date.fromordinal(day.toordinal())
            elif field is not None:
                yield code, self.words.read(field, self.shares.read(row, code, self.units.read(row, code, cell)))


class _MaskedKeys:
    """Finds the entries of rows whose key is a masked identity number, as it is in exported workbooks."""

    def __init__(self, definition: RegisterDefinition, organizations: Iterable[UUID]) -> None:
        self._key = definition.key
        self._stored = defaultdict[tuple[UUID, str], list[Values]](list)
        if definition.fields[self._key].type is FieldType.IDENTITY:
            entries = Entry.objects.of(definition.code).standing().filter(organization__in=organizations)
            for organization, name, values in entries.values_list("organization_id", "name", "values"):
                self._stored[organization, name].append(values)

    def find(self, row: EntryRow, organization: UUID) -> list[Values]:
        """Return the entries that a row may mean; of numbers that look alike, those that agree in most other cells."""
        cell = row.cells.get(self._key)
        alike = self._stored.get((organization, str(cell).strip().upper()), []) if is_masked(cell) else []
        best = max((_count_equal(row, values) for values in alike), default=0)
        return [values for values in alike if _count_equal(row, values) == best]


def _count_equal(row: EntryRow, values: Values) -> int:
    return sum(str(values.get(code)) == show_cell(cell).strip() for code, cell in row.cells.items())


def _is_hidden(cell: Any) -> bool:
    """Return whether a cell has nothing but masked numbers; its entry may be known only later, by a similar name."""
    return is_masked(cell) and all(map(is_masked, split_names(cell)))
