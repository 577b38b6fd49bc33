"""Rights end with the post or membership that they came with."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.auth import get_user

from taizhang.config.doctor.access import check_roles
from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.grants import end_grant, give_grant
from taizhang.domain.access.models import Grant, Key
from taizhang.domain.access.policy import find_account, holders, may, roles
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.notices.actions.lapses import end_lapsed_grants
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.endings import undo_ending
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.placements import close_organization, merge_organizations
from taizhang.domain.orgs.actions.posts import appoint_person, end_post, replace_secretary
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Membership, Post
from taizhang.kernel.errors import Refused
from tests.support.factories import access, orgs
from tests.web.signed import browser_of

pytestmark = pytest.mark.slow
BY = orgs.SEED
DAY = timedelta(days=1)
TODAY = BY.on


@pytest.fixture(autouse=True)
def today(settings):
    settings.TODAY = TODAY


def held(account, on=TODAY) -> tuple[Role, ...]:
    return roles(find_account(account.pk, on), on)


def leave(account, on=TODAY) -> None:
    end_membership(person=account.person, on=on, because="调往外区", by=BY)


def release(account, on=TODAY) -> None:
    end_post(post=Post.objects.on(TODAY).get(person=account.person), on=on, by=BY)


def appoint(account, organization, kind=PostKind.SECRETARY, on=TODAY) -> None:
    appoint_person(person=account.person, organization=organization, kind=kind, starts_on=on, by=BY)


def give(account, role, organization, on=TODAY) -> Grant:
    return give_grant(person=account.person, role=role, organization=organization, reach=Reach.OWN, starts_on=on, by=BY)


def told(cast, kind: str = "grant-lapsed") -> list[str]:
    return [each.values["name"] for each in Notice.objects.filter(person=cast.security_admin.person, kind=kind)]


@pytest.mark.parametrize("part", ["secretary", "recorder", "street_officer", "district_officer", "leader"])
def test_leaving_the_district_ends_roles_sessions_and_keys_that_day(cast, part):
    account = getattr(cast, part)
    browser = browser_of(account)
    key = access.key(account)
    leave(account)
    assert not may(cast.reloaded(part), Permission.PEOPLE_VIEW, on=TODAY)
    assert held(account, TODAY - DAY)
    assert account.person_id not in holders(Permission.PEOPLE_VIEW, on=TODAY, organization_id=cast.first.pk)
    assert get_user(browser).is_anonymous
    assert Key.objects.get(pk=key.pk).revoked_at is not None
    assert told(cast) == [account.person.name]


def test_a_transfer_ends_the_roles_in_the_old_branch_and_no_other(cast):
    browser = browser_of(cast.street_officer)
    for account in (cast.secretary, cast.recorder, cast.street_officer, cast.district_officer):
        transfer_member(person=account.person, to=cast.second, on=TODAY, because="工作调动", by=BY)
    assert held(cast.secretary) == held(cast.recorder) == ()
    assert held(cast.street_officer) + held(cast.district_officer) == (Role.OFFICE, Role.DISTRICT_OFFICE)
    assert get_user(browser) == cast.street_officer


def merge(cast, on) -> None:
    merge_organizations(organization=cast.first, into=cast.second, on=on, because="支部合并", by=BY)


ENDINGS = {
    "release": lambda cast, on: release(cast.secretary, on),
    "change": lambda cast, on: replace_secretary(
        person=cast.member.person, organization=cast.first, starts_on=on, by=BY
    ),
    "merger": merge,
    "transfer": lambda cast, on: transfer_member(
        person=cast.secretary.person, to=cast.second, on=on, because="调动", by=BY
    ),
}


@pytest.mark.parametrize(
    ("ending", "days"), [*((name, 0) for name in ENDINGS), ("release", 3), ("change", 3), ("merger", 3)]
)
def test_sessions_and_keys_end_with_the_last_post_however_it_ends(cast, ending, days):
    browser = browser_of(cast.secretary)
    key = access.key(cast.secretary)
    then = BY.later(BY.at + days * DAY)
    other = browser_of(cast.other_secretary)
    ENDINGS[ending](cast, then.on)
    if days:
        end_lapsed_grants(by=BY)
        assert get_user(browser) == cast.secretary and Key.objects.in_force(TODAY).exists()
        end_lapsed_grants(by=then)
    assert not held(cast.secretary, then.on) and get_user(browser).is_anonymous
    assert Key.objects.get(pk=key.pk).revoked_at is not None
    assert get_user(other) == cast.other_secretary


def test_a_role_without_a_post_ends_with_its_organisation(cast):
    empty = orgs.branch(cast.community)
    give(cast.member, Role.RECORDER, empty)
    browser = browser_of(cast.member)
    close_organization(organization=empty, on=TODAY, because="撤销", by=BY)
    assert get_user(browser).is_anonymous and end_lapsed_grants(by=BY) == 1


def test_someone_with_another_role_stays_signed_in(cast):
    give(cast.secretary, Role.LEADER, cast.community)
    browser = browser_of(cast.secretary)
    key = access.key(cast.secretary)
    release(cast.secretary)
    end_lapsed_grants(by=BY)
    assert get_user(browser) == cast.secretary and Key.objects.get(pk=key.pk).revoked_at is None


def test_a_later_term_does_not_keep_the_role_until_then(cast):
    release(cast.secretary)
    appoint(cast.secretary, cast.first, on=TODAY + 90 * DAY)
    assert held(cast.secretary) == ()


def test_the_night_revokes_the_keys_of_someone_whose_last_role_was_ended_by_hand(cast):
    key = access.key(cast.recorder)
    end_grant(grant=cast.recorder.person.grants.get(), on=TODAY, by=BY)
    end_lapsed_grants(by=BY)
    assert Key.objects.get(pk=key.pk).revoked_at is not None


@pytest.mark.parametrize("part", ["secretary", "street_officer", "leader"])
def test_a_role_ends_with_its_post_on_a_day_entered_beforehand(cast, part):
    account = getattr(cast, part)
    later = BY.later(BY.at + 3 * DAY)
    release(account, later.on)
    assert held(account, later.on - DAY) and not held(account, later.on)
    assert (told(cast), end_lapsed_grants(by=BY), end_lapsed_grants(by=later)) == ([], 0, 1)
    assert told(cast) == [account.person.name]


def test_a_secretary_who_stays_on_the_committee_is_no_secretary_any_more(cast):
    release(cast.secretary)
    appoint(cast.secretary, cast.first, PostKind.DISCIPLINE)
    give(cast.secretary, Role.RECORDER, cast.first)
    assert held(cast.secretary) == (Role.RECORDER,)


def test_a_role_ends_with_a_post_that_came_later_or_was_a_mistake(cast):
    appoint(cast.district_officer, cast.district, PostKind.OFFICE_STAFF, TODAY - DAY)
    appoint(cast.member, cast.first, PostKind.DISCIPLINE)
    give(cast.member, Role.RECORDER, cast.first)
    for account in (cast.district_officer, cast.member):
        release(account)
        assert held(account) == ()


def test_a_secretary_who_is_elected_again_keeps_the_role(cast):
    release(cast.secretary)
    appoint(cast.secretary, cast.first)
    assert (end_lapsed_grants(by=BY), held(cast.secretary), told(cast)) == (0, (Role.SECRETARY,), [])
    release(cast.secretary)
    assert (held(cast.secretary), told(cast)) == ((), ["周建华"])


@pytest.mark.parametrize("overnight", [False, True])
def test_a_departure_that_is_undone_gives_roles_back_on_the_same_day_only(cast, overnight):
    leave(cast.district_officer)
    if overnight:
        Notice.objects.update(read_at=BY.at)
        assert (end_lapsed_grants(by=BY), end_lapsed_grants(by=BY)) == (1, 0)
        assert told(cast) == ["孙丽"]
        assert AuditEntry.objects.get(verb="grants.end").details["on"] == TODAY.isoformat()
    undo_ending(person=cast.district_officer.person, because="误记", by=BY)
    assert bool(held(cast.district_officer)) is not overnight


def test_in_a_stored_district_the_roles_of_those_who_went_earlier_end_with_the_upgrade(cast):
    Grant.objects.update(basis="")
    ended = {"ends_on": TODAY - 90 * DAY}
    Post.objects.filter(person=cast.secretary.person).update(**ended)
    Membership.objects.filter(person=cast.district_officer.person).update(**ended)
    import_module("taizhang.domain.access.migrations.0005_bases_of_stored_grants").record_bases(apps, None)
    assert held(cast.secretary) == held(cast.district_officer) == ()
    assert end_lapsed_grants(by=BY) == 2
    assert sorted(told(cast)) == ["周建华", "孙丽"]


def test_a_role_that_would_not_hold_is_refused_and_one_given_afterwards_holds(cast):
    leave(cast.member)
    with pytest.raises(Refused) as refusal:
        give(cast.member, Role.LEADER, cast.street)
    assert refusal.value.code == "access.grant-lapsed"
    release(cast.secretary)
    give(cast.secretary, Role.SECRETARY, cast.first)  # acting, until the election
    assert (end_lapsed_grants(by=BY), held(cast.secretary)) == (0, (Role.SECRETARY,))


def test_no_branch_can_depose_an_administrator_but_the_departure_is_reported(cast):
    access.grant(cast.member, Role.AUDIT_ADMIN, cast.district)
    leave(cast.member)
    assert held(cast.member) == (Role.AUDIT_ADMIN,)
    assert told(cast, "administrator-left") == ["王师傅"]


def test_roles_without_a_post_are_a_filter_and_a_remark_of_the_doctor(cast):
    release(cast.secretary)
    browser = browser_of(cast.security_admin)

    def listed(state: str) -> set[str]:
        page = browser.get("/grants/", {"state": state}).content.decode()
        return {name for name in ("周建华", "李小川", "孙丽", "赵敏", "审计管理员丙") if name in page}

    assert (listed("no-post"), listed("ended")) == ({"李小川", "孙丽"}, {"周建华"})
    assert "周建华" not in listed("now")
    assert [each.values for each in check_roles(TODAY)] == [{"count": 2}]
