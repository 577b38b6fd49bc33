"""The to-do line of an election's phone vote, for those who may open and close it."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from taizhang.core.statements import prepare
from taizhang.modules.elections.lookups import REVIEW, WRITE
from taizhang.modules.elections.models import Candidate, Election, ElectionRound
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.ballots.lines import WaitingVote, describe_vote, select_waiting_votes
from taizhang.web.decision_kinds import Decider
from taizhang.web.responsible_offices import is_nearest_office
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest


def list_votes(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the votes of the user's own organisation, or of those that the user's office reviews."""
    if (desk.may(WRITE) or desk.may(REVIEW)) and request.on == request.today:
        votes = prepare(_select_votes, Decider.at(request, desk), desk.may(WRITE), desk.may(REVIEW))
        yield Lookup(votes, WaitingVote, _describe_votes)


def _select_votes(decider: Decider, may_write: bool, may_review: bool) -> QuerySet[Any, Any]:
    is_own = Q(organization=decider.office_id) if may_write else Q()
    is_reviewed = is_nearest_office(decider) if may_review else Q()
    is_candidate = Exists(Candidate.objects.filter(election=OuterRef("pk"), person=decider.person_id))
    has_stood = Exists(ElectionRound.objects.filter(election=OuterRef("pk"), candidates__contains=[decider.person_id]))
    elections = Election.objects.under_way().placed(decider.on).filter(is_own | is_reviewed, ~is_candidate, ~has_stood)
    return select_waiting_votes(elections, decider.person_id, ballot="rounds__ballot", about="pk", day="held_on")


def _describe_votes(votes: list[WaitingVote]) -> Iterator[ToDo]:
    for vote in votes:
        yield describe_vote(vote, reverse("elections:election", args=[vote.id]))
