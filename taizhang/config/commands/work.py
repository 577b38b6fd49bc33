"""Run scheduled jobs until stopped; needed only beside “taizhang serve --no-jobs”."""

import asyncio
from argparse import ArgumentParser, Namespace

from taizhang.config.cli import prepare
from taizhang.config.data_folder import find_data_folder
from taizhang.config.postgres import database
from taizhang.config.postgres.outages import wait_for_database
from taizhang.config.processes import end_with_parent

DJANGO = False  # it is set up once the database answers


def arguments(parser: ArgumentParser) -> None:
    """Add the option by which `taizhang serve` names itself."""
    parser.add_argument("--parent", type=int, metavar="PID", help="stop when this parent process has ended")


def run(options: Namespace) -> None:
    """Wait for the database, make up for what was missed, and go on."""
    if options.parent:
        end_with_parent(options.parent)
    if database.uses_external_server():
        wait_for_database(database.database_url(find_data_folder(), "app"))
    prepare()
    from taizhang.config.audit_copy.sending import start_copying
    from taizhang.config.scheduler import run_until_stopped
    from taizhang.domain.records.evidence.store import clear_abandoned

    clear_abandoned()  # a start often follows a crash
    start_copying()
    asyncio.run(run_until_stopped())
