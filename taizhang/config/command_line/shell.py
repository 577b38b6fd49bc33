"""Run any command with the database started and the environment set up for psql and Django."""

import os
import signal
import sys
from pathlib import Path

import psycopg

from taizhang.config import processes
from taizhang.config.data_folder import create_data_folder, find_data_folder
from taizhang.config.messages import format_message
from taizhang.config.postgres import database
from taizhang.config.postgres.binaries import NoBinaries, find_client_tools
from taizhang.config.postgres.dumps import client_environment
from taizhang.config.postgres.server import ensure_running
from taizhang.config.postgres.takeover import is_too_old, take_over
from taizhang.kernel.errors import N_

CONNECT_SECONDS = 5


def run_with_database(words: list[str]) -> int:
    """Run the command `words`, by default the user's shell, with the database available.

    Return its exit code, or 127 if there is no such command.
    """
    words = words or [os.environ.get("SHELL") or "/bin/sh"]
    folder = find_data_folder()
    if not database.uses_external_server():
        create_data_folder(folder)
        if is_too_old(folder):
            take_over(folder)
        ensure_running(folder)
    address = database.database_url(folder, "app")
    environment = client_environment(address)
    environment["DJANGO_SETTINGS_MODULE"] = "taizhang.config.settings"
    environment["PGOPTIONS"] = database.connection_options()
    if tools := _find_tools(address):
        # These tools take precedence over the machine's own.
        environment["PATH"] = f"{tools}{os.pathsep}{environment['PATH']}"
    # Ctrl-C is meant for the command. psql, for example, cancels a query with it.
    signal.signal(signal.SIGINT, lambda *_: None)
    try:
        return processes.run_command(words, environment)
    except FileNotFoundError:
        print(format_message(N_("There is no command “{command}”."), command=words[0]))
        return 127


def _find_tools(address: str) -> Path | None:
    """Return the folder of the PostgreSQL client tools that fit the server at `address`.

    Return None if the tools or the server are unavailable, since the user's command may need neither.
    """
    try:
        with psycopg.connect(address, connect_timeout=CONNECT_SECONDS) as connection:
            return find_client_tools(connection.info.server_version // 10_000).folder
    except NoBinaries as missing:
        print(missing, file=sys.stderr)
    except psycopg.OperationalError:
        pass
    return None
