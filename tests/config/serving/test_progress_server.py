"""While the site is starting, its address answers with the progress, and loses no connection to the hand-over."""

import json
import socket
from collections.abc import Iterator
from http.client import HTTPConnection, HTTPResponse

import pytest
from django.test import RequestFactory
from django.utils import translation

from taizhang.config import demo
from taizhang.config.serving import server
from taizhang.config.serving.progress_page import choose_language
from taizhang.kernel.errors import Refused
from taizhang.web.ui.requests.problems import problem_response
from tests.support.servers import reserve_port

HOST = "127.0.0.1"
MIGRATING = "Updating the database schema …"


@pytest.fixture
def port() -> int:
    return reserve_port()


@pytest.fixture
def display(port, tmp_path) -> Iterator[server.ProgressDisplay]:
    display = server.ProgressDisplay(HOST, port, tmp_path)
    display.show(MIGRATING)
    yield display
    take_port(display).close()


def take_port(display: server.ProgressDisplay) -> socket.socket:
    return socket.socket(fileno=int(display.finish().removeprefix("fd://")))


def ask(port: int, path: str, method: str = "GET", body: bytes | None = None, **headers: str) -> HTTPResponse:
    connection = HTTPConnection(HOST, port, timeout=60)
    connection.request(method, path, body, {name.replace("_", "-"): value for name, value in headers.items()})
    return connection.getresponse()


@pytest.mark.parametrize("path", ["/", "/records/?state=new", "/healthz", "/api/v1/activities", "/static/icon.svg"])
def test_every_address_says_to_come_again(display, port, path):
    answer = ask(port, path)
    assert (answer.status, answer.headers["Retry-After"], answer.headers["Cache-Control"]) == (503, "5", "no-store")
    assert "Python" not in answer.headers["Server"]


def test_the_page_shows_the_step_and_how_much_of_the_demo_is_loaded(display, port, tmp_path):
    page = ask(port, "/").read().decode()
    assert "正在更新数据库结构" in page and 'http-equiv="refresh"' in page and "value=" not in page
    display.show(server.LOADING_DEMO)
    assert "正在装入演示区" in ask(port, "/").read().decode()
    demo.unfinished_mark(tmp_path).write_text("0.36 February: records")
    page = ask(port, "/").read().decode()
    assert "36% 2月：记录" in page and 'value="36"' in page


def test_a_form_is_told_that_it_was_not_submitted_and_is_not_repeated(display, port):
    answer = ask(port, "/records/new/", "POST", b"x" * 20_000_000)
    page = answer.read().decode()
    assert answer.status == 503 and "表单尚未提交" in page
    assert "refresh" not in page and "<script" not in page


def test_head_gets_no_body(display, port):
    with socket.create_connection((HOST, port), timeout=60) as client:
        client.sendall(b"HEAD / HTTP/1.1\r\n\r\n")
        assert client.makefile("rb").read().endswith(b"\r\n\r\n")


def test_a_program_gets_the_usual_problem(display, port):
    answer = ask(port, "/api/v1/activities", "POST", b"{}", Accept_Language="en")
    problem = json.load(answer)
    with translation.override("en"):
        usual = problem_response(503, Refused(problem["detail"], problem["remedy"], code="api.unavailable"))
    assert (answer.headers["Content-Type"], problem) == (usual["Content-Type"], json.loads(usual.content))
    assert json.load(ask(port, "/people/?format=xlsx", Authorization="Bearer tz_1", Accept_Language="en")) == problem


def test_scripts_of_an_open_page_get_a_sentence(display, port):
    assert "正在启动" in json.load(ask(port, "/drafts/", Accept="application/json"))["refused"]
    part = ask(port, "/ledger/", HX_Request="true")
    assert part.headers["HX-Retarget"] == ".tz-messages" and "<html" not in part.read().decode()


@pytest.mark.parametrize("chosen", ["", "en", "zh-hant", "nonsense"])
@pytest.mark.parametrize("accepted", ["", "*", "fr", "zh-CN,zh;q=0.9", "zh-TW", "zh-Hant-HK", "zh", "de,en-US;q=0.8"])
def test_the_language_is_that_of_the_site(chosen, accepted):
    request = RequestFactory().get("/", headers={"Accept-Language": accepted, "Cookie": f"django_language={chosen}"})
    assert choose_language(chosen, accepted) == translation.get_language_from_request(request)


def test_a_start_without_long_steps_refuses_connections_so_that_a_proxy_tries_another_machine(port, tmp_path):
    display = server.ProgressDisplay(HOST, port, tmp_path)
    with pytest.raises(ConnectionRefusedError):
        ask(port, "/")
    assert display.finish() == f"{HOST}:{port}"


def test_a_connection_during_the_hand_over_reaches_the_site_despite_a_silent_client(port, tmp_path, capsys):
    display = server.ProgressDisplay(HOST, port, tmp_path)
    display.show(MIGRATING)
    said = capsys.readouterr().err
    assert f"{HOST}:{port}" in said and "http://" not in said
    with socket.create_connection((HOST, port)):
        assert ask(port, "/").status == 503
        with take_port(display) as listener, socket.create_connection((HOST, port)) as client:
            assert not listener.get_inheritable()
            listener.settimeout(60)
            accepted, address = listener.accept()
            accepted.close()
            assert address == client.getsockname()
