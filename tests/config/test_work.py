"""`taizhang work` beside a database that goes away, and when it is told to stop."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator

import pytest

from taizhang.config.postgres_server import SERVING_ROLE
from tests.support import databases

pytestmark = pytest.mark.slow
SESSIONS = "FROM pg_stat_activity WHERE datname = %s AND usename = %s"


@pytest.fixture
def worker(own_database: str) -> Iterator["subprocess.Popen[str]"]:
    """`taizhang work`, which has signed in to the database `own_database`."""
    environment = {**os.environ, "TAIZHANG_DATABASE_URL": databases.server().dsn(SERVING_ROLE, own_database)}
    command = [sys.executable, "-m", "taizhang.config.cli", "work"]
    with subprocess.Popen(command, env=environment, stderr=subprocess.PIPE, text=True) as process:
        deadline = time.monotonic() + 60
        while not _registered(own_database) and process.poll() is None and time.monotonic() < deadline:
            time.sleep(0.2)
        yield process
        process.kill()


def _registered(name: str) -> bool:
    from django.db import connection

    with connection.cursor() as cursor:
        cursor.execute("SELECT count(*) FROM procrastinate_workers")
        return cursor.fetchone() > (0,)


def test_it_connects_again_when_its_connections_break(worker, own_database: str) -> None:
    served = [own_database, SERVING_ROLE]
    with databases._superuser() as superuser:
        broken = superuser.execute(f"SELECT pid, pg_terminate_backend(pid) {SESSIONS}", served).fetchall()
        anew = f"SELECT count(*) {SESSIONS} AND query LIKE 'LISTEN%%' AND pid <> ALL(%s)"
        deadline = time.monotonic() + 60
        while worker.poll() is None and time.monotonic() < deadline:
            if superuser.execute(anew, [*served, [pid for pid, _ended in broken]]).fetchone() > (0,):
                return
            time.sleep(0.2)
    pytest.fail(f"It does not listen again; its exit code: {worker.returncode}")


def test_told_to_stop_it_ends_well(worker) -> None:
    worker.send_signal(signal.SIGTERM)
    said = worker.communicate(timeout=60)[1]
    assert worker.returncode == 0, said
    assert "Traceback" not in said
