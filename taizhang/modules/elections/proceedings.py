"""Load an election whole, and derive from its rows who counts, who is elected and what is voted on next."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from hashlib import sha256
from uuid import UUID

from django.utils.functional import cached_property

from taizhang.domain.ballots.models import BallotStage
from taizhang.domain.ballots.queries import read_all_results
from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.past_places import choose_nearest
from taizhang.kernel.voting.ballots import Marks
from taizhang.kernel.voting.elections import Papers, Result, decide_round, find_entitled, may_leave_empty
from taizhang.kernel.voting.quorum import FOUR_FIFTHS, MORE_THAN_HALF
from taizhang.modules.elections.choices import Contest
from taizhang.modules.elections.grounds import list_grounds
from taizhang.modules.elections.members import Member, find_named, load_members
from taizhang.modules.elections.models import Election, ElectionRound
from taizhang.modules.elections.stroke_order import build_stroke_key


@dataclass(frozen=True, slots=True)
class NextRound:
    """What is to be voted on, with the names in the order of the paper."""

    number: int
    contest: Contest
    seats: int
    candidates: tuple[UUID, ...]


@dataclass(frozen=True, slots=True)
class CountedRound:
    """A round that has ended; a void one has no result. `unknown` are names written in that elect nobody."""

    row: ElectionRound
    papers: Papers
    votes: Mapping[UUID, int]
    unknown: Mapping[str, int]
    result: Result[UUID] | None


@dataclass(frozen=True)
class Proceedings:
    """An election with all that belongs to it."""

    election: Election
    place: Placement
    members: Mapping[UUID, Member]
    exclusions: Mapping[UUID, str]  # the ground by member
    without_vote: Collection[UUID]  # those of them who have no vote; the others are only not counted
    candidates: Mapping[Contest, Sequence[UUID]]
    rounds: Sequence[ElectionRound]
    marks: Mapping[UUID, Marks]  # by closed ballot
    last_day: date | None  # of an organisation that is merged or closed

    @property
    def voters(self) -> list[UUID]:
        """The members who have a vote by the register, whether or not they are left out."""
        return [member.id for member in self.members.values() if member.has_vote]

    @property
    def not_counted(self) -> list[UUID]:
        """Those who have a vote, but whom the meeting does not count."""
        return [key for key in self.exclusions if key not in self.without_vote]

    @cached_property
    def scrutineers(self) -> list[UUID]:
        """The members who are named as scrutineers."""
        return find_named(self.election.scrutineers, self.members.values())

    @property
    def standing(self) -> set[UUID]:
        """All whose names are or were on a paper, or will be on the next."""
        papers = [*self.candidates.values(), *(row.candidates for row in self.rounds)]
        return set().union(*papers, self.next_round.candidates if self.next_round else ())

    @cached_property
    def entitled(self) -> list[UUID]:
        """Those who count (应到会)."""
        return self.election.entitled or find_entitled(self.voters, self.exclusions)

    @cached_property
    def present(self) -> list[UUID]:
        """Those of them who are there; all, until the roll is called."""
        return [key for key in self.entitled if key not in (self.election.absent or ())]

    @cached_property
    def stayed_away(self) -> set[UUID]:
        """Those who missed the whole meeting; a member who came late or left after a round has attended."""
        rolls = (row.absent for row in self.rounds if row.absent is not None)
        return set(self.election.absent or ()).intersection(*rolls)

    @property
    def least_present(self) -> int:
        """How many must be there."""
        return FOUR_FIFTHS.needed(len(self.entitled))

    @property
    def least_votes(self) -> int:
        """How many votes elect."""
        return MORE_THAN_HALF.needed(len(self.entitled))

    @property
    def eligible(self) -> list[UUID]:
        """Those who may still be elected."""
        grounds = list_grounds()
        barred = {key for key, ground in self.exclusions.items() if not grounds[ground].may_stand}
        return [key for key in self.voters if key not in barred and key not in self.elected]

    @property
    def open_round(self) -> ElectionRound | None:
        """The round on phones, from the printing of its codes until its close."""
        return next((row for row in self.rounds if row.ballot and row.ballot.stage != BallotStage.CLOSED), None)

    @cached_property
    def counted(self) -> list[CountedRound]:
        """The rounds that have ended."""
        return [_count_round(self, row) for row in self.rounds if row != self.open_round]

    @cached_property
    def elected(self) -> dict[UUID, CountedRound]:
        """Those elected, in order, each with the round that did it."""
        return {key: counted for counted in self.counted if counted.result for key in counted.result.elected}

    @cached_property
    def next_round(self) -> NextRound | None:
        """The round that is due or open; None once the members have elected all that they will."""
        for contest, seats in () if self.election.seats_left_empty else self.election.contests.items():
            results = [counted.result for counted in self.counted if counted.result and counted.row.contest == contest]
            standing = self._order(contest, results[-1].standing) if results else self.candidates.get(contest, ())
            if open_seats := results[-1].open_seats if results else seats:
                names = tuple(key for key in standing if key not in self.elected and not self.members[key].has_left)
                return NextRound(len(self.counted) + 1, contest, open_seats, names)
        return None

    @property
    def may_leave_empty(self) -> bool:
        """Whether the meeting may agree to vote no further; a tie must be resolved."""
        results = [counted.result for counted in self.counted if counted.result]
        if self.next_round is None or self.open_round or not results or results[-1].is_tie:
            return False
        return self.next_round.contest == Contest.DEPUTY or may_leave_empty(self.election.seats, len(self.elected))

    @property
    def posts(self) -> dict[UUID, PostKind]:
        """The post of each person elected, the secretary first; empty until the committee has chosen."""
        if self.election.seats:
            posts = {key: PostKind(self.election.posts[str(key)]) for key in self.elected if self.election.posts}
        else:
            posts = {key: PostKind(counted.row.contest) for key, counted in self.elected.items()}
        return dict(sorted(posts.items(), key=lambda post: COMMITTEE_POSTS.index(post[1])))

    @property
    def is_complete(self) -> bool:
        """Whether all is elected and every post is given."""
        return self.next_round is None and bool(self.posts)

    @property
    def digest(self) -> str:
        """A digest of the result, by which a confirmation says what its reviewer has read."""
        rounds = [(counted.papers, counted.votes) for counted in self.counted]
        return sha256(repr((self.election.held_on, self.entitled, rounds, self.posts)).encode()).hexdigest()

    @property
    def previous_election_on(self) -> date | None:
        """The day of the election before; until the confirmation it follows the register, which may be corrected."""
        election = self.election
        registered = self.place.organization.elected_on
        is_current = election.confirmed_on is None and registered is not None and registered < election.held_on
        return registered if is_current else election.previous_election_on

    def list_names(self, people: Iterable[UUID]) -> list[str]:
        """List the distinct names of some members."""
        return [self.members[key].label for key in people]

    def sort_by_strokes(self, people: Iterable[UUID]) -> list[UUID]:
        """Put members in the order of the strokes of their names; namesakes in that of their labels."""
        return sorted(people, key=lambda key: (build_stroke_key(self.members[key].name), self.members[key].label))

    def is_in_stroke_order(self, contest: Contest) -> bool:
        """Check whether the candidates stand as the strokes put them: only those for a committee, unless moved."""
        candidates = list(self.candidates.get(contest, ()))
        return contest == Contest.COMMITTEE and candidates == self.sort_by_strokes(candidates)

    def _order(self, contest: Contest, people: Sequence[UUID]) -> list[UUID]:
        """Order the names of a further round: an order made by hand is kept, and new names follow it."""
        by_hand = () if self.is_in_stroke_order(contest) else self.candidates.get(contest, ())
        kept = [key for key in by_hand if key in people]
        return kept + self.sort_by_strokes(key for key in people if key not in kept)


def load_proceedings(election: Election) -> Proceedings:
    """Load an election whole, in at most seven queries."""
    rows = Placement.objects.filter(organization=election.organization_id).select_related("organization")
    places = list(rows.order_by("starts_on"))
    place = choose_nearest(places, election.held_on)
    last_day = places[-1].ends_on
    candidates: dict[Contest, list[UUID]] = {}
    for contest, person in election.candidates.values_list("contest", "person_id"):
        candidates.setdefault(Contest(contest), []).append(person)
    rounds = list(election.rounds.select_related("ballot")) if election.entitled else []
    results = read_all_results([row.ballot_id for row in rounds if row.ballot_id])
    marks = {key: result.marks or Marks() for key, questions in results.items() for result in questions.values()}
    left_out = list(election.exclusions.all())
    exclusions = {row.person_id: row.ground for row in left_out}
    named = {*(election.entitled or ()), *(key for keys in candidates.values() for key in keys)}
    named |= {UUID(key) for row in rounds for key in row.write_ins.values()} | set(exclusions if rounds else ())
    members = load_members(place, election.held_on, also=named | ({election.chair_id} if election.chair_id else set()))
    without_vote = {row.person_id for row in left_out if not row.has_vote}
    proceedings = Proceedings(election, place, members, exclusions, without_vote, candidates, rounds, marks, last_day)
    people = members if rounds else proceedings.voters  # once they have voted, the register changes nothing
    return replace(proceedings, exclusions={key: exclusions[key] for key in people if key in exclusions})


def _count_round(proceedings: Proceedings, row: ElectionRound) -> CountedRound:
    if row.ballot is None:
        return CountedRound(row, Papers(row.present, row.void_papers), {}, {}, None)
    marks = proceedings.marks[row.ballot.pk]
    votes = {key: marks.votes.get(str(key), 0) for key in row.candidates}
    votes |= {UUID(key): marks.write_ins[name] for name, key in row.write_ins.items()}
    unknown = {name: number for name, number in marks.write_ins.items() if name not in row.write_ins}
    papers = Papers(row.present, row.ballot.valid + row.ballot.spoilt, row.ballot.valid, row.ballot.spoilt)
    return CountedRound(row, papers, votes, unknown, decide_round(votes, row.seats, len(proceedings.entitled)))
