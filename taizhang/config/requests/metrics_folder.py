"""Provide the folder in which the workers of one server add up their metrics."""

import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager

from taizhang.config import environment

FOLDER_VARIABLE = "PROMETHEUS_MULTIPROC_DIR"  # prometheus_client reads it when it is imported.


@contextmanager
def metrics_folder() -> Iterator[None]:
    """Keep a temporary folder while the block runs, if metrics are switched on.

    It is not in the data folder, which several machines may share: its files are named after process ids.
    """
    if not environment.metrics_token():
        yield
        return
    owner = os.getpid()
    folder = tempfile.mkdtemp(prefix="taizhang-metrics-")
    descriptor = os.open(folder, os.O_RDONLY)
    fcntl.flock(descriptor, fcntl.LOCK_SH)  # systemd-tmpfiles does not clean a locked folder.
    os.environ[FOLDER_VARIABLE] = folder
    try:
        yield
    finally:
        os.close(descriptor)
        if os.getpid() == owner:  # A forked worker also leaves the block when it ends.
            shutil.rmtree(folder, ignore_errors=True)
