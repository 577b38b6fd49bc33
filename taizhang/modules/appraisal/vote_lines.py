"""The to-do line of an appraisal's phone vote, for those who may open and close it."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse

from taizhang.core.statements import prepare
from taizhang.modules.appraisal.lookups import KEEP, REVIEW
from taizhang.modules.appraisal.models import Appraisal
from taizhang.web.additions import Addition, Lookup, ToDo
from taizhang.web.ballots.lines import WaitingVote, describe_vote, select_waiting_votes
from taizhang.web.decision_kinds import Decider
from taizhang.web.responsible_offices import is_nearest_office
from taizhang.web.ui.desk import Desk
from taizhang.web.ui.pages import PageRequest


def list_votes(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Yield the votes of the user's own branch, or of those that the user's office reviews."""
    if (desk.may(KEEP) or desk.may(REVIEW)) and request.on == request.today:
        votes = prepare(_select_votes, Decider.at(request, desk), desk.may(KEEP), desk.may(REVIEW))
        yield Lookup(votes, WaitingVote, _describe_votes)


def _select_votes(decider: Decider, may_keep: bool, may_review: bool) -> QuerySet[Any, Any]:
    is_own = Q(organization=decider.office_id) if may_keep else Q()
    is_reviewed = is_nearest_office(decider) if may_review else Q()
    appraisals = Appraisal.objects.active().placed(decider.on).filter(is_own | is_reviewed, announced_at=None)
    return select_waiting_votes(appraisals, decider.person_id, about="activity", day="activity__held_on")


def _describe_votes(votes: list[WaitingVote]) -> Iterator[ToDo]:
    for vote in votes:
        yield describe_vote(vote, reverse("appraisal:appraisal", args=[vote.id]))
