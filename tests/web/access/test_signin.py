"""Signing in, being locked out, falling asleep, and the trace each leaves."""

import re
import time
from datetime import timedelta

import pytest
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from django.contrib.auth.hashers import make_password
from django.core.cache import cache
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from taizhang.core.models import AuditEntry
from taizhang.domain.access.models import Attempt
from taizhang.domain.access.roles import Role
from tests.support.factories.access import app_code, second_factor
from tests.web.cast import browser_of, hold, someone

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PASSWORD = "绿水青山2018"


@pytest.fixture
def account(tree):
    account = someone("wang", "王芳", password=PASSWORD)
    hold(account, Role.SECRETARY, tree.east_first)
    return account


def attempt(password: str, username: str = "wang", client: Client | None = None):
    return (client or Client()).post("/accounts/login/", {"login": username, "password": password})


def verbs() -> list[str]:
    return list(AuditEntry.objects.values_list("verb", flat=True))


def test_the_right_password_signs_in_and_is_noted(account):
    response = attempt(PASSWORD)
    assert (response.status_code, response.url) == (302, "/")
    entry = AuditEntry.objects.get(verb="access.sign-in")
    assert (entry.actor_name, entry.details) == ("王芳", {"method": "password"})


def test_a_password_under_an_older_hash_is_hashed_anew_with_a_note(account):
    account.password = make_password(PASSWORD, hasher="pbkdf2_sha256_code")
    account.save()
    assert attempt(PASSWORD).status_code == 302
    account.refresh_from_db()
    assert not account.password.startswith("pbkdf2_sha256_code")
    assert AuditEntry.objects.get(verb="accounts.renew").details == {"sha256": account.seal}
    attempt(PASSWORD)
    assert verbs().count("accounts.renew") == 1


def test_a_wrong_password_is_noted_without_what_was_typed(account):
    assert attempt("wrong").status_code == 200
    attempt("wrong", username="my-secret-password")
    entries = AuditEntry.objects.filter(verb="access.sign-in-failed")
    assert [entry.subject_id for entry in entries] == [account.pk, None]
    assert "my-secret-password" not in str([vars(entry) for entry in entries])


def test_the_sixth_attempt_is_locked_even_with_the_right_password(account):
    for _n in range(5):
        attempt("wrong")
    response = attempt(PASSWORD)
    assert response.status_code == 200
    assert "该登录名已有五次登录失败" in response.content.decode()
    assert "access.sign-in" not in verbs()


def test_failures_that_a_wrong_clock_dated_ahead_lock_nobody(account):
    for _n in range(5):
        attempt("wrong")
    Attempt.objects.update(at=timezone.now() + timedelta(days=1000))
    assert attempt(PASSWORD).status_code == 302


def test_a_lock_of_one_name_locks_nobody_else(account):
    someone("li", password=PASSWORD)
    for _n in range(5):
        attempt("wrong")
    assert attempt(PASSWORD, username="li").status_code == 302


def test_a_script_behind_the_proxy_shuts_out_its_own_address_only(account, settings):
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 1
    script = Client(headers={"X-Forwarded-For": "203.0.113.9"})
    wang = Client(headers={"X-Forwarded-For": "10.0.0.7"})
    for number in range(60):
        attempt("wrong", username=f"guess{number}", client=script)
    told = attempt(PASSWORD, client=script).content.decode()
    assert "一分钟内有60多次登录失败" in told
    assert "该登录名已有五次登录失败" not in told
    assert attempt(PASSWORD, client=wang).status_code == 302


def test_an_address_is_not_made_up_by_who_asks(account, settings):
    """The proxy adds the last one; what stands before it anybody may write."""
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 1
    for number in range(60):
        made_up = Client(headers={"X-Forwarded-For": f"10.0.0.{number}, 203.0.113.9"})
        attempt("wrong", username=f"guess{number}", client=made_up)
    assert attempt(PASSWORD, client=Client(headers={"X-Forwarded-For": "203.0.113.9"})).status_code == 200


def test_a_new_password_ends_the_lock(account, tree):
    for _n in range(6):
        attempt("wrong", username="Wang")
    administrator = someone("admin")
    hold(administrator, Role.SYSTEM_ADMIN, tree.district)
    admin = browser_of(administrator)
    page = admin.post(f"/accounts-admin/{account.pk}/password/").content.decode()
    new = re.search(r">\s*((?:\w{4}-){3}\w{4})\s*<", page)[1]
    assert attempt(new).status_code == 302


