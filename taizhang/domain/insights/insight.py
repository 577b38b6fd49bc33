"""An insight is a statement about an office and a period that its records prove."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from enum import StrEnum

from taizhang.core.language import localized
from taizhang.domain.insights.cells import Cell
from taizhang.domain.insights.patterns import Pattern, get_patterns
from taizhang.domain.orgs.models import Placement

WHO = "who"  # the word with the names of its units
DUE = "due"  # the word with the last day of its request
NAME = re.compile(r"\{(\w+)\}")
CLAUSE = re.compile(r"\[([^\[\]]*)\]")


class Section(StrEnum):
    """What an insight is to a reader. The last section is written by documents, from their previous issue."""

    JUDGEMENT = "judgement"
    CHANGES = "changes"
    EVENTS = "events"
    ACHIEVEMENTS = "achievements"
    PROBLEMS = "problems"
    COMMENTS = "comments"
    REQUIREMENTS = "requirements"  # the demands; templates name the section so
    FOLLOW_UP = "follow_up"


@dataclass(frozen=True, slots=True)
class RequestedWork:
    """What must be done about the rows of one cell. Without a day of its own, it gets the working days of its watch."""

    watch: str
    cell: str  # the name of the cell
    due_on: date | None = None
    is_assigned: bool = True  # false if the rows themselves are on the to-do lists of the same units
    is_later: bool = False  # whether it is about the duties since a locked period


Request = RequestedWork  # the earlier name, which extensions may import


@dataclass(frozen=True, slots=True)
class Insight:
    """The numbers and the words for a kind's pattern. Its first cell is the one that it is about.

    Pass every field after `kind` by keyword. Their order stays, because earlier extensions pass them by position.
    """

    kind: str
    subject: str = ""  # tells several of one kind apart, such as the code of a requirement
    weight: float = 0
    cells: Mapping[str, Cell] = field(default_factory=dict)
    words: Mapping[str, str] = field(default_factory=dict)
    units: Sequence[Placement] = ()  # directly below the office
    request: RequestedWork | None = None
    is_minor: bool = False  # whether a problem has too few rows to mark the whole period
    fixed_key: str = ""  # of one that stays the same statement when its kind changes
    items: str = ""  # the patterns of an enumeration, which take the place of {items}
    is_grave: bool = False  # whether a document prints it besides its usual number of problems

    @property
    def key(self) -> str:
        """What identifies it from one day to the next."""
        return self.fixed_key or (f"{self.kind}:{self.subject}" if self.subject else self.kind)

    @property
    def main_cell(self) -> Cell:
        """The cell that it is about."""
        return next(iter(self.cells.values()))

    @property
    def pattern(self) -> Pattern:
        """The sentences of its kind."""
        pattern = get_patterns()[self.kind]
        return replace(pattern, text={code: text.replace("{items}", self.items) for code, text in pattern.text.items()})

    @property
    def heading(self) -> str:
        """Its heading in the active language; empty if its kind has none."""
        return localized(**self.pattern.heading).format_map(self.words) if self.pattern.heading else ""

    def list_pieces(self) -> Iterator[str | Cell]:
        """Yield its sentence in the active language, with a cell in the place of each number."""
        text = drop_clauses(localized(**self.pattern.text), {*self.cells, *self.words})
        for position, piece in enumerate(NAME.split(text)):
            yield (self.cells.get(piece) or self.words[piece]) if position % 2 else piece


def drop_clauses(pattern: str, names: Collection[str]) -> str:
    """Leave out each clause in brackets that needs a missing name, and the brackets of the others."""
    return CLAUSE.sub(lambda match: match[1] if set(NAME.findall(match[1])) <= set(names) else "", pattern)
