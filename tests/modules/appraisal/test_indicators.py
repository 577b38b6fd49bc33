"""The indicators of appraisals count announced grades, as the pages do."""

from datetime import date
from functools import partial

import lxml.html
import pytest
from django.urls import reverse

from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.records.actions.records import withdraw_record
from taizhang.modules.appraisal.actions import sheets
from taizhang.modules.appraisal.models import Appraisal
from tests.domain.refusals import refused
from tests.modules import indicator_steps
from tests.modules.appraisal.appraised_branches import ABSENT, with_open_sheets
from tests.modules.dues.steps import BY, acting_on
from tests.modules.indicator_steps import NO_DATA, find_access, lock, read
from tests.support.dependants import without_dependant
from tests.support.scenarios.district import actor, browser_of

NAMES = "participants graded graded+excellent rate branches"
count = partial(indicator_steps.count, "appraisal", NAMES)


@pytest.fixture
def branches(db, demo_day):
    """The first branch has announced its grades; one of its eight participants is a probationary member."""
    branches = with_open_sheets()
    branches.sheet.lines.filter(name="HJ1党员5").update(is_probationary=True, grade="")
    sheets.announce_grades(appraisal=branches.sheet, by=BY)
    return branches


def test_grades_are_a_share_of_those_graded_on_the_page_too(branches):
    assert count(branches.town.street) == ["8", "7", "1", "14.3%", "1"]
    totals = Appraisal.objects.with_totals().get(pk=branches.sheet.pk)
    assert (totals.taking_part, totals.excellent, totals.qualified) == (8, 1, 6)
    page = browser_of(branches.town.street_officer).get(reverse("appraisal:appraisal", args=[branches.sheet.pk]))
    text = lxml.html.fromstring(page.text).text_content()
    assert "1 / 7" in text and "6 / 7" in text


def test_a_sheet_that_is_not_announced_or_was_withdrawn_tells_nothing(branches):
    town = branches.town
    assert count(town.second) == [*[NO_DATA] * 4, "0"]
    with without_dependant("appraisal.graded"):  # Earlier versions allowed this.
        withdraw_record(activity=branches.sheet.activity, by=actor(town.secretary))
    assert count(town.first) == [*[NO_DATA] * 4, "0"]


def test_a_locked_year_keeps_its_grades_in_the_branch_that_gave_them(branches):
    town = branches.town
    transfer_member(person=town.member.person, to=town.unit_branch, on=BY.on, because="调动", by=BY)
    sheets.correct_grade(line=branches.sheet.lines.get(name=ABSENT), grade="excellent", because="补评", by=BY)
    lock("2018", date(2019, 1, 10))
    later = acting_on(date(2019, 1, 11))
    sheets.correct_grade(line=branches.sheet.lines.get(name="王师傅"), grade="", because="抄错", by=later)
    sheets.announce_grades(appraisal=branches.other_sheet, by=later)
    assert count(town.street, "2018", later.on) == ["9", "8", "2", "25.0%", "1"]


def test_an_office_cannot_single_out_a_grade(branches):
    town = branches.town
    codes = ("appraisal.graded+excellent", "appraisal.rate+secretary")
    assert [find_access(code, town.first, town.street_officer) for code in codes] == ["number", "nothing"]
    assert {find_access(code, town.first, town.secretary) for code in codes} == {"rows"}


def test_a_part_of_a_year_is_refused_unless_it_is_all_that_has_passed(branches):
    assert read("appraisal.graded", branches.town.first, "2018-01-01..2018-05-31").value == 7
    for period in ("2018-Q1", "2018-M05"):
        with refused("indicators.days"):
            read("appraisal.graded", branches.town.first, period)

    Appraisal.objects.update(year=2017)  # Grades for another year are not those of this one.
    assert count(branches.town.first) == [*[NO_DATA] * 4, "0"]
