"""Merging two records of a person concerns their accounts and roles only, and so does undoing it."""

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.grants import end_grant
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Role
from tests.domain.access.helpers import LAST_YEAR, add_audit_entry, add_grant, add_person
from tests.domain.orgs.merges.merging import merge, undo
from tests.domain.refusals import refused
from tests.support.factories import access
from tests.support.factories.orgs import DAY

pytestmark = pytest.mark.slow


def list_holders() -> dict:
    return dict(Grant.objects.values_list("pk", "person"))


def test_the_account_and_its_roles_move_to_the_kept_record_and_go_back_unless_it_has_acted_since(cast):
    duplicate = cast.recorder.person
    survivor = add_person(duplicate.name)
    add_grant(survivor, Role.AUDIT_ADMIN, cast.district, ends_on=LAST_YEAR)  # An ended role is no obstacle.
    as_survivor = access.actor(Account(person=survivor))
    add_audit_entry("records.submit", cast.first, as_survivor)
    role = Grant.objects.get(person=duplicate)
    holders = list_holders()

    merged = merge(duplicate, survivor)
    assert cast.reloaded("recorder").person == survivor
    assert list_holders() == holders | {role.pk: survivor.pk}

    # Neither signing in, nor a new password, nor what others do prevents the undoing.
    add_audit_entry("access.sign-in", cast.recorder, as_survivor)
    add_audit_entry("accounts.password", cast.recorder, as_survivor)
    end_grant(grant=Grant.objects.get(person=cast.leader.person), on=DAY, by=access.actor(cast.security_admin))
    another_role = access.grant(cast.member, Role.LEADER, cast.street)
    undo(merged)
    assert cast.reloaded("recorder").person == duplicate
    assert list_holders() == holders | {another_role.pk: cast.member.person_id}

    merged = merge(duplicate, survivor)
    add_audit_entry("records.submit", cast.first, as_survivor)
    with refused("undo.built-on"):
        undo(merged)


def test_of_two_accounts_that_of_the_duplicate_is_closed_with_its_roles_until_the_merge_is_undone(cast):
    def list_subjects(verb):
        return list(AuditEntry.objects.filter(verb=verb).values_list("subject_id", flat=True))

    duplicate = cast.recorder.person
    survivor = access.account(add_person(duplicate.name)).person
    role = Grant.objects.get(person=duplicate)

    merged = merge(duplicate, survivor)
    assert list(Account.objects.filter(is_active=False)) == [cast.recorder]
    assert list(Grant.objects.exclude(ends_on=None)) == [role]

    undo(merged)
    assert list_subjects("accounts.reopen") == [cast.recorder.pk]
    assert list_subjects("grants.restore") == [role.pk]
    assert cast.reloaded("recorder").is_active
    assert not Grant.objects.exclude(ends_on=None).exists()
