"""Find the people, organisations and entries that values name; for a whole file they are loaded at once."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db.models import F, Q
from django.utils import translation

from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.finder.directory import Directory
from taizhang.domain.imports.finder.finder import Finder
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.orgs.queries import NAME_COLUMNS, distinguish_names, list_marked_names
from taizhang.domain.registers.values.directory import Listing, load_directory
from taizhang.domain.registers.values.links import Link, find_links, read_uuids
from taizhang.domain.registers.values.memberships import MEMBERSHIP_COLUMNS, Member, find_member
from taizhang.kernel.tables.vocabulary import plain_word
from taizhang.kernel.text.names import normal_name

MARK = re.compile(r"[（(][^（(]*[)）]$")  # behind a name, what tells two people apart

Row = Mapping[str, Any]  # the NAME_COLUMNS of a person


@dataclass
class Names:
    """What texts may mean: of each the stored values with the place in the tree where they stand."""

    on: date
    directory: dict[str, Listing] = field(default_factory=dict)  # by code
    organizations: dict[str, list[Listing]] = field(default_factory=dict)  # by text
    people: dict[str, set[str]] = field(default_factory=dict)  # identifiers, by text
    memberships: dict[str, list[Row]] = field(default_factory=dict)  # by identifier, the earliest first
    links: dict[str, dict[str, list[Link]]] = field(default_factory=dict)  # by register and text
    written: Mapping[UUID, Mapping[str, str]] = field(default_factory=dict)  # by organisation, as our workbooks have it
    paths: dict[UUID, str] = field(default_factory=dict)  # of the organisations that were asked for
    rows: dict[str, Row] = field(default_factory=dict)  # of the people who were met, by identifier
    is_file: bool = False  # The texts come from a file, which may have former and short names of organisations.
    finders: dict[tuple[str, ...], Finder] = field(default_factory=dict)  # by the kinds that they find

    @classmethod
    def load(cls, on: date, people: Iterable[str] = ()) -> "Names":
        """Load the people whom some texts may mean, with two queries at most."""
        names = cls(on)
        names.load_people(set(people))
        return names

    def load_people(self, texts: Collection[str]) -> None:
        """Load the present and former members that have a text as their identifier or name, with or without a mark."""
        if not texts:
            return
        keys = read_uuids(texts)
        names = {text: {normal_name(text), normal_name(MARK.sub("", text))} for text in texts if text not in keys}
        sought = Q(person__name__in=set[str]().union(*names.values())) | Q(person__in=keys.values())
        rows = list(Membership.objects.filter(sought).order_by("starts_on").values(*MEMBERSHIP_COLUMNS, *NAME_COLUMNS))
        places = find_last_places({row["organization_id"] for row in rows}, self.on) if rows else {}
        named = defaultdict[str, set[str]](set)
        memberships = defaultdict[str, list[Row]](list)
        for row in rows:
            key = str(row["person_id"])
            place = places.get(row["organization_id"])
            self.rows[key] = row
            self.people[key] = {key}
            named[row["person__name"]].add(key)
            memberships[key].append({**row, "path": place.path if place else ""})
        self.memberships.update(memberships)
        for text in texts:
            by_name = {key for name in names.get(text, ()) for key in named[name]}
            self.people[text] = self.people.get(str(keys[text]), set()) if text in keys else by_name

    def load_links(self, register: str, texts: Collection[str]) -> None:
        """Load the entries of a register that some texts may mean."""
        self.links.setdefault(register, {}).update(find_links(register, texts, self.on))

    def get_directory(self) -> Mapping[str, Listing]:
        """Return all organisations by their codes."""
        if not self.directory:
            self.directory.update(load_directory(self.on))
        return self.directory

    def find_organizations(self, text: str) -> list[Listing]:
        """Return the existing organisations that have a text as their code, else as a name, else as their label."""
        if not self.organizations:
            existing = [listing for listing in self.get_directory().values() if not listing.has_ended]
            for column in ("label", "short_name", "name", "code"):
                called = defaultdict[str, list[Listing]](list)
                for listing in existing:
                    called[getattr(listing, column)].append(listing)
                self.organizations.update(called)
        return self.organizations.get(text, [])

    def get_finder(self, kinds: tuple[str, ...]) -> Finder:
        """Return the finder for some kinds of organisation in the whole district, loading it on first use."""
        if kinds not in self.finders:
            self.finders[kinds] = Finder(Directory(self.on, WholeTree()), kinds)
        return self.finders[kinds]

    def find_people(self, text: str, day: date) -> dict[str, Member]:
        """Return by their identifiers the members of a day that a text may name."""
        if text not in self.people:
            self.load_people({text})
        return {
            key: member for key in self.people[text] if (member := find_member(self.memberships[key], day, self.on))
        }

    def find_links(self, register: str, text: str) -> list[Link]:
        """Return the entries of a register that a text may mean."""
        if text not in self.links.get(register, {}):
            self.load_links(register, {text})
        return self.links[register][text]

    def describe_people(self, keys: Collection[str]) -> dict[str, Row]:
        """Return what tells some people apart, wherever they are now."""
        self.rows.update(load_people(key for key in keys if key not in self.rows))
        return {key: self.rows[key] for key in keys if key in self.rows}

    def find_path(self, organization: UUID) -> str:
        """Return where an organisation stands, or stood last."""
        if organization not in self.paths:
            self.paths[organization] = find_last_places([organization], self.on)[organization].path
        return self.paths[organization]


def load_people(keys: Iterable[str]) -> dict[str, Row]:
    """Return what tells people apart, by identifier."""
    if not (sought := read_uuids(keys).values()):
        return {}
    columns = {name: F(name.removeprefix("person__")) for name in NAME_COLUMNS if name != "person_id"}
    rows = Person.objects.filter(pk__in=sought).annotate(person_id=F("pk"), **columns).values(*NAME_COLUMNS)
    return {str(row["person_id"]): row for row in rows}


def is_called(text: str, row: Row, among: Collection[Row]) -> bool:
    """Return whether a text is the identifier or the name of a person, with or without its mark in any language."""
    if normal_name(text) == row["person__name"] or read_uuids([text]).get(text) == row["person_id"]:
        return True
    if normal_name(MARK.sub("", text)) != row["person__name"]:
        return False
    marked = list[str]()
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            marked += [distinguish_names(among)[row["person_id"]], *list_marked_names(row)]
    return plain_word(text) in map(plain_word, marked)
