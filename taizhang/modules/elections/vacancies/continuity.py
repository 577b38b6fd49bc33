"""Decide whether a committee that has lost members still exists. It does until the next general election.

`seats.py` counts the vacant seats of the current term. The filter here agrees with it, and also answers for past days.
"""

from datetime import date

from django.db.models import Count, DateField, Exists, F, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Coalesce, Greatest
from django.db.models.lookups import GreaterThanOrEqual

from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.models import Post
from taizhang.kernel.voting.elections import SMALLEST_COMMITTEE
from taizhang.modules.elections.models import Election
from taizhang.modules.elections.vacancies.seats import HANDOVER, USUAL_TERM

ELECTED_ON = "organization__elected_on"


def committee_continues(day: date | OuterRef) -> Q:
    """Match the rows whose `organization` has elected a committee, or lost a member of one, in the term of `day`."""
    return _was_elected(day) | Q(Exists(_find_departures(day)))


def _was_elected(day: date | OuterRef) -> Q:
    elections = Election.objects.confirmed().filter(organization=OuterRef("organization"), confirmed_on__lte=day)
    of_term = elections.filter(Q(held_on__gte=F(ELECTED_ON)) | Q(organization__elected_on__gt=day))
    size = Coalesce(Subquery(of_term.values("committee_size")[:1]), 0)
    return Q(GreaterThanOrEqual(size, SMALLEST_COMMITTEE))


def _find_departures(day: date | OuterRef) -> QuerySet[Post]:
    """Find the posts in a committee of three or more that ended before `day`, with no general election in between."""
    posts = Post.objects.filter(organization=OuterRef("organization"), kind__in=COMMITTEE_POSTS)
    serving = posts.filter(Q(ends_on=None) | Q(ends_on__gte=OuterRef("ends_on")), starts_on__lte=OuterRef("settled_by"))
    settled = serving.order_by().values("organization").annotate(people=Count("person", distinct=True))
    first_start = Subquery(posts.order_by("starts_on").values("starts_on")[:1])
    elections = Election.objects.general().confirmed().filter(organization=OuterRef("organization"))
    later = elections.filter(confirmed_on__gt=OuterRef("ends_on")).order_by("confirmed_on")
    ended = posts.annotate(settled_by=Greatest(Cast(F("ends_on") - HANDOVER, DateField()), first_start)).alias(
        settled=Subquery(settled.values("people")),
        renewed_on=Coalesce(Subquery(later.values("confirmed_on")[:1]), Value(date.max)),
        lapses_on=Cast(F("ends_on") + USUAL_TERM, DateField()),
    )
    # An election that was entered by hand has no confirmation, and ends the former committee on its own day.
    follows_handover = Q(ends_on__gte=F(ELECTED_ON) + HANDOVER)
    is_confirmed = Q(Exists(elections.filter(held_on=OuterRef(ELECTED_ON))))
    has_no_handover = Q(organization__elected_on=None) | Q(organization__elected_on__gt=day) | is_confirmed
    return ended.filter(
        follows_handover | Q(has_no_handover, lapses_on__gte=day),
        ends_on__lt=day,
        renewed_on__gt=day,
        settled__gte=SMALLEST_COMMITTEE,
    )
