"""Accounts that follow from posts, and the one-time codes with which their holders sign in first."""

from datetime import timedelta

import pytest
from django.contrib.auth import authenticate

from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.accounts import (
    CODE_LIFETIME,
    create_one_time_codes,
    make_usernames,
    open_accounts_for_posts,
    set_password,
)
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.actions.posts import PostEntry, appoint_people
from taizhang.domain.orgs.kinds import PostKind
from taizhang.kernel.errors import Refused
from tests.support.factories import orgs
from tests.support.factories.access import actor


def listed(cast, *people):
    """Posts of the second branch for new people."""
    entries = [PostEntry(orgs.person(cast.second, name=name), cast.second, kind, orgs.FOUNDED) for name, kind in people]
    return appoint_people(entries=entries, by=orgs.SEED)


def test_a_listed_secretary_gets_an_account_and_the_role_of_the_post(cast):
    [account] = open_accounts_for_posts(
        posts=listed(cast, ("吕秀兰", PostKind.DISCIPLINE)), by=actor(cast.district_officer)
    )
    assert account.username == "lvxiulan" and not account.has_usable_password()
    assert Grant.objects.get(person=account.person).role == Role.RECORDER
    assert AuditEntry.objects.get(verb="accounts.provide").details["accounts"] == 1


def test_whoever_has_an_account_gets_no_further_role_from_a_list(cast):
    [post] = appoint_people(
        entries=[PostEntry(cast.member.person, cast.first, PostKind.PUBLICITY, orgs.FOUNDED)], by=orgs.SEED
    )
    assert open_accounts_for_posts(posts=[post], by=actor(cast.district_officer)) == []
    assert not Grant.objects.filter(person=cast.member.person).exists()


def test_a_secretary_opens_no_accounts_by_naming_holders_of_posts(cast):
    posts = listed(cast, ("吕秀兰", PostKind.DISCIPLINE))
    with pytest.raises(Refused):
        open_accounts_for_posts(posts=posts, by=actor(cast.secretary))


def test_namesakes_sign_in_under_numbered_names(cast):
    Account.objects.filter(pk=cast.member.pk).update(username="wangwei7")
    assert make_usernames(["王伟", "王薇", "阿依古丽·买买提"]) == ["wangwei8", "wangwei9", "ayigulimaimaiti"]


def test_a_code_opens_the_door_until_a_password_is_chosen(cast):
    [account] = open_accounts_for_posts(
        posts=listed(cast, ("吕秀兰", PostKind.DISCIPLINE)), by=actor(cast.district_officer)
    )
    codes = create_one_time_codes(accounts=[account], by=actor(cast.system_admin))
    assert authenticate(None, username="lvxiulan", password=codes[account.pk]) == account
    account.refresh_from_db()
    assert account.code_until == orgs.NOW + CODE_LIFETIME
    assert codes[account.pk] not in account.password
    set_password(account=account, password="红旗渠-1960-水长流", by=actor(account))
    assert authenticate(None, username="lvxiulan", password=codes[account.pk]) is None
    with pytest.raises(Refused) as refusal:
        create_one_time_codes(accounts=[account], by=actor(cast.system_admin))
    assert refusal.value.code == "access.own-password"


def test_only_the_system_administrator_makes_codes(cast):
    accounts = open_accounts_for_posts(
        posts=listed(cast, ("吕秀兰", PostKind.DISCIPLINE)), by=actor(cast.district_officer)
    )
    with pytest.raises(Refused) as refusal:
        create_one_time_codes(accounts=accounts, by=actor(cast.district_officer))
    assert refusal.value.code == "access.not-allowed"
    assert timedelta(days=7) < CODE_LIFETIME
