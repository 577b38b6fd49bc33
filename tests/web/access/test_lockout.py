"""Failed sign-ins lock a name for guessers, whatever host they name, and as little as possible for its user."""

import pickle
from datetime import timedelta

import pytest
from django.contrib.auth.hashers import MD5PasswordHasher
from django.core.cache import cache, caches
from django.db.models import F
from django.test import Client

from taizhang.config.requests.counter_cache import CounterCache
from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.recoveries import issue_code
from taizhang.domain.access.models import Attempt
from tests.support.factories.access import app_code, second_factor
from tests.support.factories.orgs import SEED
from tests.web.cast import browser_of, someone

pytestmark = pytest.mark.slow
PASSWORD = "绿水青山2018"
LOCKED = "该登录名已有五次登录失败"


@pytest.fixture(autouse=True)
def wang(tree):
    return someone("wang", "王芳", password=PASSWORD)


def attempt(password: str, address: str = "10.0.0.7", *, name: str = "wang", browser=None, host: str = "localhost"):
    said = {"login": name, "password": password}
    return (browser or Client()).post("/accounts/login/", said, REMOTE_ADDR=address, HTTP_HOST=host)


def is_locked(response) -> bool:
    return LOCKED in response.content.decode()


def failures() -> int:
    return AuditEntry.objects.filter(verb="access.sign-in-failed").count()


def test_another_machine_begins_no_new_count():
    for _machine in range(5):
        attempt("wrong")
        for backend in caches.all():
            backend.clear()
    assert is_locked(attempt(PASSWORD))


def test_another_port_begins_no_new_count():
    for port, name in enumerate(["wang", "Wang", " WANG", "wang ", "wAng"], start=1):
        attempt("wrong", name=name, host=f"localhost:{port}")
    assert is_locked(attempt(PASSWORD, host="localhost:6"))


def test_five_failures_elsewhere_do_not_lock_the_office_out():
    for _n in range(20):
        attempt("wrong", "203.0.113.9")
    assert attempt(PASSWORD).status_code == 302


@pytest.mark.parametrize(("addresses", "each"), [(5, 1), (3, 5)])
def test_failures_from_many_addresses_lock_the_name_everywhere(addresses, each):
    for number in range(addresses * each):
        attempt("wrong", f"203.0.113.{number % addresses}")
    assert is_locked(attempt(PASSWORD))


def test_the_addresses_of_one_ipv6_network_are_one():
    for number in range(5):
        attempt("wrong", f"2001:db8::{number + 1}")
    assert is_locked(attempt(PASSWORD, "2001:db8::ff"))
    assert attempt(PASSWORD, "2001:db8:1::1").status_code == 302


def test_a_browser_that_signed_in_before_passes_but_has_only_five_tries():
    own = Client()
    colleague = Client()
    someone("li", password=PASSWORD)
    for browser, name in ((own, "wang"), (own, "li"), (colleague, "li")):
        attempt(PASSWORD, name=name, browser=browser)
        browser.post("/accounts/logout/")
    for number in range(5):
        attempt("wrong", f"203.0.113.{number}")
    assert is_locked(attempt(PASSWORD, browser=colleague))
    assert attempt(PASSWORD, browser=own).status_code == 302
    own.post("/accounts/logout/")
    for _n in range(5):
        attempt("wrong", browser=own)
    assert is_locked(attempt(PASSWORD, browser=own))


def test_a_lock_outlives_the_cache_and_ends_after_a_quarter_of_an_hour():
    for _n in range(5):
        attempt("wrong")
    cache.clear()
    Attempt.objects.update(at=F("at") - timedelta(minutes=14))
    assert is_locked(attempt(PASSWORD))
    Attempt.objects.update(at=F("at") - timedelta(minutes=1))
    assert attempt(PASSWORD).status_code == 302


def test_a_name_that_nobody_has_is_locked_alike_and_neither_it_nor_the_address_is_stored():
    for _n in range(5):
        attempt("wrong", name="nobody")
    assert is_locked(attempt("wrong", name="nobody"))
    stored = pickle.dumps(list(Attempt.objects.values_list()))
    assert b"nobody" not in stored and b"10.0.0.7" not in stored


def test_a_new_code_ends_the_lock_under_every_host_name(wang):
    for _n in range(5):
        attempt("wrong", host="127.0.0.1:8000")
    assert attempt(issue_code(account=wang, by=SEED), host="127.0.0.1:8000").status_code == 302


def test_guesses_at_the_page_for_a_new_password_count_too(wang):
    browser = browser_of(wang)
    for _n in range(5):
        said = {"oldpassword": "wrong", "password1": "金山银山2018", "password2": "金山银山2018"}
        browser.post("/accounts/password/change/", said)
    assert is_locked(attempt(PASSWORD, "127.0.0.1"))


def test_wrong_codes_of_the_app_are_noted_and_lock_whatever_the_port(wang):
    second_factor(wang)
    browser = Client()
    attempt(PASSWORD, browser=browser)
    for port in range(1, 6):
        browser.post("/accounts/2fa/authenticate/", {"code": "wrong"}, HTTP_HOST=f"localhost:{port}")
    assert is_locked(browser.post("/accounts/2fa/authenticate/", {"code": app_code()}))
    assert failures() == 5


def test_strangers_add_five_entries_to_the_trail_and_no_more_until_someone_signs_in(caplog):
    for number in range(8):
        attempt("wrong", name=f"guess{number}")
        attempt("wrong", f"203.0.113.{number % 2}")
    assert failures() == 10
    assert "Another failed sign-in of wang" in caplog.text and "guess" not in caplog.text
    attempt(PASSWORD)
    attempt("wrong")
    attempt("wrong", name="guess")
    assert failures() == 12


def test_a_wrong_guess_at_an_unused_code_costs_a_slow_hash_like_any_other(wang, monkeypatch):
    issue_code(account=wang, by=SEED)
    hashed = []
    monkeypatch.setattr(MD5PasswordHasher, "encode", lambda _self, password, _salt: hashed.append(password) or "")
    attempt("with a code")
    attempt("without an account", name="nobody")
    assert hashed == ["with a code", "without an account"]


def test_a_full_cache_forgets_no_counter(tmp_path):
    counters = CounterCache(tmp_path, {"OPTIONS": {"MAX_ENTRIES": 3}})
    counters.set_many({str(number): number for number in range(10)})
    assert len(counters.get_many(map(str, range(10)))) == 10
    assert isinstance(caches["default"], CounterCache)
