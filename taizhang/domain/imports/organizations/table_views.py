"""Describe the tables of rosters and of lists of organisations for the page of an import."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from django.utils.translation import gettext

from taizhang.core.import_questions import Question, file_key
from taizhang.domain.imports.cells import describe_table
from taizhang.domain.imports.finder.directory import KnownOrganization
from taizhang.domain.imports.organizations.division_plan import TreePlan
from taizhang.domain.imports.organizations.listed import OrganizationList
from taizhang.domain.imports.organizations.plan import DistrictPlan
from taizhang.domain.imports.organizations.subjects import list_subjects
from taizhang.domain.imports.rosters.free_text import PHONES
from taizhang.domain.imports.rosters.members import RosterPlan
from taizhang.domain.imports.rosters.row_checks import RosterRow, list_unstored_items
from taizhang.domain.imports.rosters.row_parser import DAY_COLUMNS
from taizhang.domain.imports.table_views import (
    ADDED,
    CHANGED,
    UNCHANGED,
    CellNote,
    Choice,
    ColumnView,
    Options,
    Protection,
    TableView,
)
from taizhang.domain.orgs.details import PLAIN_DETAILS, list_headings
from taizhang.domain.orgs.models.person import Registration, Sex, Standing
from taizhang.domain.orgs.plain_detail import month_key
from taizhang.kernel.tables.cells import shown_text
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.values import KnownDay
from taizhang.kernel.tables.vocabulary import items

MOST_SHOWN = 50  # rows of each state that say how their cells were read, and missing members
PERSON_PAGE = "/people/{}/"
PROTECTIONS = {"address": Protection.WHOLE, **dict.fromkeys(("id_number", *PHONES), Protection.NUMBERS)}
SUBJECTS = {"people": "member", "divisions": "division", "organizations": "organization", "secretaries": "post"}
OTHER_COLUMNS = {  # where an item is shown that has no column of its own; else beside the name
    "floating_since": ("floating",),
    "floating_to": ("floating",),
    "lost_contact_on": ("lost",),
    "ended_on": ("registration",),
    "phone": ("landline",),
    "branch": ("branch_code", "village"),
    "category": ("kind", "unit_kind"),
}


@dataclass(slots=True)
class _Marks:
    """What there is to say about the rows of one table."""

    table: Table
    states: dict[int, str] = field(default_factory=dict)
    notes: dict[int, dict[int, CellNote]] = field(default_factory=dict)
    unstored: dict[int, list[str]] = field(default_factory=dict)

    def note(self, number: int, key: str, *, read_as: str = "", before: str | None = None) -> None:
        """Note how an item of a row was read, or what it replaces; one without a column is a remark beside another."""
        columns = self.table.head.columns
        shown_in = next(name for name in (key, *OTHER_COLUMNS.get(key, ()), "name") if name in columns)
        column = columns[shown_in][0]
        cells = self.table.sheet.rows[number - 1]
        written = shown_text(cells[column]) if column < len(cells) else ""
        note = self.notes.get(number, {}).get(column, CellNote())
        if key not in (shown_in, "branch"):
            note = replace(note, remark=_join(note.remark, read_as))
        elif read_as and read_as != written:
            note = replace(note, read_as=read_as)
        if before is not None:
            note = replace(note, before=before)
        if note != CellNote():
            self.notes.setdefault(number, {})[column] = note

    def view(self, subject: str, label: str, asked: Mapping[str, tuple[str, ...]] | None = None) -> TableView:
        """Return the table with these marks and the meanings of its columns; `asked` has their questions by item."""
        meanings = list_meanings(subject)
        titles = {**dict(meanings), **{item.key: item.title for item in items("common")}}
        columns = {
            column: ColumnView(
                key,
                protection=PROTECTIONS.get(key, Protection.USUAL),
                described=titles[key],
                asked=(asked or {}).get(key, ()),
            )
            for key, places in self.table.head.columns.items()
            for column in places
        }
        remarks = tuple(describe_table(self.table))
        return TableView(
            self.table, columns, self.states, self.notes, meanings, label=label, remarks=remarks, unstored=self.unstored
        )


def list_meanings(subject: str) -> Options:
    """List what a column of a list can mean."""
    titles = {item.key: item.also[0] if subject == "division" else item.title for item in list_headings(subject)}
    return (*titles.items(), (items("common")[0].key, items("common")[0].title))


def offer_meanings(kind: str) -> Callable[[Any], Options]:
    """Return what gives the meanings for a sheet without a recognised table; among several files it may be anything."""

    def list_all(_reading: Any) -> Options:
        subjects = [SUBJECTS[kind]] if kind in SUBJECTS else ["member", "organization", "post"]
        meanings = dict[str, str]()
        for key, title in (pair for subject in subjects for pair in list_meanings(subject)):
            meanings.setdefault(key, title)
        return tuple(
            (meanings | ({} if kind in SUBJECTS else {"name": gettext("Name of the person or organisation")})).items()
        )

    return list_all


def show_people(plan: RosterPlan, label: str = "", prefix: str = "") -> list[TableView]:
    """Return the tables of a roster; `prefix` stands before the keys of its questions."""
    marks = {id(table): _Marks(table) for table in plan.roster.tables}
    added = [member.row for member in plan.added]
    changed = [change.row for change in plan.changed]
    for state, rows in ((ADDED, added), (CHANGED, changed), (UNCHANGED, plan.unchanged)):
        for place, row in enumerate(rows):
            if row.known or state == ADDED:  # somebody who had left before is not entered
                marks[id(row.table)].states[row.number] = state
            if place < MOST_SHOWN or row.worded or row.hints:
                _note_reading(marks[id(row.table)], row)
    for change in plan.changed:
        for key, before in change.before.items():
            marks[id(change.row.table)].note(change.row.number, key, before=_write_value(key, before))
    rows_of = defaultdict[int, list[RosterRow]](list)
    for row in plan.roster.rows:
        rows_of[id(row.table)].append(row)
    about_items = _group_by_item(plan.roster.questions, prefix)
    views = [_view_roster(marks[key], rows_of[key], about_items, label, prefix) for key in marks]
    return [*views[:-1], _add_missing(views[-1], plan)] if views else []


def show_divisions(plan: TreePlan, label: str = "") -> list[TableView]:
    """Return the tables of an official list of divisions."""
    marks = {id(table): _Marks(table) for table in plan.listing.tables}
    for added in plan.added:
        marks[id(added.row.table)].states[added.row.number] = ADDED
        marks[id(added.row.table)].note(added.row.number, "name", read_as=added.to.name)
    for change in plan.changed:
        marks[id(change.row.table)].states[change.row.number] = CHANGED
        marks[id(change.row.table)].note(change.row.number, "name", read_as=change.to.name, before=change.place.name)
    for row in plan.unchanged:
        marks[id(row.table)].states[row.number] = UNCHANGED
    for row in plan.other_foundings:
        marks[id(row.table)].unstored[row.number] = ["founded_on"]
    several = len(marks) > 1
    return [own.view("division", _join(label, own.table.sheet.name if several else "")) for own in marks.values()]


def show_district(plan: DistrictPlan) -> list[TableView]:
    """Return the tables of several files: official lists, organisations, posts and members."""
    files = plan.files
    views = list[TableView]()
    for (label, _listing), tree_plan in zip(files.divisions, plan.divisions, strict=True):
        views += show_divisions(tree_plan, label)
    views += _show_lists(plan)
    for (label, _roster), roster_plan in zip(files.rosters, plan.rosters, strict=True):
        views += show_people(roster_plan, label, files.prefix(label))
    places = {id(table): (file.name, subject) for file in files.files for subject, table in file.tables}
    subjects = () if files.about else tuple(list_subjects().items())
    return [
        replace(view, file=name, subject=Choice(subject, subjects) if subjects else None)
        for view in views
        for name, subject in [places[id(view.table)]]
    ]


def _group_by_item(questions: Iterable[Question], prefix: str) -> dict[str, tuple[str, ...]]:
    """Return the keys of the open questions about whole columns, by item."""
    keys = defaultdict[str, tuple[str, ...]](tuple)
    for question in questions:
        topic, _colon, rest = question.key.partition(":")
        if topic in ("word", "order", "october") and not question.usual:
            keys[rest.partition(":")[0]] += (file_key(prefix, question.key),)
    return keys


def _view_roster(
    marks: _Marks, rows: Sequence[RosterRow], about_items: Mapping[str, tuple[str, ...]], label: str, prefix: str
) -> TableView:
    view = marks.view("member", _join(label, rows[0].sheet if rows else ""), about_items)
    is_placed = bool(marks.table.head.columns.keys() & {"branch", *OTHER_COLUMNS["branch"]})
    owners = {} if is_placed else {row.number: row.branch.name for row in rows if row.branch}
    asked = {row.number: file_key(prefix, row.waits_for) for row in rows if row.waits_for}
    unstored = {row.number: keys for row in rows if row.number in marks.states and (keys := list_unstored_items(row))}
    return replace(view, owners=owners, asked=asked, unstored=unstored)


def _add_missing(view: TableView, plan: RosterPlan) -> TableView:
    """Add the members whom the roster lacks, each with the branch and a link to the person's page."""
    column = view.table.head.columns["name"][0]
    names = plan.branches.names
    first = plan.missing[:MOST_SHOWN]
    named = gettext("%(name)s (%(details)s)")
    return replace(
        view,
        missing=[{column: named % {"name": member.name, "details": names[member.branch]}} for member in first],
        missing_links=[PERSON_PAGE.format(member.key) for member in first],
        missing_count=len(plan.missing),
    )


