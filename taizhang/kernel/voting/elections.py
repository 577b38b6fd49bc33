"""The arithmetic of an election: terms, quorum, candidates, consistent counts and winners.

The rules come from 中国共产党基层组织选举工作条例 (2020) and 关于党的基层组织任期的意见 (2018).
"""

from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import add_months, add_years
from taizhang.kernel.voting.quorum import FOUR_FIFTHS, MORE_THAN_HALF, check_election, check_quorum, require_count
from taizhang.kernel.voting.share import Share

NOTICE_MONTHS = 6
SURPLUS = Share(1, 5)  # A committee election needs this share of the seats as extra candidates.
SMALLEST_COMMITTEE = 3


@dataclass(frozen=True, slots=True)
class TermOfOffice:
    """The years for which a committee or a secretary was elected."""

    elected_on: date
    years: int

    @property
    def ends_on(self) -> date:
        """The day by which the next election is due."""
        return add_years(self.elected_on, self.years)

    @property
    def reminder_on(self) -> date:
        """The day from which the branch is reminded."""
        return add_months(self.ends_on, -NOTICE_MONTHS)

    def allows(self, day: date) -> bool:
        """Check whether an election on `day` is within a year of the end of the term."""
        return add_years(self.ends_on, -1) <= day <= add_years(self.ends_on, 1)


def find_entitled[K: Hashable](voters: Iterable[K], left_out: Collection[K]) -> list[K]:
    """Return the voters expected at an election (应到会): the distinct `voters` not in `left_out`."""
    return [voter for voter in dict.fromkeys(voters) if voter not in left_out]


def require_quorum(entitled: int, here: int) -> None:
    """Refuse a vote at which fewer than four fifths of those entitled are present."""
    verdict = check_quorum(entitled, here, FOUR_FIFTHS)
    if not verdict.holds:
        raise Refused(
            N_("{here} of the {entitled} entitled are present. An election needs four fifths, at least {needed}."),
            N_("Wait for {missing} more, or hold the election on another day."),
            code="elections.too-few-present",
            here=here,
            entitled=entitled,
            needed=verdict.needed,
            missing=verdict.needed - here,
        )


def count_least_candidates(seats: int) -> int:
    """Return the minimum number of candidates for a committee: a fifth more than `seats`, rounded up."""
    return seats + SURPLUS.needed(seats)


def require_surplus(seats: int, candidates: int) -> None:
    """Refuse an election of a committee unless there are at least a fifth more candidates than seats."""
    least = count_least_candidates(seats)
    if candidates < least:
        raise Refused(
            N_("There must be a fifth more candidates than seats: at least {least} for {seats}. There are {number}."),
            N_("Name {missing} more."),
            code="elections.too-few-candidates",
            least=least,
            seats=seats,
            number=candidates,
            missing=least - candidates,
        )


