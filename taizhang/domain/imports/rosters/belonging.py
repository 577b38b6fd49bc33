"""Decide which branch each row of an imported roster belongs to, asking once about each unclear name.

On construction, `BranchResolver` looks up each row's branch by its code, its name, or the titles above it. Rows that
remain unclear are grouped by name in `open`. The caller then applies the user's answers with `use`, and calls `ask` to
add questions about the rest.

The first of a row's `PLACES` cells is the name that is looked up, and the others help to tell namesakes apart. Titles
alone decide only if the file has no such column. Each row then ends in one of four ways:

- It gets its branch, because exactly one matches.
- It gets its branch by a former or short name (`_inexact`). Nothing is asked, but an answer may override the match.
- It waits in `open`, as does 第一支部 (First Branch) if several communities have one and nothing says which is meant.
- It is refused, because its code is unknown, its cells are empty, or no branch has a similar name.
"""

from collections import defaultdict
from dataclasses import dataclass, field

from django.utils.translation import gettext

from taizhang.core.import_questions import Answers
from taizhang.domain.imports.finder.directory import Found, KnownOrganization
from taizhang.domain.imports.finder.finder import Naming, list_options
from taizhang.domain.imports.finder.names import names_committee
from taizhang.domain.imports.finder.places import (
    assign_place_column,
    columns_like_places,
    detect_place_column,
    fill_down,
    unread_columns,
)
from taizhang.domain.imports.rosters.branches import Branches, unknown_branch_error
from taizhang.domain.imports.rosters.questions import (
    ask_branch,
    branch_key,
    column_option,
    note_branch_in_title,
    parse_column_option,
)
from taizhang.domain.imports.rosters.roster import Roster
from taizhang.domain.imports.rosters.row_checks import RosterRow
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.sheets import Table

PLACES = ("branch", "village", "town")  # The columns that say where a row belongs, the most specific first.
MOST_OFFERED = 20  # The most branches that a question offers.


@dataclass(slots=True)
class UnresolvedBranch:
    """An unresolved branch name in a roster file, with the rows that use it and the options to offer the user."""

    named: str
    options: list[tuple[str, str]]
    rows: list[RosterRow] = field(default_factory=list)


