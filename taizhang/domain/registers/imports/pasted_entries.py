"""Read one period of a log for many entries, pasted from a spreadsheet with their names in the first column."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from taizhang.domain.registers.columns.headings import is_called
from taizhang.domain.registers.definitions.register import LogDefinition
from taizhang.domain.registers.imports.pasted_rows import KEY, Columns, find_labels, read_headings, split_lines
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.vocabulary import plain_heading, plain_word, row_words


@dataclass
class PastedPeriod:
    """The filled cells by entry; the lines that could not be placed are `left`, below their headings."""

    cells: dict[UUID, dict[str, Any]] = field(default_factory=dict)
    faults: list[Refused] = field(default_factory=list)
    left: list[Sequence[str]] = field(default_factory=list)


def read_pasted_period(text: str, log: LogDefinition, entries: Iterable[Entry], most: int) -> PastedPeriod:
    """Read lines in any order: a name or number, then the fields in their order, unless headings say otherwise."""
    known: defaultdict[str, set[UUID]] = defaultdict(set)
    for entry in entries:
        for name in (entry.name, entry.number):
            known[plain_word(name)].add(entry.pk)
    pasted = PastedPeriod()
    labels = find_labels(log)
    columns = Columns(log, (KEY, *(code for code, field in log.typed_fields.items() if field.asked)))
    name_column = 0
    for line in split_lines(text, most):
        if plain_word(line[0]) not in known and any(plain_heading(cell) in labels for cell in line[1:]):
            name_column = 1 if is_called("numbering", line[0].strip()) and plain_heading(line[1]) not in labels else 0
            columns = read_headings(line, log, range(name_column + 1))
            pasted.left.append(line)
        elif not any(plain_word(cell) in row_words("totals") for cell in line[: name_column + 1]):
            name = "".join(line[name_column : name_column + 1]).strip()
            _place_line(pasted, line, name, known.get(plain_word(name), set()), columns)
    return pasted


def _place_line(pasted: PastedPeriod, line: Sequence[str], name: str, keys: set[UUID], columns: Columns) -> None:
    if "".join(line[len(columns.codes) :]).strip():
        rule = N_("The row of “{name}” has more cells than there are columns.")
        remedy = N_("Leave the others out.")
    elif not keys:
        rule = N_("No open entry is called “{name}”.")
        remedy = N_("Correct the name, or leave this row out.")
    elif len(keys) > 1:
        rule = N_("Several entries are called “{name}”.")
        remedy = N_("Write its number instead, such as 2018-0007.")
    elif not keys.isdisjoint(pasted.cells):
        rule = N_("“{name}” has two rows here.")
        remedy = N_("Keep one of the rows.")
    else:
        pasted.cells[next(iter(keys))] = columns.read(line)
        return
    pasted.faults.append(Refused(rule, remedy, code="registers.pasted", name=name[:60]))
    pasted.left.append(line)
