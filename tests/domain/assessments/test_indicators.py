"""Which results the statistics count: the current, published ones of one period, each organisation once."""

from datetime import date

import pytest

from taizhang.domain.assessments.indicators import list_subjects
from taizhang.domain.assessments.models import Assessment, Result
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.extents import Extent
from tests.domain.assessments.office import add_scheme, at, judge, meet, owe
from tests.domain.assessments.office import office as office
from tests.domain.assessments.office import office_with_rules as office_with_rules
from tests.domain.assessments.quarter import Q1
from tests.support.factories.assessments import mark
from tests.support.factories.duties import stand

pytestmark = pytest.mark.slow
TODAY = date(2018, 8, 1)


def select(dimension_code: str, code: str) -> set[Result]:
    """Select the results of the first quarter that meet a condition."""
    (subject,) = list_subjects(Catalogue(TODAY))
    dimension = next(each for each in subject.dimensions if each.code == dimension_code)
    where = (dimension.conditions.get(code) or dimension.build(code)).where
    extent = Extent("/d/", Q1, Q1.last, TODAY)
    return set(subject.select(extent).filter(where(extent) if callable(where) else where))


def test_only_current_results_count_and_only_once_they_are_published(office):
    published = office.store(revision=2, published_at=at(6, 1))
    current = judge(published, office.branch, revision=2)
    judge(published, office.branch, revision=1)
    judge(office.store("2018-Q2", published_at=at(7, 20)), office.other)
    judge(office.store(organization=office.add_street().organization, published_at=at(8, 2)), office.other)
    assert select("scheme", "main_scheme") == {current}


def test_of_two_offices_the_higher_one_counts_under_each_scheme(office):
    street = office.add_street()
    twice, once = (stand(code, under=street).organization for code in ("V1", "V2"))
    of_street = office.store(organization=street.organization, published_at=at(6, 1))
    judge(of_street, twice)
    only_by_street = judge(of_street, once)
    by_district = judge(office.store(published_at=at(6, 1)), twice)
    starred = judge(office.store(scheme=add_scheme("stars", overlay=True), published_at=at(6, 1)), once)
    assert select("scheme", "main_scheme") == {by_district, only_by_street}
    assert select("scheme", "scheme:stars") == {starred}


def test_an_overlay_is_offered_once_it_has_published_results(office):
    office.store(scheme=add_scheme("stars", overlay=True), published_at=at(6, 1))
    office.store(scheme=add_scheme("flags", overlay=True))
    (subject,) = list_subjects(Catalogue(TODAY))
    assert [condition.code for condition in subject.dimensions[0].values] == ["main_scheme", "scheme:stars"]


def test_an_earlier_grade_is_the_current_one_of_the_named_assessment_if_that_is_published(office):
    quarter = office.store(published_at=at(6, 1))
    of_branch = judge(quarter, office.branch)
    judge(quarter, office.other, grade="fair")
    earlier = office.store("2017-Q4", revision=2, published_at=at(1, 5))
    judge(earlier, office.branch, revision=2, grade="fair")
    judge(earlier, office.other, revision=1, grade="fair")
    judge(earlier, office.other, revision=2, grade="good")
    preview = office.store("2017-Q3")
    judge(preview, office.branch, grade="fair")
    assert select("earlier", f"earlier:{earlier.pk.hex}:fair") == {of_branch}
    assert select("earlier", f"earlier:{preview.pk.hex}:fair") == set()


def test_a_greatest_loss_is_that_of_the_named_assessment(office_with_rules):
    office = office_with_rules
    for branch, marked in ((office.branch, 10), (office.other, 100)):
        mark(branch, numerator=marked)
        for month in ("2018-M01", "2018-M02", "2018-M03"):
            meet(owe(branch, month))
    quarter = office.close()
    office.store("2018-Q2")
    Assessment.objects.update(published_at=at(7, 20))
    assert select("loss", f"loss:{quarter.pk.hex}:visit") == {quarter.results.get(organization=office.branch)}
