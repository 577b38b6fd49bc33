"""The locks that votes put on the values of register entries.

What a meeting has voted on counts until the office above confirms that it was mistyped. A real change needs a new vote,
so the steps of the old one are undone first, which lifts their locks.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from uuid import UUID

from taizhang.domain.orgs.names import find_last_places
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.history import load_decisions
from taizhang.domain.registers.definitions.steps import NEAREST
from taizhang.domain.registers.steps.closures import Closure, Reviewers


class Vote(Closure):
    """A lock on the values that a meeting has voted on. Anybody who keeps the entry may ask its office for a change."""

    @property
    def needs_two(self) -> bool:
        """Always True, because no single person may change what a meeting has decided."""
        return True


def find_votes(states: Sequence[EntryState], on: date) -> dict[UUID, list[Vote]]:
    """Return the locks of each entry's votes, the earliest first, keyed by entry ID.

    Entries without a vote cost no query.
    """
    voted = [state for state in states if not state.definition.voting_steps.isdisjoint(state.taken)]
    if not voted:
        return {}
    reviewers = Reviewers(voted, on)
    claims = []
    for decisions in load_decisions(voted).values():
        state = decisions.state
        voting = state.definition.voting_steps
        # A value that the form of the next vote asks for is decided again there.
        asked = {code for step in state.next_steps if step.code in voting for code in step.fields}
        for decision in decisions.decisions:
            if decision.step.code in voting and decision.taken.confirmed:
                office_id = reviewers.find(state, replace(decision.step, review=decision.step.review or NEAREST))
                claims.append((decision, decision.kept - asked, office_id))
    places = find_last_places({office_id for _decision, _basis, office_id in claims}, on)
    votes: dict[UUID, list[Vote]] = {}
    for decision, basis, office_id in claims:
        place = places[office_id]
        vote = Vote(decision.taken, decision.step, basis, office_id, place.short_name, place.path)
        votes.setdefault(decision.taken.entry_id, []).append(vote)
    return votes
