"""`Workflow`, a table of state transitions, and the states and moves of a review."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum

from taizhang.kernel.errors import N_, Refused, Word


@dataclass(frozen=True)
class Workflow[S: StrEnum, M: StrEnum]:
    """A table of transitions from (state, move) to the next state.

    The values of the states and moves are English texts, which are translated when shown.
    """

    arrows: Mapping[tuple[S, M], S]

    def moves_from(self, state: S) -> tuple[M, ...]:
        """Return the moves possible in a state, in the order of the table."""
        return tuple(move for start, move in self.arrows if start == state)

    def after(self, state: S, move: M) -> S:
        """Return the state that `move` leads to from `state`, or refuse and list the possible moves."""
        if (state, move) in self.arrows:
            return self.arrows[state, move]
        raise self._impossible(state, move)

    def _impossible(self, state: S, move: M) -> Refused:
        possible = self.moves_from(state)
        remedy = N_("You can now: {possible}.") if possible else N_("You cannot do anything more with it.")
        return Refused(
            N_("“{move}” is not possible: the current status is “{state}”."),
            remedy,
            code="workflow.impossible",
            move=Word(move.value),
            state=Word(state.value),
            possible=tuple(Word(allowed.value) for allowed in possible),
        )


class State(StrEnum):
    """The review state of something submitted."""

    DRAFT = N_("draft")
    SUBMITTED = N_("submitted")
    RETURNED = N_("returned")
    APPROVED = N_("approved")
    WITHDRAWN = N_("withdrawn")


class Move(StrEnum):
    """A transition in the workflow of a review.

    `REOPEN` undoes an approval. `RECALL` undoes a return, or the withdrawal of returned work.
    """

    SUBMIT = N_("submit")
    RETURN = N_("return")
    APPROVE = N_("approve")
    WITHDRAW = N_("withdraw")
    REOPEN = N_("reopen")
    RECALL = N_("recall")
