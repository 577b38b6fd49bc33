"""Look up the organisations that keep a register by their names, as the file of one office writes them."""

from collections.abc import Collection, Sequence

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.imports.finder.directory import Directory, Found, KnownOrganization
from taizhang.domain.imports.finder.finder import Finder, Naming
from taizhang.kernel.tables.sheets import Table

OFFICE = "office:"  # before a name, in the key of the question whom it means
# Offices that are offered for a name that none has, and for one that many have.
ALIKE = 4
MOST_OFFERED = 30


class Keepers:
    """The organisations that keep a register and that the user may change; `home` is the office of the file."""

    def __init__(self, directory: Directory, kinds: Collection[str], office: str) -> None:
        self.finder = Finder(directory, kinds)
        self.home = directory.by_code.get(office)
        self.by_code = {known.code: known for known in self.finder.owners}

    def is_within(self, organization: KnownOrganization) -> bool:
        """Return whether an organisation is the office of the file or lies below it."""
        return self.home is None or organization.is_within(self.home)

    def find(self, text: str) -> Found:
        """Return the keepers that a text may mean: within the office of the file, else all of that name.

        One that was merged counts too, so that its rows are asked about and do not go to the office of the file.
        """
        found = self.finder.find(Naming(text, office=self.home))
        return [known for known in found if self.finder.has_kind(known)]

    def find_in_title(self, table: Table) -> KnownOrganization | None:
        """Return the one that the title or the name of the sheet mentions."""
        named = self.finder.around(*reversed(table.above), table.sheet.name)
        return next(filter(self.finder.admits, named), None)

    def ask(self, namings: Sequence[Naming], rows: int) -> Question:
        """Ask which keeper is meant by a name, which some rows have with different places around it."""
        name = namings[0].name
        likely = [known for naming in namings[:MOST_OFFERED] for known in self.finder.list_candidates(naming)]
        offered = list(dict.fromkeys(likely))[:MOST_OFFERED]
        if len(offered) < ALIKE and not self.find(name):
            offered += self.finder.suggest(namings[0], ALIKE)
        if self.home and self.finder.admits(self.home):
            offered.append(self.home)
        options = {known.code: known.label for known in offered or self.finder.owners[:ALIKE]}
        text = gettext("Which organisation is “%(name)s”?") % {"name": name}
        return Question(f"{OFFICE}{name}", text, rows, tuple(options.items()))
