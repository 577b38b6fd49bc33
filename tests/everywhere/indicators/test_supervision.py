"""The indicators of visits, findings and scores."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.assessments.models import Stage
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification
from taizhang.domain.orgs.names import placement
from taizhang.kernel.periods import Period
from tests.domain.assessments import quarter
from tests.everywhere.indicators.agreement import compare_with_naive
from tests.support.factories import assessments, inspections, orgs

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TODAY = date(2018, 9, 3)


def compare(period: str, *files: str) -> dict[str, str]:
    numbers = compare_with_naive(placement(orgs.district(), TODAY), Period.parse(period), TODAY, files)
    return {code: number.text for code, number in numbers.items()}


def read(code: str, period: str = "2018-Q1", on: date = TODAY) -> str:
    calculation = Calculation(Viewer(None, TODAY, on), placement(orgs.district(), on))
    return calculation.read(Catalogue(on).parse(code), Period.parse(period)).text


def publish(scheme, office, *results) -> None:
    """Publish the first quarter with results that each name a branch, its points and its grade."""
    published = {"stage": Stage.PUBLISHED, "published_at": datetime(2018, 4, 18, tzinfo=UTC)}
    assessment = assessments.assessment(scheme=scheme, organization=office, **published)
    for branch, points, grade in results:
        assessments.result(assessment, branch, path=placement(branch, TODAY).path, units=points * 10**6, grade=grade)


def test_only_concluded_visits_and_accepted_corrections_count():
    inspections.conclusion(inspections.closed().visit)
    submit_rectification(finding=inspections.undertaken(), words="已补记", by=orgs.SEED)
    inspections.finding(severity="serious")
    texts = compare("2018-Q2", "visits", "findings")
    assert (texts["visits.made"], texts["visits.regular"], texts["visits.random"]) == ("1", "1", "0")
    assert [texts[f"findings.{part}"] for part in ("found", "waiting", "overdue", "rate")] == ["3", "1", "2", "33.3%"]
    assert compare("2018-Q1", "visits", "findings")["findings.rate"] == "暂无数据"


def test_a_preview_gives_no_score_away(cast):
    quarter.closed(cast)
    assert set(compare("2018-Q1", "scores").values()) == {"暂无数据"}


def test_a_locked_quarter_keeps_its_results(cast):
    quarter.locked(cast)
    assert int(compare("2018-Q1", "visits", "findings", "scores")["scores.judged"]) > 1
    assert read("scores.judged", on=quarter.WINDOW) == "暂无数据"


def test_schemes_offices_and_periods_are_not_mixed():
    street = orgs.street()
    first = orgs.branch(street)
    second = orgs.branch(street)
    main = quarter.scheme()
    publish(main, street, (first, 50, "poor"), (second, 71, "fair"))
    publish(main, orgs.district(), (first, 90, "good"))
    publish(quarter.scheme(code="stars", overlay=True), orgs.district(), (first, 20, "poor"))
    texts = compare("2018-Q1", "scores")
    assert (texts["scores.mean"], texts["scores.judged+grade:good+share"]) == ("80.50", "50.0%")
    assert read("scores.mean+scheme:stars") == "20.00"
    assert read("scores.mean", "2018") == read("scores.mean", on=date(2018, 4, 17)) == "暂无数据"
