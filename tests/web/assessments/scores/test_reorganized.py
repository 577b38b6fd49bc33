"""Before publishing, an office is told who has left its committee during the period."""

from datetime import date, timedelta

import pytest

from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period
from taizhang.web.additions import AssessedPeriod
from taizhang.web.assessments.scores.reorganized import list_reorganized
from tests.support.factories.duties import stand
from tests.support.factories.schemes import FOLDER

pytestmark = pytest.mark.slow
Q2 = Period.parse("2018-Q2")
IN_MAY = date(2018, 5, 15)


def end(place: Placement, day: date, then_under: Placement | None = None) -> None:
    """End a place on a day; the organisation may continue below a parent."""
    Placement.objects.filter(pk=place.pk).update(ends_on=day)
    if then_under:
        names = ("organization", "name", "short_name", "kind", "category", "sort_key", "search")
        Placement.objects.create(
            **{name: getattr(place, name) for name in names},
            parent=then_under.organization,
            path=f"{then_under.path}{place.organization.label}/",
            starts_on=day + timedelta(days=1),
        )


def test_those_are_named_who_ended_or_changed_their_parent_before_the_last_day_of_the_period(db):
    district = stand("D", Kind.DISTRICT)
    street, other_street = (stand(code, Kind.STREET, district) for code in ("S", "T"))
    end(stand("CLOSED", under=street), IN_MAY)
    end(stand("MOVED", under=street), IN_MAY, then_under=other_street)
    end(stand("RENAMED", under=street), IN_MAY, then_under=street)
    end(stand("EARLIER", under=street), Q2.previous.last)
    end(stand("LATER", under=street), Q2.last)
    scheme = load_scheme(FOLDER / "default-quarter.yaml").scheme
    (lookup,) = list_reorganized(AssessedPeriod(district, Q2, scheme))
    assert [place.short_name for place in lookup.rows] == ["CLOSED", "MOVED"]
