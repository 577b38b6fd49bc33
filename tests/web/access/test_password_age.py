"""Where the operator limits the age of passwords, an expired one opens only the page that changes it."""

from datetime import date, timedelta

import pytest
from django.contrib.auth.hashers import make_password
from django.test import Client

from taizhang.domain.access.actions.accounts import set_password
from taizhang.domain.access.actions.recoveries import issue_code
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Role
from taizhang.web.access.receivers import actor_for
from tests.support.factories.orgs import SEED
from tests.web.api.programs import program_of
from tests.web.cast import browser_of, hold, someone

pytestmark = pytest.mark.slow
OLD = "绿水青山2018"
NEW = "金山银山2018"
CHANGE = "/accounts/password/change/"
PAGE = "/accounts/sessions/"
# The first and the ninetieth.
CHOSEN_ON = date(2018, 5, 31)
LAST_DAY = date(2018, 8, 28)
DAY = timedelta(days=1)
WARNING = "有效期至2018年8月28日"


@pytest.fixture
def account(tree, settings) -> Account:
    settings.PASSWORD_DAYS = 90
    settings.TODAY = CHOSEN_ON
    account = someone("wang", "王芳")
    hold(account, Role.SECRETARY, tree.east_first)
    return set_password(account=account, password=OLD, by=actor_for(account))


def signed_in_with(password: str) -> Client:
    browser = Client()
    browser.post("/accounts/login/", {"login": "wang", "password": password})
    return browser


def change(browser: Client, password: str):
    return browser.post(CHANGE, {"oldpassword": OLD, "password1": password, "password2": password})


def test_an_open_session_reaches_only_the_change_after_the_last_day(account, settings):
    browser = browser_of(account)
    settings.TODAY = LAST_DAY
    assert browser.get(PAGE).status_code == 200
    settings.TODAY += DAY
    for address in ("/", PAGE, "/people/", "/api/v1/me", "/accounts/2fa/", "/accounts/outside/"):
        assert browser.get(address).url == CHANGE
    assert browser.post("/me/keys/").url == CHANGE
    assert browser.get("/wall/", headers={"HX-Request": "true"}).headers["HX-Redirect"] == CHANGE
    assert "密码已过期" in browser.get(CHANGE).text
    assert browser.post("/accounts/logout/").url == "/accounts/login/"


def test_only_another_password_begins_a_new_term(account, settings):
    settings.TODAY = LAST_DAY + DAY
    browser = signed_in_with(OLD)
    assert "不能与当前密码相同" in change(browser, OLD).text
    assert browser.get(PAGE).url == CHANGE
    assert change(browser, NEW).url == "/"
    assert browser.get(PAGE).status_code == 200


def test_a_user_is_warned_once_a_day_in_the_last_fourteen_days(account, settings):
    browser = browser_of(account)
    settings.TODAY = LAST_DAY - 14 * DAY
    assert WARNING not in browser.get(PAGE).text
    settings.TODAY += DAY
    assert [WARNING in browser.get(PAGE).text for _n in range(2)] == [True, False]
    settings.TODAY += DAY
    assert WARNING in browser.get(PAGE).text


def test_a_stronger_hash_does_not_make_a_password_younger(account, settings):
    Account.objects.filter(pk=account.pk).update(password=make_password(OLD, hasher="pbkdf2_sha256_code"))
    settings.TODAY = None
    assert "密码已过期" in signed_in_with(OLD).get(PAGE, follow=True).text
    assert Account.objects.get().password.startswith("md5")


def test_a_password_that_a_wrong_clock_dated_ahead_is_changed_once(account, settings):
    settings.TODAY = CHOSEN_ON - DAY
    browser = browser_of(account)
    assert "无法确定您的密码设置时间" in browser.get(PAGE, follow=True).text
    change(browser, NEW)
    assert browser.get(PAGE).status_code == 200


def test_a_password_of_unknown_age_is_changed_but_not_in_the_demo(account):
    assert "无法确定您的密码设置时间" in browser_of(someone("li", password=OLD)).get(PAGE, follow=True).text
    assert browser_of(someone("zhao", password=OLD, demo=True)).get(PAGE).status_code == 200


def test_a_sign_in_code_replaces_an_expired_password(account, settings):
    settings.TODAY = LAST_DAY + DAY
    browser = signed_in_with(issue_code(account=account, by=SEED.later(actor_for(account).at)))
    browser.post(browser.get(PAGE).url, {"password": NEW, "again": NEW})
    assert browser.get(PAGE).status_code == 200


def test_a_key_outlives_the_password(account, settings):
    program = program_of(account)
    settings.PASSWORD_DAYS = 1
    settings.TODAY = CHOSEN_ON + DAY
    assert browser_of(account).get(PAGE).url == CHANGE
    assert program.get("me").status_code == 200


def test_without_the_setting_no_password_expires(account, settings):
    settings.PASSWORD_DAYS = None
    settings.TODAY = date(2030, 1, 1)
    assert browser_of(account).get(PAGE).status_code == 200
