"""Keep `taizhang work` running beside the web workers of `taizhang serve`."""

import logging
import os
import subprocess
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from gunicorn.arbiter import Arbiter

from taizhang.config.data_folder import demo_mark
from taizhang.config.processes import start_taizhang

RESTART_PAUSE = 5  # The least seconds between two starts of the job process.

log = logging.getLogger(__name__)


class Supervisor(Arbiter):  # type: ignore[misc]  # gunicorn ships no types
    """Gunicorn's main process, with an extra child process that runs the scheduled jobs.

    A demo does not start that child.
    """

    def __init__(self, application: Any, folder: Path) -> None:
        super().__init__(application)
        self._folder = folder
        self._jobs: subprocess.Popen[bytes] | None = None
        self._next_start = 0.0

    def manage_workers(self) -> None:
        """Start missing web workers and the job process. Gunicorn calls this every second."""
        super().manage_workers()
        if demo_mark(self._folder).exists():  # This includes a demo that is loaded while the server runs.
            self._ask_jobs_to_stop()
        elif (self._jobs is None or self._jobs.poll() is not None) and time.monotonic() >= self._next_start:
            self._start_jobs()

    def stop(self, graceful: bool = True) -> None:
        """Stop the web workers and the job process.

        A running job gets the same grace period as requests. If it is cut off, the next start repeats it.
        """
        deadline = time.monotonic() + self.cfg.graceful_timeout
        self._ask_jobs_to_stop()
        super().stop(graceful)
        if self._jobs is not None:
            with suppress(subprocess.TimeoutExpired):
                self._jobs.wait(max(0, deadline - time.monotonic()))
            self._jobs.kill()
            self._jobs.wait()

    def _start_jobs(self) -> None:
        if self._jobs is not None:
            log.warning("The process for scheduled jobs has ended; starting it again.")
        self._next_start = time.monotonic() + RESTART_PAUSE
        environment = {name: value for name, value in os.environ.items() if name != "TAIZHANG_POOL"}
        try:
            self._jobs = start_taizhang("work", "--parent", str(os.getpid()), environment=environment)
        except OSError as trouble:  # An error such as a lack of memory must not end the site.
            log.error("%s", trouble)

    def _ask_jobs_to_stop(self) -> None:
        if self._jobs is not None:
            self._jobs.terminate()
