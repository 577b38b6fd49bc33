"""Seed the demo's elections: one in preparation, one without a quorum, and one counted after a tie.

All are in the first street. No result is submitted, because that would add a gathering, and the demo reproduces the
number of gatherings in a published article. The sign-in page offers a second secretary whose term ends soon, so that a
visitor sees the reminder to hold an election. One more branch has a vacancy, of which its office is told.
"""

from datetime import date, datetime, time
from uuid import UUID

from taizhang.core.actor import Actor, Channel
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.actions.posts import end_post
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Organization, Post
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import N_
from taizhang.kernel.voting.elections import count_least_candidates
from taizhang.kernel.voting.quorum import FOUR_FIFTHS, MORE_THAN_HALF
from taizhang.modules.elections.actions import preparation, voting
from taizhang.modules.elections.choices import Contest
from taizhang.modules.elections.entries import CountEntry, ElectionEntry
from taizhang.modules.elections.members import find_committee_posts, load_members
from taizhang.modules.elections.models import Election
from taizhang.seeds import TODAY
from taizhang.seeds.gatherings import ZONE
from taizhang.seeds.steps import SeedStep

PREPARING = "410103001001-01"
SHORT = "410103001010-02"
COUNTED = "410103001001-02"
REMINDED = "410103U69-03"
VACANT = "410103001013-01"  # Its committee has five seats, so it can still meet with one vacant.
LAST_ELECTION = date(2015, 10, 16)
# The ground for leaving a member out of the vote, keyed by the member's remark in the register.
GROUNDS = {"exempt": "immobile", "floating": "floating", "abroad": "abroad"}
CONSENT = "街道党工委2018年5月25日批复"


def list_steps() -> list[SeedStep]:
    """List the seeding step that creates the demo's elections."""
    elections = Election.objects.filter(organization__code=COUNTED)
    return [SeedStep("elections", N_("Elections"), elections, create_elections)]


def create_elections() -> None:
    """Create the three elections, the reminder of a fourth, and the vacancy."""
    reminded = _Meeting(REMINDED, date(2018, 5, 29))
    update_description(organization=reminded.organization, facts={"elected_on": LAST_ELECTION}, by=reminded.by)
    _Meeting(PREPARING, date(2018, 5, 29)).prepare(date(2018, 9, 14))
    _Meeting(SHORT, date(2018, 5, 30)).fall_short()
    _Meeting(COUNTED, date(2018, 5, 30)).hold()
    post = Post.objects.on(TODAY).get(organization__code=VACANT, kind=PostKind.DEPUTY_SECRETARY)
    end_post(post=post, on=TODAY, by=Actor("台账", datetime.combine(TODAY, time(8), ZONE), None, Channel.SEED))


class _Meeting:
    """A helper that runs a demo branch's election as its secretary on a given day."""

    def __init__(self, code: str, day: date) -> None:
        self.organization = Organization.objects.get(code=code)
        self.day = day
        posts = list(find_committee_posts(self.organization.pk, day))
        self.posts = {post.person_id: PostKind(post.kind) for post in posts}
        secretary = next(post.person for post in posts if post.kind == PostKind.SECRETARY)
        self.by = Actor(secretary.name, datetime.combine(day, time(17), ZONE), secretary.pk, Channel.SEED)
        self.members = load_members(placement(self.organization, day), day)
        others = [member for member in self.members.values() if member.has_vote and member.id not in self.posts]
        self.left_out = {member.id: GROUNDS[member.remark] for member in others if member.remark in GROUNDS}
        self.entitled = sum(member.has_vote for member in self.members.values()) - len(self.left_out)
        self.others = [member.id for member in others if not member.remark]
        self.candidates = [*self.posts, *self.others][: count_least_candidates(len(self.posts))]

    def prepare(self, held_on: date) -> Election:
        entry = ElectionEntry(
            held_on=held_on,
            seats=len(self.posts),
            place=self.organization.meeting_place,
            starts_at=time(15),
            ends_at=time(16, 30),
            chair_id=self.by.person_id,
            scrutineers=self.members[self.others[2]].label,
            tellers=self.members[self.others[3]].label,
            consent=CONSENT if self.left_out else "",
        )
        election = preparation.open_election(organization=self.organization, entry=entry, by=self.by)
        preparation.leave_out(election=election, grounds=self.left_out, by=self.by)
        preparation.nominate(election=election, candidates={Contest.COMMITTEE: self.candidates}, by=self.by)
        return election

    def fall_short(self) -> None:
        absent = self.others[-(self.entitled - FOUR_FIFTHS.needed(self.entitled) + 1) :]
        voting.call_roll(election=self.prepare(self.day), absent=absent, unexcused=absent[:1], by=self.by)

    def hold(self) -> None:
        election = self.prepare(self.day)
        present = self.entitled - 1
        majority = MORE_THAN_HALF.needed(self.entitled)
        voting.call_roll(election=election, absent=self.others[-1:], unexcused=(), by=self.by)
        outgoing = next(key for key, kind in self.posts.items() if kind != PostKind.SECRETARY)
        successor = self.others[0]
        staying = [key for key in self.posts if key != outgoing]
        votes = {key: present - 2 - number for number, key in enumerate(staying)}
        self._count(election, 1, present, votes | {outgoing: majority, successor: majority})
        self._count(election, 2, present, {outgoing: present - majority - 2, successor: majority + 2})
        posts = {successor if key == outgoing else key: kind for key, kind in self.posts.items()}
        voting.assign_posts(election=election, posts=posts, by=self.by)

    def _count(self, election: Election, number: int, present: int, votes: dict[UUID, int]) -> None:
        entry = CountEntry(number=number, handed_out=present, returned=present, valid=present, votes=votes)
        voting.count_papers(election=election, entry=entry, by=self.by)
