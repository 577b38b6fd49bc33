"""An entry made by mistake is withdrawn without a trace, unless real facts hang on it."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.inspections.models import Round, Visit
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.actions.merges import preview_merge
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.sealing import is_sealed
from taizhang.modules.dues.models import Assessment
from tests.domain.orgs.merges.merging import find_mentions, list_discrepancies, read_rows, undo, withdraw
from tests.domain.refusals import refused
from tests.support.factories import dues, inspections, orgs, registers
from tests.support.factories.orgs import FOUNDED, SEED
from tests.support.scenarios.district import district, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_an_entry_is_withdrawn_on_the_day_of_arrival_and_frees_its_number(cast):
    person = orgs.person(cast.first, starts_on=SEED.on, id_number=orgs.id_number(77))
    done = withdraw(person)
    assert find_mentions(person) == set()
    assert orgs.person(cast.second, id_number=orgs.id_number(77)) != person
    with refused("undo.built-on") as refusal:
        undo(done)
    assert "registered again" in refusal.value.rule


def test_a_preview_names_further_rolls_without_further_queries():
    cast = district()
    person = orgs.person(cast.first)
    gathering(cast)
    with CaptureQueriesContext(connection) as with_one:
        preview_merge(person, None, SEED)
    for day in (14, 15):
        gathering(cast, held_on=date(2018, 5, day))
    with CaptureQueriesContext(connection) as with_three:
        outcome = preview_merge(person, None, SEED)
    assert len(with_three) <= len(with_one)
    assert all(f"2018-05-{day}" in conflict for day, conflict in zip((14, 15, 16), outcome.conflicts, strict=True))


def test_a_secretary_does_not_come_back_beside_the_successor(cast):
    done = withdraw(orgs.post(cast.unit_branch).person)
    orgs.post(cast.unit_branch)
    with refused("undo.built-on"):
        undo(done)


def test_an_entry_with_assessed_dues_a_post_an_ending_and_absences_leaves_no_trace_and_comes_back_whole():
    cast = district()
    person = orgs.person(cast.first, id_number=orgs.id_number(77))
    appoint_person(person=person, organization=cast.first, kind=PostKind.DISCIPLINE, starts_on=FOUNDED, by=SEED)
    dues.assessment(person)
    record = gathering(cast, absences={person.pk: ("absent", "")})
    end_membership(person=person, on=SEED.on, ground=Ending.MOVED_OUT, because="误登记", by=SEED)
    before = read_rows()

    done = withdraw(person)

    assert find_mentions(person) == {"dues_assessment"}
    assert not Assessment.objects.standing().exists()
    record.refresh_from_db()
    assert record.expected == record.present == cast.first.memberships.on(date(2018, 5, 16)).count()
    assert list_discrepancies() == []
    undo(done)
    assert (read_rows(), list_discrepancies()) == (before, [])


def test_payments_and_hours_are_named_and_prevent_a_withdrawal():
    cast = district()
    person = orgs.person(cast.first)
    dues.collection(person, "200")
    registers.participation(person)

    facts = preview_merge(person, None, SEED).facts

    assert facts.keys() == {"Payments of dues", "Entries in registers"}
    with refused("people.has-facts"):
        withdraw(person)
    assert Person.objects.get(pk=person.pk).memberships.exists()


def test_an_entry_of_a_sensitive_register_prevents_a_withdrawal_but_is_neither_named_nor_counted():
    person = orgs.person()
    sensitive = registers.register("transfers")
    assert is_sealed(sensitive.pk)
    Entry.objects.filter(pk=registers.entry().pk).update(person=person, register=sensitive)
    assert preview_merge(person, None, SEED).facts == {"Entries in registers": [""]}
    assert "Entries in registers" not in preview_merge(person, orgs.person(), SEED).moves


@pytest.mark.parametrize(
    ("permissions", "name"), [({"visits.view"}, ""), ({"visits.view", "visits.plan"}, "2018-05-31")]
)
def test_only_its_planners_learn_the_day_of_an_unannounced_visit(permissions, name):
    assignment = inspections.assignment()
    Visit.objects.update(round=inspections.round(assignment.visit.plan), visits_on=SEED.on)
    Round.objects.update(kind="unannounced")
    offices = [assignment.visit.plan.organization_id]
    outcome = preview_merge(assignment.person, None, SEED, lambda wanted: offices if wanted in permissions else [])
    assert outcome.facts == {"Visits": [name]}
