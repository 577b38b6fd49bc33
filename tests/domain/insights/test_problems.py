"""A problem is told once, of the right unit, and only if the records prove it."""

from datetime import date

import pytest
from django.apps import apps

from taizhang.domain.indicators import catalogue
from taizhang.domain.insights.insight import Section
from taizhang.domain.insights.selection import TOPICS, list_insights
from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Organization, Person
from taizhang.kernel.period_kind import Kind as PeriodKind
from taizhang.kernel.periods import Period
from tests.domain.insights.ledger import add_finding, add_places, at_noon
from tests.domain.insights.offices import APRIL, COMMITTEE, FEBRUARY, JULY, JUNE, LECTURE, MARCH, MAY, THEME_DAY
from tests.support.factories.duties import actor, people

pytestmark = pytest.mark.slow

PROBLEMS = Section.PROBLEMS
SECOND_QUARTER = Period.parse("2018-Q2")


def test_a_branch_with_one_duty_of_two_is_no_news(office):
    office.add_streets(A=1, B=10)
    office.live("A", missing={COMMITTEE: 1}, codes=(COMMITTEE, THEME_DAY))
    office.live("B")
    assert office.tell(PROBLEMS) == {}


@pytest.mark.parametrize(("lapses", "kinds"), [(1, []), (2, ["behind"])])
def test_the_bad_month_of_one_branch_is_not_the_problem_of_its_street(office, lapses, kinds):
    codes = ("L01", "L02", "L03", "L04", "L05", "L11", "L14")
    office.add_streets(A=3, B=20)
    office.live("A", JUNE, lapses, codes)
    office.live("B", JUNE, 0, codes)
    assert list(office.tell(PROBLEMS, JUNE)) == kinds


def test_a_street_is_not_compared_with_a_handful_of_duties(office):
    office.add_streets(A=20, B=1)
    office.live("A", missing=6, present=12)
    office.live("B")
    assert office.tell(PROBLEMS) == {"widespread": "应完成的63项任务中，有18项未登记。"}


def test_a_requirement_is_not_compared_with_a_handful_of_duties(office):
    office.add_streets(A=40, B=1)
    office.live("A", missing=7, codes=[COMMITTEE])
    office.live("B", codes=[THEME_DAY])
    assert office.tell(PROBLEMS) == {}


def test_a_slow_reviewer_is_named_and_its_branches_are_not_blamed(office):
    office.add_streets(A=5, B=10)
    office.live("A", is_reviewed=False)
    office.live("B")
    sentence = "A有5条记录尚未审核，均已超过一周；15项任务已经登记，因待审核尚未计为完成。"
    assert office.tell(PROBLEMS) == {"slow_review": sentence}
    assert list(office.tell(PROBLEMS, of=office.streets["A"])) == ["own_review"]
    assert office.tell(PROBLEMS, of=office.branches["A"][0]) == {}


def test_duties_that_were_approved_after_the_lock_are_not_said_to_await_review(office):
    office.add_streets(A=5)
    office.live("A", APRIL, approved_on=date(2018, 5, 20))
    office.live("A", MARCH, is_reviewed=False)
    office.lock(APRIL, date(2018, 5, 3))
    assert office.tell(PROBLEMS, APRIL, MAY.last) == {"slow_review": "A有5条记录尚未审核，均已超过一周。"}


def test_a_street_without_records_is_not_also_a_gap_of_each_requirement(office):
    office.add_streets(A=8, B=10)
    office.live("A", missing=8)
    office.live("B")
    assert office.tell(PROBLEMS) == {"silent": "A应完成的24项任务均未登记。"}


def test_a_gap_of_the_other_streets_is_not_traced_to_the_one_without_records(office):
    office.add_streets(A=14, B=10, C=10)
    office.live("A", missing=14)
    office.live("BC", missing={COMMITTEE: 4})
    told = office.tell(PROBLEMS)
    assert list(told) == ["silent", "gap:L02"]
    assert "A" not in told["gap:L02"]


def test_a_running_month_is_not_judged(office):
    office.add_streets(A=10, B=10)
    office.live("A", missing=10)
    office.live("B")
    day = date(2018, 5, 30)
    assert office.tell(PROBLEMS, on=day) == office.tell(Section.ACHIEVEMENTS, on=day) == {}
    assert list(office.tell(Section.JUDGEMENT, on=day)) == ["running"]
    assert list(office.tell(PROBLEMS, on=MAY.last)) == ["silent"]


