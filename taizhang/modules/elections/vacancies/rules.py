"""What a by-election requires: seats that are vacant, in the term for which it was opened.

支部工作条例, Art. 21, has a vacancy filled promptly. The members elect a commissioner, who is reported to the
organisation above. The committee elects its secretary and deputy, who need that organisation's approval. Without a
committee, the members elect these two.
"""

from collections import Counter
from collections.abc import Mapping
from datetime import date
from uuid import UUID

from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS, DEPUTY_POSTS
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.tree.committees import has_committee
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.proceedings import Proceedings
from taizhang.modules.elections.vacancies.seats import load_seats

LEADING_POSTS = (PostKind.SECRETARY, *DEPUTY_POSTS)
CANCEL = N_("If the result has been submitted, return or withdraw it first. Then cancel the by-election.")


def list_seat_choices(place: Placement, sizes: list[int], sitting: Mapping[UUID, PostKind], on: date) -> list[int]:
    """List the numbers of seats that a by-election at `place` may fill. Zero is for a branch without a committee.

    `sizes` are the sizes that the committee may have, and `sitting` are its members.
    """
    size = load_seats(place.organization_id, on).size
    choices = [seats for seats in range(1, sizes[-1] - len(sitting) + 1) if max(size, len(sitting) + seats) in sizes]
    has_open_post = PostKind.SECRETARY not in sitting.values() or len(sitting) == 1
    if 0 not in sizes or not has_open_post or not set(sitting.values()) <= set(LEADING_POSTS):
        return choices
    return choices if Placement.objects.filter(has_committee(on), pk=place.pk).exists() else [0, *choices]


def has_deputy(sitting: Mapping[UUID, PostKind]) -> bool:
    """Check whether one of the `sitting` members is a deputy secretary."""
    return any(kind in DEPUTY_POSTS for kind in sitting.values())


def refuse_needless(proceedings: Proceedings) -> None:
    """Refuse to go on with a by-election whose term is over, or whose seats have been filled in another way."""
    if refusal := find_obstacle(proceedings):
        raise refusal


def find_obstacle(proceedings: Proceedings) -> Refused | None:
    """Return why a by-election that is not confirmed cannot be finished, or None."""
    election = proceedings.election
    if not election.is_by_election or election.confirmed_on:
        return None
    if day := _find_new_term(proceedings):
        rule = N_("The organisation has held a later election, on {day}.")
        return Refused(rule, CANCEL, code="elections.superseded", day=day)
    if _is_filled(proceedings):
        return Refused(
            N_("The vacancy has been filled since this by-election was opened."),
            CANCEL if proceedings.rounds else N_("Choose fewer seats, or cancel the by-election."),
            code="elections.filled",
        )
    return None


def require_valid_posts(proceedings: Proceedings, posts: Mapping[UUID, PostKind]) -> None:
    """Refuse the `posts` of a by-election unless they fit the committee as it is now.

    They are those of the elected members, and of the sitting members who take another post.
    """
    movable = {*proceedings.elected, *proceedings.movable}
    if others := [key for key in posts if key not in movable]:
        raise Refused(
            N_("Neither elected nor a committee member who can take another post: {names}."),
            N_("The branch must enter the posts again."),
            code="elections.person",
            names=[proceedings.members[key].label if key in proceedings.members else str(key) for key in others],
        )
    kinds = Counter({**proceedings.sitting, **posts}.values())
    if kinds[PostKind.SECRETARY] > 1 or not kinds.keys() <= set(COMMITTEE_POSTS):
        raise Refused(
            N_("A committee can have only one secretary, and its other members must hold committee posts."),
            N_("The branch must enter the posts again."),
            code="elections.secretary",
        )


def _find_new_term(proceedings: Proceedings) -> date | None:
    """Return the day of a general election that was held after a by-election was opened, or None.

    The day of the earlier general election may also have been entered or corrected since, which changes nothing.
    """
    election = proceedings.election
    day = proceedings.place.organization.elected_on
    if day is None or day == election.previous_election_on:
        return None
    held = Election.objects.general().confirmed().filter(organization=election.organization_id, held_on=day)
    return day if day >= election.held_on or held.exists() else None


def _is_filled(proceedings: Proceedings) -> bool:
    election = proceedings.election
    sitting = proceedings.sitting
    if election.seats:
        seats = len(proceedings.elected) if election.seats_left_empty else election.seats
        return len(sitting) + seats > election.committee_size or not sitting.keys().isdisjoint(proceedings.elected)
    has_secretary = PostKind.SECRETARY in sitting.values()
    elects_deputy = election.with_deputy and not election.seats_left_empty
    return (election.with_secretary and has_secretary) or (elects_deputy and has_deputy(sitting))
