"""Read the votes of review meetings."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import reduce
from operator import or_
from typing import Any
from uuid import UUID

from django.db.models import CharField, OuterRef, Q, Subquery
from django.db.models.functions import Cast

from taizhang.core.days import end_of_day
from taizhang.core.models import AuditEntry
from taizhang.domain.assessments.models import ReviewGrade, ReviewMeeting, ReviewReport, ReviewStage
from taizhang.domain.ballots.models import BallotStage, Count, Entitlement

VOTE_GRADES = (ReviewGrade.GOOD, ReviewGrade.FAIRLY, ReviewGrade.FAIR, ReviewGrade.POOR)
FEWEST_VOTES = 3  # with fewer votes, the counts would reveal who voted for what; they are then unknown


@dataclass(frozen=True, slots=True)
class ReviewVotes:
    """The votes on one organisation; abstentions are none."""

    good: int = 0
    fairly: int = 0
    fair: int = 0
    poor: int = 0

    @property
    def cast(self) -> int:
        """All of them."""
        return self.good + self.fairly + self.fair + self.poor

    @property
    def enough(self) -> bool:
        """Whether there are enough votes to keep them anonymous."""
        return self.cast >= FEWEST_VOTES

    def of(self, grade: str) -> int:
        """Return the number of votes for a grade."""
        return int(getattr(self, ReviewGrade(grade).value))

    @property
    def middle(self) -> ReviewGrade | None:
        """The grade that at least half of the votes give or surpass: one bad day of one voter moves nothing."""
        reached = 0
        for grade in VOTE_GRADES if self.enough else ():
            reached += self.of(grade)
            if 2 * reached >= self.cast:
                return grade
        return None


def count_votes(votes: Mapping[str, int] | None) -> ReviewVotes:
    """Return the votes that `with_votes` added to a report."""
    return ReviewVotes(**votes or {})


def with_votes(reports: Any) -> Any:
    """Add to a queryset of reports their `votes` by grade and how many `abstained`; None before the close."""
    counts = Count.objects.filter(
        question__ballot=OuterRef("meeting__ballot"),
        question__ballot__stage=BallotStage.CLOSED,
        question__key=Cast(OuterRef("pk"), CharField()),
    )
    return reports.annotate(votes=Subquery(counts.values("votes")), abstained=Subquery(counts.values("abstained")))


def count_coded_seats(meeting: ReviewMeeting) -> int:
    """Count the seats that have a code."""
    return Entitlement.objects.filter(ballot__review_meeting=meeting).count()


def find_review_votes(paths: Iterable[str], year: int, on: date) -> dict[UUID, ReviewVotes]:
    """Return a year's votes on organisations at or below some paths, known by the end of a day; one query.

    An organisation is unknown, and left out, before its meeting is closed and if too few people voted on it.
    """
    reach = [Q(org_path__startswith=path) for path in paths]
    if not reach:
        return {}
    closed = ReviewReport.objects.filter(meeting__year=year, meeting__stage=ReviewStage.CLOSED)
    reports = closed.filter(meeting__closed_at__lt=end_of_day(on)).placed(on).filter(reduce(or_, reach))
    review_votes: dict[UUID, ReviewVotes] = {}
    for key, counts in with_votes(reports).order_by("meeting__closed_at").values_list("organization_id", "votes"):
        votes = count_votes(counts)
        if votes.enough:
            review_votes[key] = votes  # of two meetings the later
    return review_votes


@dataclass(frozen=True, slots=True)
class Printing:
    """Who printed the voting codes of a meeting, and how many."""

    person_id: UUID | None
    name: str
    codes: int


def find_printing(meeting: ReviewMeeting) -> Printing | None:
    """Find the last printing, which made all earlier codes void; the audit trail keeps it past the close."""
    entry = AuditEntry.objects.about(meeting.pk).filter(verb="reviewing.codes").last()
    return Printing(entry.actor_id, entry.actor_name, entry.details["count"]) if entry else None