def _note_reading(marks: _Marks, row: RosterRow) -> None:
    """Note what a row was understood to say, where its cells do not show that."""
    said = row.said
    columns = row.table.head.columns
    for key in (key for key in (*DAY_COLUMNS, "born_on") if key in said and key in columns):
        day = KnownDay(said[key], month_only=bool(said.get(month_key(key))))
        marks.note(row.number, key, read_as=str(day))
    headings = {part for column in columns.get("education", ()) for part in row.table.head.parts[column]}
    if "education" in said and said["education"] not in headings:  # a tick says it
        marks.note(row.number, "education", read_as=said["education"])
    for key in (key for key in row.worded if key in ("name", *PHONES)):
        marks.note(row.number, key, read_as=said.get(key, ""))
    if row.branch is not None and columns.keys() & {"branch", *OTHER_COLUMNS["branch"]}:
        marks.note(row.number, "branch", read_as=row.branch.name)
    if row.hints:
        marks.note(row.number, "remark", read_as=" · ".join(_list_facts(said)))


def _list_facts(said: Mapping[str, Any]) -> Iterator[str]:
    """Yield what holds of a person about whom a remark says something."""
    if "ending" in said:
        yield str(said["ending"].label)
    if said.get("standing") is Standing.PROBATIONARY:
        yield str(Standing.PROBATIONARY.label)
    labels = {"floating": gettext("Floating"), "lost": gettext("Out of contact")}
    yield from (label for key, label in labels.items() if said.get(key))