def test_on_10_december_a_year_is_judged_by_its_first_eleven_months(office):
    office.add_streets(A=10, B=10)
    for month in (MAY, Period.parse("2018-M12")):
        office.live("A", month, missing=10)
        office.live("B", month, missing=0 if month == MAY else 10)
    told = office.tell(PROBLEMS, Period.of_year(2018), date(2018, 12, 10))
    assert told == {"silent": "A1至11月应完成的30项任务均未登记。"}


def test_a_locked_period_asks_for_the_duties_since_instead_of_its_own(office):
    office.add_streets(A=10, B=10)
    for month, missing in ((APRIL, 10), (MAY, 2)):
        office.live("A", month, missing)
        office.live("B", month)
    day = date(2018, 5, 20)
    [before] = list_insights(office.build_situation(APRIL, day), PROBLEMS)
    assert (before.request.cell, before.request.is_later) == ("missing", False)
    office.lock(APRIL, date(2018, 5, 3))
    situation = office.build_situation(APRIL, day)
    [after] = list_insights(situation, PROBLEMS)
    assert (after.request.is_later, after.request.due_on, after.words["since"]) == (True, MAY.last, "5月")
    assert situation.counter.count(after.cells[after.request.cell]) == 6


def test_a_locked_period_asks_for_nothing_if_nothing_has_been_missed_since(office):
    office.add_streets(A=10, B=10)
    office.live("A", APRIL, missing=10)
    office.live("B", APRIL)
    office.live("AB", MAY)
    office.lock(APRIL, date(2018, 5, 3))
    [problem] = list_insights(office.build_situation(APRIL, date(2018, 5, 20)), PROBLEMS)
    assert problem.request is None


@pytest.mark.parametrize(
    ("march", "april", "clause"),
    [
        ({COMMITTEE: 1}, {COMMITTEE: 1}, "连续四个月在各项制度中最低"),
        ({COMMITTEE: 1, LECTURE: 2}, {COMMITTEE: 1}, "连续两个月在各项制度中最低"),
        ({COMMITTEE: 1}, {COMMITTEE: 1, THEME_DAY: 1}, "，在各项制度中最低"),
        ({COMMITTEE: 1}, {}, "，在各项制度中最低"),
    ],
)
def test_a_run_ends_at_the_month_in_which_a_requirement_was_not_alone_the_lowest(office, march, april, clause):
    office.add_streets(A=10, B=10)
    office.live("AB", FEBRUARY, {COMMITTEE: 1})
    office.live("AB", MARCH, march, (COMMITTEE, THEME_DAY, LECTURE))
    office.live("AB", APRIL, april)
    office.live("AB", MAY, {COMMITTEE: 5})
    assert clause in office.tell(PROBLEMS)["gap:L02"]


def test_a_run_does_not_reach_back_before_the_records_began(office):
    office.add_streets(A=10, B=10)
    for month in (MARCH, APRIL, MAY):
        office.live("AB", month, {COMMITTEE: 5})
    people(office.branches["A"][0], 1)
    Membership.objects.update(starts_on=APRIL.first)
    assert "连续两个月" in office.tell(PROBLEMS)["gap:L02"]


def test_a_street_that_was_founded_within_the_quarter_answers_for_its_own_months(office):
    office.add_streets(B=10)
    office.add_streets(JUNE.first, A=5)
    for month in (APRIL, MAY, JUNE):
        office.live("B", month)
    office.live("A", JUNE, missing=5)
    assert office.tell(PROBLEMS, SECOND_QUARTER) == {"silent": "A应完成的15项任务均未登记。"}


def add_community_and_branch(office, *, is_inside):
    """Add the street S with the community B of ten branches, and the branch X inside or beside that community."""
    office.add_streets(S=0)
    street = office.streets["S"]
    [community] = add_places(["B"], Kind.COMMUNITY, street)
    office.branches["B"] = add_places([f"B{number}" for number in range(10)], Kind.BRANCH, community)
    office.branches["X"] = add_places(["X"], Kind.BRANCH, community if is_inside else street)
    office.streets |= {"B": street, "X": street}
    return street, community, office.branches["X"][0].organization


