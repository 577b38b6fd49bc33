"""Keys: made after the password once more, shown once, revoked at once; an administrator sees and ends all of them."""

import re

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.access.models import Key
from taizhang.domain.access.roles import Permission
from tests.support.factories import access
from tests.support.scenarios.people import PASSWORD
from tests.web.api.programs import Program

pytestmark = pytest.mark.slow
FORM = {"name": "汇总程序", "permissions": ["orgs.view", "duties.view"], "expires_on": "2018-12-31"}


@pytest.fixture
def confirmed(signed_in):
    """A browser in which the password was typed once more."""

    def enter(part: str):
        browser = signed_in(part)
        browser.post("/accounts/reauthenticate/?next=/me/keys/new/", {"password": PASSWORD})
        return browser

    return enter


def secret_in(page: str) -> str:
    found = re.search(r'value="(tz_[\w-]{43})"', page)
    assert found, page
    return found[1]


def test_the_password_is_asked_for_before_a_key_is_made(signed_in):
    browser = signed_in("secretary")
    for answer in (browser.get("/me/keys/new/"), browser.post("/me/keys/new/", FORM)):
        assert answer.status_code == 302
        assert answer.headers["Location"].startswith("/accounts/reauthenticate/")
    assert not Key.objects.exists()


def test_the_secret_is_shown_once_and_opens_what_was_ticked(confirmed, cast):
    browser = confirmed("secretary")
    made = browser.post("/me/keys/new/", FORM)
    assert made.status_code == 200 and made.headers["Cache-Control"] == "no-store"
    secret = secret_in(made.content.decode())
    key = Key.objects.get()
    assert secret not in (key.digest, str(vars(key)))
    assert secret not in browser.get("/me/keys/").content.decode()
    program = Program()
    program.headers["Authorization"] = f"Bearer {secret}"
    assert program.get("me").json()["permissions"] == ["orgs.view", "duties.view"]
    entry = AuditEntry.objects.get(verb="keys.make")
    assert secret not in str(vars(entry)) and entry.actor_name == "周建华"


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"permissions": ["records.review"]}, "records.review"),
        ({"permissions": []}, "请选择至少一项"),
        ({"expires_on": "2019-05-19"}, "2019年5月18日"),
        ({"expires_on": "2018-05-17"}, "2018年5月18日"),
        ({"name": " "}, ""),
        ({"organization": "HJ2"}, "HJ2"),
    ],
)
def test_a_key_beyond_what_one_may_is_refused(confirmed, changes, words):
    answer = confirmed("secretary").post("/me/keys/new/", {**FORM, **changes})
    assert answer.status_code == 422
    assert words in answer.content.decode()
    assert not Key.objects.exists()


def test_only_what_one_holds_is_offered(confirmed):
    page = confirmed("secretary").get("/me/keys/new/").content.decode()
    assert 'value="records.write"' in page
    assert 'value="records.review"' not in page and 'value="forms.issue"' not in page


def test_ones_own_key_is_revoked(signed_in, cast):
    made = access.made_key(cast.reloaded("secretary"), Permission.ORGS_VIEW)
    browser = signed_in("secretary")
    program = Program(made)
    assert program.get("organizations").status_code == 200
    assert "汇总程序" in browser.get("/me/keys/").content.decode()
    assert browser.post(f"/me/keys/{made.key.pk}/revocation/").status_code == 303
    assert program.get("organizations").status_code == 401
    assert "已撤销" in browser.get("/me/keys/").content.decode()


def test_the_key_of_another_is_not_there(signed_in, cast):
    made = access.made_key(cast.reloaded("secretary"), Permission.ORGS_VIEW)
    assert signed_in("recorder").post(f"/me/keys/{made.key.pk}/revocation/").status_code == 404
    assert signed_in("system_admin").post(f"/keys/{made.key.pk}/revocation/").status_code == 403
    assert Key.objects.get().revoked_at is None


def test_the_security_administrator_sees_and_ends_every_key(signed_in, cast):
    made = access.made_key(cast.reloaded("secretary"), Permission.ORGS_VIEW)
    browser = signed_in("security_admin")
    page = browser.get("/keys/").content.decode()
    assert "周建华" in page and "汇总程序" in page and made.secret not in page
    assert browser.post(f"/keys/{made.key.pk}/revocation/").status_code == 303
    assert Program(made).get("me").status_code == 401
    assert AuditEntry.objects.get(verb="keys.revoke").actor_name == "安全管理员乙"
    browser.get("/keys/")  # says once what was done
    assert "汇总程序" not in browser.get("/keys/?state=live").content.decode()


@pytest.mark.parametrize("choice", [{}, {"end_keys": "on"}])
def test_whoever_changes_his_password_chooses_whether_his_keys_end(signed_in, cast, choice):
    program = Program(access.made_key(cast.reloaded("secretary"), Permission.ORGS_VIEW))
    browser = signed_in("secretary")
    assert "汇总程序" in browser.get("/accounts/password/change/").content.decode()
    new = {"oldpassword": PASSWORD, "password1": "金山银山2018", "password2": "金山银山2018"}
    assert browser.post("/accounts/password/change/", new | choice).status_code == 302
    assert program.get("organizations").status_code == (401 if choice else 200)
    verbs = AuditEntry.objects.filter(actor_id=cast.secretary.person_id).values_list("verb", flat=True)
    assert [verb for verb in verbs if verb in ("accounts.password", "keys.revoke")] == [
        "accounts.password", *(["keys.revoke"] if choice else [])
    ]  # fmt: skip


def test_whoever_has_no_keys_is_not_asked_about_them(signed_in):
    assert "end_keys" not in signed_in("secretary").get("/accounts/password/change/").content.decode()


@pytest.mark.parametrize("choice", [{}, {"end_keys": "1"}])
def test_an_administrator_who_sets_a_password_chooses_whether_the_keys_end(signed_in, cast, choice):
    account = cast.reloaded("secretary")
    program = Program(access.made_key(account, Permission.ORGS_VIEW))
    browser = signed_in("system_admin")
    assert "汇总程序" in browser.get(f"/accounts-admin/{account.pk}/").content.decode()
    done = browser.post(f"/accounts-admin/{account.pk}/password/", choice).content.decode()
    assert ("接口密钥继续有效：汇总程序" in done) == (not choice)
    assert program.get("organizations").status_code == (401 if choice else 200)
