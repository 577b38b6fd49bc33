"""The yearly return of the year in which a district began to use the register."""

from datetime import date

import pytest

from taizhang.core.actor import Actor
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.statistics.returns import load_annual_return
from tests.domain.imports import offering
from tests.support.factories import orgs

pytestmark = pytest.mark.slow


@pytest.mark.usefixtures("own_database")
def test_a_later_roster_has_an_admission_only_if_the_branch_existed_on_the_day_of_joining(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    top = orgs.organization(Kind.DISTRICT, founded_on=date(2018, 4, 9))
    orgs.branch(orgs.street(top), name="汇金社区第一支部", founded_on=date(2018, 4, 9))
    offering.take(offering.workbook(offering.member(1)))
    probation = {"standing": "预备党员", "confirmed_on": None}
    days = {2: date(2018, 1, 10), 3: date(2018, 5, 10)}
    offering.take(offering.workbook(*(offering.member(key, joined_on=day, **probation) for key, day in days.items())))
    numbers = load_annual_return(placement(top, orgs.DAY), 2018, orgs.DAY).sheet.lines[0].numbers
    assert (numbers["recruited"], numbers["entered"], numbers["total"]) == (1, 1, 3)
    assert (numbers["before"], numbers.get("moved_in", 0)) == (1, 0)


@pytest.mark.usefixtures("own_database")
def test_the_opening_stock_is_derived_from_the_day_of_the_import(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    top = orgs.organization(Kind.DISTRICT, founded_on=date(2018, 1, 1))
    orgs.branch(orgs.street(top), name="汇金社区第一支部")
    offering.take(offering.workbook(offering.member(1)), by=Actor("孙丽", orgs.NOW))
    first = load_annual_return(placement(top, orgs.DAY), 2018, orgs.DAY)
    assert (first.days.opening, first.sheet.derived_from) == (date(2018, 1, 1), orgs.DAY)
