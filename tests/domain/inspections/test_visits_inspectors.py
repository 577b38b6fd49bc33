"""An office sends its own inspectors, and nobody to where he belongs or holds a post."""

from datetime import date, timedelta
from uuid import UUID

import pytest

from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.inspections.models import Inspector
from taizhang.domain.inspections.visits.actions.visits import add_inspector, assign_inspectors, remove_inspector
from taizhang.domain.inspections.visits.queries import find_office_people
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.actions.merges import preview_merge
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models.person import Ending
from taizhang.kernel.errors import Refused
from tests.support.factories.access import grant
from tests.support.factories.inspections import assignment, conclusion, inspector, observation, round, visit, visited
from tests.support.factories.orgs import FOUNDED, SEED, branch, district, person, street

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def refused(code: str, act, **values) -> Refused:
    with pytest.raises(Refused) as refusal:
        act(**values, by=SEED)
    assert refusal.value.code == code
    return refusal.value


def test_only_inspectors_of_the_office_go_and_nobody_to_where_he_belongs_or_holds_a_post():
    east = street()
    of = branch(east)
    one = visit(of)
    home = branch()

    def secretary_of(place):
        who = person(home)
        appoint_person(person=who, organization=place, kind=PostKind.SECRETARY, starts_on=FOUNDED, by=SEED)
        return who

    refused("inspections.no-office", add_inspector, office=of, person=person(home))
    for who in (person(home), inspector(east, person(home)).person):
        refused("inspections.no-inspector", assign_inspectors, visit=one, people=[who.pk])
    for who in (person(of), secretary_of(of), secretary_of(east)):
        refused("inspections.conflict", assign_inspectors, visit=one, people=[inspector(who=who).person_id])

    # A post in the office that comes is no conflict. The first who is named leads.
    first, second = (inspector(who=who) for who in (secretary_of(district()), person(home)))
    made = assign_inspectors(visit=one, people=[first.person_id, second.person_id], by=SEED)
    assert [(each.person, each.leads) for each in made] == [(first.person, True), (second.person, False)]

    # Whoever was released still goes on the visits that were planned.
    remove_inspector(inspector=first, by=SEED.later(SEED.at + timedelta(days=3)))
    assign_inspectors(visit=one, people=[second.person_id, first.person_id], by=SEED)
    one.refresh_from_db()
    assert one.visitors == f"{second.person.name}、{first.person.name}"


def test_whoever_saw_something_stays_on_the_visit_and_after_its_end_nobody_changes():
    one = visit()
    seen = observation(one)
    refused("inspections.has-observed", assign_inspectors, visit=one, people=[inspector().person_id])
    assert assign_inspectors(visit=one, people=[seen.person_id, inspector().person_id], by=SEED)
    conclusion(one)
    refused("inspections.concluded", assign_inspectors, visit=one, people=[seen.person_id])


def test_a_person_is_listed_once_released_and_returns_under_the_number_of_before():
    first = inspector(who=inspector(street()).person)  # each office has its own list
    second = inspector()
    assert (first.number, second.number) == (1, 2)
    assert add_inspector(office=district(), person=first.person, by=SEED) == first
    june, july = (SEED.later(SEED.at + timedelta(days=days)) for days in (10, 40))
    remove_inspector(inspector=first, by=june)
    remove_inspector(inspector=first, by=june)
    assert not Inspector.objects.on(june.on).filter(person=first.person, organization=district()).exists()
    assert add_inspector(office=district(), person=first.person, by=june) == first  # taken back the same day
    remove_inspector(inspector=first, by=june)
    again = add_inspector(office=district(), person=first.person, by=july)
    assert (again.number, again.starts_on) == (1, date(2018, 7, 10))


def test_a_slip_of_the_same_day_leaves_no_row():
    remove_inspector(inspector=inspector(), by=SEED)
    assert not Inspector.objects.exists()

    first, second = inspector(), inspector()
    remove_inspector(inspector=second, by=SEED)
    assert Inspector.objects.get() == first


def test_an_inspector_who_died_leaves_the_list_and_the_coming_visits_from_that_day():
    died = inspector().person
    past = assignment(visited(), died)
    coming = visit()
    assignment(coming, died)
    others = [assignment(coming, leads=False) for _each in range(2)]
    observation(coming, who=others[0])
    end_membership(person=died, on=SEED.on, ground=Ending.DIED, by=SEED)
    assert not Inspector.objects.on(SEED.on).exists()
    refused("orgs.ended-already", add_inspector, office=district(), person=died)
    assert died.visit_assignments.get() == past
    assert [(each, each.leads) for each in coming.assignments.all()] == [(others[0], True), (others[1], False)]


def test_an_office_may_send_those_with_a_post_or_an_office_role_there_and_its_listed_inspectors(cast):
    listed = inspector(cast.district, cast.member.person).person
    inspector(cast.street, cast.recorder.person)
    grant(cast.secretary, Role.LEADER, cast.district)  # a role there, but not one of the office
    with_post, with_role = cast.leader.person, cast.district_officer.person
    assert set(find_office_people(cast.district.pk, SEED.on)) == {with_post, with_role, listed}


def test_the_preview_of_a_merge_counts_only_the_visits_of_which_its_reader_may_know():
    east = street()
    duplicate, survivor = person(branch(east)), person(branch(east))
    announced, elsewhere = visit(branch(east)), visit(branch(east))
    secret = visit(branch(east), round=round(kind="unannounced"))
    for each in (announced, elsewhere, secret):
        assignment(each, duplicate)

    def find_reach(permission: Permission) -> list[UUID]:
        return [announced.organization_id, secret.organization_id] if permission == Permission.VISITS_VIEW else []

    assert preview_merge(duplicate, survivor, SEED, find_reach).moves["Visits"] == 1