def test_a_closed_account_signs_nobody_in(account):
    account.is_active = False
    account.save()
    attempt(PASSWORD)
    assert "access.sign-in" not in verbs()


def test_signing_out_is_noted(account):
    client = browser_of(account)
    client.post("/accounts/logout/")
    assert verbs()[-1] == "access.sign-out"


def test_whoever_sleeps_too_long_is_signed_out(account, settings):
    client = browser_of(account)
    session = client.session
    session["seen"] = int(time.time()) - settings.IDLE_SECONDS - 1
    session.save()
    response = client.get("/gallery/")
    assert response.url.startswith("/accounts/login/?next=/gallery/")
    assert "access.sign-out" in verbs()


def test_whoever_is_awake_stays(account, settings):
    client = browser_of(account)
    session = client.session
    session["seen"] = int(time.time()) - settings.IDLE_SECONDS + 60
    session.save()
    before = int(time.time())
    assert client.get("/gallery/").status_code == 200
    assert client.session["seen"] >= before


def test_nobody_registers_himself_or_asks_for_a_mail():
    assert Client().get("/accounts/signup/").status_code == 404
    assert Client().get("/accounts/password/reset/").status_code == 404


def test_one_changes_ones_own_password(account):
    client = browser_of(account)
    answer = {"oldpassword": PASSWORD, "password1": "金山银山2018", "password2": "金山银山2018"}
    assert client.get("/accounts/password/change/").status_code == 200
    client.post("/accounts/password/change/", answer)
    account.refresh_from_db()
    assert account.check_password("金山银山2018")


def test_one_time_codes_are_switched_on_asked_for_and_switched_off(account):
    client = Client()
    attempt(PASSWORD, client=client)
    client.post("/accounts/reauthenticate/", {"password": PASSWORD})
    for name in ("mfa_index", "mfa_activate_totp"):
        assert client.get(reverse(name)).status_code == 200
    secret = client.session["mfa.totp.secret"]
    assert client.post(reverse("mfa_activate_totp"), {"code": app_code(secret)}).status_code == 302
    for name in ("mfa_index", "mfa_view_recovery_codes", "mfa_generate_recovery_codes", "mfa_deactivate_totp"):
        assert client.get(reverse(name)).status_code == 200
    cache.clear()  # a code is good once
    second = Client()
    assert attempt(PASSWORD, client=second).url == reverse("mfa_authenticate")
    assert second.get(reverse("mfa_authenticate")).status_code == 200
    assert second.get("/gallery/").status_code == 302
    assert second.post(reverse("mfa_authenticate"), {"code": app_code(secret)}).status_code == 302
    assert second.get("/gallery/").status_code == 200
    client.post(reverse("mfa_deactivate_totp"))
    assert verbs().count("access.second-step") >= 2


def test_a_sign_in_that_began_before_a_change_of_password_cannot_be_finished(account):
    new = "金山银山2018"
    second_factor(account)
    owner, stranger = browser_of(account), Client()
    code = RecoveryCodes.activate(account).get_unused_codes()[0]
    assert attempt(PASSWORD, client=stranger).url == reverse("mfa_authenticate")
    owner.post("/accounts/password/change/", {"oldpassword": PASSWORD, "password1": new, "password2": new})
    stranger.post(reverse("mfa_authenticate"), {"code": code})
    assert stranger.get("/gallery/").status_code == 302
    attempt(new, client=stranger)
    stranger.post(reverse("mfa_authenticate"), {"code": code})
    assert stranger.get("/gallery/").status_code == 200


def test_the_password_is_asked_once_more(account):
    client = browser_of(account)
    response = client.get(reverse("mfa_activate_totp"))
    assert response.status_code == 302
    assert client.get(response.url).status_code == 200


def test_the_language_is_kept_in_a_cookie(account):
    client = browser_of(account)
    response = client.post("/language/", {"language": "en", "next": "/gallery/"})
    assert (response.status_code, response.url) == (303, "/gallery/")
    assert '<html lang="en"' in client.get("/gallery/").content.decode()
    assert client.post("/language/", {"language": "xx"}).cookies.get("django_language") is None


def test_with_no_account_at_all_signing_in_leads_to_the_set_up(db):
    assert Client().get("/accounts/login/").url == "/setup/"
