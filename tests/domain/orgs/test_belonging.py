"""People belong to one organisation a day; who is exempt, and by whom."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from taizhang.domain.orgs.actions.memberships import (
    confirm_member,
    end_membership,
    exempt_person,
    lift_exemption,
    transfer_member,
)
from taizhang.domain.orgs.actions.people import PersonEntry, register_person
from taizhang.domain.orgs.models import Exemption, Group, Membership, Person, Post
from taizhang.domain.orgs.models.person import Ground, Standing
from tests.domain.refusals import refused
from tests.support.factories import orgs
from tests.support.factories.access import actor
from tests.support.factories.orgs import DAY, FOUNDED, SEED, id_number

BEFORE = DAY - timedelta(days=1)
NUMBER = id_number(400)


def entry(cast, **more) -> PersonEntry:
    return replace(PersonEntry("曾小雨", cast.second, starts_on=FOUNDED, id_number=NUMBER), **more)


def enter(cast, **more) -> Person:
    return register_person(entry=entry(cast, **more), by=SEED, allow_fictional=True)


def test_a_transfer_holds_from_its_day_and_ends_posts_in_the_former_branch(cast):
    person = cast.other_secretary.person
    transfer_member(person=person, to=cast.joint, on=DAY, because="工作调动", by=SEED)
    assert Membership.objects.on(BEFORE).get(person=person).organization == cast.second
    assert Membership.objects.on(DAY).get(person=person).organization == cast.joint
    assert not Post.objects.on(DAY).filter(person=person).exists()
    assert Post.objects.on(BEFORE).filter(person=person).exists()


def test_transferred_twice_on_one_day_only_the_last_branch_counts(cast):
    person = cast.member.person
    transfer_member(person=person, to=cast.joint, on=DAY, because="工作调动", by=SEED)
    transfer_member(person=person, to=cast.second, on=DAY, because="更正", by=SEED)
    assert [row.organization for row in Membership.objects.filter(person=person).order_by("starts_on")] == [
        cast.first,
        cast.second,
    ]


@pytest.mark.parametrize(
    ("to", "on", "because", "code"),
    [
        ("first", DAY, "调动", "orgs.belongs-there"),
        ("street", DAY, "调动", "orgs.takes-no-members"),
        ("second", DAY, "", "orgs.reason"),
        ("second", date(2118, 1, 1), "调动", "orgs.day"),
        ("second", date(2009, 1, 1), "调动", "orgs.belongs-nowhere"),
    ],
)
def test_a_transfer_that_cannot_be_is_refused(cast, to, on, because, code):
    with refused(code):
        transfer_member(person=cast.member.person, to=getattr(cast, to), on=on, because=because, by=SEED)


def test_a_transfer_before_a_known_later_one_is_refused(cast):
    transfer_member(person=cast.member.person, to=cast.second, on=DAY, because="调动", by=SEED)
    with refused("orgs.later-membership"):
        transfer_member(person=cast.member.person, to=cast.joint, on=date(2018, 2, 1), because="调动", by=SEED)


def test_a_probationary_member_is_confirmed_after_a_year(cast):
    person = enter(cast, standing=Standing.PROBATIONARY, joined_on=date(2017, 5, 1), starts_on=date(2017, 5, 1))
    with refused("orgs.probation"):
        confirm_member(person=person, on=date(2018, 4, 30), by=SEED)
    confirm_member(person=person, on=date(2018, 5, 1), by=SEED)
    standings = Membership.objects.filter(person=person).order_by("starts_on").values_list("standing", flat=True)
    assert list(standings) == ["probationary", "formal"]
    assert Person.objects.get(pk=person.pk).confirmed_on == date(2018, 5, 1)
    with refused("orgs.not-probationary"):
        confirm_member(person=person, on=DAY, by=SEED)


def test_who_leaves_belongs_nowhere_and_holds_no_post(cast):
    end_membership(person=cast.other_secretary.person, on=DAY, because="退党", by=SEED)
    assert not Membership.objects.on(DAY).filter(person=cast.other_secretary.person).exists()
    assert not Post.objects.on(DAY).filter(person=cast.other_secretary.person).exists()


def test_a_leader_of_a_group_who_leaves_leads_it_no_more(cast):
    group = orgs.group(cast.second)
    Group.objects.filter(pk=group.pk).update(leader=cast.other_secretary.person)
    end_membership(person=cast.other_secretary.person, on=DAY, because="退党", by=SEED)
    assert Group.objects.get(pk=group.pk).leader is None


def test_an_exemption_names_its_ground_and_approver_and_no_diagnosis(cast):
    by = actor(cast.secretary)
    exemption = exempt_person(person=cast.member.person, ground=Ground.ARTICLE_23, starts_on=DAY, ends_on=None, by=by)
    assert exemption.approved_by_id == cast.secretary.person_id
    columns = {field.name for field in Exemption._meta.concrete_fields}
    assert columns == {
        "id", "starts_on", "ends_on", "person", "ground", "approved_by_id", "approved_by_name", "approved_at",
    }  # fmt: skip


def test_nobody_is_exempt_twice_on_a_day(cast):
    exempt_person(person=cast.member.person, ground=Ground.ABROAD, starts_on=BEFORE, ends_on=DAY, by=SEED)
    with refused("orgs.exempt-already"):
        exempt_person(person=cast.member.person, ground=Ground.ARTICLE_23, starts_on=DAY, ends_on=None, by=SEED)
    with refused("orgs.exemption-backward"):
        exempt_person(person=cast.member.person, ground=Ground.ARTICLE_23, starts_on=DAY, ends_on=BEFORE, by=SEED)


def test_a_lifted_exemption_holds_until_the_day_before(cast):
    exemption = orgs.exemption(cast.member.person)
    lift_exemption(exemption=exemption, on=DAY, by=SEED)
    assert Exemption.objects.on(BEFORE).filter(person=cast.member.person).exists()
    assert not Exemption.objects.on(DAY).filter(person=cast.member.person).exists()
    with refused("orgs.exemption-ended"):
        lift_exemption(exemption=exemption, on=DAY + timedelta(days=1), by=SEED)
