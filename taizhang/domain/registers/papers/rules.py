"""What a procedure may change about the papers, printouts and Word forms of its registers."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Protocol
from uuid import UUID

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Person, Placement
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.papers import PaperDefinition, Source
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.papers.places import Places
from taizhang.domain.registers.papers.values import FieldRow, Value
from taizhang.domain.registers.procedure import find_part


class Reader(Protocol):
    """What a procedure may use of the `ValueReader` that asks it for a placeholder."""

    @property
    def places(self) -> Places:
        """The organisations that kept the entries, and their offices."""

    @property
    def named_places(self) -> Mapping[str, Placement]:
        """The organisations that the fields of the entries name, by their codes."""

    def read(self, state: EntryState, source: Source) -> Value:
        """Read another placeholder of an entry."""

    def may(self, permission: Permission, entry: Entry) -> bool:
        """Check whether the user has a permission at the organisation of an entry."""


class PaperRules:
    """The rules by which documents are written. A procedure supplies a subclass with `add_part`; it keeps no state.

    A method that gets `states` is called for all entries of a download at once, so that they can share queries.
    """

    def choose_papers(self, state: EntryState, reached: list[PaperDefinition]) -> list[PaperDefinition]:
        """Choose the papers that are offered for an entry, from those whose steps it has reached."""
        return reached

    def offers_supplied_form(self, state: EntryState) -> bool:
        """Check whether an entry gets the Word form that comes with its register, or an office's version of it."""
        return True

    def read_placeholder(self, states: Sequence[EntryState], source: Source, reader: Reader) -> Mapping[UUID, Value]:
        """Read a placeholder of the procedure's own group, and return its values by the keys of the entries.

        `definitions/placeholders.py` lists the placeholders. An entry that is left out does not have this one.
        """
        return {}

    def find_roster_day(self, state: EntryState) -> date:
        """Return the day as of which the papers of an entry state a person's age and standing."""
        return state.on

    def find_reveal_reason(self, state: EntryState) -> str:
        """Return the reason that is logged if the keeper needs the supplied form with whole numbers; or nothing."""
        return ""

    def explains_absence(self, state: EntryState, person: Person) -> bool:
        """Check whether an entry itself says why a person whom it names is no member, so that no warning is needed."""
        return False

    def revise_field_rows(self, state: EntryState, rows: Mapping[str, FieldRow]) -> Mapping[str, FieldRow]:
        """Return the rows that are printed in the table of an entry's fields. `rows` has the usual ones by code."""
        return rows

    def find_step_origins(self, states: Sequence[EntryState]) -> Mapping[UUID, UUID | None]:
        """Find who took the steps that the keeper may not have taken, by their keys; None if that is unknown."""
        return {}


def find_paper_rules(state: EntryState) -> PaperRules:
    """Return the rules for the documents of an entry."""
    return find_part(state.definition, PaperRules)


def group_by_rules(states: Iterable[EntryState]) -> Mapping[PaperRules, list[EntryState]]:
    """Group entries by their rules, since the versions of one register may have different procedures."""
    groups = defaultdict(list)
    for state in states:
        groups[find_paper_rules(state)].append(state)
    return groups
