"""Sessions end, their user sees and ends them, and a shared browser keeps nothing of them."""

import runpy
import time
from datetime import timedelta
from uuid import uuid4

import pytest
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone

from taizhang.config import settings as production
from taizhang.domain.access.sessions import list_sessions
from tests.support.factories.access import app_code
from tests.support.scenarios.district import browser_of, district, enter
from tests.support.scenarios.people import PASSWORD

pytestmark = pytest.mark.slow
HOUR = 3600
TIMER = {"HX-Request": "true"}
SESSIONS = "/accounts/sessions/"


def turn_back(browser: Client, **seconds: int) -> Client:
    session = browser.session
    session.update({name: session[name] - each for name, each in seconds.items()})
    session.save()
    return browser


@pytest.fixture
def zhou(cast) -> Client:
    browser = Client()
    browser.post("/accounts/login/", {"login": "zhou", "password": PASSWORD})
    browser.get("/me/")
    return browser


@pytest.mark.parametrize("address", ["/me/", "/ledger/", "/api/v1/me"])
def test_a_session_ends_twelve_hours_after_signing_in_however_active(zhou, address):
    assert turn_back(zhou, started=11 * HOUR, seen=120).get("/me/").status_code == 200
    turn_back(zhou, started=HOUR + 1).get(address, headers={"HX-Request": "true"})
    assert zhou.get("/me/").url.startswith("/accounts/login/")


def test_the_wall_screen_refreshes_itself_for_one_more_day_and_opens_nothing_else(zhou):
    turn_back(zhou, seen=HOUR)
    Session.objects.update(expire_date=timezone.now() + timedelta(hours=1))
    assert "hx-redirect" not in zhou.get("/wall/", headers=TIMER).headers
    assert Session.objects.get().expire_date > timezone.now() + timedelta(hours=11)
    assert "tz-ceremony" in turn_back(zhou, started=35 * HOUR, seen=34 * HOUR).get("/wall/", headers=TIMER).text
    assert turn_back(zhou, seen=-35 * HOUR).get("/wall/").url.startswith("/accounts/login/")


def test_the_wall_screen_ends_36_hours_after_signing_in(zhou):
    response = turn_back(zhou, started=36 * HOUR + 1).get("/wall/", headers=TIMER)
    assert response.headers["HX-Redirect"].startswith("/accounts/login/")


def test_a_session_of_an_earlier_version_gets_its_end_too(signed_in):
    browser = turn_back(signed_in("secretary"), seen=120)
    browser.get("/me/")
    assert browser.session["started"] > time.time() - HOUR


@pytest.mark.parametrize("page", ["", "screen/"])
def test_what_a_review_meeting_fetches_by_itself_is_no_activity(zhou, page, settings):
    address = f"/review-meetings/{uuid4()}/{page}"
    seen = turn_back(zhou, seen=120).session["seen"]
    zhou.get(address, headers={"HX-Request": "true"})
    assert zhou.session["seen"] == seen
    response = turn_back(zhou, seen=settings.IDLE_SECONDS).get(address, headers={"HX-Request": "true"})
    assert response.headers["HX-Redirect"].startswith("/accounts/login/")


def test_one_sees_ones_own_sessions_and_ends_the_others(cast, zhou):
    other = browser_of(cast.secretary)
    colleague = browser_of(cast.recorder)
    page = zhou.get(SESSIONS).content.decode()
    assert page.count(">其他浏览器<") == 1 and other.session.session_key not in page
    zhou.post(SESSIONS)
    assert [each.get("/me/").status_code for each in (zhou, other, colleague)] == [200, 302, 200]


def test_a_new_password_ends_the_other_sessions(cast, zhou):
    other = browser_of(cast.secretary)
    said = {"oldpassword": PASSWORD, "password1": "金山银山2018", "password2": "金山银山2018"}
    zhou.post("/accounts/password/change/", said)
    assert list(list_sessions(cast.reloaded("secretary"))) == [zhou.session.session_key]
    assert [each.get("/me/").status_code for each in (zhou, other)] == [200, 302]


def test_a_new_second_factor_ends_the_other_sessions(cast, zhou, django_capture_on_commit_callbacks):
    other = browser_of(cast.secretary)
    zhou.post("/accounts/reauthenticate/", {"password": PASSWORD})
    zhou.get("/accounts/2fa/totp/activate/")
    with django_capture_on_commit_callbacks(execute=True):
        zhou.post("/accounts/2fa/totp/activate/", {"code": app_code(zhou.session["mfa.totp.secret"])})
    assert [each.get("/me/").status_code for each in (zhou, other)] == [200, 302]


def test_behind_tls_no_other_host_can_set_the_cookies(monkeypatch):
    monkeypatch.setenv("TAIZHANG_HTTPS", "1")
    values = runpy.run_path(production.__file__)
    assert all(values[f"{name}_COOKIE_NAME"].startswith("__Host-") for name in ("SESSION", "CSRF", "BROWSER"))


def test_signing_out_clears_the_cache_but_not_the_storage_of_unsent_visits(zhou):
    assert zhou.post("/accounts/logout/").headers["Clear-Site-Data"] == '"cache"'


def test_drafts_stay_for_their_author_only_and_not_for_ever(live, page):
    cast = district()

    def kept_after_visit(account) -> list[str]:
        enter(page, live, account)
        page.goto(live + SESSIONS)
        return sorted(page.evaluate("Object.keys(localStorage)"))

    kept_after_visit(cast.secretary)
    store = "([key, days, account]) => localStorage[key] = JSON.stringify({at: Date.now() - days * 864e5, account})"
    for key, days, author in [("draft:old", 4, cast.secretary), ("draft:new", 1, cast.secretary),
                              ("draft:other", 0, cast.recorder), ("visits", 9, cast.recorder)]:  # fmt: skip
        page.evaluate(store, [key, days, str(author.pk)])
    assert kept_after_visit(cast.secretary) == ["draft:new", "visits"]
    page.goto(f"{live}/accounts/logout/")
    page.click("main .tz-button-primary")
    page.wait_for_url("**/accounts/login/")
    assert page.evaluate("Object.keys(localStorage)") == ["visits"]
