"""Serve the demo district of this commit or of an earlier one, with users who are signed in and do their daily work."""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from random import Random

import psutil

from bench.district_folders import ROOT, SMALL, copy_data
from bench.earlier_commit import install_with_demo
from bench.users import Tally, User, serving_district
from taizhang.config.data_folder import find_data_folder
from taizhang.domain.access.roles import Role

MOST_USERS = 300
READING = {
    Role.SECRETARY: (
        "/ /ledger/ /ledger/?view=duties /ledger/?view=records /people/ /points/ /inbox/?view=messages /calendar/"
    ),
    Role.OFFICE: "/ /reviews/ /ledger/ /overview/ /ledger/?view=records /wall/",
    Role.DISTRICT_OFFICE: "/ /ledger/ /overview/ /wall/ /indicators/?table=summary /organizations/ /scores/",
    Role.LEADER: "/ /wall/ /overview/ /ledger/",
}
RECORDING = "records a gathering"
APPROVING = "approves a record"
# Each commit runs this with its own code. It prints usernames and the keys of their sessions, by role.
START_SESSIONS = """
import json, sys
from taizhang.config import cli
cli.prepare()
from django.test import Client
from bench.users import list_accounts

def start_session(account):
    client = Client()
    client.force_login(account)
    return account.username, client.session.session_key

ready = lambda role: [account for account in list_accounts(role) if account.code_until is None]
print(json.dumps({role: [*map(start_session, ready(role)[:most])] for role, most in json.loads(sys.argv[1]).items()}))
"""


@dataclass(frozen=True, slots=True)
class ServedDistrict:
    """A running server with its database, and the sessions of its users by role."""

    port: int
    server: psutil.Process
    database: psutil.Process
    sessions: Mapping[str, list[list[str]]]

    def gather_users(self, count: int, tally: Tally) -> list[tuple[Role, User]]:
        """Return so many users with their roles."""
        users = [
            (role, User(username, self.port, tally, session))
            for role, most in _share_roles(count).items()
            for username, session in self.sessions[role][:most]
        ]
        return users[:count]

    async def take_step(self, user: User, step: str, pause: float = 0) -> None:
        """Let a user record, approve, or open the page at the address `step`."""
        with user.tally.counting_failures():
            if step == RECORDING:
                await user.record(pause=pause)
            elif step == APPROVING:
                await user.approve(pause=pause / 2)
            else:
                await user.open(step)


def choose_step(role: Role, random: Random) -> str:
    """Choose what a user does next: a secretary records in one step out of four, an office approves in two of five."""
    chance = random.random()
    if role is Role.SECRETARY and chance < 1 / 4:
        return RECORDING
    if role in (Role.OFFICE, Role.DISTRICT_OFFICE) and chance < 2 / 5:
        return APPROVING
    return random.choice(READING[role].split())


@contextmanager
def serve_this_commit() -> Iterator[ServedDistrict]:
    """Serve the data folder of this process."""
    with _serve(ROOT, Path(sys.executable), find_data_folder()) as district:
        yield district


@contextmanager
def serve_earlier_commit(kept: Path, commit: str) -> Iterator[ServedDistrict]:
    """Serve a copy of the demo district of an earlier commit."""
    checkout, python = install_with_demo(kept, commit)
    with tempfile.TemporaryDirectory(prefix="tz-bench-", ignore_cleanup_errors=True) as folder:
        copy_data(checkout / "var" / SMALL, Path(folder))
        with _serve(checkout, python, Path(folder)) as district:
            yield district


@contextmanager
def _serve(checkout: Path, python: Path, folder: Path) -> Iterator[ServedDistrict]:
    environment = {**os.environ, "TAIZHANG_HOME": str(folder), "PYTHONPATH": str(checkout)}
    with serving_district(python, checkout, environment) as (port, server):
        command = [str(python), "-c", START_SESSIONS, json.dumps(_share_roles(MOST_USERS))]
        sessions = json.loads(subprocess.check_output(command, cwd=checkout, env=environment))
        database = psutil.Process(int((folder / "pg" / "postmaster.pid").read_text().split()[0]))
        yield ServedDistrict(port, server, database, sessions)


def _share_roles(count: int) -> dict[Role, int]:
    """Allow the district office, a leader, four offices in every thirty users, and secretaries for the rest."""
    return {Role.DISTRICT_OFFICE: 1, Role.LEADER: 1, Role.OFFICE: count * 4 // 30, Role.SECRETARY: count}
