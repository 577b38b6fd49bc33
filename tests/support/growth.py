"""Measure how the work and the memory of a job grow with its size, without reading a clock."""

import cProfile
import threading
import tracemalloc
from collections.abc import Callable
from contextlib import suppress

from django.db import transaction

from taizhang.core import time_limits

Job = Callable[[int], object]  # is called with its number of rows
TOLERANCE = 1.05


def assert_linear_work(job: Job, step: int = 10) -> None:
    """Check that each further step of rows needs about as many function calls as the step before it."""
    _count_calls(job, step)  # This fills the caches of the process.
    small, medium, large = (_count_calls(job, steps * step) for steps in (1, 2, 3))
    assert 0 < large - medium <= TOLERANCE * (medium - small), (small, medium, large)


def measure_peak_memory(job: Job, rows: int) -> int:
    """Return the most bytes that Python holds for a job at one moment."""
    tracemalloc.start()
    try:
        job(rows)
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


def _count_calls(job: Job, rows: int) -> int:
    """Count the calls of a job, and undo its writes."""
    _reset_interruptions()
    with transaction.atomic():
        with cProfile.Profile() as profile:
            job(rows)
        transaction.set_rollback(True)
    return sum(entry.callcount for entry in profile.getstats())


def _reset_interruptions() -> None:
    """Deliver one interruption to this thread.

    After a time limit has withdrawn an interruption, Python 3.11 keeps its signal set until one is delivered. Under a
    profiler it would check that signal again and again, and never enter the next function.
    """
    with suppress(time_limits.TimeLimitExceeded):
        time_limits._interrupt(threading.get_ident(), time_limits.TimeLimitExceeded)
