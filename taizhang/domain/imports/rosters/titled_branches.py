"""Ask about an unread column that names other branches than the title from which a roster's rows got theirs."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.imports.checks.unread_columns import Cells, ask_about_unread_columns
from taizhang.domain.imports.finder.directory import KnownOrganization
from taizhang.domain.imports.finder.places import names_other_branch
from taizhang.domain.imports.rosters.row_checks import RosterRow
from taizhang.domain.imports.table_views import Options
from taizhang.kernel.tables.cells import readable_text
from taizhang.kernel.tables.table import Table


def ask_about_branch_columns(tables: Iterable[Table], rows: Sequence[RosterRow]) -> Iterator[Question]:
    """Yield a question for each unread column of `tables` that contradicts the branch which a title gave to a row."""
    placed = [row for row in rows if row.is_placed_by_title]
    for table in tables:
        titled = {row.number: row.branch for row in placed if row.table is table and row.branch}
        if titled:
            yield from ask_about_unread_columns(table, partial(_recognise_branches, titled))


def _recognise_branches(titled: Mapping[int, KnownOrganization], _heading: str, cells: Cells) -> Options:
    named = {(readable_text(cell), titled[number]) for number, cell in cells.items() if number in titled}
    is_contradicted = any(names_other_branch(text, branch) for text, branch in named)
    return (("branch", gettext("The branch of each member")),) if is_contradicted else ()
