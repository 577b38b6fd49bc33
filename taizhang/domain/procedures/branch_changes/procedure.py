"""The procedure that keeps a request for a change of a branch in agreement with the tree and the roster."""

import unicodedata
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.safeguards.doubts import Doubt
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.procedures.branch_changes.actions import find_made_change, undo_branch_change
from taizhang.domain.procedures.branch_changes.requests import (
    OBSTACLE,
    REMEDY,
    read_request,
    require_request,
)
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.branch_changes import (
    APPROVED,
    CHANGED,
    REFUSED,
    REPLY_NUMBER,
    REQUESTED,
    is_about_branch_changes,
)
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.rules import EntryRules, Values
from taizhang.domain.registers.models import Entry, StepTaken, Turn
from taizhang.domain.registers.procedure import Procedure
from taizhang.kernel import trees
from taizhang.kernel.errors import N_, Refused

# The fields that the request states, and on which the reply therefore rests.
SUBSTANCE = frozenset({"branch", "change", "new_name", "formal_count", "moving", "into", "secretary", "reason"})


class BranchChangeProcedure(Procedure):
    """The procedure whose last step counts only once the tree shows the change. `make_branch_change` does both."""

    is_prompt = True

    def serves(self, definition: RegisterDefinition) -> bool:
        return is_about_branch_changes(definition)

    def check_step(self, state: EntryState, step: StepDefinition, on: date) -> None:
        """Refuse to request or approve what cannot be done, and to record a change that was not made."""
        if step.code not in (REQUESTED, APPROVED, CHANGED):
            return
        request = require_request(state)
        if step.code == REQUESTED and request.is_made:
            raise Refused(N_("What is requested is the case already."), REMEDY, code=OBSTACLE)
        if step.code == CHANGED and not request.is_made:
            raise Refused(N_("This change has not been made yet."), N_("Make the change first."), code=OBSTACLE)

    def undo_step(self, state: EntryState, taken: StepTaken, because: str, by: Actor) -> None:
        """Undo the change together with the step that made it. Refuse if it was made directly, and still stands."""
        if taken.step != CHANGED:
            return
        if made := find_made_change(state.entry):
            undo_branch_change(state.entry, made, because, by)
        elif (request := read_request(state)) and request.is_made:
            raise Refused(
                N_("This change was made directly, so undoing the step would not take it back."),
                N_("Correct the day of the step, or change the organisation on its page."),
                code=OBSTACLE,
            )

    def address_turns(self, turns: list[Turn], states: Sequence[EntryState], on: date) -> list[Turn]:
        """List an approved change as present work although it has no deadline, because the branch waits for it."""
        entry_ids = {state.entry.pk for state in states}
        for turn in turns:
            if turn.entry_id in entry_ids and turn.code == CHANGED:
                turn.is_handed_over = True
        return turns


class BranchChangeEntryRules(EntryRules):
    """The entry rules that keep an entry as it was when it was answered, and when its change was made."""

    def find_faults(self, states: Iterable[EntryState], touched: Collection[str] | None) -> dict[UUID, Refused]:
        """Refuse to correct a request that has been answered, or the day of a change that the entry has made."""
        is_reworded = not SUBSTANCE.isdisjoint(touched or ())
        if not is_reworded and CHANGED not in (touched or ()):
            return {}
        faults = {}
        for state in states:
            if CHANGED in state.taken and find_made_change(state.entry):
                rule = N_("The change has been made with these details.")
                remedy = N_("Undo that step first, and take it again afterwards.")
            elif is_reworded and (APPROVED in state.taken or REFUSED in state.taken):
                rule = N_("The request has been answered with these details.")
                remedy = N_("The committee must undo its reply first, and reply again after the correction.")
            else:
                continue
            faults[state.entry.pk] = Refused(rule, remedy, code="registers.closed")
        return faults

    def find_doubts(self, entry: Entry, before: Values, on: date) -> Iterator[Doubt]:
        """Ask about the number of a reply that the same street or unit has given to another reply."""
        typed = entry.values.get(REPLY_NUMBER)
        if not typed or typed == before.get(REPLY_NUMBER):
            return
        path = find_nearest_place(entry.organization_id, on).path
        committee_path = (*trees.above(path), path)[:2][-1]
        replies = Entry.objects.of(entry.register_code).active().filter(values__has_key=REPLY_NUMBER)
        for other in replies.within(committee_path, on).exclude(pk=entry.pk).order_by("year", "serial"):
            if _normalize(other.values[REPLY_NUMBER]) == _normalize(typed):
                yield Doubt(
                    N_("The reply in {entry} already has the number {number}."),
                    N_("Check the number, unless one reply answers both requests."),
                    code="registers.reply-number",
                    entry=other.reference,
                    number=typed,
                )
                return

    def remove(self, entries: Sequence[Entry]) -> None:
        """Refuse to remove an entry while the change that it made stands."""
        if any(map(find_made_change, entries)):
            rule = N_("The change has been made with these details.")
            raise Refused(rule, N_("Undo that step first."), code="registers.closed")


def _normalize(number: str) -> str:
    """Reduce a document number to its letters and digits, because clerks type several kinds of bracket."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", number)))
