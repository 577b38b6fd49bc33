"""Run the files of deploy/cluster on loopback, under load and faults. See docs/developing/special-tests.md."""

import os
import shutil
import signal
import sys
import tempfile
import time
from argparse import ArgumentParser
from contextlib import ExitStack
from pathlib import Path

from tests.operation.soak.checks import SoakFailure
from tests.operation.soak.scenario import Scenario


def main() -> None:
    ArgumentParser(prog="./dev soak", description=__doc__).parse_args()
    if os.geteuid():
        sys.exit("Run this as root: it starts the databases under the account postgres.")
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    os.umask(0o022)
    shared = Path(tempfile.mkdtemp(prefix="taizhang-soak-")).resolve()
    shutil.chown(shared, "postgres")
    print(f"The logs are in {shared}, which stays if the test fails.")
    start = time.monotonic()
    try:
        run(Scenario(shared))
    except SoakFailure as failure:
        sys.exit(f"The soak test has failed. {failure}")
    shutil.rmtree(shared)
    print(f"The soak test has passed in {time.monotonic() - start:.0f} s.")


def run(scenario: Scenario) -> None:
    """Run the steps, and leave no process behind."""
    with ExitStack() as cleanup:
        for machine in scenario.machines:
            cleanup.callback(machine.kill)
        cleanup.callback(scenario.cluster.stop_patroni)  # A killed PostgreSQL would leave its shared memory behind.
        for step in scenario.steps:
            print(time.strftime("%X"), step.__doc__, flush=True)
            step()


if __name__ == "__main__":
    main()
