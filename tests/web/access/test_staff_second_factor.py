"""Where the operator says so, everyone who holds a role needs an authenticator app."""

import pytest
from django.test import Client

from taizhang.domain.access.models import Account, Recovery
from taizhang.domain.access.roles import Role
from taizhang.domain.access.second_factor import has_second_factor
from tests.support.factories.access import app_code, second_factor
from tests.web.cast import browser_of, hold, someone

PASSWORD = "绿水青山2018"
ACTIVATE = "/accounts/2fa/totp/activate/"
DEACTIVATE = "/accounts/2fa/totp/deactivate/"
PAGE = "/me/keys/"


@pytest.fixture
def account(tree, settings) -> Account:
    settings.STAFF_SECOND_FACTOR = True
    return someone("wang", "王芳", password=PASSWORD)


def confirmed(account: Account) -> Client:
    browser = browser_of(account)
    browser.post("/accounts/reauthenticate/", {"password": PASSWORD})
    return browser


@pytest.mark.parametrize("role", [Role.SECRETARY, Role.RECORDER, Role.OFFICE, Role.DISTRICT_OFFICE, Role.LEADER])
def test_a_member_needs_none_until_a_role_is_granted(account, tree, role):
    browser = browser_of(account)
    assert browser.get(PAGE).status_code == 200
    hold(account, role, tree.east)
    for address in (PAGE, "/people/", "/wall/", "/api/v1/me"):
        assert browser.get(address).url == ACTIVATE


def test_staff_switch_it_on_and_cannot_switch_it_off_while_the_setting_holds(account, tree, settings):
    browser = confirmed(account)
    assert "自愿开启" in browser.get(ACTIVATE).text
    hold(account, Role.SECRETARY, tree.east_first)
    assert "须先开启" in browser.get(ACTIVATE).text
    browser.post(ACTIVATE, {"code": app_code(browser.session["mfa.totp.secret"])})
    assert browser.get(PAGE).status_code == 200
    assert "不能关闭" in browser.post(DEACTIVATE).text
    assert has_second_factor(account)
    settings.STAFF_SECOND_FACTOR = False
    browser.post(DEACTIVATE)
    assert not has_second_factor(account)


def test_after_a_lost_phone_staff_set_up_another(account, tree, sign_in):
    hold(account, Role.SECRETARY, tree.east_first)
    second_factor(account)
    confirmer = sign_in(Role.AUDIT_ADMIN, name="audit")
    sign_in(Role.SYSTEM_ADMIN, name="system").post(f"/accounts-admin/{account.pk}/second-factor/")
    confirmer.post(f"/recoveries/{Recovery.objects.get().pk}/answer/", {"confirm": "1"})
    browser = Client()
    browser.post("/accounts/login/", {"login": "wang", "password": PASSWORD})
    assert browser.get(PAGE).url == ACTIVATE
