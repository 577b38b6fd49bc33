"""Nothing crosses a network in clear unless the operator says so, and only the proxy speaks for others."""

import io
from ipaddress import ip_network

import pytest
from django.test import Client

from taizhang.config import cli, environment
from taizhang.config.doctor.database import check_transport
from taizhang.config.doctor.remark import State
from taizhang.config.messages import InstallationError
from taizhang.config.serving import server
from tests.web.cast import browser_of, someone

pytestmark = pytest.mark.slow
NETWORK = ("--host", "192.0.2.7")  # of no machine, and never listened on
BY_TLS = {"X-Forwarded-Proto": "https"}


@pytest.fixture
def serve(monkeypatch, tmp_path, capsys):
    """Run `taizhang serve` up to where it would listen; return whether it got there, and what it said."""

    def run(*words, **variables):
        for name in ("HTTPS", "DEBUG", "HOSTS", "PROXIES", "CONTAINER"):
            monkeypatch.setenv(f"TAIZHANG_{name}", variables.get(name, ""))
        return cli.main(["serve", *words]) == 0, capsys.readouterr().err

    monkeypatch.setenv("TAIZHANG_HOME", str(tmp_path))
    monkeypatch.setattr(server, "bind_port", lambda _host, _port: io.StringIO())
    monkeypatch.setattr(server.ProgressDisplay, "show", lambda _display, _step: None)
    for name in ("ensure_running", "_make_ready", "describe_setup", "_gunicorn"):
        monkeypatch.setattr(server, name, lambda *_arguments, **_options: "")
    return run


@pytest.mark.parametrize(
    ("words", "variables", "serves", "said"),
    [
        (NETWORK, {}, False, "--allow-http"),
        (NETWORK, {"HTTPS": "0"}, False, "--allow-http"),
        ((*NETWORK, "--allow-http"), {}, True, "明文"),
        (NETWORK, {"HTTPS": "1"}, True, "TAIZHANG_PROXIES"),
        ((), {"HOSTS": "dangjian.example"}, True, "明文"),
        ((*NETWORK, "--allow-http"), {"DEBUG": "1"}, False, "TAIZHANG_DEBUG"),
        (NETWORK, {"DEBUG": "1", "HTTPS": "1"}, False, "TAIZHANG_DEBUG"),
        ((), {"CONTAINER": "1", "HOSTS": "dangjian.example"}, False, "--allow-http"),
        ((), {"CONTAINER": "1", "HOSTS": "dangjian.example", "HTTPS": "1"}, True, "TAIZHANG_PROXIES"),
        ((), {"CONTAINER": "flase"}, False, "TAIZHANG_CONTAINER"),
        ((), {"DEBUG": "1", "HTTPS": "1"}, False, "TAIZHANG_DEBUG"),
        ((), {"DEBUG": "1", "HOSTS": "dangjian.example"}, False, "TAIZHANG_DEBUG"),
    ],
)
def test_serving_others_unsafely_is_refused_or_warned_of(serve, words, variables, serves, said):
    served, text = serve(*words, **variables)
    assert (served, said in text) == (serves, True)


@pytest.mark.parametrize(
    ("words", "variables"),
    [((), {}), ((), {"DEBUG": "1"}), ((), {"HTTPS": "1"}), (NETWORK, {"HTTPS": "1", "PROXIES": "192.0.2.1"})],
)
def test_safe_ways_of_serving_pass_without_a_warning(serve, words, variables):
    served, text = serve(*words, **variables)
    assert (served, "TAIZHANG_" in text) == (True, False)


@pytest.mark.parametrize(("container", "bind"), [("1", "0.0.0.0:8000"), ("", "127.0.0.1:8000")])
def test_only_a_container_listens_beyond_the_loopback_address(serve, tmp_path, container, bind):
    served, text = serve(CONTAINER=container)
    assert (served, "TAIZHANG_" in text) == (True, False)
    assert server.ProgressDisplay("127.0.0.1", 8000, tmp_path).finish() == bind


