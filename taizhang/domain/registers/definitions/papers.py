"""What a paper that a register supplies consists of."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import NamedTuple

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.registers.definitions.steps import Interval
from taizhang.kernel.rules.formulas import Formula


class Source(NamedTuple):
    """What a placeholder stands for. It holds codes, so that a stored form still works when a label changes.

    `code` is that of a field or step. It is empty for the entry itself, and for the person whom the entry admitted.
    """

    group: str
    code: str
    part: str = ""


class Clause(NamedTuple):
    """The article of a regulation that was revised on a day, and the one that a paper of an earlier step cites."""

    text: str
    since: date
    earlier: str


class PartKind(StrEnum):
    """What a part of a paper's body is."""

    TEXT = "text"
    HEADING = "heading"
    TABLE = "table"
    LOG = "log"


class EntryTable(StrEnum):
    """The tables that can be printed of any entry."""

    FIELDS = "fields"
    CALCULATION = "calculation"
    STEPS = "steps"
    FILES = "files"
    SIGNATURES = "signatures"


class Dating(StrEnum):
    """Which day a paper of a step bears."""

    STEP = "step"
    PROPOSED = "proposed"  # that of the page, until the step is recorded
    BY_HAND = "by_hand"


class Signer(StrEnum):
    """Who signs a paper: the organisation of the entry, or the office above it."""

    OWN = "own"
    ABOVE = "above"


@dataclass(frozen=True, slots=True)
class PaperPart:
    """A text with placeholders, or the code of a table or log. It is left out unless its condition holds."""

    kind: PartKind
    content: str
    condition: Formula | None = None


@dataclass(frozen=True, slots=True)
class PaperDefinition:
    """A paper about an entry. One that states the decision of its step is a draft until that step counts."""

    code: str
    title: Wording
    step: str
    offered_after: str  # an earlier step, from which it can be prepared
    is_decision: bool
    dating: Dating
    signer: Signer | None
    heading: str  # the title as it is printed
    addressee: str
    parts: tuple[PaperPart, ...]
    signature: str
    note: Wording | None
    days: Mapping[str, Interval]  # placeholders of its own
    clauses: Mapping[str, Clause]  # likewise
    sources: Mapping[str, Source]  # of all other placeholders
