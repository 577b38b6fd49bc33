"""The to-do line of a phone vote that a second person must open or close.

Elections, appraisals and review meetings each select their own votes, and describe them here.
"""

from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from django.db.models import F, Q, QuerySet
from django.utils.translation import gettext, pgettext

from taizhang.domain.ballots.models import BallotStage
from taizhang.web.additions import ToDo


@dataclass(frozen=True, slots=True)
class WaitingVote:
    """An election, appraisal or meeting with a vote whose codes have been printed."""

    id: UUID
    about_id: UUID  # The line replaces a more general one about this row.
    votes_on: date
    org_short: str | None
    vote_title: str
    vote_stage: BallotStage
    printer: str


def select_waiting_votes(
    rows: QuerySet[Any, Any], person_id: UUID, *, about: str, day: str, ballot: str = "ballot"
) -> QuerySet[Any, Any]:
    """Filter placed `rows` to those whose unfinished ballot has codes that somebody other than `person_id` printed.

    `about`, `day` and `ballot` are the lookups of the line's subject, the day of the meeting, and the ballot.
    """
    votes: QuerySet[Any, Any] = rows.annotate(
        about_id=F(about),
        votes_on=F(day),
        vote_title=F(f"{ballot}__title"),
        vote_stage=F(f"{ballot}__stage"),
        printer=F(f"{ballot}__printed_by_name"),
        printer_id=F(f"{ballot}__printed_by_id"),
    )
    unfinished = votes.filter(vote_stage__in=(BallotStage.PREPARING, BallotStage.OPEN), printer_id__isnull=False)
    return unfinished.filter(~Q(printer_id=person_id)).order_by("votes_on", "pk")


def describe_vote(vote: WaitingVote, url: str) -> ToDo:
    """Build the line of a vote, which is later work until the day of its meeting."""
    is_open = vote.vote_stage is BallotStage.OPEN
    action = pgettext("ballot", "Close voting") if is_open else pgettext("ballot", "Open voting")
    printer = gettext("{name} printed the codes").format(name=vote.printer)
    return ToDo(
        vote.vote_title,
        " · ".join(filter(None, (vote.org_short, printer))),
        url,
        "people",
        action,
        urgent=True,
        begins_on=None if is_open else vote.votes_on,
        about=vote.about_id,
    )
