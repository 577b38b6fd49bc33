"""The part of a procedure that takes part in adding, correcting and removing entries."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.doubts import Doubt
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Correction, Entry, Register
from taizhang.kernel.errors import Refused

Values = Mapping[str, Any]


class EntryRules:
    """What a procedure adds to the actions on entries. Each call is about entries of one version of a register.

    An argument `states` costs its queries only when it is iterated, and may be iterated only once.
    """

    # If it is true, `find_duplicates` and `correct` tell entries apart. Otherwise the key of the register does.
    identifies_entries = False

    def prepare(self, entries: Sequence[Entry], by: Actor, told_apart: Collection[UUID] = ()) -> None:
        """Complete new or restored entries before they are saved. The user said that `told_apart` are no doubles."""

    def list_completed_fields(self, definition: RegisterDefinition) -> Collection[str]:
        """List the fields that `prepare` may fill, so that an entry which is sent twice is still recognised."""
        return ()

    def complete_changes(self, entry: Entry, changes: Values) -> Values:
        """Return the values of a correction, together with those that follow from them."""
        return changes

    def find_duplicates(self, entries: Sequence[Entry]) -> dict[UUID, Refused]:
        """Return a refusal for each entry that is about the same thing as another; see `identifies_entries`."""
        return {}

    def find_faults(self, states: Iterable[EntryState], touched: Collection[str] | None) -> dict[UUID, Refused]:
        """Return a refusal for each entry that breaks a rule after a change.

        `touched` has the changed fields, steps and logs, and is None for new entries.
        """
        return {}

    def find_doubts(self, entry: Entry, before: Values, on: date) -> Iterable[Doubt]:
        """Question values that a user has just typed; `before` is empty for a new entry."""
        return ()

    def correct(self, corrections: Sequence[Correction], by: Actor) -> None:
        """Pass corrected values on to the rows that depend on them, before the entries are checked."""

    def apply(self, definition: RegisterDefinition, states: Iterable[EntryState], by: Actor) -> None:
        """Update other rows after any change of entries: added, corrected, removed, restored, or with other steps."""

    def announce(self, states: Iterable[EntryState], by: Actor) -> None:
        """Tell those concerned about entries that were added or corrected, or whose steps have changed."""

    def tells_parties(self, entry: Entry) -> bool:
        """Check whether the engine is to tell the parties of a new entry, because `announce` does not."""
        return True

    def remove(self, entries: Sequence[Entry]) -> None:
        """Delete what has existed only for entries that were just removed."""

    def add_missing_entries(self, register: Register, by: Actor) -> None:
        """Add the entries that follow from other data. It runs every night, and must be safe to repeat."""

    def adopt(self, register: Register, by: Actor) -> None:
        """Complete the stored entries after an office has adopted a new version of a supplied register."""
