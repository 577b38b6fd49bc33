"""Load the organisations of a scope, and index their codes and all spellings of their present and other names.

A form is one normalised spelling of a name (`name_variants` in `names.py`). A place, or locality, is the part without
the Party words, such as 赵庄村 (Zhaozhuang Village) in 赵庄村党支部 (its Party branch). A shortened form lacks the word
for village or township: 赵庄. An ending is a name without an ancestor's name, such as 第一支部 (First Branch). `near`
holds organisations within which a match is preferred.

`Directory` has four `NameIndex` objects: for present and former names, each in full and shortened. Its lookups are:

- `list_readings`, the main one, from whose result a `Finder` (`finder.py`) chooses. A reading is the list of
  organisations that match under one interpretation of a text: as a present name, a former name, a shortened present
  name or a shortened former name, in that order. The text 赵庄 thus finds 赵庄村党支部 in the third reading.
- `find`, which tries only codes and present names, and gives the first reading.
- `find_place` and `find_in_title`, which look for a name inside a longer text.
- `listed` and `beginning`, which find the organisation in a row of a list of organisations, and its likely parent.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.imports.finder.names import (
    BRANCH,
    GENERAL,
    STREET_OFFICE,
    VILLAGE_OFFICE,
    VILLAGES,
    core_name,
    name_variants,
    names_committee,
    own_places,
    parse_unit_name,
    shorten_forms,
)
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import mask_numbers
from taizhang.kernel.tables.vocabulary import plain_word

DIRECTORY_FIELDS = (
    "organization_id",
    "organization__code",
    "organization__founded_on",
    "parent_id",
    "name",
    "short_name",
    "kind",
    "category",
    "path",
    "starts_on",
    "ends_on",
)
NUMERALS = "一二三四五六七八九十"
LONGEST_FORM = 40  # How many characters of a title may be an organisation's name.


@dataclass(eq=False, slots=True)
class KnownOrganization:
    """An organisation in an import's `Directory`, either stored or about to be created.

    One that is about to be created has no `key`, and has no `kind` until its parent is known.
    """

    name: str
    code: str = ""
    key: UUID | None = None
    kind: Kind | None = None
    category: Category | None = None
    path: str = ""
    founded_on: date | None = None
    ends_on: date | None = None  # Its last day, if it has been or will be closed or merged.
    has_ended: bool = False
    above: KnownOrganization | None = None

    @property
    def label(self) -> str:
        """The organisation's name followed by its parent's name, which distinguishes namesakes."""
        return f"{self.name}（{self.above.name}）" if self.above else self.name

    def existed_on(self, day: date) -> bool:
        """Return whether `day` lies between the organisation's founding and its end."""
        return (self.founded_on or date.min) <= day <= (self.ends_on or date.max)

    def is_within(self, other: KnownOrganization) -> bool:
        """Return whether this organisation is `other` or a descendant of `other`."""
        return self is other or self.is_descendant_of(other)

    def all_above(self) -> Iterator[KnownOrganization]:
        """Yield the known ancestors, nearest first. Each is yielded once, even if the parents form a cycle."""
        organization = self.above
        passed = set[int]()
        while organization is not None and id(organization) not in passed:
            yield organization
            passed.add(id(organization))
            organization = organization.above

    def is_descendant_of(self, other: KnownOrganization) -> bool:
        """Return whether `other` is one of this organisation's known ancestors."""
        return any(organization is other for organization in self.all_above())


Found = list[KnownOrganization]


@dataclass(slots=True)
class NameIndex:
    """An index of organisations by the spellings of their names, and by their locality: 赵庄村 for 赵庄村党支部."""

    by_form: dict[str, Found] = field(default_factory=dict)
    by_place: dict[str, Found] = field(default_factory=dict)

    def add(self, one: KnownOrganization, forms: set[str]) -> None:
        """Index the organisation `one` under the name spellings `forms`, and under the localities in them."""
        for form in forms:
            self.by_form.setdefault(form, []).append(one)
        for place in set(own_places(forms)):
            self.by_place.setdefault(place, []).append(one)

    def find(self, forms: Sequence[str]) -> Found:
        """Return the organisations with one of the name spellings `forms`, or else those of a locality of that name."""
        return _first(forms, self.by_form) or _topmost(_first(forms, self.by_place))

    def find_all(self, forms: Sequence[str]) -> Found:
        """Return the organisations whose name or locality matches one of the spellings `forms`.

        Matches below another match are dropped. Both names and localities are searched because 竹溪村 (Zhuxi Village)
        may have a committee in one township, and only a branch in another.
        """
        return _topmost(list(dict.fromkeys((*_first(forms, self.by_form), *_first(forms, self.by_place)))))


