"""The votes of review meetings that the user has opened or closed."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from taizhang.core.models import AuditEntry
from taizhang.domain.assessments.models import ReviewMeeting
from taizhang.web.assessments.review_meetings.lookups import find_visible_meetings
from taizhang.web.past_decisions import (
    VOTING_CLOSED,
    VOTING_OPENED,
    Matter,
    Outcome,
    PastKind,
    build_plain_kind,
)
from taizhang.web.ui.pages import PageRequest


def build_kind() -> PastKind:
    """Build the `PastKind` for opening and closing the vote of a review meeting."""
    outcomes = {"reviewing.open": Outcome(VOTING_OPENED), "reviewing.close": Outcome(VOTING_CLOSED)}
    return build_plain_kind(outcomes, _find_meetings, _describe)


def _find_meetings(request: PageRequest) -> QuerySet[Any]:
    return find_visible_meetings(request).select_related("ballot")


def _describe(_entry: AuditEntry, meeting: ReviewMeeting) -> Matter:
    return Matter(str(meeting.ballot), reverse("reviewing:meeting", args=[meeting.pk]))
