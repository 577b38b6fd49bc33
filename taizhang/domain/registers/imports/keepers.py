"""Find whose entry each row is: what a column, a section or a sheet names, else the office whose file it is.

A heading alone never decides it: 责任单位 may say who does the work, 所在社区 where something lies, 单位 in what it is
counted. Only names of organisations that keep the register do.
"""

import re
from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import accumulate

from django.utils.translation import gettext

from taizhang.domain.orgs.imports.cells import Question
from taizhang.domain.orgs.imports.directory import Directory, KnownOrganization
from taizhang.domain.orgs.imports.places import column_texts, unread_columns
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.columns import ORGANIZATION
from taizhang.domain.registers.imports.keeper_lines import KeeperLines
from taizhang.domain.registers.imports.reading import EntryReading, EntryRow
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.sheets import Table

Found = list[KnownOrganization]
KEEPER = "keeper"  # the question what such a column says
BY_COLUMN, BY_FILE = "column", "file"
SAYING = ("所属", "填报", "报送", "上报", "组织")  # in a heading that can only mean whose entry it is
BLANK, ABOVE = "blank", "above"  # the question whose the rows are that name nobody
OFFICE = re.compile(r"^\d+[、.]?|(?:街道|镇|乡)?(?:办事处|办|(?:人民)?政府)?$")
STREETS = ("街道", "镇", "乡")
NAMED = 5  # organisations that a sentence names


class Keepers:
    """The organisations that keep a register, as the rows of a file name them."""

    def __init__(self, reading: EntryReading, definition: RegisterDefinition, directory: Directory) -> None:
        self._reading, self._kinds, self._directory = reading, definition.kept_by, directory
        self._home, self._key = directory.by_code.get(reading.default), definition.key
        self._found: dict[str, Found] = {}
        for table in reading.tables:
            if (column := self._find_column(table)) is not None:
                reading.read_organizations(table, column)
        self._lines = KeeperLines(reading, directory, definition.kept_by, self._find)

    def settle(self, row: EntryRow) -> KnownOrganization:
        """Return whose entry a row is; refuse a name that means none or several, and a file that names nobody."""
        name = row.organization or self._filled_down.get((id(row.table), row.number), "")
        if name and self.by_column:
            return _require_one(name, self._find(name))
        keeper = self._lines.find(row) or self._home
        if keeper is None:
            raise _unknown(row.organization or self._reading.default)
        return keeper

    def _find_column(self, table: Table) -> int | None:
        """Return which of several columns names keepers; without any, one that holds nothing else."""
        if headed := table.head.columns.get(ORGANIZATION):
            return max(headed, key=lambda column: self._rate_column(table, column)) if len(headed) > 1 else None
        columns = (
            column for column, title in unread_columns(table) if title and column not in table.sheet.hidden_columns
        )
        named = ((column, column_texts(table, column).values()) for column in columns)
        return next((column for column, names in named if names and all(map(self._is_name, names))), None)

    def _rate_column(self, table: Table, column: int) -> tuple[bool, bool, int]:
        """Return how much speaks for a column: keepers below a heading that says so, then the rows that name one."""
        known = sum(bool(self._find(name)) for name in column_texts(table, column).values())
        return bool(known), any(word in table.head.titles[column] for word in SAYING), known

    def _is_name(self, text: str) -> bool:
        return not text.isascii() and bool(self._find(text))

    @cached_property
    def _filled_down(self) -> dict[tuple[int, int], str]:
        """The offices of rows without one, where each is written only in the first of its rows and somebody says so."""
        rows = self._reading.rows
        names = [row.organization for row in rows if row.organization]
        if not (rows[0].organization and len(rows) > len(names) == len(set(names)) > 1 and self.by_column):
            return {}
        if BLANK not in self._reading.answers:
            self._reading.ask([self._ask_blank(len(rows) - len(names))])
        if self._reading.answers.get(BLANK) == BY_FILE:
            return {}
        above: Iterator[str] = accumulate((row.organization for row in rows), lambda before, name: name or before)
        return {(id(row.table), row.number): name for row, name in zip(rows, above, strict=True)}

    def _ask_blank(self, rows: int) -> Question:
        text = gettext("%(count)s rows name no office. Whose entries are they?") % {"count": rows}
        options = [(ABOVE, gettext("Each belongs to the office named above it"))]
        if self._home:
            options.append((BY_FILE, self._home.name))
        return Question(BLANK, text, rows, tuple(options))

    def name_column(self, row: EntryRow) -> str:
        """Return the key of the column that decided whose entry a row is."""
        return ORGANIZATION if row.organization and self.by_column else self._key

    def _find(self, text: str) -> Found:
        """Return those that keep the register and may be meant, understood from the office whose file it is."""
        if text not in self._found:
            near = [self._home, *self._home.all_above()] if self._home else []
            organizations = (self._directory.find(name, near) for name in _list_spellings(text))
            keepers = (
                [organization for organization in each if organization.kind in self._kinds] for each in organizations
            )
            self._found[text] = next(filter(None, keepers), [])
        return self._found[text]

    @cached_property
    def by_column(self) -> bool:
        """Whether the column that names organisations says whose entry a row is."""
        heading = next((title for table in self._reading.tables if (title := table.head.title(ORGANIZATION))), "")
        names = list(dict.fromkeys(row.organization for row in self._reading.rows if row.organization))
        known = [name for name in names if self._find(name)]
        if any(word in heading for word in SAYING):
            return 2 * len(known) >= len(names)
        others = {organization.code for name in known for organization in self._find(name)} - {self._reading.default}
        if not others or 2 * len(known) <= len(names):
            return False
        if self._home is None:
            return True
        if KEEPER not in self._reading.answers:
            self._reading.ask([self._ask(heading, known)])
        return self._reading.answers.get(KEEPER) == BY_COLUMN

    def _ask(self, heading: str, names: Sequence[str]) -> Question:
        """Ask what a column with names of offices says."""
        text = gettext(
            "The column “%(heading)s” names offices that maintain this register. Whose entries are these rows?"
        )
        home = self._home.name if self._home else ""
        options = (
            (BY_FILE, gettext("All belong to %(office)s; the column only says who is responsible") % {"office": home}),
            (BY_COLUMN, gettext("Each belongs to the office in its row")),
        )
        rows = sum(bool(row.organization) for row in self._reading.rows)
        return Question(KEEPER, text % {"heading": heading}, rows, options, example="、".join(names[:NAMED]))


def _list_spellings(text: str) -> Iterator[str]:
    """Yield a name as written, then that of a street as its organisation has it: 淮河路办事处 is 淮河路街道."""
    yield text
    place = OFFICE.sub("", text)
    yield from (f"{place}{ending}" for ending in STREETS if len(place) > 1)


def _require_one(text: str, organizations: Found) -> KnownOrganization:
    if len(organizations) == 1:
        return organizations[0]
    if not organizations:
        raise _unknown(text)
    raise Refused(
        N_("{count} organisations that maintain this register are called “{name}”."),
        N_("Enter its full name or its code, such as {names}."),
        code="registers.place-ambiguous",
        count=len(organizations),
        name=text[:60],
        names=[f"{organization.name} {organization.code}" for organization in organizations[:NAMED]],
    )


def _unknown(text: str) -> Refused:
    if not text:
        return Refused(
            N_("Nothing says whose entry this row is."),
            N_("Choose the organisation of rows that name none, or add a column 所属组织."),
            code="registers.place",
        )
    return Refused(
        N_("There is no organisation “{name}” among those you manage."),
        N_("Enter its full name or its code."),
        code="registers.place",
        name=text[:60],
    )