class Directory:
    """The organisations in an import's scope on a day, searchable by code and by present, former and short names.

    They are loaded in one query. An organisation is in the scope if it is placed there on that day, or was when it
    ended. No search returns an organisation outside the scope.
    """

    def __init__(self, on: date, where: ImportScope) -> None:
        self.scope = where
        self.by_code: dict[str, KnownOrganization] = {}
        self.by_path: dict[str, KnownOrganization] = {}
        self.ended: dict[str, KnownOrganization] = {}  # The closed and merged organisations, keyed by code.
        self.top: KnownOrganization | None = None  # The top of the tree, if it is within the scope.
        self._present = NameIndex()
        self._present_short = NameIndex()
        self._former = NameIndex()  # This index also holds future names, and the names of ended organisations.
        self._former_short = NameIndex()
        # Keyed by the name without the locality that it shares with an ancestor, such as 第一支部.
        self._by_ending: defaultdict[str, Found] = defaultdict(list)
        self._mentioned: dict[tuple[str, bool], Found] = {}
        rows = list(Placement.objects.order_by("starts_on").values_list(*DIRECTORY_FIELDS, named=True))
        # The rows are in order of time, so each organisation keeps its latest placement that has begun.
        placements = {row.organization_id: row for row in rows if row.starts_on <= on}
        tops = [row for row in placements.values() if row.parent_id is None]
        # Names are matched with and without the district's name, which is the shorter of the root's two names.
        self.district = min(map(parse_unit_name, (tops[0].name, tops[0].short_name)), key=len) if tops else ""
        self.is_empty = not placements
        organizations = _build_organizations(placements, rows, on)
        for placement in sorted(placements.values(), key=lambda placement: placement.path):
            if where.covers(placement.path):
                self._add_stored(organizations[placement.organization_id], placement.short_name)
        # Index the other names: all those of ended organisations, and the past and future ones of the rest.
        for row in rows:
            organization = organizations.get(row.organization_id)
            if organization and (
                organization.code in self.ended
                or (organization.code in self.by_code and row is not placements[organization.key])
            ):
                forms = self._list_forms(row.name, row.short_name)
                self._former.add(organization, forms)
                self._former_short.add(organization, shorten_forms(forms))

    def add(self, one: KnownOrganization, *names: str) -> None:
        """Index the organisation `one` under its code, its present name and any further `names`."""
        if one.code:
            self.by_code[one.code] = one
        forms = self._list_forms(one.name, *names)
        self._present.add(one, forms)
        self._present_short.add(one, shorten_forms(forms))
        self._mentioned.clear()

    def index_name_suffixes(self, organization: KnownOrganization) -> None:
        """Index an organisation under its name without its ancestors' names, such as 第一支部 for 汇金社区第一支部.

        Its ancestors must already be set.
        """
        forms = name_variants(organization.name, self.district)
        shared = self._list_forms(*(above.name for above in organization.all_above()))
        for ending in {form.removeprefix(place) for form in forms for place in shared}.difference(forms):
            self._by_ending[ending].append(organization)

    def list_readings(self, text: str, near: Sequence[KnownOrganization] = ()) -> list[Found]:
        """Return one list of matching organisations for each way of reading `text`, the most certain way first.

        The text is tried as a present name, a former name, a short name and a short former name. Any of the lists may
        be empty.
        """
        # The office of a village stands for the village, so 赵庄村委会 (village committee) becomes 赵庄村.
        plain = VILLAGE_OFFICE.sub("", plain_word(text))
        forms = name_variants(plain, self.district)
        present = self.find(text, near)
        # A bare village name may mean a committee in one township and a branch in another, so both are added.
        if plain.endswith(VILLAGES):
            present = _topmost(list(dict.fromkeys((*present, *self._present.find_all(forms)))))
        readings = [present, *self._read_loosely(plain, near)]
        if not any(readings):
            readings = self._read_behind_place(plain)
        # The readings from index 2 on are matches by short name.
        if names_committee(plain):  # 枫坪党委 is not short for 枫坪村党支部.
            readings[2:] = (
                [organization for organization in found if organization.kind not in BRANCHES] for found in readings[2:]
            )
        return readings

    def find(self, text: str, near: Sequence[KnownOrganization] = ()) -> Found:
        """Return the organisations that `text` names by code, by a spelling of the present name, or by locality.

        `near` holds the organisations that the imported file is about, the closest first. Matches below these are
        preferred, and only such matches may omit their locality, like 第一支部 (First Branch) in a list of one
        community. Importers should use a `Finder` instead of this method.
        """
        if text in self.by_code:
            return [self.by_code[text]]
        forms = name_variants(text, self.district)
        organizations = self._present.find(forms)
        for above in near:
            if below := [
                organization for organization in organizations if organization.is_within(above)
            ] or self._below(above, forms):
                return below
        # A name such as 第一支部 may be the branch of any community, so it is not guessed outside `near`. Without
        # `near`, an organisation that has exactly this name is returned together with all whose names end in it.
        if any(form in self._by_ending for form in forms):
            if near or not organizations:
                return []
            return list(dict.fromkeys([*organizations, *_first(forms, self._by_ending)]))
        # The last resort is a name that begins with an ancestor's name.
        return organizations or self._within(forms)

    def find_place(self, text: str) -> Found:
        """Return the organisations that a place name or a title `text` refers to.

        The longest organisation name within `text` is tried first, and then `text` as a short name.
        """
        if mentioned := self.find_in_title(text, with_former=True):
            return mentioned
        # As a place, 枫坪 is the township and not only the village in it.
        return _topmost(
            [organization for organization in self._find_short(plain_word(text)) if organization is not self.top]
        )

    def find_in_title(self, title: str, *, with_former: bool = False) -> Found:
        """Return the organisations with the longest name that occurs in `title`, never the root of the tree."""
        if (title, with_former) not in self._mentioned:
            indexes = (self._present, self._former) if with_former else (self._present,)
            self._mentioned[title, with_former] = self._find_longest(core_name(title), indexes)
        return self._mentioned[title, with_former]

    def listed(self, row_values: Mapping[str, Any], *, is_loose: bool = False) -> Found:
        """Return the stored organisations that an imported row may refer to, by code or else by name and parent.

        With `is_loose`, the name is instead matched as a former name, or as a branch's name that omits the word for
        "village".
        """
        if row_values.get("code"):
            organization = self.by_code.get(row_values["code"])
            return [organization] if organization else []
        name = row_values["name"]
        parent = row_values.get("parent")
        if is_loose:
            namesakes = self._find_by_former_or_short_name(name, has_parent=bool(parent))
        else:
            namesakes = _first(name_variants(name, self.district), self._present.by_form)
        return self._filter_by_parent(namesakes, parent) if parent else namesakes

    def _find_by_former_or_short_name(self, name: str, *, has_parent: bool) -> Found:
        """Return the existing organisations that used to be called `name`, or else the branches with that short name.

        A short name is only tried if the row also names a parent.
        """
        forms = name_variants(name, self.district)
        renamed = [organization for organization in _first(forms, self._former.by_form) if not organization.has_ended]
        if not renamed and has_parent and (BRANCH.search(name) or GENERAL.search(name)):
            return _first(forms, self._present_short.by_form)
        return renamed

    def _filter_by_parent(self, namesakes: Found, parent: str) -> Found:
        """Return the `namesakes` directly below the organisation called `parent`, or else those anywhere below it."""
        # A row may name its own organisation as the parent.
        if len(namesakes) == 1 and self._is_called(namesakes[0], parent):
            return namesakes
        children = [namesake for namesake in namesakes if namesake.above and self._is_called(namesake.above, parent)]
        if children:
            return children
        descendants = []
        for namesake in namesakes:
            if any(self._is_called(ancestor, parent) for ancestor in namesake.all_above()):
                descendants.append(namesake)
        return descendants

    def beginning(self, name: str, without: KnownOrganization) -> KnownOrganization | None:
        """Return the organisation, other than `without`, whose name is the longest prefix of `name`, or None.

        For example, 绿云社区第一支部 gives its community, 绿云社区. An ambiguous prefix is skipped.
        """
        for form in reversed(name_variants(name, self.district)):
            for length in range(len(form) - 1, 1, -1):
                organizations = [
                    organization
                    for organization in self._present.by_form.get(form[:length], ())
                    if organization is not without
                ]
                if len(organizations) == 1:
                    return organizations[0]
        return None

    def _add_stored(self, organization: KnownOrganization, short_name: str) -> None:
        """Index a stored organisation, or only note it in `ended` if it has ended."""
        if organization.has_ended:
            self.ended[organization.code] = organization
            return
        self.by_path[organization.path] = organization
        self.add(organization, short_name)
        self.index_name_suffixes(organization)
        if organization.above is None:
            self.top = self.top or organization

    def _list_forms(self, *names: str) -> set[str]:
        """Return all normalised spellings of `names`."""
        return {form for name in names if name for form in name_variants(name, self.district)}

    def _read_loosely(self, text: str, near: Sequence[KnownOrganization]) -> list[Found]:
        """Return three lists of organisations that match `text`: by former, short and short former name."""
        core = core_name(text)
        if not core:
            return []
        forms = (*name_variants(text, self.district), core)
        # Within 西前街社区, 第一支部 may be the former 西前街社区第一支部, and 红星 the present 西前街社区红星支部.
        joined = []
        for above in near:
            places = name_variants(above.name, self.district)
            joined += [place + core for place in (*places, *own_places(places))]
        return [
            self._former.find(forms) or self._former.find(joined),
            self._find_short(text) or self._present.find(joined),
            self._former_short.find_all(forms),
        ]

    def _find_short(self, text: str) -> Found:
        """Return the organisations that have `text` as a short name.

        枫坪 may be a township or a village, but 枫坪镇政府 is only a township.
        """
        forms = (*name_variants(text, self.district), core_name(text))
        index = self._present_short
        # Streets and townships bypass `_topmost`, which would let them hide a village of the same name in them.
        streets = filter(_is_street, _first((*forms, STREET_OFFICE.sub("", text)), index.by_form))
        named = dict.fromkeys((*_first(forms, index.by_form), *_first(forms, index.by_place)))
        return [*_topmost([organization for organization in named if not _is_street(organization)]), *streets]

    def _read_behind_place(self, text: str) -> list[Found]:
        """List the organisations that `text` may name if it begins with the name of an ancestor.

        For example, 枫坪乡竹溪 is read as 竹溪 (Zhuxi) within 枫坪乡 (Fengping Township).
        """
        # The longest ancestor's name is tried first. Both parts of the text need at least two characters.
        for size in range(min(len(text) - 2, LONGEST_FORM), 1, -1):
            forms = name_variants(text[:size], self.district)
            for above in _first(forms, self._present.by_form) or _first(forms, self._former.by_form):
                rest = text[size:]
                readings = [self.find(rest, [above]), *self._read_loosely(rest, [above])]
                below = [
                    [organization for organization in candidates if organization.is_descendant_of(above)]
                    for candidates in readings
                ]
                if any(below):
                    return below
        return []

    def _below(self, above: KnownOrganization, forms: Sequence[str]) -> Found:
        """Return the descendants of `above` that match `forms`, where a name may omit its locality.

        If any direct children match, only they are returned.
        """
        indexes = (self._present.by_form, self._present.by_place, self._by_ending)
        below = dict.fromkeys(
            organization
            for index in indexes
            for organization in _first(forms, index)
            if organization.is_descendant_of(above)
        )
        return [organization for organization in below if organization.above is above] or list(below)

    def _within(self, forms: Sequence[str]) -> Found:
        """Return the organisations matched by a spelling in `forms` that begins with an ancestor's name.

        An example is 大安镇赵庄村 (Zhaozhuang Village of Da'an Town).
        """
        for form in forms:
            for size in range(len(form) - 2, 1, -1):
                for above in self._present.by_form.get(form[:size], ()):
                    if organizations := self._below(above, (form[size:],)):
                        return organizations
        return []

    def _find_longest(self, text: str, indexes: Sequence[NameIndex]) -> Found:
        """Return the organisations with the longest name or locality that occurs in `text`, except the root."""
        for size in range(min(len(text), LONGEST_FORM), 1, -1):
            for start in range(len(text) - size + 1):
                form = text[start : start + size]
                # Do not match 一支部 inside 二十一支部.
                if start and text[start - 1] in NUMERALS and form[0] in NUMERALS:
                    continue
                for index in indexes:
                    organizations = index.by_form.get(form) or index.by_place.get(form)
                    if organizations and self.top not in organizations:
                        return list(dict.fromkeys(organizations))
        return []

    def _is_called(self, organization: KnownOrganization, text: str) -> bool:
        """Return whether `text` is the code of `organization`, or its present, former or short name."""
        forms = name_variants(text, self.district)
        if organization.code == text or self._list_forms(organization.name).intersection(forms):
            return True
        # An organisation that has this name now takes precedence over one that had it before.
        if _first(forms, self._present.by_form):
            return False
        return any(organization in _first(forms, index.by_form) for index in (self._former, self._present_short))


