"""Find the organisation that held each meeting, also under an earlier name, and ask once about each unknown one."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from difflib import SequenceMatcher
from functools import cache, cached_property
from heapq import nlargest
from typing import NamedTuple

from django.utils.translation import gettext

from taizhang.core.import_questions import LEAVE_EMPTY, Question
from taizhang.domain.imports.cells import ImportScope, name_some
from taizhang.domain.imports.finder.directory import Directory, KnownOrganization
from taizhang.domain.imports.finder.names import BRANCH, COMMITTEE, GENERAL, core_name
from taizhang.domain.imports.finder.places import column_texts, find_place_column
from taizhang.domain.imports.rosters.branches import BranchFinder, takes_members
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.imports.meeting_list import MOST_QUESTIONS, MeetingList, MeetingRow, offer_dropping
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.vocabulary import plain_word

BRANCH_QUESTION = "branch:"  # before the unknown name
OWNER_ITEMS = ("organization", "unit", "code")
MOST_OFFERED = 150  # organisations that a question lists in full; of more, it offers the similar ones
MOST_SIMILAR = 12
MOST_EARLIER_TREES = 24
LONGEST_NAME = 60  # characters of each part of an unknown name that its question repeats
OTHER = "other"
ABOVE = "above"
PARENT = "parent"
PATH = re.compile(r"\s*[/>＞\\|]\s*")  # between the levels in one cell


class Naming(NamedTuple):
    """How a row names its organisation, and what stands around that name, the nearest first."""

    name: str
    code: str
    places: tuple[str, ...] = ()  # in its own cells and sections
    titles: tuple[str, ...] = ()  # of its table, sheet and file

    @property
    def around(self) -> tuple[str, ...]:
        """All that may say where it lies."""
        return (*self.places, *self.titles)


class OwnerFinder:
    """The organisations in a scope: those of today, and when needed those before each change of the tree."""

    def __init__(self, today: date, earliest: date, where: ImportScope) -> None:
        self._today = today
        self._earliest = earliest
        self._where = where
        self.directory = Directory(today, where)
        self._finders = {today: BranchFinder(self.directory, today)}

    def find(self, naming: Naming) -> list[KnownOrganization]:
        """Find the organisation that a name means today, and the one that it meant earlier if that may differ."""
        found: list[KnownOrganization] = []
        for day in self._list_days():
            one = self._find_on(day, naming)
            if one and one.key not in self._gone_elsewhere:
                found.append(one)
                if one.founded_on and one.founded_on <= self._earliest:
                    break
        return found

    def offer(self, naming: Naming) -> tuple[tuple[str, str], ...]:
        """Return the organisations that may be meant, the most similar first; in a small scope also all others."""
        listed = list(self.directory.by_code.values())
        text = core_name("".join((*naming.places[:1], naming.name or "".join(naming.around[:1]))))
        matcher = SequenceMatcher(None, b=text, autojunk=False)

        def rate(one: KnownOrganization) -> float:
            matcher.set_seq1(core_name(one.name))
            return matcher.ratio()

        similar = nlargest(MOST_SIMILAR, listed, key=rate)
        is_small = len(listed) <= MOST_OFFERED
        options = tuple((one.code, one.name) for one in dict.fromkeys((*similar, *(listed if is_small else ()))))
        return options if is_small else (*options, (OTHER, gettext("Another one: I will type its name")))

    def _list_days(self) -> Iterator[date]:
        yield self._today
        yield from self._earlier_days

    @cached_property
    def _earlier_days(self) -> list[date]:
        ended = Placement.objects.filter(ends_on__gte=self._earliest, ends_on__lt=self._today).order_by("-ends_on")
        return [day for day in ended.values_list("ends_on", flat=True).distinct()[:MOST_EARLIER_TREES] if day]

    @cached_property
    def _gone_elsewhere(self) -> set[object]:
        """The organisations that are outside the scope today, wherever they stood before."""
        places = Placement.objects.on(self._today).values_list("organization_id", "path")
        return {key for key, path in places if not self._where.covers(path)}

    def _find_on(self, day: date, naming: Naming) -> KnownOrganization | None:
        """Find the only fitting one. A committee holds meetings too, but the name of a branch never means it."""
        if day not in self._finders:
            self._finders[day] = BranchFinder(Directory(day, self._where), day)
        finder = self._finders[day]
        directory = finder.directory
        if naming.code in directory.by_code:
            return directory.by_code[naming.code]
        near = directory.around(*naming.around)
        found = directory.find(naming.name, near) if naming.name else near[:1]
        if len(found) != 1 or _lies_elsewhere(found[0], naming, directory):
            return None
        plain = plain_word(naming.name)
        if takes_members(found[0]) or (COMMITTEE.search(plain) and not BRANCH.search(plain)):
            return found[0]
        if GENERAL.search(plain) or naming.name == found[0].code:
            return found[0]
        return next(iter(finder.only(found[0])), None)


def find_owners(meetings: MeetingList, where: ImportScope) -> None:
    """Give the rows their organisations."""
    earliest = min((row.held_on for row in meetings.kept_rows if row.held_on), default=meetings.today)
    finder = OwnerFinder(meetings.today, earliest, where)
    for table in meetings.tables:
        _find_column(meetings, table, finder.directory)
    _find_direct_branches(meetings, finder.directory)
    _fill_blank_cells(meetings)
    titles = {id(table): tuple(meetings.list_titles(table)) for table in meetings.tables}
    groups = defaultdict[Naming, list[MeetingRow]](list)
    for row in meetings.kept_rows:
        if _is_named(row) or not _has_column(row.table):
            groups[_read_naming(row, titles[id(row.table)])].append(row)
    unknown = defaultdict[str, list[Naming]](list)
    for naming, rows in groups.items():
        key = _build_key(naming, finder.directory)
        answer = meetings.answers.get(key, "")
        if answer == LEAVE_EMPTY:
            _drop(rows)
        elif found := finder.find(Naming(answer, answer) if answer else naming):
            _assign(rows, found)
        else:
            unknown[key].append(naming)
    for key, namings in unknown.items():
        _ask(meetings, key, namings[0], [row for naming in namings for row in groups[naming]], finder)


def _lies_elsewhere(one: KnownOrganization, naming: Naming, directory: Directory) -> bool:
    """Check whether the places around a name are known, and none of them includes the organisation of that name."""
    near = directory.around(*naming.places)
    return bool(near) and not any(one is above or one.stands_below(above) for above in near)


def _has_column(table: Table) -> bool:
    return not table.head.columns.keys().isdisjoint(OWNER_ITEMS)


def _is_named(row: MeetingRow) -> bool:
    return not row.texts.keys().isdisjoint(OWNER_ITEMS) or bool(row.entry.section)


def _find_column(meetings: MeetingList, table: Table, directory: Directory) -> None:
    """Read a column with an unknown heading as that of the organisations, if its cells are their names."""
    column = None if _has_column(table) else find_place_column(table, lambda text: bool(directory.find(text)))
    if column is None:
        return
    table.head.columns["organization"] = (column,)
    table.unread = tuple(title for title in table.unread if title != table.head.titles[column])
    texts = column_texts(table, column)
    for row in meetings.rows:
        if row.table is table and row.entry.number in texts:
            row.texts["organization"] = texts[row.entry.number]


def _find_direct_branches(meetings: MeetingList, directory: Directory) -> None:
    """Find the rows of a branch that belongs to no committee, and is therefore named in the column of those."""
    is_branch = cache(lambda text: [takes_members(one) for one in directory.find(text)] == [True])
    for row in meetings.kept_rows:
        if ABOVE in row.texts and not _is_named(row) and is_branch(row.texts[ABOVE]):
            row.texts["organization"] = row.texts.pop(ABOVE)


def _fill_blank_cells(meetings: MeetingList) -> None:
    """Ask whether the rows that leave their organisation blank belong to the one above them."""
    blank = {row for row in meetings.kept_rows if _has_column(row.table) and not _is_named(row)}
    if not blank:
        return
    text = gettext("Some rows name no organisation. Whose meetings are they?")
    options: tuple[tuple[str, str], ...] = (
        (ABOVE, gettext("Each belongs to the organisation in the row above")),
        offer_dropping(),
    )
    if all(ABOVE in row.texts for row in blank):
        options = ((PARENT, gettext("Each belongs to the committee that its row names")), *options)
    answer = meetings.decide(Question("blank", text, len(blank), options), blank)
    for above, row in zip([None, *meetings.rows], meetings.rows, strict=False):
        if row in blank and answer == PARENT:
            row.texts["organization"] = row.texts.pop(ABOVE)
        elif row in blank and answer == ABOVE:
            texts = above.texts if above and above.table is row.table else {}
            inherited = {key: texts[key] for key in (*OWNER_ITEMS, ABOVE) if key in texts}
            row.texts = {"organization": "", **inherited, **row.texts}


def _read_naming(row: MeetingRow, titles: tuple[str, ...]) -> Naming:
    texts = row.texts
    cells = (texts.get("organization", ""), texts.get("unit", ""))
    names = [name for cell in cells for name in reversed(PATH.split(cell)) if name]
    places = (*names[1:], *filter(None, (texts.get(ABOVE), *reversed(row.entry.sections))))
    return Naming(names[0] if names else "", texts.get("code", ""), places, titles)


def _build_key(naming: Naming, directory: Directory) -> str:
    """Build the key of a question. It includes the nearest known place, since each community has its 第一支部."""
    name = naming.name or naming.code
    if not name:
        return f"branch-of:{mask_numbers(plain_word(next(iter(naming.around), '')))[:LONGEST_NAME]}"
    place = [one.name for one in directory.around(*naming.around)[:1]]
    return BRANCH_QUESTION + "/".join(mask_numbers(plain_word(part))[:LONGEST_NAME] for part in (*place, name))


def _drop(rows: Sequence[MeetingRow]) -> None:
    for row in rows:
        row.is_dropped = True


def _assign(rows: Sequence[MeetingRow], found: Sequence[KnownOrganization]) -> None:
    """Give each row the latest of some organisations that had been founded by its day."""
    for row in rows:
        founded = (one for one in found if one.founded_on and row.held_on and one.founded_on <= row.held_on)
        row.organization = next(founded, found[0])


def _ask(meetings: MeetingList, key: str, naming: Naming, rows: list[MeetingRow], finder: OwnerFinder) -> None:
    """Ask with a choice first. After an answer that names no single organisation, the name is typed."""
    name = mask_numbers(naming.name or naming.code)[:LONGEST_NAME]
    text = (
        gettext("Which Party organisation is “%(name)s”?")
        if name
        else gettext("Which organisation held these meetings?")
    )
    options: tuple[tuple[str, str], ...] = ()
    if meetings.answers.get(key):
        text = gettext("Type the full name or the code of the organisation that is meant by “%(name)s”.")
    elif len(meetings.questions) < MOST_QUESTIONS:
        options = (*finder.offer(naming), offer_dropping())
    example = name_some(naming.places if name else naming.around, 2)
    meetings.ask(Question(key, text % {"name": name or example}, len(rows), options, example=example), rows)
