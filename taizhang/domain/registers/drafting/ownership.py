"""Decide who fills a drafted register, and which column of its workbook says whose each row is.

For example, a list of projects has the column 所在支部 (branch), whose cells name branches. Each row then belongs to
the branch that it names, and the branches fill the register. A column 责任单位 (responsible unit) may only say who does
the work, so it is offered, but not proposed.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from taizhang.core.import_questions import LEAVE_EMPTY, Answers
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.finder.directory import Directory
from taizhang.domain.imports.finder.finder import Finder, Naming
from taizhang.domain.imports.finder.places import MOST_WORDS, OTHER_PLACES
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.columns.columns import DraftColumn, SheetColumn
from taizhang.domain.registers.columns.kinds import ColumnKind
from taizhang.domain.registers.drafting.units import require_among
from taizhang.domain.registers.entries.issuers import ALL_BRANCHES
from taizhang.domain.registers.imports.cells.owners import BRANCH_WORDS, SAYING
from taizhang.domain.registers.imports.rows import ISSUER

FILLERS = "fillers"  # The key of the answer that says who fills the register.
OWNER = "owner"  # The key of the answer that names the column with each row's organisation.
COMMITTEES = (Kind.DISTRICT, Kind.STREET, Kind.UNIT, Kind.COMMUNITY)


class Fillers(StrEnum):
    """The lowest organisations that fill a drafted register."""

    COMMITTEES = "committees"
    BRANCHES = "branches"

    @property
    def kinds(self) -> tuple[Kind, ...]:
        """The kinds of organisation that keep entries. Those above the fillers keep their own too."""
        return (*COMMITTEES, *ALL_BRANCHES) if self is Fillers.BRANCHES else COMMITTEES


@dataclass(frozen=True, slots=True)
class Ownership:
    """Who asks for a drafted register, who fills it, and which column names the organisation of each row."""

    issuer: str = ""  # The code of the office.
    fillers: Fillers = Fillers.COMMITTEES
    column: SheetColumn | None = None
    possible_columns: Sequence[SheetColumn] = ()


def settle_ownership(columns: Sequence[DraftColumn], answers: Answers, today: date) -> Ownership:
    """Decide the `Ownership` of a drafted register from the user's `answers`, or else from its `columns`.

    Without an issuer, the register is kept by all committees, and its columns are only fields.
    """
    issuer = answers.get(ISSUER, "")
    chosen_fillers = answers.get(FILLERS, "")
    require_among(FILLERS, chosen_fillers, list(Fillers))
    if not issuer:
        return Ownership()
    lowest = dict(_find_naming_columns(columns, issuer, today))
    possible = [
        column
        for column, fillers in lowest.items()
        if fillers is Fillers.COMMITTEES or chosen_fillers != Fillers.COMMITTEES
    ]
    # The lowest organisation that a row names is its owner.
    possible.sort(key=lambda column: lowest[column] is Fillers.COMMITTEES)
    column = _choose_column(possible, answers.get(OWNER, ""))
    proposed_fillers = lowest[column] if column else Fillers.COMMITTEES
    return Ownership(issuer, Fillers(chosen_fillers or proposed_fillers), column, possible)


def _find_naming_columns(
    columns: Sequence[DraftColumn], issuer: str, today: date
) -> Iterator[tuple[SheetColumn, Fillers]]:
    """Yield each column that names organisations, with the fillers that the lowest of these belong to.

    Half of its texts must be known names. One is enough below a heading such as 所在支部.
    """
    finder = Finder(Directory(today, WholeTree()))
    office = finder.directory.by_code.get(issuer)
    for drafted in columns:
        column = drafted.column
        if drafted.kind not in (ColumnKind.TEXT, ColumnKind.CHOICE) or not column.sources:
            continue
        names = list(column.words.values())[:MOST_WORDS]
        matches = (finder.find(Naming(name, office=office)) for name in names if not name.isascii())
        kinds = [found[0].kind for found in matches if found]
        if kinds and (2 * len(kinds) >= len(names) or _is_owners_heading(column.heading)):
            names_branches = any(kind in ALL_BRANCHES for kind in kinds)
            yield column, Fillers.BRANCHES if names_branches else Fillers.COMMITTEES


def _choose_column(possible: Sequence[SheetColumn], chosen: str) -> SheetColumn | None:
    """Return the column with the `chosen` heading, or else the first whose heading says that it names the owners."""
    if chosen == LEAVE_EMPTY:
        return None
    proposed = next((column for column in possible if _is_owners_heading(column.heading)), None)
    return next((column for column in possible if column.heading == chosen), proposed)


def _is_owners_heading(heading: str) -> bool:
    is_other_place = any(word in heading for word in OTHER_PLACES)
    return not is_other_place and any(word in heading for word in (*BRANCH_WORDS, *SAYING))