@pytest.fixture
def behind_tls(settings, db):
    settings.SECURE_SSL_REDIRECT = True
    settings.SECURE_HSTS_SECONDS = 3600
    settings.SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")


@pytest.mark.parametrize(
    "address", ["/api/v1/organizations", "/api/v1/openapi.json", "/api/nowhere", "/people/?format=xlsx"]
)
def test_the_api_refuses_plain_http_without_a_redirect(behind_tls, address):
    answer = Client().get(address, headers={"Authorization": "Bearer tz_1", "Accept-Language": "en"})
    assert (answer.status_code, answer["Content-Type"]) == (403, "application/problem+json")
    assert (answer.json()["code"], "revoke" in answer.json()["remedy"]) == ("api.https", True)
    assert Client().get(address, headers=BY_TLS).status_code in (200, 302, 401, 404)


@pytest.mark.parametrize(
    ("peer", "trusted"), [("10.0.0.5", True), ("::ffff:10.0.0.5", True), ("10.0.1.5", False), ("", False)]
)
def test_only_the_named_proxy_is_believed(behind_tls, settings, peer, trusted):
    settings.PROXIES = [ip_network("10.0.0.0/24")]
    answer = Client(REMOTE_ADDR=peer).get("/healthz", headers={**BY_TLS, "X-Forwarded-For": "203.0.113.9"})
    assert ("HTTP_X_FORWARDED_FOR" in answer.wsgi_request.META) is trusted
    assert ("includeSubDomains" in answer.get("Strict-Transport-Security", "")) is trusted


@pytest.mark.parametrize(("peer", "trusted"), [("127.0.0.1", True), ("::1", True), ("192.0.2.7", False)])
def test_by_default_only_a_proxy_on_this_machine_is_believed(behind_tls, peer, trusted):
    answer = Client(REMOTE_ADDR=peer).get("/healthz", headers={**BY_TLS, "X-Forwarded-For": "203.0.113.9"})
    assert ("HTTP_X_FORWARDED_FOR" in answer.wsgi_request.META, answer.wsgi_request.is_secure()) == (trusted, trusted)


def test_a_proxy_must_be_named_by_its_address(monkeypatch):
    monkeypatch.setenv("TAIZHANG_PROXIES", "10.0.0.5, nginx")
    with pytest.raises(InstallationError, match="TAIZHANG_PROXIES"):
        environment.check_environment()


@pytest.mark.parametrize(
    "sign",
    [
        *({f"HTTP_{name}": "203.0.113.9"} for name in ("FORWARDED", "VIA", "X_REAL_IP", "X_FORWARDED_HOST")),
        {"SERVER_PROTOCOL": "HTTP/1.0"},
    ],
)
def test_a_demo_signs_nobody_in_through_a_proxy(db, settings, sign):
    settings.DEMO = True
    someone("demo1", demo=True)
    assert Client().post("/demo/sign-in/", {"username": "demo1"}, **sign).status_code == 404
    assert Client().post("/demo/sign-in/", {"username": "demo1"}).status_code == 302


def test_the_gallery_is_not_served_to_a_real_district(db, settings):
    browser = browser_of(someone("wang"))
    assert browser.get("/gallery/").status_code == 200
    settings.GALLERY = False
    assert [browser.get(address).status_code for address in ("/gallery/", "/gallery/forms/")] == [404, 404]


@pytest.mark.parametrize(
    ("parameters", "encrypted", "state"),
    [
        ({"host": "/run/postgresql"}, False, State.WELL),
        ({"host": "localhost", "hostaddr": "127.0.0.1"}, False, State.WELL),
        ({"host": "db.example"}, False, State.WRONG),
        ({"host": "db.example", "sslmode": "require"}, True, State.NOTE),
        ({"host": "db.example", "sslmode": "verify-full"}, True, State.WELL),
    ],
)
def test_the_doctor_asks_for_tls_to_a_database_elsewhere(parameters, encrypted, state):
    assert check_transport(parameters, encrypted=encrypted).state is state
