"""Find organisations by code or by any spelling of their names, as files write them."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.domain.imports.cells import ImportScope
from taizhang.domain.imports.finder.names import core_name, name_variants, own_places, parse_unit_name
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Placement
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import mask_numbers

DIRECTORY_FIELDS = (
    "organization_id",
    "organization__code",
    "organization__founded_on",
    "name",
    "kind",
    "category",
    "path",
    "ends_on",
)
NUMERALS = "一二三四五六七八九十"
LONGEST_FORM = 40  # characters of a title that may name an organisation


@dataclass(eq=False, slots=True)
class KnownOrganization:
    """An organisation of the directory; one that is still to be founded has no key, and no kind before its parent."""

    name: str
    code: str = ""
    key: UUID | None = None
    kind: Kind | None = None
    category: Category | None = None
    path: str = ""
    founded_on: date | None = None
    ends_on: date | None = None
    above: "KnownOrganization | None" = None

    def all_above(self) -> "Iterator[KnownOrganization]":
        """Yield those above it from the nearest up, as far as they are known; each once, even in a cycle."""
        organization = self.above
        passed = set[int]()
        while organization is not None and id(organization) not in passed:
            yield organization
            passed.add(id(organization))
            organization = organization.above

    def stands_below(self, other: "KnownOrganization") -> bool:
        """Check whether it is below another, as far as that is known."""
        return any(organization is other for organization in self.all_above())


Found = list[KnownOrganization]


class Directory:
    """The organisations of a day within a part of the tree; one query."""

    def __init__(self, on: date, where: ImportScope) -> None:
        self.scope = where
        self.by_code: dict[str, KnownOrganization] = {}
        self._mentioned: dict[str, Found] = {}
        self._by_form: defaultdict[str, Found] = defaultdict(list)
        self._by_place: defaultdict[str, Found] = defaultdict(list)  # 赵庄村 has one branch: 赵庄村党支部
        self._by_ending: defaultdict[str, Found] = defaultdict(list)  # without the place that it shares: 第一支部
        rows = list(Placement.objects.on(on).order_by("path").values_list(*DIRECTORY_FIELDS, "short_name"))
        self.district = min((parse_unit_name(rows[0][3]), parse_unit_name(rows[0][-1])), key=len) if rows else ""
        self.is_empty = not rows
        self.top: KnownOrganization | None = None  # where it lies within reach
        by_path: dict[str, KnownOrganization] = {}
        for key, code, founded_on, name, kind, category, path, ends_on, short in rows:
            organization = KnownOrganization(name, code, key, Kind(kind), Category(category), path, founded_on, ends_on)
            organization.above = by_path.get(trees.parent(path))
            by_path[path] = organization
            if where.covers(path):
                self.add(organization, short)
                self.enter_endings(organization)
                self.top = self.top or (organization if organization.above is None else None)

    def add(self, one: KnownOrganization, *names: str) -> None:
        """Enter an organisation under its names."""
        if one.code:
            self.by_code[one.code] = one
        forms = {form for name in (one.name, *names) if name for form in name_variants(name, self.district)}
        for form in forms:
            self._by_form[form].append(one)
        for place in set(own_places(forms)):
            self._by_place[place].append(one)
        self._mentioned.clear()

    def enter_endings(self, one: KnownOrganization) -> None:
        """Enter an organisation under what its name adds to those above it, once these are known."""
        forms = name_variants(one.name, self.district)
        shared = {
            place for organization in one.all_above() for place in name_variants(organization.name, self.district)
        }
        for ending in {form.removeprefix(place) for form in forms for place in shared}.difference(forms):
            self._by_ending[ending].append(one)

    def find(self, text: str, near: Sequence[KnownOrganization] = ()) -> Found:
        """Return those that a text may name: by code, by any spelling of their names, or by a place of their own.

        `near` holds what the file is about, the closest first. Of several names only those below it count, and only
        there may a name leave out the place: 第一支部 in a list of 汇金社区.
        """
        if text in self.by_code:
            return [self.by_code[text]]
        forms = name_variants(text, self.district)
        organizations = self._first(forms, self._by_form) or _topmost(self._first(forms, self._by_place))
        for above in near:
            if below := [
                organization
                for organization in organizations
                if organization is above or organization.stands_below(above)
            ] or self._below(above, forms):
                return below
        if any(form in self._by_ending for form in forms):  # 第一支部 may be that of any community
            return (
                list(dict.fromkeys([*organizations, *self._first(forms, self._by_ending)]))
                if organizations and not near
                else []
            )
        return organizations or self._within(forms)

    def _first(self, forms: Iterable[str], index: Mapping[str, Found]) -> Found:
        return next((list(dict.fromkeys(index[form])) for form in forms if form in index), [])

    def _below(self, above: KnownOrganization, forms: Sequence[str]) -> Found:
        """Return those right or further below another that a form without its place names; the nearest only."""
        indexes = (self._by_form, self._by_place, self._by_ending)
        organizations = [
            organization
            for index in indexes
            for organization in self._first(forms, index)
            if organization.stands_below(above)
        ]
        return [organization for organization in dict.fromkeys(organizations) if organization.above is above] or list(
            dict.fromkeys(organizations)
        )

    def _within(self, forms: Sequence[str]) -> Found:
        """Return those of a text that begins with the place above them: 大安镇赵庄村 is 赵庄村 below 大安镇."""
        for form in forms:
            for size in range(len(form) - 2, 1, -1):
                for above in self._by_form.get(form[:size], ()):
                    if organizations := self._below(above, (form[size:],)):
                        return organizations
        return []

    def mentioned(self, title: str) -> Found:
        """Return what a title names, by the longest name in it; nothing for the organisation at the top."""
        if title not in self._mentioned:
            self._mentioned[title] = self._find_longest(core_name(title))
        return self._mentioned[title]

    def around(self, *titles: str) -> Found:
        """Return the organisations that places and titles name, in their order."""
        organizations = (self.mentioned(title) for title in titles if title)
        return list(dict.fromkeys(each[0] for each in organizations if len(each) == 1))

    def _find_longest(self, text: str) -> Found:
        for size in range(min(len(text), LONGEST_FORM), 1, -1):
            for start in range(len(text) - size + 1):
                form = text[start : start + size]
                organizations = self._by_form.get(form) or self._by_place.get(form)
                is_number = start and text[start - 1] in NUMERALS and form[0] in NUMERALS  # 一支部 of 二十一支部
                if organizations and not is_number and self.top not in organizations:
                    return list(dict.fromkeys(organizations))
        return []

    def listed(self, said: Mapping[str, Any]) -> Found:
        """Return those that a row of a list may mean: by code, else by name below the one that it names."""
        if said.get("code"):
            return [organization] if (organization := self.by_code.get(said["code"])) else []
        forms = name_variants(said["name"], self.district)
        above = said.get("parent")
        organizations = self._first(forms, self._by_form)
        if not above or (len(organizations) == 1 and self._is_called(organizations[0], above)):
            return organizations
        right_below = [one for one in organizations if one.above and self._is_called(one.above, above)]
        return right_below or [
            one for one in organizations if any(self._is_called(each, above) for each in one.all_above())
        ]

    def _is_called(self, organization: KnownOrganization, text: str) -> bool:
        forms = set(name_variants(text, self.district))
        return organization.code == text or bool(forms.intersection(name_variants(organization.name, self.district)))

    def one(self, text: str, near: Sequence[KnownOrganization] = ()) -> KnownOrganization:
        """Return the one that a text names; refuse when there is none, or several."""
        return require_one(text, self.find(text, near))

    def beginning(self, name: str, without: KnownOrganization) -> KnownOrganization | None:
        """Return the organisation whose place a longer name begins with: 绿云社区 of 绿云社区第一支部."""
        for form in reversed(name_variants(name, self.district)):
            for length in range(len(form) - 1, 1, -1):
                organizations = [
                    organization for organization in self._by_form.get(form[:length], ()) if organization is not without
                ]
                if len(organizations) == 1:
                    return organizations[0]
        return None


def require_one(text: str, found: Found) -> KnownOrganization:
    """Return the only organisation that a text names; refuse when there is none, or several."""
    if len(found) == 1:
        return found[0]
    if found:
        raise Refused(
            N_("{count} organisations are called “{name}”."),
            N_("Enter its code: {codes}."),
            code="imports.organization-ambiguous",
            count=len(found),
            name=mask_numbers(text)[:60],
            codes=[organization.code or organization.name for organization in found[:5]],
        )
    raise Refused(
        N_("There is no organisation “{name}” in the register or in these files."),
        N_("Add a row for it, or enter its existing name."),
        code="imports.organization-unknown",
        name=mask_numbers(text)[:60],
    )


def _topmost(organizations: Found) -> Found:
    """Leave out those below another one: a village's general branch speaks for its branches."""
    return [
        organization
        for organization in organizations
        if not any(organization.stands_below(other) for other in organizations)
    ]


def sort_parents_first(rows: Iterable[KnownOrganization]) -> list[KnownOrganization]:
    """Return organisations so that each comes after the one above it; refuse one that is above itself."""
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
        for each in reversed(chain):
            placed[id(each)] = None
            ordered.append(each)
    return ordered
