"""Show rosters and lists of organisations as they were sent, with what an import makes of each row."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from taizhang.domain.orgs.fields import ETHNICITIES
from taizhang.domain.orgs.imports.cells import describe_table
from taizhang.domain.orgs.imports.directory import KnownOrganization
from taizhang.domain.orgs.imports.district.plan import DistrictPlan
from taizhang.domain.orgs.imports.division_plan import TreePlan
from taizhang.domain.orgs.imports.members import MemberChange, RosterPlan
from taizhang.domain.orgs.imports.preview import (
    ADDED,
    CHANGED,
    UNCHANGED,
    PreviewCell,
    PreviewColumn,
    PreviewRow,
    PreviewTable,
    SumCheck,
    count_states,
)
from taizhang.domain.orgs.imports.roster import DAY_COLUMNS, MONTH_COLUMNS
from taizhang.domain.orgs.imports.row_checks import RosterRow
from taizhang.domain.orgs.models.person import Registration, Standing
from taizhang.kernel.characters import normalize_code
from taizhang.kernel.identity import mask_numbers, mask_phone
from taizhang.kernel.tables.cells import CellError, cell_text
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.values import KnownDay
from taizhang.kernel.tables.vocabulary import items

MOST_SHOWN = 50  # rows of each state
HIDDEN = "****"
PHONES = ("phone", "landline", "secretary_phone")
# In which column a value stands that has none of its own.
COLUMNS_OF = {"floating_since": "floating", "floating_to": "floating", "lost_contact_on": "lost", "phone": "landline"}


@dataclass(slots=True)
class ShownRow:
    """What an import makes of a row: its state, and the cells that stand otherwise than they were written."""

    state: str
    cells: dict[str, PreviewCell] = field(default_factory=dict)  # by item


def show_people(plan: RosterPlan, label: str = "") -> list[PreviewTable]:
    """Return the tables of a roster."""
    people: defaultdict[int, dict[int, tuple[str, RosterRow, MemberChange | None]]] = defaultdict(dict)
    for state, row, change in _people(plan):
        people[id(row.table)][row.number] = state, row, change
    tables, shown = plan.roster.tables, []
    several = len({table.sheet.name for table in tables}) > 1
    for table in tables:
        found = people[id(table)]
        states = {number: state for number, (state, _row, _change) in found.items()}
        rows = {number: ShownRow(states[number], _person_cells(*found[number][1:])) for number in _first_rows(states)}
        shown.append(_show_table(table, "member", _join(label, table.sheet.name if several else ""), states, rows))
    return shown


def show_divisions(plan: TreePlan, label: str = "") -> list[PreviewTable]:
    """Return the tables of an official list of divisions."""
    rows: defaultdict[str, dict[int, ShownRow]] = defaultdict(dict)
    for added in plan.added:
        rows[added.row.sheet][added.row.number] = ShownRow(ADDED, {"name": PreviewCell(added.to.name)})
    for change in plan.changed:
        cell = PreviewCell(change.to.name, change.place.name)
        rows[change.row.sheet][change.row.number] = ShownRow(CHANGED, {"name": cell})
    for row in plan.unchanged:
        rows[row.sheet][row.number] = ShownRow(UNCHANGED)
    several = len(plan.listing.tables) > 1
    sheets = [(table, table.sheet.name if several else "") for table in plan.listing.tables]
    return [_show_rows(table, "division", _join(label, sheet), rows[sheet]) for table, sheet in sheets]


def show_district(plan: DistrictPlan) -> list[PreviewTable]:
    """Return the tables of several files: official lists, organisations, members, and posts."""
    rows = _listed_rows(plan)
    lists = (*plan.files.organizations, *plan.files.posts)
    labels = [label for label, _listing in plan.files.divisions]
    shown = [
        table
        for label, tree_plan in zip(labels, plan.divisions, strict=True)
        for table in show_divisions(tree_plan, label)
    ]
    shown += [_show_rows(each.table, each.about, each.label, rows[id(each.table)]) for each in lists]
    labels = [label for label, _roster in plan.files.rosters]
    return shown + [
        table
        for label, roster_plan in zip(labels, plan.rosters, strict=True)
        for table in show_people(roster_plan, label)
    ]


def _people(plan: RosterPlan) -> Iterator[tuple[str, RosterRow, MemberChange | None]]:
    yield from ((ADDED, member.row, None) for member in plan.added)
    yield from ((CHANGED, change.row, change) for change in plan.changed)
    yield from ((UNCHANGED, row, None) for row in plan.unchanged)


def _person_cells(row: RosterRow, change: MemberChange | None) -> dict[str, PreviewCell]:
    """Return what a row says of a person as it was understood, beside what it replaces."""
    texts = {key: _day(row.said, key) for key in DAY_COLUMNS if key in row.said}
    if row.branch is not None:
        texts["branch" if "branch" in row.table.head.columns else "branch_code"] = row.branch.name
    cells = {key: PreviewCell(text) for key, text in texts.items()}
    for key, before in (change.before if change else {}).items():
        column = key if key in row.table.head.columns else COLUMNS_OF.get(key, key)
        text = texts.get(column)
        cells[column] = PreviewCell(
            _written(row.table, row.number, column) if text is None else text, _old(key, before)
        )
    return cells


def _day(said: Mapping[str, Any], key: str) -> str:
    return str(KnownDay(said[key], bool(said.get(MONTH_COLUMNS.get(key, "")))))


def _old(key: str, value: Any) -> str:
    """Return a value of the register as a person reads it."""
    words: dict[str, Callable[[Any], Any]] = {
        "ethnicity": lambda code: ETHNICITIES.get(code, ""),
        "registration": lambda code: Registration(code).label,
        "standing": lambda code: Standing(code).label,
        "address": lambda _sealed: HIDDEN,
    }
    return "" if value in (None, "") else str(words[key](value) if key in words else value)


def _listed_rows(plan: DistrictPlan) -> defaultdict[int, dict[int, ShownRow]]:
    """Return the rows of lists of organisations and posts, by table and number."""
    rows: defaultdict[int, dict[int, ShownRow]] = defaultdict(dict)
    for state, listed in (
        (ADDED, plan.organizations.added),
        (CHANGED, plan.organizations.changed),
        (UNCHANGED, plan.organizations.unchanged),
    ):
        for organization in listed:
            cells = _name_code(organization.list.table, organization.row.number, "parent", organization.one.above)
            for key, before in organization.before.items():
                column = key if key in organization.list.table.head.columns else "kind"
                cells[column] = PreviewCell(_written(organization.list.table, organization.row.number, column), before)
            rows[id(organization.list.table)][organization.row.number] = ShownRow(state, cells)
    for nominee in (*plan.posts.unchanged, *plan.posts.strangers):
        rows[id(nominee.list.table)].setdefault(nominee.row.number, ShownRow(UNCHANGED))
    for nominee, _post in (*plan.posts.added, *plan.posts.replaced):
        state = CHANGED if nominee.before else ADDED
        row = rows[id(nominee.list.table)].setdefault(nominee.row.number, ShownRow(state))
        row.state = CHANGED if row.state == UNCHANGED else row.state
        text = _written(nominee.list.table, nominee.row.number, nominee.key)
        row.cells[nominee.key] = PreviewCell(text, nominee.before)
        row.cells |= _name_code(nominee.list.table, nominee.row.number, "organization", nominee.at)
    return rows


def _name_code(table: Table, number: int, key: str, organization: KnownOrganization | None) -> dict[str, PreviewCell]:
    """Return the name of an organisation for a cell that has only its code."""
    is_code = organization is not None and organization.code and _written(table, number, key) == organization.code
    return {key: PreviewCell(organization.name)} if organization and is_code else {}


def _join(*labels: str) -> str:
    return " · ".join(filter(None, labels))


def _show_rows(table: Table, about: str, label: str, rows: Mapping[int, ShownRow]) -> PreviewTable:
    states = {number: row.state for number, row in rows.items()}
    return _show_table(table, about, label, states, {number: rows[number] for number in _first_rows(states)})


def _show_table(
    table: Table, about: str, label: str, states: Mapping[int, str], rows: Mapping[int, ShownRow]
) -> PreviewTable:
    """Return a table with its own columns and some of its rows."""
    titles = {item.key: item.title for item in items(about)}
    keys = {column: key for key, places in table.head.columns.items() for column in places if key in titles}
    columns = [column for column, title in enumerate(table.head.titles) if title or column in keys]
    return PreviewTable(
        label=label,
        columns=tuple(PreviewColumn(table.head.titles[each], titles.get(keys.get(each, ""), "")) for each in columns),
        rows=tuple(
            PreviewRow(number, row.state, tuple(_cell(table, number, row, column, keys) for column in columns))
            for number, row in rows.items()
        ),
        counts=count_states(states.values()),
        sums=tuple(
            SumCheck(table.head.title(total.key), str(total.stated), str(total.read), total.agrees, total.row)
            for total in table.totals
        ),
        left_out=tuple(describe_table(table)),
    )


def _first_rows(states: Mapping[int, str]) -> list[int]:
    """Return the first rows of each state in the order of the sheet."""
    shown: defaultdict[str, list[int]] = defaultdict(list)
    for number in sorted(states):
        shown[states[number]].append(number)
    return sorted(number for each in shown.values() for number in each[:MOST_SHOWN])


def _cell(table: Table, number: int, row: ShownRow, column: int, keys: Mapping[int, str]) -> PreviewCell:
    """Return a cell as it will stand; of several columns of an item the first one shows it."""
    key = keys.get(column, "")
    if key in row.cells and table.head.columns[key][0] == column:
        return row.cells[key]
    return PreviewCell(_text(table, number, column, key))


def _written(table: Table, number: int, key: str) -> str:
    """Return the cell of an item as the file writes it."""
    places = table.head.columns.get(key, ())
    return _text(table, number, places[0], key) if places else ""


def _text(table: Table, number: int, column: int, key: str) -> str:
    """Return a cell as text, with personal numbers masked."""
    row = table.sheet.rows[number - 1]
    cell = row[column] if column < len(row) else None
    if isinstance(cell, CellError):
        return cell.code
    text = cell.isoformat()[:10] if isinstance(cell, date) else cell_text(cell)
    if key == "address" and text:
        return HIDDEN
    return mask_phone(text) if key in PHONES else mask_numbers(normalize_code(text) if key == "id_number" else text)
