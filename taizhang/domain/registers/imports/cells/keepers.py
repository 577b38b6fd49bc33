"""Look up the organisations that keep a register by their names, as the file of one office writes them."""

import re
from collections.abc import Collection
from difflib import SequenceMatcher
from heapq import nlargest

from django.utils.translation import gettext

from taizhang.core.import_questions import Answers, Question
from taizhang.domain.imports.finder.directory import Directory, Found, KnownOrganization
from taizhang.kernel.tables.sheets import Table

OFFICE = "office:"  # before a name, in the key of the question whom it means
AROUND_PLACE = re.compile(r"^\d+[、.]?|(?:街道|镇|乡)?(?:办事处|办|(?:人民)?政府)?$")
STREETS = ("街道", "镇", "乡")
# Offices that are offered for a name that none has, and for one that many have.
ALIKE = 4
MOST_OFFERED = 30


class Keepers:
    """The organisations that keep a register and that the user may change; `home` is the office of the file."""

    def __init__(self, directory: Directory, kinds: Collection[str], office: str) -> None:
        self._directory = directory
        self._kinds = kinds
        self._found: dict[str, Found] = {}
        self.home = directory.by_code.get(office)
        self.by_code = {code: known for code, known in directory.by_code.items() if known.kind in kinds}

    def is_within(self, organization: KnownOrganization) -> bool:
        """Return whether an organisation is the office of the file or lies below it."""
        return self.home is None or organization is self.home or organization.stands_below(self.home)

    def find(self, text: str) -> Found:
        """Return those that a text may mean: within the office of the file, else all of that name."""
        if text not in self._found:
            levels = [self.home, *self.home.all_above()] if self.home else []
            found = self._search(text, levels)
            if not all(map(self.is_within, found)):
                found = [known for start in range(len(levels)) for known in self._search(text, levels[start:])]
            self._found[text] = list(dict.fromkeys(found))
        return self._found[text]

    def _search(self, text: str, near: Found) -> Found:
        """Search a name as written, then as the organisation of a street has it: 淮河路办事处 is 淮河路街道."""
        place = AROUND_PLACE.sub("", text)
        for name in (text, *(f"{place}{ending}" for ending in STREETS if len(place) > 1)):
            if found := [known for known in self._directory.find(name, near) if known.kind in self._kinds]:
                return found
        return []

    def find_in_title(self, table: Table) -> KnownOrganization | None:
        """Return the one that the title or the name of the sheet mentions."""
        named = self._directory.around(*reversed(table.above), table.sheet.name)
        return next((known for known in named if known.kind in self._kinds), None)

    def choose(self, name: str, rows: int, answers: Answers) -> tuple[KnownOrganization | None, list[Question]]:
        """Return the only one of a name, or the one that the user chose; otherwise ask."""
        found = self.find(name)
        if chosen := found[0] if len(found) == 1 else self.by_code.get(answers.get(f"{OFFICE}{name}", "")):
            return chosen, []
        alike = found[:MOST_OFFERED] or nlargest(
            ALIKE, self.by_code.values(), key=lambda known: SequenceMatcher(None, name, known.name).ratio()
        )
        options = {
            known.code: _name_fully(known) for known in (*alike, self.home) if known and known.kind in self._kinds
        }
        text = gettext("Which organisation is “%(name)s”?") % {"name": name}
        return None, [Question(f"{OFFICE}{name}", text, rows, tuple(options.items()))]


def _name_fully(organization: KnownOrganization) -> str:
    return f"{organization.name}（{organization.above.name}）" if organization.above else organization.name
