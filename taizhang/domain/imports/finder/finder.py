"""Settle which organisation a row of a file means, and rank those that it may mean when that is not certain."""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import date
from difflib import SequenceMatcher
from functools import cached_property
from itertools import chain, islice
from typing import NamedTuple

from taizhang.domain.imports.finder.directory import Directory, Found, KnownOrganization
from taizhang.domain.imports.finder.names import STREETS, core_name, name_variants, strip_common_words
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.successions import find_mergers
from taizhang.kernel.tables.vocabulary import plain_word

PATH = re.compile(r"\s*[/>＞\\|]\s*")  # Separates the levels in one cell: 枫坪乡/竹溪村.
MOST_COMPARED = 200  # An unknown name is compared with this many others, however large the district is.


class Naming(NamedTuple):
    """How a row names its organisation, and the texts around that name, the nearest first.

    `places` state where the organisation lies, so one that lies elsewhere is not taken. `titles` and `office`, the
    organisation whose file it is, only choose among several of one name. A row without a name and a code means the
    nearest organisation around it.
    """

    name: str
    code: str = ""
    places: tuple[str, ...] = ()
    titles: tuple[str, ...] = ()
    office: KnownOrganization | None = None

    @property
    def around(self) -> tuple[str, ...]:
        """All texts that may say where the organisation lies."""
        return (*self.places, *self.titles)


