"""The nightly sweeps delete sessions, times of signing in, links and keys only when their time is over."""

from datetime import timedelta

import pytest
from allauth.socialaccount.models import SocialAccount
from django.contrib.sessions.models import Session

from taizhang.core.retention import find_retention_rule
from taizhang.domain.access import retention
from taizhang.domain.access.models import Account, Instruction, Key
from tests.domain.access.helpers import add_session, add_user
from tests.support.factories import access
from tests.support.factories.orgs import NOW

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
SECOND = timedelta(seconds=1)


def test_a_session_is_deleted_once_it_has_expired():
    add_session("expired", NOW - SECOND)
    add_session("running", NOW + SECOND)
    retention.sessions(NOW)
    assert Session.objects.get().session_key == "running"


def test_the_time_of_the_last_sign_in_is_cleared_after_its_period():
    oldest_kept = find_retention_rule("sign-in").before(NOW)
    add_user("old", last_login=oldest_kept - SECOND)
    add_user("recent", last_login=oldest_kept)
    assert retention.sign_ins(NOW) == 1
    assert dict(Account.objects.values_list("username", "last_login")) == {"old": None, "recent": oldest_kept}


def test_a_link_is_deleted_if_it_was_not_used_for_its_period_or_its_account_is_closed():
    oldest_kept = find_retention_rule("links").before(NOW)
    for name, used_at in {"unused": oldest_kept - SECOND, "used": oldest_kept, "closed": NOW}.items():
        account = add_user(name, is_active=name != "closed").account
        SocialAccount.objects.create(user=account, provider="wecom", uid=name)
        SocialAccount.objects.filter(uid=name).update(last_login=used_at)
    assert retention.links(NOW) == 2
    assert SocialAccount.objects.get().uid == "used"


def test_keys_and_instructions_within_their_period_stay_when_older_ones_are_deleted(cast):
    old_key, kept_key = access.key(cast.secretary), access.key(cast.secretary)
    Key.objects.filter(pk=old_key.pk).update(revoked_at=find_retention_rule("keys").before(NOW) - SECOND)
    old_instruction, kept_instruction = access.instruction(cast.secretary), access.instruction(cast.secretary)
    Instruction.objects.filter(pk=old_instruction.pk).update(
        at=find_retention_rule("instructions").before(NOW) - SECOND
    )
    assert (retention.keys(NOW), retention.instructions(NOW)) == (1, 1)
    assert (Key.objects.get(), Instruction.objects.get()) == (kept_key, kept_instruction)
