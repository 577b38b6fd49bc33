"""Add a column of a workbook to the register into which it is being imported."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from taizhang.core.actor import Actor
from taizhang.domain.orgs.actions import import_runs
from taizhang.domain.orgs.imports import storage
from taizhang.domain.orgs.imports.cells import ImportScope
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.actions.revising import revise_register
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.drafting.column_kind import ColumnKind
from taizhang.domain.registers.drafting.columns import Column
from taizhang.domain.registers.drafting.drafts import DraftColumn
from taizhang.domain.registers.drafting.evidence import guess_kind
from taizhang.domain.registers.drafting.revisions import Revision
from taizhang.domain.registers.drafting.writing import make_labels, write_type
from taizhang.domain.registers.imports.columns import COLUMN
from taizhang.domain.registers.imports.reading import EntryReading, read_entries
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import is_empty
from taizhang.kernel.tables.units import find_unit
from taizhang.kernel.tables.vocabulary import Headings, Item


def list_lacking(titles: Iterable[str], definition: RegisterDefinition) -> list[str]:
    """Return of the headings that are not read those that name no field, not even a calculated one."""
    fields = Headings(Item(code, field.label.zh) for code, field in definition.fields.items())
    return [title for title in dict.fromkeys(titles) if title and fields.find(title) is None]


def add_column(*, run: ImportRun, title: str, where: ImportScope, fictional: bool = False, by: Actor) -> DraftColumn:
    """Publish the register with a field for a column, of the kind that its cells have, and read the file again."""
    reading = read_entries(storage.stored(run), by.on, fictional, {"file": run.file_name, **run.answers})
    column = _read_column(reading, title, by.on)
    if reading.register is None or not column.cells:
        raise Refused(
            N_("The file has no column “{title}” with something in it."),
            N_("Choose one of the columns that the preview offers."),
            code="registers.no-column",
            title=title[:60],
        )
    drafted = DraftColumn(column, guess_kind(column), ())
    if drafted.kind is ColumnKind.NONE:
        drafted = replace(drafted, kind=ColumnKind.TEXT)
    refuse_private(drafted, reading.register.definition)
    revision = Revision(reading.register.definition)
    code = revision.add_field(make_labels([drafted])[0], write_type(drafted))
    revise_register(revision=revision, by=by)
    import_runs.answer(run=run, answers={f"{COLUMN}{code}": title}, where=where, by=by, fictional=fictional)
    return drafted


def refuse_private(drafted: DraftColumn, definition: RegisterDefinition) -> None:
    """Refuse personal details in a register that is open to all who read registers."""
    if drafted.is_private and not definition.sensitive:
        raise Refused(
            N_("“{title}” holds personal details, and this register is not closed to other readers."),
            N_("Leave the column out, or make a register of its own from the workbook."),
            code="registers.private-column",
            title=drafted.column.heading,
        )


def _read_column(reading: EntryReading, title: str, today: date) -> Column:
    """Return what stands below a heading, in all tables of a file."""
    tables = [(table, table.head.titles.index(title)) for table in reading.tables if title in table.head.titles]
    rows = ((table.sheet.rows[entry.number - 1], place) for table, place in tables for entry in table.entries)
    cells = tuple(row[place] for row, place in rows if place < len(row) and not is_empty(row[place]))
    unit = find_unit(title) or next((table.unit for table, _place in tables), "")
    return Column(0, title, cells, today, unit)
