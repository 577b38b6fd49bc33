"""Find whose entry each row is: what a column, a section or a sheet names, else the office whose file it is.

A heading alone never decides it: 责任单位 may say who does the work, 所在社区 where something lies, 单位 in what it is
counted. Only names of organisations that keep the register do.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate, chain

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.imports.cells import name_some
from taizhang.domain.imports.finder.directory import KnownOrganization
from taizhang.domain.imports.finder.places import column_texts, unread_columns
from taizhang.domain.registers.imports.cells.keepers import Keepers
from taizhang.domain.registers.imports.rows import ORGANIZATION, EntryReading, EntryRow, Finding, group_rows
from taizhang.domain.registers.imports.rules import find_import_rules
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.cells import shown_text
from taizhang.kernel.tables.lines import find_kind
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.vocabulary import plain_word

KEEPER = "keeper"  # the question what a column of offices says
OUTSIDE = "outside"  # the question whose the rows are that name offices outside that of the file
BY_COLUMN = "column"
BY_FILE = "file"
# The question whose the rows are that name nobody.
BLANK = "blank"
ABOVE = "above"
MOST_ASKED = 20  # unknown names of branches
SAYING = ("所属", "填报", "报送", "上报", "组织")  # in a heading that can only mean whose entry it is
# Where rows name branches, these words mark the heading of the branch, and the heading of what a branch lies under.
BRANCH_WORDS = ("支部", "党组织")
ABOVE_WORDS = ("乡", "镇", "街道", "党委", "工委", "工)委", "总支", "社区", "村", "单位")

Named = dict[EntryRow, KnownOrganization | None]  # None while it is asked about, and for a name that is refused


@dataclass(frozen=True, slots=True)
class Owners:
    """Whose the rows of a file are."""

    of_rows: Mapping[EntryRow, KnownOrganization]
    assumed: frozenset[EntryRow]  # nothing in the file names their owner
    columns: Mapping[int, int]  # by table, the column that decides


def find_owners(reading: EntryReading, keepers: Keepers, key: str) -> tuple[Owners, list[Finding]]:
    """Return the owners of the rows; a fault about a row that names none stands in the column `key`."""
    found = {part: _find_column(table, keepers) for part, table in enumerate(reading.tables)}
    columns = {part: column for part, column in found.items() if column is not None}
    names = _read_names(reading, columns)
    decides, findings = _decide_column(reading, columns, names, keepers)
    names, asked = _fill_down(reading, names, keepers) if decides else ({}, [])
    if _names_branches(reading):
        names = {row: _tell_apart(row, name, keepers) for row, name in names.items()}
    by_column, about_names = _settle_names(reading, names, keepers)
    by_lines, about_lines = _settle_lines(reading, [row for row in reading.rows if row not in names], keepers)
    named, about_outside = _settle_outside(reading, by_lines | by_column, keepers)
    findings += [*asked, *about_names, *about_lines, *about_outside]
    assumed = [row for row in reading.rows if row not in named]
    if keepers.home is None:
        findings += [row.refuse(key, _unknown(reading.office)) for row in assumed]
    owners = {row: owner for row in reading.rows if (owner := named.get(row, keepers.home))}
    return Owners(owners, frozenset(assumed), columns if decides else {}), findings


def _find_column(table: Table, keepers: Keepers) -> int | None:
    """Return which of the columns that are headed so names keepers; without any, one that holds nothing else."""

    def rate(column: int) -> tuple[bool, bool, int]:
        known = sum(bool(keepers.find(name)) for name in column_texts(table, column).values())
        return bool(known), any(word in table.head.titles[column] for word in SAYING), known

    def names_keepers(column: int) -> bool:
        names = column_texts(table, column).values()
        return bool(names) and all(not name.isascii() and keepers.find(name) for name in names)

    if headed := table.head.columns.get(ORGANIZATION):
        return max(headed, key=rate) if len(headed) > 1 else headed[0]
    others = (at for at, title in unread_columns(table) if title and not table.choice("meaning", at))
    return next(
        (at for at in others if at in table.span and at not in table.sheet.hidden_columns and names_keepers(at)), None
    )


def _read_names(reading: EntryReading, columns: Mapping[int, int]) -> dict[EntryRow, str]:
    """Return the names and codes in the column of organisations."""
    names = {}
    groups = group_rows(reading)
    for part, column in columns.items():
        texts = column_texts(reading.tables[part], column)
        is_only = reading.tables[part].head.columns.get(ORGANIZATION) == (column,)
        for row in groups[part]:
            if name := shown_text(row.cells.get(ORGANIZATION)) if is_only else texts.get(row.number):
                names[row] = name
    return names


def _decide_column(
    reading: EntryReading, columns: Mapping[int, int], names: Mapping[EntryRow, str], keepers: Keepers
) -> tuple[bool, list[Finding]]:
    """Return whether the column that names organisations says whose entry a row is."""
    if not columns:
        return False, []
    table = reading.tables[min(columns)]
    column = columns[min(columns)]
    heading = table.head.titles[column]
    distinct = dict.fromkeys(names.values())
    known = [name for name in distinct if keepers.find(name)]
    if _names_branches(reading) and _has_word(heading, BRANCH_WORDS):
        return True, []
    if table.choice("meaning", column) or any(word in heading for word in SAYING):
        return bool(table.choice("meaning", column)) or 2 * len(known) >= len(distinct), []
    if 2 * len(known) <= len(distinct) or all(keepers.find(name) == [keepers.home] for name in known):
        return False, []
    if keepers.home is None or _names_branches(reading):
        return True, []
    if KEEPER in reading.answers:
        return reading.answers[KEEPER] == BY_COLUMN, []
    text = gettext("The column “%(heading)s” names offices that maintain this register. Whose entries are these rows?")
    own = gettext("All belong to %(office)s; the column only says who is responsible") % {"office": keepers.home.name}
    options = ((BY_FILE, own), (BY_COLUMN, gettext("Each belongs to the office in its row")))
    return False, [Question(KEEPER, text % {"heading": heading}, len(names), options, example=name_some(known))]


def _names_branches(reading: EntryReading) -> bool:
    """Check whether each row belongs to the branch that is named beside it."""
    return find_import_rules(reading.definition).rows_name_branches


def _has_word(heading: str, words: Collection[str]) -> bool:
    return any(word in plain_word(heading) for word in words)


def _tell_apart(row: EntryRow, name: str, keepers: Keepers) -> str:
    """Return the code for a name that several branches have, if the row also names what only one lies under."""
    alike = keepers.find(name)
    if len(alike) < 2:
        return name
    cells = zip(row.table.head.titles, row.table.sheet.rows[row.number - 1], strict=False)
    texts = [*(shown_text(cell) for title, cell in cells if _has_word(title, ABOVE_WORDS)), *_list_lines_above(row)]
    for text in (text for text in texts if len(text) > 1):
        alike = [known for known in alike if any(text in above.name for above in known.all_above())] or alike
    return alike[0].code if len(alike) == 1 else name


def _fill_down(
    reading: EntryReading, names: dict[EntryRow, str], keepers: Keepers
) -> tuple[dict[EntryRow, str], list[Finding]]:
    """Return the offices of all rows, where each is written only in the first of its rows and the user says so."""
    rows = reading.rows
    answer = reading.answers.get(BLANK)
    if not (len(rows) > len(names) == len(set(names.values())) > 1 and rows[0] in names) or answer == BY_FILE:
        return names, []
    above: Iterator[str] = accumulate((names.get(row, "") for row in rows), lambda before, name: name or before)
    text = gettext("%(count)s rows name no office. Whose entries are they?") % {"count": len(rows) - len(names)}
    options = [(ABOVE, gettext("Each belongs to the office named above it"))]
    options += [(BY_FILE, keepers.home.name)] if keepers.home else []
    question = Question(BLANK, text, len(rows) - len(names), tuple(options))
    return dict(zip(rows, above, strict=True)), [] if answer else [question]


def _settle_names(
    reading: EntryReading, names: Mapping[EntryRow, str], keepers: Keepers
) -> tuple[Named, list[Finding]]:
    """Return the offices that a column names; a name that several have is asked about, and an unknown one refused."""
    unknown = {name for name in names.values() if not keepers.find(name)}
    if _names_branches(reading) and len(unknown) <= MOST_ASKED and len(keepers.by_code) > 1:
        unknown.clear()  # Lists shorten the names of branches, so similar ones are offered.
    findings: list[Finding] = [
        row.refuse(ORGANIZATION, _unknown(name)) for row, name in names.items() if name in unknown
    ]
    meant = {}
    for name, count in Counter(names.values()).items():
        if name not in unknown:
            meant[name], asked = keepers.choose(name, count, reading.answers)
            findings += asked
    return {row: meant.get(name) for row, name in names.items()}, findings


def _settle_lines(reading: EntryReading, rows: Sequence[EntryRow], keepers: Keepers) -> tuple[Named, list[Finding]]:
    """Return the offices that the nearest section, the sheet or, among several offices, the title gives to rows."""
    counts = Counter(chain.from_iterable(map(_list_lines_above, rows)))
    naming = _find_naming_lines(counts, keepers)
    nearest = {row: line for row in rows if (line := _find_nearest_line(row, naming))}
    offices = {}
    findings: list[Finding] = []
    for line in dict.fromkeys(nearest.values()):
        offices[line], asked = keepers.choose(line, counts[line], reading.answers)
        findings += asked
    titled = _find_titled_offices(reading, naming, keepers)
    by_title: Named = {row: titled[row.part] for row in rows if row.part in titled}
    by_line: Named = {row: offices[line] for row, line in nearest.items()}
    return by_title | by_line, findings


def _list_lines_above(row: EntryRow) -> Iterator[str]:
    """Yield the sections of a row, the nearest first, and then the name of its sheet."""
    return filter(None, (*reversed(row.sections), row.table.sheet.name))


def _find_nearest_line(row: EntryRow, naming: Collection[str]) -> str:
    return next((line for line in _list_lines_above(row) if line in naming), "")


def _find_naming_lines(lines: Collection[str], keepers: Keepers) -> set[str]:
    """Return the lines that name an office. Where 淮河路街道 does, the misspelt 明功路街道 is meant to, too."""
    known = {line for line in lines if keepers.find(line)}
    kinds = set(map(find_kind, known)) - {""}
    return known | {line for line in lines if find_kind(line) in kinds}


def _find_titled_offices(
    reading: EntryReading, naming: Collection[str], keepers: Keepers
) -> dict[int, KnownOrganization]:
    """Return the office in the title of each table, if the file names several. A single one decides nothing."""
    titled = {part: office for part, table in enumerate(reading.tables) if (office := keepers.find_in_title(table))}
    offices = {*titled.values(), *chain.from_iterable(map(keepers.find, naming))}
    return titled if len(offices) > 1 else {}


def _settle_outside(reading: EntryReading, named: Named, keepers: Keepers) -> tuple[Named, list[Finding]]:
    """Ask before rows go to offices outside that of the file, unless the user has chosen these offices already."""
    answer = reading.answers.get(OUTSIDE)
    home = keepers.home
    if home is None or reading.is_export or BY_COLUMN in (answer, reading.answers.get(KEEPER)):
        return named, []
    chosen = set(reading.answers.values())
    others = {row: at for row, at in named.items() if at and not keepers.is_within(at) and at.code not in chosen}
    if not others or answer == BY_FILE:
        return named | dict.fromkeys(others, home), []
    text = gettext("%(count)s rows name organisations outside %(office)s. Whose entries are they?")
    own = gettext("All belong to %(office)s") % {"office": home.name}
    options = ((BY_COLUMN, gettext("Each belongs to the office in its row")), (BY_FILE, own))
    example = name_some(list(dict.fromkeys(office.name for office in others.values())))
    asked = text % {"count": len(others), "office": home.name}
    return named, [Question(OUTSIDE, asked, len(others), options, example=example)]


def _unknown(text: str) -> Refused:
    if not text:
        return Refused(
            N_("This row does not name its organisation."),
            N_("Choose the organisation of rows that name none, or add a column 所属组织."),
            code="registers.place",
        )
    return Refused(
        N_("There is no organisation “{name}” among those you manage."),
        N_("Enter the full name or the code of the organisation."),
        code="registers.place",
        name=text[:60],
    )