class Finder:
    """Finds the organisations of some `kinds` in a directory; without `kinds`, those of any kind.

    It tries the code, the present names, the names of other days, and then short names. It remembers its results, so
    build a new one after adding to the directory.
    """

    def __init__(self, directory: Directory, kinds: Collection[str] = ()) -> None:
        self.directory = directory
        self._kinds = kinds
        self._found: dict[tuple[Naming, date | None], Found] = {}
        self._near: dict[tuple[str, ...], Found] = {}
        self._similar: dict[Naming, Found] = {}

    def has_kind(self, organization: KnownOrganization) -> bool:
        """Check whether an organisation is of a kind that may own a row."""
        return not self._kinds or organization.kind in self._kinds

    def admits(self, organization: KnownOrganization) -> bool:
        """Check whether an organisation is of such a kind and still exists."""
        return self.has_kind(organization) and not organization.has_ended

    def may_stand_for_owner(self, organization: KnownOrganization) -> bool:
        """Check whether an organisation is of such a kind, or has one of such a kind below it."""
        return self.has_kind(organization) or bool(self.list_below(organization))

    def find_one(self, naming: Naming) -> KnownOrganization | None:
        """Return the owner of a row if it is certain."""
        found = self.find(naming)
        return found[0] if len(found) == 1 and self.admits(found[0]) else None

    def knows(self, text: str) -> bool:
        """Check whether a text names an organisation of any kind, which shows that its column holds such names."""
        return bool(self.find(Naming(text)))

    def find(self, naming: Naming, on: date | None = None) -> Found:
        """Return all that a row may name, including those that `admits` rejects; with `on`, those of that day.

        A village or office of the wrong kind stands for its branch if it has only one.
        """
        if (naming, on) not in self._found:
            named = self._find_named(naming, on)
            placed = [one for one in named if not self._lies_elsewhere(one, naming)]
            self._found[naming, on] = list(dict.fromkeys(map(self.descend, placed)))
        return self._found[naming, on]

    def find_predecessor(self, naming: Naming, on: date) -> KnownOrganization | None:
        """Return the owner of a row about a past day on which no present bearer of the name existed."""
        if any(one.existed_on(on) and not one.has_ended for one in self.find(naming)):
            return None
        # Titles count as places here, so that a younger village's rows do not go to its namesake in another township.
        found = self.find(naming._replace(places=naming.around, titles=()), on)
        return found[0] if len(found) == 1 and self.has_kind(found[0]) else None

    def search(self, text: str, near: Sequence[KnownOrganization] = (), on: date | None = None) -> Found:
        """Return those that a text names within the first of `near` that has any, and otherwise anywhere."""
        readings = self.directory.list_readings(text, near)
        if on is not None:
            readings = [[one for one in reading if one.existed_on(on)] for reading in readings]
        # 枫坪 in a register of townships is the township, whatever village has that name too.
        possible = [list(filter(self.may_stand_for_owner, reading)) for reading in readings]
        readings = list(filter(None, possible)) or list(filter(None, readings))
        for above in near:
            for reading in readings:
                if within := [one for one in reading if one.is_within(above)]:
                    return within
        return readings[0] if readings else []

    def around(self, *texts: str) -> Found:
        """Return the organisations that places and titles name. Each text is read within those that follow it."""
        if texts in self._near:
            return self._near[texts]
        near: Found = []
        for text in filter(None, reversed(texts)):
            found = self.directory.find_place(text)
            for above in near:
                found = [one for one in found if one.is_within(above)] or found
            if len(found) == 1:
                near.insert(0, found[0])
        self._near[texts] = list(dict.fromkeys(near))
        return self._near[texts]

    def descend(self, organization: KnownOrganization) -> KnownOrganization:
        """Return the only branch below an organisation of the wrong kind, and otherwise the organisation itself."""
        below = [] if self.has_kind(organization) else self.list_below(organization)
        return below[0] if len(below) == 1 and below[0].kind in BRANCHES else organization

    def list_below(self, above: KnownOrganization) -> Found:
        """List the possible owners below an organisation."""
        return self._below.get(above, [])

    def list_candidates(self, naming: Naming) -> Found:
        """List the owners that an unsettled row is likely to mean, the likeliest first.

        These are the bearers of the name, what lies below them and what they were merged into, and then those whose
        name contains the text or is contained in it.
        """
        named = [*self.find(naming), *self._find_named(naming, None)]
        meant = [owner for one in named for owner in self._list_heirs(one)]
        core = core_name(naming.name)
        similar = ((one, core_name(one.name)) for one in self._rank_similar(naming))
        overlapping = [one for one, other in similar if core and (core in other or other in core)]
        return list(dict.fromkeys((*meant, *overlapping)))

    def suggest(self, naming: Naming, most: int) -> Found:
        """List the candidates of an unsettled row, followed by the owners with the most similar names."""
        return list(dict.fromkeys((*self.list_candidates(naming), *self._rank_similar(naming))))[:most]

    @cached_property
    def owners(self) -> Found:
        """All organisations that may own a row, in the order of the tree."""
        return list(filter(self.admits, self.directory.by_code.values()))

    @cached_property
    def _below(self) -> dict[KnownOrganization, Found]:
        below = defaultdict(list)
        for owner in self.owners:
            for above in owner.all_above():
                below[above].append(owner)
        return below

    @cached_property
    def _by_character(self) -> dict[str, Found]:
        index = defaultdict(list)
        for owner in self.owners:
            for character in set(core_name(owner.name)):
                index[character].append(owner)
        return index

    @cached_property
    def _successors(self) -> dict[str, str]:
        """The code of the organisation into which each ended one was merged, by the code of the ended one."""
        codes = {one.key: code for code, one in self.directory.ended.items() if one.key}
        return {codes[key]: successor for key, successor in find_mergers(codes.keys()).items()}

    def _find_named(self, naming: Naming, on: date | None) -> Found:
        for text in (naming.code, naming.name):
            code = unicodedata.normalize("NFKC", text).strip()
            if one := self.directory.by_code.get(code) or self.directory.ended.get(code):
                return [one] if on is None or one.existed_on(on) else []
        near = self.around(*naming.places, *(title for title in naming.titles if title != naming.name))
        if not naming.name:
            return [one for one in near[:1] if on is None or one.existed_on(on)]
        if naming.office:
            # The top of the tree comes last, so that 第一支部 is sought everywhere if the office has none.
            offices = [naming.office, *list(naming.office.all_above())[-1:]]
            found = self.search(naming.name, [*near, *offices], on)
        else:
            found = self.search(naming.name, near, on)
        if not found and len(levels := split_path(naming.name)) > 1:
            inner = naming._replace(name=levels[0], places=(*levels[1:], *naming.places))
            return self.find(inner, on)
        # 枫坪 beside 枫坪乡 is the village of that name.
        return [one for one in found if one.kind is not Kind.STREET or one not in near] or found

    def _lies_elsewhere(self, organization: KnownOrganization, naming: Naming) -> bool:
        """Check whether the places that a row states exclude an organisation which it does not name by its code."""
        if not naming.places or organization.code in (naming.code, naming.name) or organization.kind is Kind.STREET:
            return False
        near = self.around(*naming.places)
        if any(organization.is_within(above) for above in near):
            return False
        streets = [above for above in organization.all_above() if above.kind is Kind.STREET]
        if near:
            # The branch of a school or bureau belongs to no township, wherever it stands.
            return bool(streets) or any(above.kind is not Kind.STREET for above in near)
        if not streets or self.directory.find(naming.name):
            return False
        # An unknown township may be beyond the user's scope, and have a village of the same short name.
        townships = [place for place in map(plain_word, naming.places) if place.endswith(STREETS)]
        own = name_variants(streets[0].name, self.directory.district)
        return bool(townships) and not any(form in place for form in own for place in townships)

    def _list_heirs(self, organization: KnownOrganization) -> Found:
        """List the possible owners at or below an organisation, or at or below the one that it was merged into."""
        heir: KnownOrganization | None = organization
        while heir and heir.has_ended:
            code = self._successors.get(heir.code, "")
            heir = self.directory.by_code.get(code) or self.directory.ended.get(code)
        if heir is None:
            return []
        return [*filter(self.admits, [heir]), *self.list_below(heir)[:MOST_COMPARED]]

    def _rank_similar(self, naming: Naming) -> Found:
        """Rank the owners that lie nearby or share a rare character with a name, by likeness and then by nearness."""
        if naming in self._similar:
            return self._similar[naming]
        text = naming.name or "".join(naming.around[:1])
        near = [*self.around(*naming.around), *filter(None, [naming.office])]
        nearby = list(islice(chain.from_iterable(map(self.list_below, near)), MOST_COMPARED))
        sharing = sorted((self._by_character.get(character, []) for character in sorted(set(core_name(text)))), key=len)
        compared = dict.fromkeys((*nearby, *islice(chain.from_iterable(sharing), MOST_COMPARED)))
        matcher = SequenceMatcher(None, b=strip_common_words(text, self.directory.district), autojunk=False)

        def rate(one: KnownOrganization) -> float:
            matcher.set_seq1(strip_common_words(one.name, self.directory.district))
            return matcher.ratio()

        self._similar[naming] = sorted(compared, key=rate, reverse=True)
        return self._similar[naming]


def split_path(cell: str) -> list[str]:
    """Split a cell that names several levels, such as 枫坪乡/竹溪村, into their names from the lowest up."""
    return [name for name in reversed(PATH.split(cell)) if name]


def list_options(organizations: Iterable[KnownOrganization]) -> list[tuple[str, str]]:
    """List the codes and labels that a question offers. Namesakes are labelled with the organisation above them."""
    listed = list(dict.fromkeys(organizations))
    bearers = Counter(one.name for one in listed)
    return [(one.code, one.label if bearers[one.name] > 1 else one.name) for one in listed]
