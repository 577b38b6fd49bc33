"""How a key is sent, what it opens outside the API, and the default limits on requests and on wrong keys."""

import pytest

from taizhang.domain.access.roles import Permission
from taizhang.web.api import authentication
from taizhang.web.ui.lists.exports import XLSX_TYPE
from tests.support.response_texts import read_text
from tests.web.api.programs import Program, problem

PEOPLE = "/people/?format=xlsx"


def test_a_key_is_accepted_only_as_a_bearer_token(program):
    secret = program("secretary", Permission.ORGS_VIEW).made.secret
    assert Program().get("me", authorization=f"bearer {secret}").status_code == 200
    assert problem(Program().get("me", authorization=f"Basic {secret}")) == (401, "api.key")


def test_a_wrong_key_does_not_fall_back_on_the_session(signed_in):
    response = signed_in("secretary").get("/api/v1/me", headers={"Authorization": "Bearer tz_wrong"})
    assert problem(response) == (401, "api.key")


def test_a_key_exports_what_its_owner_does_whoever_is_signed_in(program, signed_in):
    reader = program("secretary", Permission.PEOPLE_VIEW)
    reader.client = signed_in("district_officer")
    reader.headers["Accept-Language"] = "zh-hans"
    exported = reader.get(PEOPLE)
    assert (exported["Content-Type"], exported["Cache-Control"]) == (XLSX_TYPE, "no-store")
    assert read_text(exported) == read_text(signed_in("secretary").get(PEOPLE))
    assert not exported.cookies
    assert reader.client.get("/people/", headers={"Authorization": "Bearer of-a-gateway"}).status_code == 200


def test_a_key_gets_problem_details_in_place_of_a_page(program):
    reader = program("secretary", Permission.PEOPLE_VIEW, Permission.PEOPLE_REVEAL)
    refused = reader.get("/ledger/?format=xlsx")
    assert (problem(refused), "records.view" in refused.json()["detail"]) == ((403, "api.scope"), True)
    assert problem(reader.get(PEOPLE, authorization="Bearer tz_wrong")) == (401, "api.key")
    assert problem(reader.get(f"{PEOPLE}&on=never")) == (422, "web.day")
    assert problem(reader.get("/organizations/HJ2/statistics/return.xlsx")) == (404, "orgs.unknown")
    pages = ("/", "/people/", "/people/?format=print", "/nowhere/", "/accounts/login/", "/accounts/2fa/?format=xlsx")
    for address in (*pages, "/me/attendances/?format=xlsx", "/people/disclosure/?format=xlsx"):
        assert problem(reader.get(address)) == (404, "api.unknown"), address
    assert problem(reader.post("/people/disclosure/?format=xlsx", {"because": "核对"})) == (404, "api.unknown")


@pytest.mark.parametrize(("count", "status"), [(600, 200), (601, 429)])
def test_a_key_may_send_600_requests_in_a_minute(program, settings, monkeypatch, count, status):
    del settings.API_PER_MINUTE
    monkeypatch.setattr(authentication, "count_recent", lambda _name, _seconds: count)
    reader = program("secretary", Permission.PEOPLE_VIEW)
    assert reader.get("me").status_code == reader.get(PEOPLE).status_code == status


@pytest.mark.parametrize(("count", "status"), [(20, 401), (21, 429)])
def test_an_address_may_send_20_wrong_keys_in_a_minute(cast, settings, monkeypatch, count, status):
    del settings.API_MISSES
    monkeypatch.setattr(authentication, "count_recent", lambda _name, _seconds: count)
    assert Program().get("me", authorization="Bearer tz_wrong").status_code == status
