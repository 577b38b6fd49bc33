"""Name a register after the title of its sheet, or else after its file."""

from pathlib import PurePath

from taizhang.domain.registers.columns.headings import added_word, pattern
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.cells import filled, shown_text
from taizhang.kernel.tables.corrections import Role
from taizhang.kernel.tables.lines import is_title
from taizhang.kernel.tables.table import Table

SHORTEST_TITLE = 4
LONGEST_TITLE = 60
LONGEST_LINE = 300  # characters of a cell in which a title is sought
ENDINGS = (".xlsx", ".xls", ".et", ".csv", ".txt")
SIGNS = " -_—·"


def name_list(table: Table | None, file: str) -> str:
    """Return the name that is proposed for the register of a table."""
    return clean_title((find_title(table) if table else "") or file) or added_word("register")


def find_title(table: Table) -> str:
    """Return the line above a table that names it: one that ends as titles do, else the first that stands alone."""
    numbers = (number for number, role in table.roles.items() if role is Role.TITLE and number <= table.head.first)
    rows = [
        [shown_text(cell)[:LONGEST_LINE] for _column, cell in filled(table.original.rows[number - 1])]
        for number in sorted(numbers)
    ]
    lines = [(" ".join(pattern("beside_title").sub("", row[0]).split()), len(row)) for row in rows if row]
    titles = (line for line, _cells in lines if is_title(line))
    alone = (line for line, cells in lines if cells == 1 and len(line) >= SHORTEST_TITLE)
    return next(titles, "") or next((line for line in alone if not pattern("no_title").search(line)), "")


def clean_title(name: str) -> str:
    """Return the name of a list without its month, its day or the version of its file; a date is never cut."""
    title = name.removesuffix(PurePath(name).suffix) if PurePath(name).suffix.lower() in ENDINGS else name
    while (shorter := pattern("version").sub("", title).strip(SIGNS)) and shorter != title:
        title = shorter
    if len(title) > LONGEST_TITLE:
        title = pattern("cut_date").sub("", title[:LONGEST_TITLE]) or title[:LONGEST_TITLE]
    return mask_numbers(title)
