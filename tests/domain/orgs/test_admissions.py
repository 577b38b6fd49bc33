"""No door lets a child in, and a change of a membership is undone only while it is the last."""

from datetime import date
from types import SimpleNamespace

import pytest

from taizhang.domain.imports.rosters.row_checks import check_row
from taizhang.domain.orgs.actions.admissions import undo_membership_change
from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.memberships import transfer_member
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Group, Membership
from taizhang.kernel.errors import Refused
from tests.support.factories.orgs import DAY, SEED, branch, person

pytestmark = pytest.mark.django_db
MARCH = date(2018, 3, 2)
APRIL = date(2018, 4, 2)
MAY = date(2018, 5, 2)


def test_a_child_is_neither_registered_nor_made_of_a_member():
    with pytest.raises(Refused, match="not yet 18"):
        person(branch(), born_on=date(2005, 1, 1))
    with pytest.raises(Refused, match="not yet 18"):
        update_person(person=person(branch()), changes={"born_on": date(2005, 1, 1)}, because="更正", by=SEED)


def test_a_roster_names_the_row_of_a_child():
    number = SimpleNamespace(born_on=date(2005, 1, 1), sex=1)
    faults = dict(check_row({"name": "刘新", "id_number": number}, DAY))
    assert faults["id_number"].code == "orgs.under-age"


def test_only_the_last_change_is_undone():
    home = branch()
    second = branch()
    third = branch()
    moving = person(home)
    for to, on in ((second, APRIL), (third, MAY)):
        transfer_member(person=moving, to=to, on=on, because="调动", by=SEED)
    staying = person(second, starts_on=MAY)
    with pytest.raises(Refused, match=f"/people/{moving.pk}/.* has changed again"):
        undo_membership_change(person=moving, on=APRIL, because="填错", by=SEED)
    appoint_person(person=staying, organization=second, kind=PostKind.SECRETARY, starts_on=MAY, by=SEED)
    with pytest.raises(Refused, match=f"given a post in .*/{second.code}/"):
        undo_membership_change(person=staying, on=MAY, because="填错", by=SEED)
    for on in (MAY, APRIL):
        undo_membership_change(person=moving, on=on, because="填错", by=SEED)
    assert list(Membership.objects.filter(person=moving).values_list("organization", "ends_on")) == [(home.pk, None)]

    assert list(staying.memberships.values_list("organization", "starts_on", "ends_on")) == [(second.pk, MAY, None)]


@pytest.mark.parametrize(("elected_on", "last_day"), [(date(2017, 6, 1), None), (MAY, date(2018, 5, 1))])
def test_an_undone_transfer_gives_back_a_group_and_a_post_until_the_next_election(elected_on, last_day):
    home = branch()
    moving = person(home)
    post = appoint_person(person=moving, organization=home, kind=PostKind.SECRETARY, starts_on=MARCH, by=SEED)
    group = create_group(organization=home, name="一组", starts_on=MARCH, by=SEED)
    Group.objects.update(leader=moving)
    transfer_member(person=moving, to=branch(), on=APRIL, because="调动", by=SEED)
    update_description(organization=home, facts={"elected_on": elected_on}, by=SEED)

    undo_membership_change(person=moving, on=APRIL, because="填错", by=SEED)

    assert list(moving.posts.values_list("pk", "ends_on")) == [(post.pk, last_day)]
    assert Group.objects.get(leader=moving) == group