def require_one(text: str, matches: Found) -> KnownOrganization:
    """Return the only organisation in `matches`, the matches for `text`.

    Raise `Refused` if there is no match, if there are several, or if the organisation has ended.
    """
    if len(matches) == 1 and matches[0].has_ended:
        raise Refused(
            N_("{name} was closed or merged after {day}."),
            N_("Enter the organisation that has taken its place."),
            code="imports.organization-ended",
            name=matches[0].name,
            day=matches[0].ends_on,
        )
    if len(matches) == 1:
        return matches[0]
    if matches:
        raise Refused(
            N_("{count} organisations are called “{name}”."),
            N_("Enter its code: {codes}."),
            code="imports.organization-ambiguous",
            count=len(matches),
            name=mask_numbers(text)[:60],
            codes=[organization.code or organization.name for organization in matches[:5]],
        )
    raise Refused(
        N_("There is no organisation “{name}” in the register or in these files."),
        N_("Add a row for it, or enter its existing name."),
        code="imports.organization-unknown",
        name=mask_numbers(text)[:60],
    )


def _build_organizations(
    placements: Mapping[UUID, Any], rows: Iterable[Any], on: date
) -> dict[UUID, KnownOrganization]:
    """Build a `KnownOrganization` from each organisation's latest placement in `placements`, and link the parents.

    `rows` holds all placements, the earliest first.
    """
    last_days = {row.organization_id: row.ends_on for row in rows}
    organizations = {}
    for key, placement in placements.items():
        organizations[key] = KnownOrganization(
            name=placement.name,
            code=placement.organization__code,
            key=key,
            kind=Kind(placement.kind),
            category=Category(placement.category),
            path=placement.path,
            founded_on=placement.organization__founded_on,
            ends_on=last_days[key],
            has_ended=placement.ends_on is not None and placement.ends_on < on,
        )
    for key, placement in placements.items():
        organizations[key].above = organizations.get(placement.parent_id)
    return organizations


