"""Settle to which branch each row of a roster belongs; what several rows leave open is one question."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from taizhang.core.import_questions import Answers
from taizhang.domain.imports.cells import (
    ask_branch,
    branch_key,
    column_option,
    note_branch_in_title,
    parse_column_option,
)
from taizhang.domain.imports.finder.directory import Found, KnownOrganization
from taizhang.domain.imports.finder.places import (
    columns_like_places,
    fill_down,
    name_places,
    prove_places,
    unread_columns,
)
from taizhang.domain.imports.rosters.branches import BranchFinder, takes_members, unknown_branch_error
from taizhang.domain.imports.rosters.roster import Roster
from taizhang.domain.imports.rosters.row_checks import RosterRow
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.sheets import Table

PLACES = ("branch", "village", "town")  # where a row says that it belongs, from the closest


@dataclass(slots=True)
class OpenBranch:
    """A branch that has to be asked: what the file calls it, the rows that wait, and what may be meant."""

    named: str
    options: list[tuple[str, str]]
    rows: list[RosterRow] = field(default_factory=list)


class BranchSettler:
    """Finds the branches of one roster: from its cells, its titles, or the answers to its questions."""

    def __init__(self, roster: Roster, branches: BranchFinder) -> None:
        self.roster = roster
        self.branches = branches
        self.open: dict[str, OpenBranch] = {}  # by the key of the question
        self._found: dict[tuple[Sequence[str], ...], Found] = {}
        self._by_title: dict[KnownOrganization, None] = {}
        for table in roster.tables:
            if "branch_code" not in table.head.columns:
                fill_down(self._rows_of(table), "town")
                prove_places(self._rows_of(table), table, PLACES, lambda text: bool(branches.directory.find(text)))
        for row in roster.rows:
            self._settle(row)

    def use(self, answers: Answers) -> None:
        """Take answers; “branch” alone is one as long as nothing else is open."""
        while key := next((key for key in self.open if answers.get(key)), ""):
            self._take(key, answers[key])
        if answers.get(branch_key("")) and len(self.open) == 1:
            self._take(next(iter(self.open)), answers[branch_key("")])

    def ask(self) -> None:
        """Put what is still open to the roster, and say where a title was believed."""
        for branch in self.open.values():
            names = [row.said.get("name", "") for row in branch.rows]
            self.roster.ask(ask_branch(branch.named, names, branch.options), branch.rows)
        if self._by_title:
            self.roster.remarks.append(note_branch_in_title([organization.name for organization in self._by_title]))

    def _take(self, key: str, answer: str) -> None:
        """Give the rows of a question the branch that its answer names, or read the column that names theirs."""
        rows = self.open.pop(key).rows
        if title := parse_column_option(answer):
            for table in self.roster.tables:
                for column in [column for column, heading in unread_columns(table) if heading == title]:
                    name_places(self._rows_of(table), table, PLACES[0], column)
            for row in rows:
                self._settle(row)
            return
        organizations = self.branches.find(answer)
        for row in rows:
            row.branch = organizations[0] if len(organizations) == 1 else None
            if row.branch is None:
                self.roster.refuse(row, "branch", unknown_branch_error(answer))

    def _rows_of(self, table: Table) -> list[RosterRow]:
        return [row for row in self.roster.rows if row.table is table]

    def _settle(self, row: RosterRow) -> None:
        """Give a row its branch, refuse it, or let it wait for an answer."""
        if code := row.said.get("branch_code"):
            row.branch = self.branches.directory.by_code.get(code)
            if row.branch is None:
                self.roster.refuse(row, "branch_code", unknown_branch_error(code))
            return
        if "branch" in row.wrong or "branch_code" in row.wrong:
            return
        texts = tuple(row.said[key] for key in PLACES if key in row.said)
        if not texts and self.roster.has("branch_code", *PLACES):
            self.roster.refuse(row, "branch", _no_branch_error())
            return
        organizations = self._find(texts, row)
        if len(organizations) != 1 or not (takes_members(organizations[0]) or "branch" in row.said):
            self._leave_open(row, texts, organizations)
            return
        row.branch = organizations[0]
        if not texts:
            self._by_title[organizations[0]] = None

    def _find(self, texts: tuple[str, ...], row: RosterRow) -> Found:
        """Return what the places of a row mean, else the titles above it; each combination is sought once."""
        sought = texts, (row.section,), row.titles
        if sought not in self._found:
            near = self.branches.directory.around(*texts[1:], row.section, *row.titles)
            self._found[sought] = self.branches.find(texts[0], near) if texts else self._by_titles(row, near)
        return self._found[sought]

    def _by_titles(self, row: RosterRow, near: Sequence[KnownOrganization]) -> Found:
        """Return the branch that the line above a row names, else what the titles of its table name."""
        for titles in ((row.section,), row.titles):
            whole = [self.branches.find(title, near) for title in titles if title]  # 第一支部 as the name of a sheet
            parts = [self.branches.only(organization) for organization in self.branches.directory.around(*titles)]
            found = dict.fromkeys(
                organization
                for organizations in (*whole, *parts)
                for organization in organizations
                if takes_members(organization)
            )
            if found:
                return list(found)
        return []

    def _leave_open(self, row: RosterRow, texts: tuple[str, ...], organizations: Found) -> None:
        """Let a row wait for an answer; refuse a name to which none of the branches is similar."""
        named = " ".join(dict.fromkeys(filter(None, (row.group, *reversed(texts)))))
        key = branch_key(named)
        if key not in self.open:
            near = self.branches.directory.around(*texts[1:], row.section, *row.titles)
            options = self.branches.options(organizations) or self.branches.similar(texts[0] if texts else "", near)
            if texts and not options:
                self.roster.refuse(row, "branch", unknown_branch_error(texts[0]))
                return
            if not texts:
                options += [column_option(title) for title in columns_like_places(row.table)]
            self.open[key] = OpenBranch(named, options)
        self.open[key].rows.append(row)


def _no_branch_error() -> Refused:
    return Refused(N_("The branch is missing."), N_("Enter its full name or its code."), code="imports.no-branch")
