"""Read the rows of a workbook for a register, and remember how the workbook looks."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from hashlib import sha256
from pathlib import Path

from django.utils.translation import gettext

from taizhang.domain.orgs.imports.cells import Answers, Fault, Question, describe_reading
from taizhang.domain.orgs.imports.date_orders import complete_octobers
from taizhang.domain.orgs.imports.places import column_texts
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.column_questions import LastColumns, ask_for_key, show_cell
from taizhang.domain.registers.imports.columns import (
    NOTHING,
    ORGANIZATION,
    STEP,
    find_entry_tables,
    list_columns,
    no_entry_table,
    number_headings,
)
from taizhang.domain.registers.imports.month_years import settle_months
from taizhang.domain.registers.imports.months import (
    MONTH,
    FileMonth,
    list_current_columns,
    list_month_columns,
)
from taizhang.domain.registers.imports.own_rows import OwnRows
from taizhang.domain.registers.models import Entry, Layout, Register
from taizhang.domain.registers.queries import find_register
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.origins import read_origin
from taizhang.kernel.tables.cells import Sheet, readable_text
from taizhang.kernel.tables.files import read_sheets
from taizhang.kernel.tables.heads import find_head_by_shape
from taizhang.kernel.tables.rows import Entry as TableEntry
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.vocabulary import Headings

COUNTED = (FieldType.MONEY, FieldType.WHOLE)
TOTAL = "total"  # The two answers to the question whether a row is a total.
ENTRY = "entry"


@dataclass(frozen=True, slots=True)
class EntryRow:
    """A row of a file: where it stands, of whom it is, and its cells as written."""

    number: int
    table: Table
    organization: str  # as a column names it
    sections: tuple[str, ...]  # the lines above it, from the top down
    cells: Mapping[str, object]  # by the keys of their columns


@dataclass(frozen=True, slots=True)
class Look:
    """How a workbook looks: its sheet, the lines above the headings, and of each heading the key and the unit."""

    sheet: str
    above: tuple[str, ...]
    columns: tuple[tuple[str, str, str], ...]

    @classmethod
    def of(cls, table: Table, yuan: Mapping[str, str] = NOTHING, by_column: bool = True) -> "Look":
        """Describe a table; a column that is not imported has no key, and only numbers have the size of their unit."""
        keys = {column: key for key, columns in table.head.columns.items() for column in columns[:1]}
        keys = {column: key for column, key in keys.items() if by_column or key != ORGANIZATION}
        titles = (
            (title, keys.get(column, ""), yuan.get(keys.get(column, ""), ""))
            for column, title in enumerate(table.head.titles)
        )
        return cls(table.sheet.name[:31], table.above, tuple(titles))


@dataclass
class EntryReading:
    """What a file says."""

    register: Register | None
    answers: Answers = field(default_factory=dict)
    last: LastColumns = field(default_factory=lambda: LastColumns({}))
    month: FileMonth | None = None
    months: dict[int, FileMonth] = field(default_factory=dict)  # of each table, by its identity
    tables: Sequence[Table] = ()
    rows: list[EntryRow] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    questions: tuple[Question, ...] = ()
    notes: tuple[str, ...] = ()
    layout: str = ""  # by which the next file with the same headings is recognised, and its questions answered
    look: Look | None = None

    @property
    def default(self) -> str:
        """The organisation whose file it is: that of rows that name none."""
        return self.answers.get(ORGANIZATION, "")

    def refuse(self, row: EntryRow, key: str, refused: Refused) -> None:
        """Note what is wrong with a cell, with its heading, and with its sheet where there are several."""
        sheet = row.table.sheet.name if len(self.tables) > 1 else ""
        self.faults.append(Fault(row.number, row.table.head.title(key) or key, refused, key, sheet))

    def mark_read(self, table: Table, column: int, instead: Sequence[str] = ()) -> None:
        """Take back the note that a column is not imported: its cells have shown what it is."""
        before = describe_reading(self.tables, ())
        table.unread = tuple(title for title in (*table.unread, *instead) if title != table.head.titles[column])
        self.notes = (*(note for note in self.notes if note not in before), *describe_reading(self.tables, ()))

    def read_organizations(self, table: Table, column: int) -> None:
        """Read a column as the one that names organisations, instead of others that are headed so."""
        others = [table.head.titles[each] for each in table.head.columns.get(ORGANIZATION, ()) if each != column]
        table.head.columns[ORGANIZATION] = (column,)
        self.mark_read(table, column, instead=others)
        names = column_texts(table, column)
        self.rows = [
            replace(row, organization=names.get(row.number, "")) if row.table is table else row for row in self.rows
        ]

    def ask(self, questions: Iterable[Question]) -> None:
        """Add questions, each once."""
        asked = {question.key for question in self.questions}
        self.questions += tuple(each for each in questions if each.key not in asked)


def read_entries(path: Path, today: date, _fictional: bool, answers: Answers) -> EntryReading:
    """Read the rows of a file; what its cells mean is settled beside the entries that there are."""
    if not answers.get("register"):
        return EntryReading(None, answers, questions=(_ask_register(today),))
    register = find_register(answers["register"], today)
    definition, sheets = register.definition, read_sheets(path)
    number_headings(sheets, definition)
    if read_origin(path) is not None:
        OwnRows(definition, answers.get(ORGANIZATION, ""), today).mark(sheets)
    titles, last = _read_titles(sheets), _find_last_columns(register, answers)
    answers = {**last.choose(titles, definition), **answers}
    reading = EntryReading(register, answers, last, layout=sha256("\n".join(titles).encode()).hexdigest())
    reading.tables, reading.month = _find_tables(sheets, definition, answers, today)
    if not reading.tables:
        reading.questions = ask_for_key(titles, definition, answers)
        if not reading.questions:
            raise no_entry_table(sheets, definition)
        return reading
    for table in reading.tables:
        reading.ask(_settle_doubtful_rows(table, definition, answers))
    _settle_months(reading, today)
    reading.notes, reading.look = describe_reading(reading.tables, sheets), Look.of(reading.tables[0])
    for table in reading.tables:
        _read_rows(reading, table, definition)
    return reading


def _read_titles(sheets: Iterable[Sheet]) -> tuple[str, ...]:
    """Return the headings of the first sheet that has some, whatever they mean."""
    heads = (find_head_by_shape(sheet) for sheet in sheets if not sheet.hidden)
    return next((head.titles for head in heads if head is not None), ())


def _find_last_columns(register: Register, answers: Answers) -> LastColumns:
    offices = Layout.objects.filter(register_code=register.code, organization__code=answers.get(ORGANIZATION, ""))
    return LastColumns.of(offices.first())


def _find_tables(
    sheets: Sequence[Sheet], definition: RegisterDefinition, answers: Answers, today: date
) -> tuple[list[Table], FileMonth]:
    """Return the tables with entries, and the month of the file.

    Only where the file is about one month, 完成投资 is what was invested in it.
    """
    columns = [*list_columns(definition, answers), *list_month_columns(definition, today)]
    tables = find_entry_tables(sheets, definition, columns)
    month = FileMonth.find(_list_titles(tables, answers), today)
    current = tuple(list_current_columns(definition)) if month.month else ()
    known = Headings(current)
    if any(match[0] in known.items for table in tables for title in table.unread if (match := known.find(title))):
        tables = find_entry_tables(sheets, definition, (*columns, *current))
    return tables, month


def _list_titles(tables: Iterable[Table], answers: Answers) -> list[str]:
    """Return the lines above some tables and the names of their sheets, each once, and last that of the file."""
    texts = (text for table in tables for text in (*table.above, table.sheet.name))
    return [*dict.fromkeys(texts), answers.get("file", "")]


def _settle_doubtful_rows(table: Table, definition: RegisterDefinition, answers: Answers) -> list[Question]:
    """Decide about rows that equal the sum of the others while nothing else marks them as totals.

    Leave out those that the user has called totals, and ask about those that the register has no entry for.
    """
    questions = []
    for row in [entry for entry in table.entries if entry.number in table.doubtful]:
        name = readable_text(row.cells.get(definition.key))
        answer = answers.get(f"{TOTAL}:{name}")
        if answer == TOTAL:
            table.entries.remove(row)
            table.left_out = sorted([*table.left_out, row.number])
        elif answer != ENTRY and not Entry.objects.of(definition.code).standing().filter(name=name).exists():
            questions.append(_ask_whether_total(name, row.number))
    return questions


def _ask_whether_total(name: str, row: int) -> Question:
    text = gettext("The numbers of “%(name)s” in row %(row)s are the sums of other rows. What is this row?")
    options = ((TOTAL, gettext("A total: leave it out")), (ENTRY, gettext("An entry of its own")))
    return Question(f"{TOTAL}:{name}", text % {"name": name, "row": row}, 1, options)


def _settle_months(reading: EntryReading, today: date) -> None:
    """Find the months that each table with monthly columns is about; its own titles count before the first table's."""
    for table in reading.tables:
        if any(key.startswith(MONTH) for key in table.head.columns):
            titles = _list_titles((table, reading.tables[0]), reading.answers)
            reading.months[id(table)], questions = settle_months(table, titles, today, reading.answers)
            reading.ask(questions)


