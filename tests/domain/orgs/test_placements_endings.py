"""Ends of organisations: closed, merged or split, their history stays."""

from datetime import timedelta

import pytest

from taizhang.domain.orgs.actions.groups import create_group
from taizhang.domain.orgs.actions.organizations import OrganizationEntry
from taizhang.domain.orgs.actions.placements import (
    close_organization,
    merge_organizations,
    rename_organization,
    split_organization,
)
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Group, Membership, Organization, Placement, Post
from taizhang.domain.orgs.names import children, placement
from tests.domain.refusals import refused
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY, SEED

pytestmark = pytest.mark.slow
BEFORE = DAY - timedelta(days=1)


def rows(organization: Organization) -> list[Placement]:
    return list(Placement.objects.filter(organization=organization).order_by("starts_on"))


def test_closing_is_refused_while_members_or_organisations_remain_and_says_how_many(cast):
    with refused("orgs.close-in-use") as refusal:
        close_organization(organization=cast.first, on=DAY, because="撤销", by=SEED)
    assert "9" in str(refusal.value)
    with refused("orgs.close-in-use") as refusal:
        close_organization(organization=cast.community, on=DAY, because="撤销", by=SEED)
    assert "2" in str(refusal.value)


def test_a_closed_organisation_stays_in_the_days_before(cast):
    branch = orgs.branch(cast.community)
    close_organization(organization=branch, on=DAY, because="撤销", by=SEED)
    assert placement(branch, BEFORE).organization == branch
    with refused("orgs.not-standing"):
        placement(branch, DAY)
    with refused("orgs.closed"):
        rename_organization(organization=branch, name="新名", short_name="", on=DAY, because="更名", by=SEED)

    assert placement(cast.first, DAY).ends_on is None


def test_nothing_ends_on_the_day_it_was_founded(cast):
    branch = orgs.branch(cast.community, founded_on=DAY)
    with refused("orgs.ends-same-day"):
        close_organization(organization=branch, on=DAY, because="撤销", by=SEED)


def test_a_merger_moves_members_ends_posts_and_keeps_history(cast):
    orgs.group(cast.second)
    group = orgs.group(cast.first)
    merge_organizations(organization=cast.second, into=cast.first, on=DAY, because="合并", by=SEED)
    assert Membership.objects.on(DAY).filter(organization=cast.first).count() == 13
    assert Membership.objects.on(BEFORE).filter(organization=cast.second).count() == 4
    assert not Membership.objects.on(DAY).filter(organization=cast.second).exists()
    assert not Post.objects.on(DAY).filter(organization=cast.second).exists()
    assert list(Group.objects.on(DAY)) == [group]
    assert Post.objects.on(DAY).filter(organization=cast.first).count() == 3
    assert rows(cast.second)[-1].ends_on == BEFORE


def test_merging_communities_takes_the_branches_along(cast):
    other = orgs.organization(Kind.COMMUNITY, under=cast.street)
    merge_organizations(organization=cast.community, into=other, on=DAY, because="合并", by=SEED)
    assert {each.organization for each in children(placement(other, DAY), DAY)} == {cast.first, cast.second}


def test_a_merger_that_cannot_take_the_members_changes_nothing(cast):
    with refused("orgs.takes-no-members"):
        merge_organizations(organization=cast.second, into=cast.community, on=DAY, because="合并", by=SEED)
    assert placement(cast.second, DAY).ends_on is None
    with refused("orgs.merge-self"):
        merge_organizations(organization=cast.second, into=cast.second, on=DAY, because="合并", by=SEED)


def test_a_split_takes_some_members_into_a_new_branch_and_ends_only_their_posts_there(cast):
    leaving = [cast.secretary.person, cast.member.person]
    leaders = (cast.member.person, cast.recorder.person)
    groups = [
        create_group(organization=cast.first, name=f"{each.name}组", starts_on=BEFORE, leader=each, by=SEED)
        for each in leaders
    ]
    entry = OrganizationEntry(
        "HJ3", "汇金社区第三支部", "", Kind.BRANCH, Category.COMMUNITY, DAY, cast.community, because="拆分"
    )
    made = split_organization(organization=cast.first, entry=entry, people=leaving, on=DAY, by=SEED)

    assert {row.person for row in Membership.objects.on(DAY).filter(organization=made)} == set(leaving)
    assert Membership.objects.on(DAY).filter(organization=cast.first).count() == 7
    posts = Post.objects.on(DAY).filter(organization=cast.first)
    assert set(posts.values_list("kind", flat=True)) == {"organization", "publicity"}
    assert [Group.objects.get(pk=group.pk).leader for group in groups] == [None, cast.recorder.person]


def test_a_split_takes_nobody_who_is_no_member(cast):
    entry = OrganizationEntry("HJ3", "三支部", "", Kind.BRANCH, Category.COMMUNITY, DAY, cast.community, because="拆")
    with refused("orgs.split-strangers"):
        split_organization(organization=cast.first, entry=entry, people=[cast.leader.person], on=DAY, by=SEED)
    assert not Organization.objects.filter(code="HJ3").exists()
