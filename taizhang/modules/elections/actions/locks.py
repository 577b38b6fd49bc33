"""Lock an election for one change, and refuse changes that its stage does not allow."""

from collections.abc import Collection, Iterable
from typing import Any
from uuid import UUID

from taizhang.core.actions import Note, note
from taizhang.core.actor import Actor
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.elections.choices import ElectionStage
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.proceedings import Proceedings, load_proceedings

EDITABLE = (ElectionStage.PREPARING, ElectionStage.VOTING, ElectionStage.RETURNED)
OPEN_AGAIN = N_("Open the page again to see where it stands.")
STAGE_REFUSALS = {
    ElectionStage.SUBMITTED: (N_("The result has been submitted."), N_("Withdraw it first if it must be changed.")),
    ElectionStage.CONFIRMED: (
        N_("The election has been approved."),
        N_("If it is wrong, ask the office above to revoke the approval."),
    ),
    ElectionStage.CANCELLED: (N_("The election has been cancelled."), N_("Restore it, or open a new one.")),
}


def lock_election(election: Election, stages: Collection[ElectionStage] = EDITABLE) -> Proceedings:
    """Lock an election until the transaction ends, and return its `Proceedings` (its voters, rounds and result).

    Refuse if the election's stage is not one of `stages`.
    """
    # Lock first, so that the stage is read after any wait for the lock.
    Election.objects.select_for_update().get(pk=election.pk)
    current = Election.objects.with_stage().select_related("organization", "activity__submission").get(pk=election.pk)
    stage = ElectionStage(current.stage)
    if stage not in stages:
        rule, remedy = STAGE_REFUSALS.get(stage, (N_("The election is not at this step."), OPEN_AGAIN))
        raise Refused(rule, remedy, code="elections.stage")
    return load_proceedings(current)


def refuse_after_voting(proceedings: Proceedings) -> None:
    """Refuse a change to the day, seats, voters or candidates once an election has a round of voting."""
    if proceedings.rounds:
        raise Refused(
            N_("Voting has begun, so the day, the seats, the eligible voters and the candidates are fixed."),
            N_("To correct them, delete the rounds first, beginning with the last."),
            code="elections.voting-begun",
        )


def require_among(proceedings: Proceedings, people: Iterable[UUID], allowed: Collection[UUID], rule: str) -> None:
    """Refuse if any of `people` is not in `allowed`. `rule` is the message, with a `{names}` placeholder."""
    if others := [key for key in people if key not in allowed]:
        names = [proceedings.members[key].label if key in proceedings.members else str(key) for key in others]
        raise Refused(rule, N_("Choose from the list."), code="elections.person", names=names)


def note_election(
    verb: str, proceedings: Proceedings, by: Actor, also_rests_on: Iterable[UUID] = (), **details: Any
) -> None:
    """Write an audit entry about an election. `details` must never include a ground for exclusion.

    The actor must have seen the election as it is now, and also the rows `also_rests_on`.
    """
    label = f"{proceedings.place.name} {proceedings.election.held_on}"
    rests_on = [proceedings.election.pk, *also_rests_on]
    note(Note(verb, proceedings.election, by, label=label, details=details, rests_on=rests_on))


def refuse_open_round(proceedings: Proceedings) -> None:
    """Refuse if the election has a phone vote that is not closed yet."""
    if proceedings.open_round:
        raise Refused(
            N_("A vote on phones is open."),
            N_("End it first. If its codes are lost, delete the round and print new ones."),
            code="elections.open",
        )