def _read_rows(reading: EntryReading, table: Table, definition: RegisterDefinition) -> None:
    """Read the rows of a table; those below one merged key are one matter."""
    days = [
        code
        for code, field_definition in definition.typed_fields.items()
        if field_definition.type in (FieldType.DAY, FieldType.MONTH)
    ]
    complete_octobers(table, [*days, *(key for key in table.head.columns if key.startswith(STEP))])
    for entry in table.entries:
        named = entry.cells.get(ORGANIZATION)
        organization = "" if named is None else show_cell(named).strip()
        row = EntryRow(entry.number, table, organization, entry.sections, _count_once(table, entry, definition))
        if definition.key in entry.merged and reading.rows:
            _join_row(reading, row, definition)
        else:
            reading.rows.append(row)


def _count_once(table: Table, entry: TableEntry, definition: RegisterDefinition) -> Mapping[str, object]:
    """Return the cells of a row without amounts that it shares with the row above, even if they were typed as text."""
    if not entry.merged:
        return entry.cells
    fields = definition.typed_fields
    shared = {key for key in entry.merged if key.startswith(MONTH) or (key in fields and fields[key].type in COUNTED)}
    if shared and entry.number not in table.shared:
        table.shared.append(entry.number)
    return {key: cell for key, cell in entry.cells.items() if key not in shared}


def _join_row(reading: EntryReading, row: EntryRow, definition: RegisterDefinition) -> None:
    """Add the cells of a row to the one above that it belongs to; only texts can be joined."""
    first = reading.rows[-1]
    cells = dict(first.cells)
    for key, cell in row.cells.items():
        field = definition.typed_fields.get(key)
        before = cells.setdefault(key, cell)
        if field is None or before == cell:
            continue
        if field.type in (FieldType.TEXT, FieldType.LONG_TEXT):
            cells[key] = f"{show_cell(before)}；{show_cell(cell)}"
        else:
            reading.refuse(row, key, _two_values(show_cell(first.cells.get(definition.key))))
    reading.rows[-1] = replace(first, cells=cells)


def _two_values(name: str) -> Refused:
    return Refused(
        N_("“{name}” is merged over several rows, which have different values here."),
        N_("Write each row under its own name, or merge this cell, too."),
        code="registers.merged",
        name=name,
    )


def _ask_register(on: date) -> Question:
    """Ask for the register; its own page answers at once."""
    options = tuple((register.code, register.title_zh) for register in Register.objects.on(on))
    return Question("register", gettext("Which register do these rows belong to?"), 0, options)
