"""Say what of a table is not read, or is read in a way that needs a word."""

from collections.abc import Iterator

from django.utils.translation import gettext

from taizhang.domain.orgs.imports.cells import format_row_numbers
from taizhang.domain.registers.imports.columns import ORGANIZATION
from taizhang.kernel.tables.sheets import Table


def describe_cells(table: Table, *, by_column: bool) -> Iterator[str]:
    """Yield sentences on hidden columns, sections, merged numbers, and a column of offices that decides nothing."""
    titles = dict(enumerate(table.head.titles))
    if hidden := [title for column in sorted(table.sheet.hidden_columns) if (title := titles.get(column))]:
        yield gettext("Hidden columns are not read: %(titles)s.") % {"titles": "、".join(hidden)}
    if ORGANIZATION in table.head.columns and not by_column:
        text = gettext("“%(title)s” is not imported, and does not decide whose entry a row is.")
        yield text % {"title": table.head.title(ORGANIZATION)}
    if table.sections:
        text = gettext("Read as headings of the rows below them: row %(rows)s.")
        yield text % {"rows": format_row_numbers(table.sections)}
    if table.shared:
        text = gettext("A number merged over several rows counts in the first of them only. Left empty: row %(rows)s.")
        yield text % {"rows": format_row_numbers(table.shared)}