class BranchResolver:
    """A resolver that finds each roster row's branch from its cells, the sheet's titles, or the user's answers."""

    def __init__(self, roster: Roster, branches: Branches) -> None:
        self.roster = roster
        self.branches = branches
        self.open: dict[str, UnresolvedBranch] = {}  # The unresolved branches, keyed by the key of their question.
        self._finder = branches.finder
        # The rows whose branch was found by a former or short name, keyed by the key of the question.
        self._inexact: defaultdict[str, list[RosterRow]] = defaultdict(list)
        # The next three are caches. `_by_title` is the ordered set of the branches that were taken from titles.
        self._titled: dict[tuple[str, ...], Found] = {}
        self._title_grounds: dict[tuple[str, ...], str] = {}
        self._options: dict[Naming, list[tuple[str, str]]] = {}
        self._by_title: dict[KnownOrganization, None] = {}
        for table in roster.tables:
            if "branch_code" not in table.head.columns:
                fill_down(self._rows_of(table), "town")
                detect_place_column(self._rows_of(table), table, PLACES, self._finder.knows)
        for row in roster.rows:
            self._settle(row)
        # If other rows with the same name are open, the answer applies only to those.
        for key in self.open:
            self._inexact.pop(key, None)

    def use(self, answers: Answers) -> None:
        """Resolve the roster's unclear branch names using the user's `answers`.

        An answer with the key "branch", which mentions no name, also applies if exactly one name is still unresolved.
        """
        # An answer about a former or short name overrides the branch that the finder chose for that name.
        for key in [key for key in self._inexact if answers.get(key)]:
            self.open[key] = UnresolvedBranch("", [], self._inexact.pop(key))
        # An answer that names a column can open new questions, which may have answers too.
        while key := next((key for key in self.open if answers.get(key)), ""):
            self._take(key, answers[key])
        if answers.get(branch_key("")) and len(self.open) == 1:
            self._take(next(iter(self.open)), answers[branch_key("")])

    def ask(self) -> None:
        """Add a question to the roster for each unresolved branch, and a note on the branches taken from titles."""
        for branch in self.open.values():
            names = [row.values.get("name", "") for row in branch.rows]
            self.roster.ask(ask_branch(branch.named, names, branch.options), branch.rows)
        if self._by_title:
            self.roster.add_restated(note_branch_in_title([organization.name for organization in self._by_title]))

    def _take(self, key: str, answer: str) -> None:
        """Give the rows waiting for the question `key` the branch that `answer` names.

        If the answer names a column instead, each row's branch is read from that column.
        """
        rows = self.open.pop(key).rows
        if title := parse_column_option(answer):
            for table in self.roster.tables:
                for column in [column for column, heading in unread_columns(table) if heading == title]:
                    assign_place_column(self._rows_of(table), table, PLACES[0], column)
            for row in rows:
                self._settle(row)
            return
        organizations = [
            organization for organization in self._finder.find(Naming(answer)) if not organization.has_ended
        ]
        for row in rows:
            row.branch = organizations[0] if len(organizations) == 1 else None
            row.grounds["branch"] = gettext("Your answer about the branch")
            if row.branch is None:
                self.roster.refuse(row, "branch", unknown_branch_error(answer))

    def _rows_of(self, table: Table) -> list[RosterRow]:
        return [row for row in self.roster.rows if row.table is table]

    def _settle(self, row: RosterRow) -> None:
        """Find the branch of `row`. If that fails, refuse the row or let it wait for an answer."""
        if code := row.values.get("branch_code"):
            row.branch = self.branches.directory.by_code.get(code)
            if row.branch is None:
                self.roster.refuse(row, "branch_code", unknown_branch_error(code))
            return
        # The cell has been refused already, so the row needs no second fault.
        if "branch" in row.wrong or "branch_code" in row.wrong:
            return
        texts = tuple(row.values[key] for key in PLACES if key in row.values)
        if not texts and self.roster.has("branch_code", *PLACES):
            self.roster.refuse(row, "branch", _no_branch_error())
            return
        self._find_by_name(row, texts)

    def _find_by_name(self, row: RosterRow, texts: tuple[str, ...]) -> None:
        """Set the branch of a roster `row` from the names in `texts`, or from the titles above it if there are none.

        Unless exactly one suitable branch matches, the row is left unresolved.
        """
        naming = _read_naming(row, texts)
        matches = self._finder.find(naming) if texts else self._find_in_titles(row)
        if len(matches) != 1:
            self._leave_open(row, texts, naming)
            return
        [organization] = matches
        # A committee that is named as the branch is refused later, with the reason.
        is_committee = "branch" in row.values and _is_named_outright(organization, naming.name)
        if not (self._finder.admits(organization) or is_committee):
            self._leave_open(row, texts, naming)
            return
        row.branch = organization
        if not texts:
            self._by_title[organization] = None
            row.is_placed_by_title = True
            row.grounds["branch"] = self._describe_title(row)
        # The directory's own `find` knows only present names, so this match was by a former or short name.
        elif not self.branches.directory.find(naming.name):
            self._inexact[branch_key(_join_places(row, texts))].append(row)

    def _find_in_titles(self, row: RosterRow) -> Found:
        """Return the branches named in the section heading above `row`, or else in its table's titles."""
        around = (row.section, *row.titles)
        if around not in self._titled:
            self._titled[around] = self._find_branches((row.section,), around) or self._find_branches(
                row.titles, around
            )
        return self._titled[around]

    def _describe_title(self, row: RosterRow) -> str:
        """Return the sentence for the preview that quotes the heading or title which gave the row its branch."""
        around = (row.section, *row.titles)
        if around not in self._title_grounds:
            naming = (title for title in around if title and self._find_branches((title,), around))
            title = next(naming, "、".join(filter(None, around)))
            self._title_grounds[around] = gettext("Branch from the title “%(title)s”") % {"title": title}
        return self._title_grounds[around]

    def _find_branches(self, titles: tuple[str, ...], around: tuple[str, ...]) -> Found:
        """Return the branches that `titles` name.

        A title may be a branch's name, like a sheet called 第一支部, or may only contain one.
        """
        whole = [
            organization
            for title in titles
            if title
            for organization in self._finder.find(Naming(title, titles=around))
        ]
        parts = map(self._finder.descend, self._finder.around(*titles))
        return list(filter(self._finder.admits, dict.fromkeys((*whole, *parts))))

    def _leave_open(self, row: RosterRow, texts: tuple[str, ...], naming: Naming) -> None:
        """Let `row` wait for a question about its branch, or refuse it if no branch has a similar name."""
        named = _join_places(row, texts)
        key = branch_key(named)
        if key not in self.open:
            if naming not in self._options:
                offered = self._finder.list_candidates(naming) if texts else self._list_unnamed(row)
                self._options[naming] = list_options(offered[:MOST_OFFERED])
            options = self._options[naming]
            if texts and not options:
                self.roster.refuse(row, "branch", unknown_branch_error(texts[0]))
                return
            if not texts:
                options = [*options, *map(column_option, columns_like_places(row.table))]
            self.open[key] = UnresolvedBranch(named, options)
        self.open[key].rows.append(row)

    def _list_unnamed(self, row: RosterRow) -> Found:
        """List the branches to offer the user for a roster row that names no branch.

        These are the branches that the titles above the row suggest, or else all branches if there are few.
        """
        titles = filter(None, (row.section, *row.titles))
        suggested = [
            organization
            for title in titles
            for organization in self._finder.list_candidates(Naming("", titles=(title,)))
        ]
        everyone = self._finder.owners if len(self._finder.owners) < MOST_OFFERED else []
        return self._find_in_titles(row) or suggested or everyone


def _read_naming(row: RosterRow, texts: tuple[str, ...]) -> Naming:
    """Collect the names by which to look up the branch of a roster row.

    They come from the cells `texts` and the titles above the row. A village that is given without a township does not
    restrict the search, because it may only be where the member lives.
    """
    name = texts[0] if texts else ""
    titles = (row.section, *row.titles)
    if "town" in row.values:
        return Naming(name, places=texts[1:], titles=titles)
    return Naming(name, titles=(*texts[1:], *titles))


def _is_named_outright(organization: KnownOrganization, text: str) -> bool:
    """Check whether `organization` still exists, and `text` is either its code or explicitly a committee's name."""
    return not organization.has_ended and (text == organization.code or names_committee(text))


def _join_places(row: RosterRow, texts: tuple[str, ...]) -> str:
    """Join a row's township, village and branch names, the largest first, for its question and that question's key."""
    return " ".join(dict.fromkeys(filter(None, (row.group, *reversed(texts)))))


def _no_branch_error() -> Refused:
    return Refused(N_("The branch is missing."), N_("Enter its full name or its code."), code="imports.no-branch")