@pytest.mark.parametrize("is_raised", [False, True])
def test_a_branch_that_was_moved_is_not_said_to_have_no_record_if_it_has_some(office, is_raised):
    street, community, moved = add_community_and_branch(office, is_inside=is_raised)
    under = (street if is_raised else community).organization
    move_organization(organization=moved, under=under, on=MAY.first, because="调整", by=actor(at=at_noon(MAY.first)))
    idle = MAY if is_raised else APRIL  # the month in which it is directly below the street
    for month in (APRIL, MAY):
        office.live("B", month)
        office.live("X", month, missing=int(month == idle))
    assert "silent" in office.tell(PROBLEMS, idle, of=street)
    assert "silent" not in office.tell(PROBLEMS, SECOND_QUARTER, of=street)


def test_a_branch_that_was_merged_is_not_asked_for_its_records(office):
    street, _community, merged = add_community_and_branch(office, is_inside=False)
    office.live("B", APRIL)
    office.live("X", APRIL, missing=1)
    assert list_insights(office.build_situation(APRIL, MAY.last, street), PROBLEMS)[0].request
    into = office.branches["B"][0].organization
    merge_organizations(organization=merged, into=into, on=MAY.first, because="合并", by=actor(at=at_noon(MAY.first)))
    [problem] = list_insights(office.build_situation(APRIL, MAY.last, street), PROBLEMS)
    assert (problem.kind, problem.request) == ("silent", None)


def test_a_branch_has_its_own_problems_and_no_units(office):
    office.add_streets(A=2)
    office.live("A", missing=1, codes=("L02", "L03", "L05", "L14"))
    branch = office.branches["A"][0]
    add_finding(branch, office.place, date(2018, 5, 20))
    assert office.tell(PROBLEMS, of=branch) == {
        "overdue_findings": "有1个问题已过整改期限，仍未销号。",
        "widespread": "应完成的4项任务中，有4项未登记。",
    }


@pytest.mark.parametrize("kind", PeriodKind)
def test_a_district_without_duties_gets_a_judgement_and_nothing_else(office, kind):
    office.add_streets(A=1)
    situation = office.build_situation(Period.containing(MAY.last, kind), date(2019, 1, 3))
    # Results are not judged before they are published, and the year's theme needs no records.
    exceptions = {"results": set(), "year": {Section.JUDGEMENT, Section.EVENTS}}
    for topic in TOPICS:
        found = {section for section in Section if list_insights(situation, section, topic)}
        assert found == exceptions.get(topic, {Section.JUDGEMENT}), topic


@pytest.mark.parametrize(
    ("due_on", "state", "sentence"),
    [
        (date(2018, 5, 30), "", "A有1个问题已过整改期限，仍未销号。"),
        (date(2018, 5, 31), "", None),
        (date(2018, 5, 30), "submitted", None),
        (date(2018, 5, 30), "approved", None),
    ],
)
def test_a_finding_is_overdue_only_while_its_branch_has_not_answered(office, due_on, state, sentence):
    office.add_streets(A=1, B=1)
    add_finding(office.branches["A"][0], office.place, due_on, state)
    assert office.tell(PROBLEMS).get("overdue_findings") == sentence


def end_a_term(office, elected_on):
    office.add_streets(A=1, B=1)
    Organization.objects.filter(code="A0").update(elected_on=elected_on, term_years=3)


def test_an_overdue_election_belongs_only_to_a_period_at_whose_end_it_was_overdue(office):
    end_a_term(office, date(2015, 5, 15))
    assert office.tell(PROBLEMS) == {"overdue_elections": "A有1个党组织任期已满，尚未登记换届。"}
    assert office.tell(PROBLEMS, APRIL, MAY.last) == {}


def test_without_the_module_of_elections_nothing_is_said_of_them(office, monkeypatch):
    end_a_term(office, date(2015, 5, 15))
    module = apps.get_app_config("elections").name
    others = [provider for provider in catalogue._list_providers() if not provider.__module__.startswith(module)]
    monkeypatch.setattr(catalogue, "_list_providers", lambda: others)
    assert {section for section in Section if office.tell(section)} == {Section.JUDGEMENT}


def test_a_probation_is_overdue_a_month_after_its_year_and_no_unit_is_named(office):
    office.add_streets(A=1)
    people(office.branches["A"][0], 1)
    Membership.objects.update(standing="probationary")
    Person.objects.update(joined_on=date(2017, 6, 10))
    assert office.tell(PROBLEMS, JUNE) == {}
    [problem] = list_insights(office.build_situation(JULY), PROBLEMS)
    assert (problem.kind, problem.units, "who" in problem.words) == ("overdue_probations", (), False)
