"""The hooks with which a procedure customises the papers, printouts and Word forms of its registers."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Protocol
from uuid import UUID

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Person, Placement
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.papers import PaperDefinition, PlaceholderSource
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.papers.places import Places
from taizhang.domain.registers.papers.values import FieldRow, Value
from taizhang.domain.registers.procedure import find_part


class PlaceholderReader(Protocol):
    """The part of `ValueReader` that a procedure may use to read its own placeholders."""

    @property
    def places(self) -> Places:
        """A lookup of the names of the organisations that managed the entries, and of the offices above them."""

    @property
    def named_places(self) -> Mapping[str, Placement]:
        """The placements of the organisations that the entries' fields refer to, keyed by organisation code."""

    def read(self, state: EntryState, source: PlaceholderSource) -> Value:
        """Return the value of the placeholder `source` for an entry."""

    def may(self, permission: Permission, entry: Entry) -> bool:
        """Check whether the user has a permission at the organisation of an entry."""


class PaperRules:
    """The stateless default rules for writing documents. A procedure registers its own subclass with `add_part`.

    A method that takes `states` is called once for all entries of a download, so that they can share queries.
    """

    # If true, the procedure refuses to correct what was decided, so documents print the present values. They note no
    # corrections, which only the entry's page shows.
    prints_present_values = False

    def choose_papers(self, state: EntryState, reached: list[PaperDefinition]) -> list[PaperDefinition]:
        """Return the documents to offer for an entry, chosen from `reached`, those that its steps make available."""
        return reached

    def find_number(self, state: EntryState, paper: PaperDefinition) -> str:
        """Return the document number that stands above the title of `paper`, or ""."""
        return ""

    def describe_withdrawal(self, state: EntryState) -> str:
        """Return the sentence that marks all documents of an entry as withdrawn, or "" if they stand."""
        return ""

    def offers_supplied_form(self, state: EntryState) -> bool:
        """Check whether an entry gets the Word form that comes with its register, or an office's version of it."""
        return True

    def read_placeholder(
        self, states: Sequence[EntryState], source: PlaceholderSource, reader: PlaceholderReader
    ) -> Mapping[UUID, Value]:
        """Return the value of a procedure's own placeholder `source` for each entry, keyed by entry ID.

        `definitions/placeholders.py` lists the placeholders. Omit an entry to which the placeholder does not apply.
        """
        return {}

    def find_roster_day(self, state: EntryState) -> date:
        """Return the day as of which an entry's printed documents state a person's age and membership status."""
        return state.on

    def find_reveal_reason(self, state: EntryState) -> str:
        """Return the reason to log if the entry's built-in form needs unmasked numbers, or "" if it does not."""
        return ""

    def explains_absence(self, state: EntryState, person: Person) -> bool:
        """Return whether a document may name `person` without warning that they are not a member.

        This is so if the entry itself explains why they are not.
        """
        return False

    def revise_field_rows(self, state: EntryState, rows: Mapping[str, FieldRow]) -> Mapping[str, FieldRow]:
        """Return the rows that are printed in the table of an entry's fields. `rows` has the usual ones by code."""
        return rows

    def find_step_origins(self, states: Sequence[EntryState]) -> Mapping[UUID, UUID | None]:
        """Map step IDs to the ID of the organisation that took the step, if that may not be the entry's owner.

        None means that the organisation is unknown.
        """
        return {}


def find_paper_rules(state: EntryState) -> PaperRules:
    """Return the rules for the documents of an entry."""
    return find_part(state.definition, PaperRules)


def group_by_rules(states: Iterable[EntryState]) -> Mapping[PaperRules, list[EntryState]]:
    """Group entry states by their `PaperRules`, since versions of one register may have different procedures."""
    groups = defaultdict(list)
    for state in states:
        groups[find_paper_rules(state)].append(state)
    return groups
