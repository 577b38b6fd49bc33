"""Find whose seats a by-election fills. The answer stays the same after it is confirmed, and in later terms."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Post
from taizhang.domain.orgs.people.namesakes import distinct_names
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.proceedings import Proceedings
from taizhang.modules.elections.vacancies.rules import LEADING_POSTS
from taizhang.modules.elections.vacancies.seats import Tenure, count_seats


@dataclass(frozen=True, slots=True)
class Departure:
    """A member who left the committee, with the post and its last day."""

    name: str
    kind: PostKind
    ends_on: date


@dataclass(frozen=True, slots=True)
class Departures:
    """The members whose seats are vacant before a by-election, and the leading posts that nobody holds."""

    people: list[Departure]
    leading_posts: list[PostKind]


def find_departures(proceedings: Proceedings) -> Departures:
    """Find what a committee lacked on the day of its by-election."""
    election = proceedings.election
    posts = Post.objects.filter(organization=election.organization_id, kind__in=COMMITTEE_POSTS)
    earlier_posts = list(posts.filter(starts_on__lt=election.confirmed_on or date.max).select_related("person"))
    tenures = _list_tenures(proceedings, earlier_posts)
    seats = count_seats(tenures, election.held_on)
    held = {tenure.kind for tenure in tenures if (tenure.ends_on or date.max) >= election.held_on}
    # A member whose post somebody else now holds is the likeliest to have been replaced already.
    vacated = sorted(seats.vacated, key=lambda tenure: tenure.kind in held)[: seats.vacant]
    names = distinct_names({post.person for post in earlier_posts})
    people = [
        Departure(names[tenure.person_id], tenure.kind, tenure.ends_on)
        for tenure in sorted(vacated, key=lambda tenure: COMMITTEE_POSTS.index(tenure.kind))
        if tenure.ends_on
    ]
    expected = {PostKind.SECRETARY, *(person.kind for person in people)}
    return Departures(people, [kind for kind in LEADING_POSTS if kind in expected - held])


def _list_tenures(proceedings: Proceedings, posts: Sequence[Post]) -> list[Tenure]:
    """Describe `posts` as they were before the by-election, whose confirmation may have ended some of them."""
    election = proceedings.election
    elected_on = proceedings.previous_election_on
    elections = Election.objects.confirmed().filter(organization=election.organization_id).exclude(pk=election.pk)
    earlier = list(elections.filter(held_on__gte=elected_on or date.min, confirmed_on__lte=election.held_on))
    began_on = next((other.confirmed_on for other in earlier if not other.is_by_election), None)
    size = earlier[0].committee_size if earlier else None
    predecessors = election.predecessors if election.confirmed_on else ()
    moved = {(UUID(key), kind) for key, kind in predecessors}
    tenures = []
    for post in posts:
        ends_on = None if (post.person_id, post.kind) in moved else post.ends_on
        tenures.append(Tenure(post.person_id, PostKind(post.kind), post.starts_on, ends_on, elected_on, began_on, size))
    return tenures
