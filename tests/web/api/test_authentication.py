"""How a key is sent, and the default limits on requests and on wrong keys."""

import pytest

from taizhang.domain.access.roles import Permission
from taizhang.web.api import authentication
from tests.web.api.programs import Program, problem


def test_a_key_is_accepted_only_as_a_bearer_token(program):
    secret = program("secretary", Permission.ORGS_VIEW).made.secret
    assert Program().get("me", authorization=f"bearer {secret}").status_code == 200
    assert problem(Program().get("me", authorization=f"Basic {secret}")) == (401, "api.key")


def test_a_wrong_key_does_not_fall_back_on_the_session(signed_in):
    response = signed_in("secretary").get("/api/v1/me", headers={"Authorization": "Bearer tz_wrong"})
    assert problem(response) == (401, "api.key")


@pytest.mark.parametrize(("count", "status"), [(600, 200), (601, 429)])
def test_a_key_may_send_600_requests_in_a_minute(program, settings, monkeypatch, count, status):
    del settings.API_PER_MINUTE
    monkeypatch.setattr(authentication, "count_recent", lambda _name, _seconds: count)
    assert program("secretary", Permission.ORGS_VIEW).get("me").status_code == status


@pytest.mark.parametrize(("count", "status"), [(20, 401), (21, 429)])
def test_an_address_may_send_20_wrong_keys_in_a_minute(cast, settings, monkeypatch, count, status):
    del settings.API_MISSES
    monkeypatch.setattr(authentication, "count_recent", lambda _name, _seconds: count)
    assert Program().get("me", authorization="Bearer tz_wrong").status_code == status