def _write_value(key: str, value: Any) -> str:
    """Return a value of the register as a person reads it."""
    words: dict[str, Callable[[Any], Any]] = {
        **{name: detail.name_value for name, detail in PLAIN_DETAILS.items()},
        "registration": lambda code: Registration(code).label,
        "standing": lambda code: Standing(code).label,
        "sex": lambda code: Sex(code).label,
        "address": lambda _sealed: "****",
        "id_number": lambda _sealed: "",
    }
    return "" if value in (None, "") else str(words[key](value) if key in words else value)


def _show_lists(plan: DistrictPlan) -> Iterator[TableView]:
    """Yield the tables of the lists of organisations and of posts."""
    lists: Iterable[OrganizationList] = (*plan.files.organizations, *plan.files.posts)
    marks = {id(listing.table): _Marks(listing.table) for listing in lists}
    _mark_organizations(plan, marks)
    _mark_posts(plan, marks)
    for listing in lists:
        asked = {row.number: file_key(listing.prefix, row.waits_for) for row in listing.rows if row.waits_for}
        unstored = {row.number: row.unstored for row in listing.rows if row.unstored}
        yield replace(marks[id(listing.table)].view(listing.about, listing.label), asked=asked, unstored=unstored)


def _mark_organizations(plan: DistrictPlan, marks: Mapping[int, _Marks]) -> None:
    result = plan.organizations
    for state, rows in ((ADDED, result.added), (CHANGED, result.changed), (UNCHANGED, result.unchanged)):
        for listed in rows:
            own = marks[id(listed.list.table)]
            number = listed.row.number
            own.states[number] = state
            _note_code(own, number, "parent", listed.one.above)
            if listed.one.category and not listed.row.waits_for and (state == ADDED or "category" in listed.before):
                own.note(number, "category", read_as=str(listed.one.category.label))
            for key, before in listed.before.items():
                own.note(number, key, before=before)


def _mark_posts(plan: DistrictPlan, marks: Mapping[int, _Marks]) -> None:
    for nominee in plan.posts.unchanged:
        marks[id(nominee.list.table)].states.setdefault(nominee.row.number, UNCHANGED)
    for nominee, _post in (*plan.posts.added, *plan.posts.replaced):
        own = marks[id(nominee.list.table)]
        number = nominee.row.number
        state = own.states.get(number, CHANGED if nominee.before else ADDED)
        own.states[number] = CHANGED if state == UNCHANGED else state
        own.note(number, nominee.key, before=nominee.before or None)
        if nominee.list.about == "post":
            own.note(number, "organization", read_as=nominee.at.name)
            own.note(number, "kind", read_as=str(nominee.kind.label))


def _note_code(marks: _Marks, number: int, key: str, organization: KnownOrganization | None) -> None:
    """Note the name of an organisation beside a cell that has only its code."""
    cells = marks.table.sheet.rows[number - 1]
    texts = [shown_text(cells[column]) for column in marks.table.head.columns.get(key, ())[:1]]
    if organization is not None and texts == [organization.code]:
        marks.note(number, key, read_as=organization.name)


def _join(*labels: str) -> str:
    return " · ".join(filter(None, labels))