def _first(forms: Iterable[str], index: Mapping[str, Found]) -> Found:
    """Return the organisations in `index` under the first of the name spellings `forms` that has an entry."""
    return next((list(dict.fromkeys(index[form])) for form in forms if form in index), [])


def _is_street(organization: KnownOrganization) -> bool:
    return organization.kind is Kind.STREET


def _topmost(organizations: Found) -> Found:
    """Return those `organizations` that have no ancestor in the same list.

    For example, a general branch is kept and its branches are dropped.
    """
    listed = set(organizations)
    return [organization for organization in organizations if listed.isdisjoint(organization.all_above())]


def sort_parents_first(rows: Iterable[KnownOrganization]) -> list[KnownOrganization]:
    """Return the new organisations sorted with parents before their children, refusing a cycle of parents."""
    placed: dict[int, None] = {}
    ordered: list[KnownOrganization] = []
    for row in rows:
        chain: list[KnownOrganization] = []
        organization: KnownOrganization | None = row
        while organization is not None and organization.key is None and id(organization) not in placed:
            if organization in chain:
                raise Refused(
                    N_("{name} is in a loop: following its parent organisations upwards leads back to it."),
                    N_("Correct the parent organisations."),
                    code="imports.cycle",
                    name=organization.name,
                )
            chain.append(organization)
            organization = organization.above
        for link in reversed(chain):
            placed[id(link)] = None
            ordered.append(link)
    return ordered
