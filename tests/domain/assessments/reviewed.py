"""A review meeting of the street of the cast, brought to any stage."""

from dataclasses import dataclass, replace

from taizhang.domain.assessments.actions.review_meetings import (
    ReviewMeetingEntry,
    add_review_report,
    add_seats,
    create_review_meeting,
    issue_panel_codes,
    open_voting,
)
from taizhang.domain.assessments.actions.review_reports import (
    cast_ballot,
    comment_on_report,
    find_ballot,
    find_voting_seat,
    submit_self_report,
)
from taizhang.domain.assessments.models import ReviewGrade, ReviewMeeting, ReviewReport
from taizhang.domain.assessments.review_meetings import VOTE_GRADES
from taizhang.domain.ballots.models import Count
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.ids import uuid7
from tests.support.factories.orgs import DAY, SEED
from tests.support.snapshots import built_once

OFFICER = replace(SEED, name="赵敏", person_id=uuid7())
PRINTER = replace(SEED, name="孙洁", person_id=uuid7())
G = ReviewGrade


@dataclass
class Review:
    """A meeting with its reports by organisation, and the codes by the name of the seat."""

    meeting: ReviewMeeting
    first: ReviewReport
    second: ReviewReport
    codes: dict[str, str]

    def vote(self, who: str, *grades: ReviewGrade) -> None:
        """Cast the ballot of a seat, the grades in the order of its lines."""
        code = self.codes[who]
        lines = find_ballot(find_voting_seat(code))
        cast_ballot(code=code, grades=dict(zip((line.pk for line in lines), grades, strict=True)))


def called(office: Organization, **more: object) -> ReviewMeeting:
    """A meeting called today, at which nobody reports yet."""
    return create_review_meeting(entry=ReviewMeetingEntry(office, 2018, DAY, below=False, **more), by=OFFICER)


@built_once
def prepared(cast_: object) -> Review:
    """The street hears two branches; five seats, one of them of the first branch; every report handed in."""
    meeting = called(cast_.street)
    reports = [
        add_review_report(meeting=meeting, organization=each, by=OFFICER) for each in (cast_.first, cast_.second)
    ]
    first, second = (submit_self_report(report=each, text="按月过好组织生活。", by=SEED) for each in reports)
    add_seats(meeting=meeting, who="甲", by=OFFICER)
    add_seats(meeting=meeting, who="乙", by=OFFICER)
    add_seats(meeting=meeting, who="丙", by=OFFICER)
    add_seats(meeting=meeting, who="丁", by=OFFICER)
    add_seats(meeting=meeting, who="一支部书记", organization=cast_.first, by=OFFICER)
    codes = {seat.who: code for seat, code in issue_panel_codes(meeting=meeting, by=PRINTER)}
    return Review(meeting, first, second, codes)


@built_once
def voting(cast_: object) -> Review:
    """The same, commented on and open for votes."""
    review = prepared(cast_)
    for report in (review.first, review.second):
        comment_on_report(report=report, words="三会一课抓得实，积极分子培养偏少。", by=OFFICER)
    review.meeting = open_voting(meeting=review.meeting, by=OFFICER)
    return review


def stored_marks(report: ReviewReport) -> tuple[int, ...]:
    """The votes of each grade and the abstentions, read past the rule that hides them until the close."""
    count = Count.objects.get(question__key=str(report.pk))
    return *(count.votes.get(grade, 0) for grade in VOTE_GRADES), count.abstained
