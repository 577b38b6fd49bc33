"""Record gatherings with photographs through the API, and remember which were acknowledged."""

import os
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path
from threading import Event
from typing import Any

import requests
from PIL import Image

from taizhang.kernel.ids import uuid7
from tests.operation.soak.checks import SoakFailure

WRITERS = 3
PAUSE = 1.0  # seconds between two gatherings of a writer, which stays below the call limit of the key
MOST_GATHERINGS = 1000  # of one writer
RETRY_SECONDS = 180
BRANCH = "HJ1"


def open_session(shared: Path) -> requests.Session:
    """Return a client that uses no proxy of the environment, and trusts only the test's certificate."""
    session = requests.Session()
    session.trust_env = False
    session.verify = str(shared / "ca.pem")
    return session


class Load:
    """A few writers who repeat a failed request unchanged, as the guide to the API tells programs to."""

    def __init__(self, shared: Path, site: str, key: str) -> None:
        self.shared = shared
        self.site = site
        self.key = key
        self.acknowledged: list[str] = []  # the titles of the gatherings
        self.failures: list[str] = []
        self.answers: Counter[str] = Counter()  # by the address of the web machine
        self.longest_wait = 0.0
        self._stop = Event()
        self._writers: list[Future[None]] = []

    @contextmanager
    def running(self) -> Iterator[None]:
        """Write until the block ends, and then finish the gatherings that were begun."""
        self._stop.clear()
        self.failures = []
        self.longest_wait = 0.0
        with ThreadPoolExecutor(WRITERS) as pool:
            self._writers = [pool.submit(self._write) for _writer in range(WRITERS)]
            try:
                yield
            finally:
                self._stop.set()
        self.raise_errors()

    def raise_errors(self) -> None:
        for writer in self._writers:
            if writer.done():
                writer.result()

    def _write(self) -> None:
        for _gathering in range(MOST_GATHERINGS):
            self._record_gathering()
            if self._stop.wait(PAUSE):
                return

    def _record_gathering(self) -> None:
        identifier = str(uuid7())
        photograph = BytesIO()
        Image.frombytes("RGB", (16, 16), os.urandom(16 * 16 * 3)).save(photograph, "PNG")
        upload = f"evidence?organization={BRANCH}&name=photograph.png&activity={identifier}"
        evidence = self._send("POST", upload, "application/octet-stream", data=photograph.getvalue())
        gathering = {
            "id": identifier,
            "organization": BRANCH,
            "institutions": ["L05"],
            "title": f"学习党章 {identifier}",
            "held_on": "2018-05-16",
            "evidence": [evidence["id"]],
        }
        self.acknowledged.append(self._send("POST", "activities", json=gathering)["title"])
        self._send("GET", f"activities/{identifier}")

    def _send(self, method: str, path: str, content_type: str = "application/json", **body: Any) -> dict[str, Any]:
        headers = {"Authorization": f"Bearer {self.key}", "Content-Type": content_type, "Accept-Language": "en"}
        start = time.monotonic()
        while time.monotonic() - start < RETRY_SECONDS:
            with open_session(self.shared) as session:
                url = f"{self.site}/api/v1/{path}"
                response = session.request(method, url, headers=headers, timeout=RETRY_SECONDS, **body)
            if response.ok:
                self.answers[response.headers["X-Machine"].split()[-1].partition(":")[0]] += 1
                self.longest_wait = max(self.longest_wait, time.monotonic() - start)
                return response.json()
            if response.status_code not in {502, 503}:
                break
            self.failures.append(f"{method} {response.status_code}")
            time.sleep(PAUSE)
        raise SoakFailure(f"{method} {path} was answered with {response.status_code}: {response.text}")
