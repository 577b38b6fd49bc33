"""Which members may have an account, how many can sign in, and how an account follows the end of a membership."""

from datetime import timedelta

import pytest
from django.db.models import Q
from django.utils import translation

from taizhang.domain.access.actions.accounts import close_account, find_likely_holders, note_sign_out
from taizhang.domain.access.actions.staffing import reopen_accounts_of_holders
from taizhang.domain.access.member_accounts import describe_sign_ins, find_members
from taizhang.domain.access.models import Account
from taizhang.domain.orgs.actions.endings import undo_ending
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.models import Post
from taizhang.domain.orgs.models.person import Ending, Registration
from taizhang.domain.orgs.names import placement
from tests.domain.access.helpers import CHOSEN_PASSWORD, add_membership, add_person, add_user
from tests.support.factories.orgs import DAY, NOW, SEED

pytestmark = pytest.mark.slow


def list_closed() -> set[Account]:
    return set(Account.objects.filter(is_active=False))


def test_the_members_of_a_place_exclude_the_suspended_and_those_of_other_branches(cast):
    add_membership(add_person("suspended", registration=Registration.SUSPENDED), cast.second)
    members = find_members(placement(cast.second, DAY).path, DAY)
    assert {person.name for person in members} == {"陈玉梅", "HJ2党员1", "HJ2党员2", "HJ2党员3"}


def test_a_member_can_sign_in_with_an_open_account_and_a_password_or_a_valid_code(cast):
    for person in (
        add_user("password", password=CHOSEN_PASSWORD),
        add_user("valid code", password=CHOSEN_PASSWORD, code_until=NOW),
        add_user("expired code", password=CHOSEN_PASSWORD, code_until=NOW - timedelta(seconds=1)),
        add_user("closed", password=CHOSEN_PASSWORD, is_active=False),
        add_user("no password"),
    ):
        add_membership(person, cast.joint)  # Its three members have no accounts.
    with translation.override("en"):
        assert describe_sign_ins(Q(organization=cast.joint), NOW).startswith("2 of 8 ")


def test_only_the_open_account_of_a_namesake_is_likely_to_be_ones_own(cast):
    close_account(account=cast.recorder, by=SEED)
    of_open, of_closed = add_person(cast.member.person.name), add_person(cast.recorder.person.name)
    assert find_likely_holders([of_open, of_closed]) == {of_open.pk: cast.member}


def test_undoing_a_death_reopens_the_account_only_if_that_death_had_closed_it(cast):
    close_account(account=cast.recorder, by=SEED)
    for account in (cast.recorder, cast.member):
        end_membership(person=account.person, on=DAY, ground=Ending.DIED, by=SEED)
    note_sign_out(account=cast.member, by=SEED)
    assert list_closed() == {cast.recorder, cast.member}

    for account in (cast.recorder, cast.member):
        undo_ending(person=account.person, because="录错了人", by=SEED)
    assert list_closed() == {cast.recorder}


def test_reopening_the_account_of_a_secretary_leaves_other_accounts_closed(cast):
    for account in (cast.secretary, cast.member):
        close_account(account=account, by=SEED)
    reopen_accounts_of_holders(posts=[Post.objects.get(person=cast.secretary.person)], by=SEED)
    assert list_closed() == {cast.member}
