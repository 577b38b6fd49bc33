"""Grants, passwords and links are compared with their own audit entries, so only a changed row is reported."""

import pytest
from allauth.socialaccount.models import SocialAccount

from taizhang.domain.access import comparisons
from taizhang.domain.access.actions.links import link_identity
from taizhang.domain.access.actions.recoveries import issue_code
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Role
from tests.domain.access.helpers import add_audit_entry, add_grant, add_user
from tests.support.factories.access import actor
from tests.support.factories.orgs import SEED

pytestmark = pytest.mark.slow


def test_a_changed_role_is_reported_and_one_without_an_entry_of_its_own_is_not(cast):
    add_grant(cast.member.person, Role.RECORDER, cast.first)
    Grant.objects.filter(person=cast.leader.person).update(role=Role.DISTRICT_OFFICE)
    assert [(found.name, found.recorded) for found in comparisons.grants()] == [("单国强", Role.LEADER)]


def test_a_changed_password_is_reported_but_neither_a_code_nor_an_account_without_an_entry(cast):
    add_user("from a list")
    issue_code(account=cast.member, by=SEED)
    Account.objects.filter(pk=cast.leader.pk).update(password="changed")
    assert [found.name for found in comparisons.passwords()] == ["shan"]


def test_a_link_is_compared_with_the_last_linking_of_its_own_account_and_service(cast):
    for account, service in ((cast.secretary, "wecom"), (cast.secretary, "dingtalk"), (cast.member, "wecom")):
        link_identity(account=account, service=service, uid=f"{account} at {service}", by=actor(account))
    add_audit_entry("tests.use-link", cast.secretary, SEED, service="wecom")
    assert list(comparisons.links()) == []
    SocialAccount.objects.filter(user=cast.member).update(uid="somebody else")
    assert [found.name for found in comparisons.links()] == ["wang"]
