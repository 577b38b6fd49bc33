"""The first quarter of 2018: its visits marked by the street, the period closed by the district."""

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from taizhang.domain.assessments.actions.assessments import close_period
from taizhang.domain.assessments.actions.marks import MarkEntry, give_marks
from taizhang.domain.assessments.models import Assessment, Result
from taizhang.domain.orgs.kinds import Category
from taizhang.domain.orgs.names import placement
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import POINT
from tests.support.factories.assessments import result
from tests.support.factories.duties import stand
from tests.support.scenarios.district import actor, browser_of
from tests.support.scenarios.people import Cast
from tests.support.snapshots import built_once

Q1 = Period.parse("2018-Q1")
CLOSED = datetime(2018, 5, 29, 1, tzinfo=UTC)
AFTER = datetime(2018, 6, 12, 1, tzinfo=UTC)  # when the window is over


@dataclass
class Judged:
    """The cast, and its first quarter."""

    cast: Cast
    preview: Assessment

    def result(self, part: str = "first") -> Result:
        """The standing result of an organisation."""
        return Result.objects.filter(
            assessment=self.preview, organization=getattr(self.cast, part), revision=self.preview.revision
        ).get()

    def browser(self, part: str) -> Any:
        """A browser in which a part of the cast is signed in."""
        return browser_of(getattr(self.cast, part))


def five(judged: Judged) -> None:
    """Five village branches with results too, a group that is large enough to be ranked; the third is the best."""
    street = placement(judged.cast.street, Q1.last)
    for number, rank in enumerate((4, 2, 1, 5, 3), 1):
        place = stand(f"C{number}", under=street, category=Category.RURAL)
        values = {"path": place.path, "category": "B", "units": (100 - rank) * POINT, "rank": rank, "group_size": 5}
        result(judged.preview, place.organization, revision=judged.preview.revision, **values)


def closed(cast: Cast) -> Judged:
    """The visits marked, and the quarter closed."""
    marker = actor(cast.street_officer, datetime(2018, 4, 20, 1, tzinfo=UTC))
    entries = [
        MarkEntry(getattr(cast, part), Q1, "mark:visit", number, 100, "看了会议记录本和活动室")
        for part, number in (("first", 88), ("second", 71))
    ]
    give_marks(entries=entries, by=marker)
    made = close_period(office=cast.district, period=Q1, by=actor(cast.district_officer, CLOSED))
    return Judged(cast, made)


def taken(judged: Judged, *steps: str) -> None:
    """Let the district's office take some steps on the page of the quarter."""
    _post_steps(judged, steps)
    judged.preview.refresh_from_db()


@built_once
def _post_steps(judged: Judged, steps: tuple[str, ...]) -> None:
    office = judged.browser("district_officer")
    for step in steps:
        assert office.post(f"/scores/assessments/{judged.preview.pk}/{step}/").status_code == 303
