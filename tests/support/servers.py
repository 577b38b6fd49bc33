"""`taizhang serve` as a process of its own, on loopback."""

import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPResponse
from pathlib import Path

from taizhang.config.postgres.server import PostgresServer

ENOUGH = 240  # seconds on a busy machine; it takes some ten
RESERVED: list[socket.socket] = []


@dataclass(frozen=True, slots=True)
class Served:
    """A serving process on a port of its own."""

    process: subprocess.Popen[str]
    port: int

    def ask(self, address: str, **headers: str) -> HTTPResponse:
        """Its answer; if it has ended, the test fails with its last words."""
        assert self.process.poll() is None, (self.process.returncode, *self.process.communicate())
        connection = HTTPConnection("127.0.0.1", self.port, timeout=60)
        connection.request("GET", address, headers=headers)
        return connection.getresponse()

    def status(self) -> int:
        """What the health check says; 0 while nobody listens."""
        try:
            return self.ask("/healthz").status
        except OSError:
            return 0

    def wait_for(self, status: int) -> None:
        deadline = time.monotonic() + ENOUGH
        while (found := self.status()) != status:
            assert time.monotonic() < deadline, found
            time.sleep(0.2)

    def stop(self) -> None:
        """End it with its workers; those of a killed one would start the database again while its folder is removed."""
        self.process.terminate()
        self.process.communicate(timeout=ENOUGH)


@contextmanager
def empty_folder(parent: Path | None = None) -> Iterator[Path]:
    """An empty data folder with a short path that an unprivileged database can reach too."""
    with tempfile.TemporaryDirectory(prefix="tz-", dir=parent, ignore_cleanup_errors=True) as folder:
        Path(folder).chmod(0o755)
        yield Path(folder)
        PostgresServer(Path(folder)).halt()


def start_taizhang(home: Path, *words: str, stdout=None, stderr=None, **variables: str) -> subprocess.Popen[str]:
    """A command of the program on a data folder, with the real settings."""
    environment = {**os.environ, "TAIZHANG_HOME": str(home), **variables}
    for name in ("DJANGO_SETTINGS_MODULE", "TAIZHANG_POOL"):  # importing the WSGI application sets the second
        environment.pop(name, None)
    command = [sys.executable, "-m", "taizhang.config.cli", *words]
    return subprocess.Popen(command, env=environment, stdout=stdout, stderr=stderr, text=True)


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + ENOUGH
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def reserve_port() -> int:
    """A port that nobody listens on, and that the system gives to no other test while a server takes a minute to start.

    It stays bound to the end of the run. Servers set SO_REUSEADDR, with which they may listen on it all the same.
    """
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("", 0))
    RESERVED.append(holder)
    port: int = holder.getsockname()[1]
    return port