@dataclass(frozen=True, slots=True)
class Papers:
    """The ballot papers of one round, as the tellers counted them."""

    handed_out: int
    returned: int
    valid: int = 0
    spoilt: int = 0
    blank: int = 0  # Valid papers that vote for nobody.

    @property
    def void(self) -> bool:
        """Whether more papers were returned than handed out, which voids the round."""
        return self.returned > self.handed_out

    def check_handed_out(self, here: int) -> None:
        """Refuse negative counts, or a number of papers handed out that differs from the voters present."""
        for number in (self.handed_out, self.returned, self.valid, self.spoilt, self.blank):
            require_count(number)
        if self.handed_out != here:
            raise Refused(
                N_("{handed_out} papers were handed out, but {here} voters are present. Each gets exactly one."),
                N_("Count again, or correct who is present."),
                code="elections.handed-out",
                handed_out=self.handed_out,
                here=here,
            )

    def check(self, here: int, seats: int, votes: Collection[int]) -> None:
        """Raise `Refused` unless the papers, the voters present (`here`) and the `votes` are consistent."""
        self.check_handed_out(here)
        if self.void:
            raise Refused(
                N_("{returned} papers came back, more than the {handed_out} handed out. That voids the round."),
                N_("Count again. If the numbers are right, record the round as void and vote again."),
                code="elections.more-returned",
                returned=self.returned,
                handed_out=self.handed_out,
            )
        if self.valid + self.spoilt != self.returned:
            raise Refused(
                N_("{valid} valid and {spoilt} spoilt papers make {counted}, but {returned} came back."),
                N_("Count again. Every paper that came back is either valid or spoilt."),
                code="elections.papers-do-not-add-up",
                valid=self.valid,
                spoilt=self.spoilt,
                counted=self.valid + self.spoilt,
                returned=self.returned,
            )
        self._check_votes(seats, votes)

    def _check_votes(self, seats: int, votes: Collection[int]) -> None:
        require_count(min(votes, default=0))
        if max(votes, default=0) > self.valid:
            raise Refused(
                N_("Somebody has {votes} votes from {valid} valid papers. A paper gives each person one vote at most."),
                N_("Count again."),
                code="elections.more-votes-than-papers",
                votes=max(votes),
                valid=self.valid,
            )
        if sum(votes) > self.valid * seats:
            raise Refused(
                N_("The votes add up to {votes}, but {valid} valid papers for {seats} seats hold at most {most}."),
                N_("Count again. A paper with more names than seats is spoilt."),
                code="elections.votes-do-not-add-up",
                votes=sum(votes),
                valid=self.valid,
                seats=seats,
                most=self.valid * seats,
            )
        if sum(votes) + self.blank < self.valid:
            raise Refused(
                N_("The votes add up to {votes}, so at least {least} of the {valid} valid papers are for nobody."),
                N_("Count the papers that are only against or abstain, and enter them as for nobody."),
                code="elections.votes-missing",
                votes=sum(votes),
                valid=self.valid,
                least=self.valid - sum(votes),
            )


@dataclass(frozen=True, slots=True)
class RoundResult[K: Hashable]:
    """The result of one round of an election.

    `standing` lists the candidates for the next round, if seats remain open.
    """

    elected: tuple[K, ...]  # Sorted by votes, the most first.
    open_seats: int
    standing: tuple[K, ...] = ()
    is_tie: bool = False


def decide_round[K: Hashable](votes: Mapping[K, int], seats: int, entitled: int) -> RoundResult[K]:
    """Decide a round of an election, filling the seats with the candidates who have the most votes.

    A winner needs the votes of over half of `entitled`. Candidates tied for the last seats go to another round. If too
    few have a majority, the best of the others go to another round: a fifth more than there are open seats, and anybody
    tied with the last of them.
    """
    ranked = sorted(votes, key=lambda name: -votes[name])
    majority = [name for name in ranked if check_election(entitled, votes[name]).holds]
    if len(majority) > seats and votes[majority[seats]] == votes[majority[seats - 1]]:
        ahead = tuple(name for name in majority if votes[name] > votes[majority[seats]])
        tied = tuple(name for name in majority if votes[name] == votes[majority[seats]])
        return RoundResult(ahead, seats - len(ahead), tied, is_tie=True)
    chosen = tuple(majority[:seats])
    open_seats = seats - len(chosen)
    return RoundResult(chosen, open_seats, _find_best(ranked[len(chosen) :], votes, count_least_candidates(open_seats)))


def _find_best[K: Hashable](ranked: Sequence[K], votes: Mapping[K, int], number: int) -> tuple[K, ...]:
    best = ranked[:number]
    return tuple(name for name in ranked if best and votes[name] >= votes[best[-1]])


def may_leave_empty(seats: int, filled: int) -> bool:
    """Check whether enough of a committee's `seats` are `filled` for the election to leave the rest vacant."""
    return SMALLEST_COMMITTEE <= filled < seats and MORE_THAN_HALF.reached(filled, seats)
