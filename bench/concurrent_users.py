"""Measure response times while 30 users work in the demo district for 90 seconds, over HTTP against `taizhang serve`.

All users start at the same moment and pause for about two seconds between pages. A secretary submits a record in one
step out of four, and an office approves one in two steps out of five. All other steps read a page. Each submission or
approval invalidates most cached counts.
"""

import asyncio
import re
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from html import unescape
from random import Random
from statistics import median, quantiles

import psutil
from django.conf import settings
from django.test import Client

from bench import http_load
from bench.measurements import Figure
from bench.pages import THIRTY
from taizhang.config.processes import run_taizhang
from taizhang.domain.access.models import Account
from taizhang.domain.access.roles import Role

SECONDS, PAUSE = 90, 2.0
MIDDLE, LATE = 50, 150  # ms
PEOPLE = {Role.SECRETARY: 24, Role.OFFICE: 4, Role.DISTRICT_OFFICE: 1, Role.LEADER: 1}
READING = {
    Role.SECRETARY: "/ /ledger/ /duties/ /records/ /people/ /points/ /notices/ /calendar/",
    Role.OFFICE: THIRTY["office"],
    Role.DISTRICT_OFFICE: "/ /ledger/ /figures/ /wall/ /summary/ /organizations/ /scores/",
    Role.LEADER: "/ /wall/ /figures/ /ledger/",
}
HIDDEN = re.compile(r'name="(opened|id|organization|roll_key)" value="([^"]*)"')
REVIEW = re.compile(r'href="(/reviews/[0-9a-f-]{36}/)')
RECORD = {"institutions": "L05", "held_on": "2018-05-16", "place": "会议室"}


@dataclass(slots=True)
class Worker:
    """One of the thirty, with the seconds that each page took."""

    role: Role
    phone: http_load.Phone
    random: Random
    waits: list[float] = field(default_factory=list)

    async def work(self, until: float) -> None:
        """Take turns until a moment."""
        while time.monotonic() < until:
            chance = self.random.random()
            if self.role is Role.SECRETARY and chance < 1 / 4:
                await self._record()
            elif self.role in (Role.OFFICE, Role.DISTRICT_OFFICE) and chance < 2 / 5:
                await self._approve()
            else:
                await self._open(self.random.choice(READING[self.role].split()))
            await asyncio.sleep(PAUSE * self.random.uniform(0.5, 1.5))

    async def _record(self) -> None:
        await self._open("/records/new/")
        hidden = {name: unescape(value) for name, value in HIDDEN.findall(self.phone.page)}
        await asyncio.sleep(PAUSE)
        await self._open(self.phone.path, {**hidden, **RECORD, "title": f"主题党日{len(self.waits)}"})

    async def _approve(self) -> None:
        await self._open("/reviews/")
        if waiting := REVIEW.findall(self.phone.page):
            await self._open(self.random.choice(waiting))
            await asyncio.sleep(PAUSE / 2)
            with suppress(ConnectionError):  # a colleague was faster
                await self._open(f"{self.phone.path}approval/", {})

    async def _open(self, path: str, form: Mapping[str, str] | None = None) -> None:
        """Send a form, or get a page wherever it leads."""
        start = time.monotonic()
        following = await self.phone.open(path, form)
        while following and form is None:
            following = await self.phone.open(following)
        self.waits.append(time.monotonic() - start)


def run() -> list[Figure]:
    """Measure."""
    run_taizhang("seed")
    port = http_load.find_free_port()
    workers = list(_sign_in(port))
    with http_load.serving(
        [sys.executable, "-m", "taizhang.config.cli", "serve", "--no-jobs", "--port", str(port)], port
    ):
        time.sleep(PAUSE)  # it listens before its processes have started
        psutil.cpu_percent()
        asyncio.run(_work(workers))
        busy = psutil.cpu_percent()
    waits = [1000 * wait for worker in workers for wait in worker.waits]
    return [
        Figure(
            "Page response time with 30 concurrent users, median",
            median(waits),
            "ms",
            at_most=MIDDLE,
            note=f"of {len(waits):,} pages",
        ),
        Figure("Page response time with 30 concurrent users, p95", quantiles(waits, n=20)[-1], "ms", at_most=LATE),
        Figure("Processor usage with 30 concurrent users", busy, "%"),
    ]


async def _work(workers: list[Worker]) -> None:
    until = time.monotonic() + SECONDS
    await asyncio.gather(*(worker.work(until) for worker in workers))


def _sign_in(port: int) -> Iterator[Worker]:
    random = Random(1)
    for role, count in PEOPLE.items():
        accounts = Account.objects.filter(person__grants__role=role, person__grants__ends_on=None, code_until=None)
        for account in random.sample(list(accounts.distinct()), count):
            browser = Client()
            browser.force_login(account)
            cookies = {settings.SESSION_COOKIE_NAME: browser.session.session_key}
            yield Worker(role, http_load.Phone(port, account.username, cookies), Random(random.random()))
