"""`taizhang serve` as a process of its own, behind TLS: two first starts at once, a database that dies, the end."""

import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

import psutil
import psycopg
import pytest
from django.utils import timezone

from taizhang.config.postgres_server import PostgresServer
from taizhang.config.setup_code import derive_setup_code
from tests.support.servers import ENOUGH, Served, empty_folder, reserve_port, start_taizhang, wait_until

pytestmark = pytest.mark.slow
BY_TLS = {"X-Forwarded-Proto": "https"}


@pytest.fixture(scope="module")
def home() -> Iterator[Path]:
    with empty_folder() as folder:
        yield folder


@pytest.fixture(scope="module")
def starting(home: Path) -> Iterator[list[Served]]:
    """Two servers that were started on the same empty folder at the same moment."""
    both = [start(home), start(home)]
    yield both
    for one in both:
        one.stop()


@pytest.fixture(scope="module")
def served(starting: list[Served]) -> list[Served]:
    for one in starting:
        one.wait_for(200)
    return starting


def start(home: Path, **variables: str) -> Served:
    port = reserve_port()
    words = ("serve", "--empty", "--port", str(port))
    output = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    return Served(start_taizhang(home, *words, **output, TAIZHANG_HTTPS="1", **variables), port)


def test_it_answers_while_it_starts(home: Path, starting: list[Served]) -> None:
    """The port stays open from the page of progress to the site, and the database does not hold it."""
    wait_until(lambda: any(one.status() == 503 for one in starting))
    [first] = [one for one in starting if one.status()]  # The other one waits for its turn.
    wait_until(lambda: first.ask("/healthz").status != 503)  # A refused or lost connection raises an error.
    assert first.status() == 200
    database = psutil.Process(int((home / "pg" / "postmaster.pid").read_text().split()[0]))
    assert database.net_connections("tcp") == []


def test_two_first_starts_at_once_both_serve(served: list[Served]) -> None:
    assert [one.status() for one in served] == [200, 200]


def test_a_first_start_prints_the_code_for_setting_up(home: Path, served: list[Served]) -> None:
    assert derive_setup_code(home) in served[0].process.stdout.readline()


def test_no_socket_is_open_by_which_the_server_of_another_district_could_be_ended(served: list[Served]) -> None:
    """gunicorn would open one in the home of the account, the same for all that it serves."""
    for one in served:
        open_ = [each.laddr for each in psutil.Process(one.process.pid).net_connections("unix")]
        assert [place for place in open_ if "gunicorn" in place] == []


def test_behind_tls_pages_are_for_https_only(served: list[Served]) -> None:
    plain = served[0].ask("/setup/")
    secure = served[0].ask("/setup/", **BY_TLS)
    assert (plain.status, plain.headers["Location"]) == (301, f"https://127.0.0.1:{served[0].port}/setup/")
    assert secure.status == 200
    assert int(secure.headers["Strict-Transport-Security"].partition("=")[2].partition(";")[0]) >= 365 * 24 * 3600
    assert all("Secure" in cookie for cookie in secure.headers.get_all("Set-Cookie"))


def test_a_database_that_is_killed_is_missed_and_comes_back(home: Path, served: list[Served]) -> None:
    """Whoever asks meanwhile gets an answer, not a connection that hangs."""
    os.kill(int((home / "pg" / "postmaster.pid").read_text().split()[0]), signal.SIGKILL)
    assert served[0].ask("/setup/", **BY_TLS).status in (200, 503)
    for one in served:
        one.wait_for(200)
    assert served[0].ask("/setup/", **BY_TLS).status == 200


def test_told_to_stop_it_ends_well_and_the_last_takes_the_database_along(home: Path, served: list[Served]) -> None:
    for one in served:
        assert PostgresServer(home).answers()
        one.process.send_signal(signal.SIGTERM)
        said = one.process.communicate(timeout=ENOUGH)[1]
        assert one.process.returncode == 0, said
    assert not PostgresServer(home).answers()


def test_it_ends_well_when_systemd_stops_all_its_processes(home: Path, served: list[Served]) -> None:
    """The database then ends under the jobs that make up for the night: they may log that, but nothing stays."""
    for earlier in served:
        earlier.stop()
    tomorrow = str(timezone.localdate() + timedelta(days=1))
    one = start(home, TAIZHANG_TODAY=tomorrow)
    try:
        one.wait_for(200)
        with psycopg.connect(PostgresServer(home).dsn(), autocommit=True) as connection:
            queued = "SELECT 1 FROM procrastinate_periodic_defers WHERE periodic_id = %s"
            wait_until(lambda: connection.execute(queued, [tomorrow]).fetchone())
        main = psutil.Process(one.process.pid)
        processes = [main, *main.children(recursive=True)]
        for process in processes:
            with suppress(psutil.NoSuchProcess):
                process.terminate()
        said = one.process.communicate(timeout=ENOUGH)[1]
    finally:
        one.stop()
    assert one.process.returncode == 0, said
    assert PostgresServer(home).died()
