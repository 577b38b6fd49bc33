"""A role depends on the posts and memberships of its own person in its own organisation, and on no others."""

from datetime import timedelta

import pytest

from taizhang.domain.access.actions.accounts import build_recorder_grants
from taizhang.domain.access.actions.departures import revoke_keys_without_role, sign_out_departed
from taizhang.domain.access.actions.grants import GrantEntry, record_bases
from taizhang.domain.access.models import Basis, Grant, Key
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Membership, Post
from tests.domain.access.helpers import (
    LAST_YEAR,
    YESTERDAY,
    add_closed_branch,
    add_grant,
    add_membership,
    add_person,
    add_post,
)
from tests.support.factories import access
from tests.support.factories.orgs import DAY, SEED

pytestmark = pytest.mark.slow
TOMORROW = DAY + timedelta(days=1)


def list_names(grants) -> set[str]:
    return set(grants.values_list("person__name", flat=True))


def test_a_role_gets_its_basis_from_the_post_or_membership_in_its_organisation(cast):
    branch = cast.joint
    grants = [
        add_grant(add_post(add_person("secretary"), branch), Role.SECRETARY, branch),
        add_grant(add_post(add_person("deputy"), branch, PostKind.DEPUTY_SECRETARY), Role.SECRETARY, branch),
        add_grant(add_post(add_person("now deputy"), branch, PostKind.DEPUTY_SECRETARY), Role.SECRETARY, branch),
        add_grant(add_membership(add_person("member"), branch), Role.RECORDER, branch),
        add_grant(add_membership(add_person("member elsewhere"), cast.first), Role.RECORDER, branch),
        add_grant(add_post(add_person("administrator"), branch), Role.AUDIT_ADMIN, branch),
    ]
    Grant.objects.filter(person__name="now deputy").update(basis=Basis.SECRETARY)
    added = Grant.objects.filter(pk__in=[grant.pk for grant in grants])
    record_bases(added, DAY)
    assert dict(added.values_list("person__name", "basis")) == {
        "secretary": Basis.SECRETARY,
        "deputy": Basis.POST,
        "now deputy": Basis.SECRETARY,
        "member": Basis.MEMBERSHIP,
        "member elsewhere": "",
        "administrator": "",
    }


def test_a_role_lapses_with_its_basis_and_one_that_has_ended_does_not(cast):
    branch = cast.joint

    def add_role(person, basis=Basis.POST, **days):
        add_grant(person, Role.SECRETARY, branch, basis=basis, **days)

    add_role(add_post(add_person("in office"), branch))
    add_role(add_post(add_person("from tomorrow"), branch, starts_on=TOMORROW), starts_on=TOMORROW)
    add_role(add_membership(add_person("member"), branch), Basis.MEMBERSHIP)
    add_role(add_post(add_person("released"), branch, ends_on=YESTERDAY))
    add_role(add_post(add_person("post elsewhere"), cast.second))
    add_role(add_post(add_person("only a later term"), branch, starts_on=TOMORROW))
    add_role(add_post(add_person("demoted"), branch, PostKind.DISCIPLINE), Basis.SECRETARY)
    moved = add_membership(add_person("moved"), branch, ends_on=YESTERDAY)
    add_role(add_membership(moved, cast.second, DAY), Basis.MEMBERSHIP)
    add_role(add_person("ended"), ends_on=LAST_YEAR)
    add_role(add_post(add_person("ended in office"), branch), ends_on=LAST_YEAR)
    add_grant(add_person("of a closed branch"), Role.LEADER, add_closed_branch(cast.street))

    lapsed = {"released", "post elsewhere", "only a later term", "demoted", "moved", "of a closed branch"}
    assert list_names(Grant.objects.lapsed(DAY)) == lapsed
    assert list_names(Grant.objects.filter(organization=branch).on(DAY)) == {"in office", "member"}
    remaining = Grant.objects.filter(organization=branch).remaining(DAY)
    assert list_names(remaining) == {"in office", "member", "from tomorrow"}


def test_a_role_is_without_a_post_unless_its_own_person_has_one_in_its_organisation(cast):
    add_post(cast.district_officer.person, cast.unit)
    assert list_names(Grant.objects.without_post(DAY)) == {"李小川", "孙丽"}


def test_keys_are_revoked_only_of_those_who_left_or_lost_their_last_role(cast):
    def list_key_holders():
        return {key.account for key in Key.objects.in_force(DAY)}

    left, released, not_named, in_office = cast.recorder, cast.secretary, cast.other_secretary, cast.leader
    for account in (left, released, not_named, in_office):
        access.key(account)
    Membership.objects.filter(person=left.person).update(ends_on=YESTERDAY)
    Post.objects.filter(person__in=[released.person, not_named.person]).update(ends_on=YESTERDAY)

    people = [account.person_id for account in (left, released, in_office, cast.member)]
    assert set(sign_out_departed(people=people, by=SEED)) == {left, released}
    assert list_key_holders() == {not_named, in_office}
    revoke_keys_without_role(by=SEED)
    assert list_key_holders() == {in_office}


def test_staff_need_the_role_of_recorder_unless_they_have_that_very_role_in_their_office(cast):
    add_grant(cast.district_officer.person, Role.RECORDER, cast.district)
    entries = [
        GrantEntry(cast.street_officer.person, Role.OFFICE, cast.street, Reach.SUBTREE, DAY),
        GrantEntry(cast.district_officer.person, Role.DISTRICT_OFFICE, cast.district, Reach.SUBTREE, DAY),
    ]
    needed = GrantEntry(cast.street_officer.person, Role.RECORDER, cast.street, Reach.OWN, DAY)
    assert build_recorder_grants(entries) == [needed]
