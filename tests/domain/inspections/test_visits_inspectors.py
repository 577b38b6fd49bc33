"""An office sends its own inspectors, and nobody to where he belongs or holds a post."""

from datetime import date, timedelta

import pytest

from taizhang.domain.inspections.models import Inspector
from taizhang.domain.inspections.visits.actions.visits import add_inspector, assign_inspectors, remove_inspector
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models.person import Ending
from taizhang.kernel.errors import Refused
from tests.support.factories.inspections import conclusion, inspector, observation, plan, visit
from tests.support.factories.orgs import FOUNDED, SEED, branch, district, person, street

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def refused(code: str, act, **values) -> Refused:
    with pytest.raises(Refused) as refusal:
        act(**values, by=SEED)
    assert refusal.value.code == code
    return refusal.value


def test_the_first_of_those_assigned_leads_and_the_visit_says_who_comes():
    one = visit()
    first = inspector()
    second = inspector()
    assert [
        each.leads for each in assign_inspectors(visit=one, people=[first.person_id, second.person_id], by=SEED)
    ] == [1, 0]
    made = assign_inspectors(visit=one, people=[second.person_id, first.person_id], by=SEED)
    assert [each.person_id for each in made] == [second.person_id, first.person_id]
    one.refresh_from_db()
    assert one.visitors == f"{second.person.name}、{first.person.name}"
    assert len(assign_inspectors(visit=one, people=[first.person_id], by=SEED)) == 1


def test_only_inspectors_of_the_office_go():
    refused("inspections.no-inspector", assign_inspectors, visit=visit(), people=[person().pk])
    refused("inspections.no-inspector", assign_inspectors, visit=visit(), people=[inspector(street()).person_id])


def test_nobody_inspects_where_he_belongs():
    of = branch()
    refusal = refused(
        "inspections.conflict",
        assign_inspectors,
        visit=visit(of),
        people=[inspector(who=(who := person(of))).person_id],
    )
    assert who.name in refusal.sentence()


def test_nobody_inspects_where_he_holds_a_post_nor_what_stands_below_that_post():
    east = street()
    of = branch(east)
    one = visit(of)
    for place in (of, east):
        who = person()
        appoint_person(person=who, organization=place, kind=PostKind.SECRETARY, starts_on=FOUNDED, by=SEED)
        refused("inspections.conflict", assign_inspectors, visit=one, people=[inspector(who=who).person_id])


def test_a_post_in_the_office_that_comes_is_no_conflict():
    who = person()
    appoint_person(person=who, organization=district(), kind=PostKind.SECRETARY, starts_on=FOUNDED, by=SEED)
    assert assign_inspectors(visit=visit(), people=[inspector(who=who).person_id], by=SEED)


def test_whoever_saw_something_stays_on_the_visit_and_after_its_end_nobody_changes():
    one = visit()
    seen = observation(one)
    refused("inspections.has-observed", assign_inspectors, visit=one, people=[inspector().person_id])
    assert assign_inspectors(visit=one, people=[seen.person_id, inspector().person_id], by=SEED)
    conclusion(one)
    refused("inspections.concluded", assign_inspectors, visit=one, people=[seen.person_id])


def test_a_person_is_listed_once_released_and_returns_under_the_number_of_before():
    first = inspector()
    second = inspector()
    assert (first.number, second.number) == (1, 2)
    assert add_inspector(office=district(), person=first.person, by=SEED) == first
    june, july = (SEED.later(SEED.at + timedelta(days=days)) for days in (10, 40))
    remove_inspector(inspector=first, by=june)
    remove_inspector(inspector=first, by=june)
    assert not Inspector.objects.on(june.on).filter(person=first.person).exists()
    assert add_inspector(office=district(), person=first.person, by=june) == first  # taken back the same day
    remove_inspector(inspector=first, by=june)
    again = add_inspector(office=district(), person=first.person, by=july)
    assert (again.number, again.starts_on) == (1, date(2018, 7, 10))


def test_a_slip_of_the_same_day_leaves_no_row():
    remove_inspector(inspector=inspector(), by=SEED)
    assert not Inspector.objects.exists()


def test_a_branch_has_no_inspectors():
    refused("inspections.no-office", add_inspector, office=branch(), person=person())


def test_whoever_was_released_goes_on_the_visits_that_were_planned():
    one = visit()
    who = inspector()
    assign_inspectors(visit=one, people=[who.person_id], by=SEED)
    remove_inspector(inspector=who, by=SEED.later(SEED.at + timedelta(days=3)))
    other = inspector()
    assert len(assign_inspectors(visit=one, people=[other.person_id, who.person_id], by=SEED)) == 2
    assert plan() == one.plan


def test_an_inspector_who_died_leaves_the_list_from_that_day():
    died = inspector().person
    end_membership(person=died, on=SEED.on, ground=Ending.DIED, by=SEED)
    assert not Inspector.objects.on(SEED.on).exists()
    refused("orgs.ended-already", add_inspector, office=district(), person=died)
