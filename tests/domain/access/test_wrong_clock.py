"""After a wrong clock, only what jobs did in the future is undone, and only if nothing was built on it."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.sessions.models import Session
from django.utils import timezone

from taizhang.core.actions import action
from taizhang.core.actor import Actor, Channel
from taizhang.domain.access.actions import clock
from taizhang.domain.access.actions.accounts import close_account, note_sign_in
from taizhang.domain.access.actions.grants import close_lapsed_grants, end_grant
from taizhang.domain.access.actions.keys import revoke_all_keys
from taizhang.domain.access.models import Basis, Grant, Key
from taizhang.domain.access.roles import Role
from tests.domain.access.helpers import add_grant, add_session
from tests.support.factories import access
from tests.support.factories.orgs import DAY, NOW, SEED

pytestmark = pytest.mark.slow
JOB_OF_TODAY = Actor("job", NOW, channel=Channel.JOB)
JOB_IN_THE_FUTURE = JOB_OF_TODAY.later(NOW + timedelta(days=60))
OPERATOR_IN_THE_FUTURE = replace(JOB_IN_THE_FUTURE, channel=Channel.COMMAND)


def test_a_role_is_restored_if_a_job_ended_it_in_the_future_and_its_person_got_no_other_since(cast):
    def let_lapse(account, over, by=JOB_IN_THE_FUTURE):
        grant = add_grant(account.person, Role.RECORDER, over, basis=Basis.POST)
        [ended] = action(close_lapsed_grants)(Grant.objects.filter(pk=grant.pk), by)
        return ended

    restorable = {let_lapse(cast.secretary, cast.joint), let_lapse(cast.secretary, cast.second)}
    let_lapse(cast.recorder, cast.joint, JOB_OF_TODAY)
    let_lapse(cast.recorder, cast.second, OPERATOR_IN_THE_FUTURE)
    end_grant(grant=let_lapse(cast.leader, cast.joint), on=DAY, by=SEED)
    let_lapse(cast.member, cast.joint)
    access.grant(cast.member, Role.LEADER, cast.street)

    assert clock.restore_future_grants(by=SEED) == 2
    assert set(Grant.objects.filter(basis=Basis.POST, role=Role.RECORDER, ends_on=None)) == restorable


def test_a_key_is_restored_if_a_job_revoked_it_in_the_future_and_its_account_was_not_closed_since(cast):
    def revoke(account, by=JOB_IN_THE_FUTURE):
        key = access.key(account)
        action(revoke_all_keys)(account, by)
        return key

    restorable = revoke(cast.secretary)
    note_sign_in(account=cast.secretary, method="password", by=access.actor(cast.secretary))
    revoke(cast.recorder, JOB_OF_TODAY)
    revoke(cast.leader)
    close_account(account=cast.leader, by=SEED)

    assert clock.restore_future_keys(by=SEED) == 1
    assert list(Key.objects.in_force(DAY)) == [restorable]


def test_only_sessions_that_began_in_the_future_end(db, settings):
    usual_end = timezone.now() + timedelta(seconds=settings.SESSION_COOKIE_AGE)
    add_session("begun now", usual_end)
    add_session("begun in two days", usual_end + timedelta(days=2))
    assert clock.end_future_sessions() == 1
    assert Session.objects.get().session_key == "begun now"
