"""Take times in ways that a busy machine disturbs least: as processor time, or in alternating rounds."""

import gc
import os
from collections.abc import Callable
from statistics import median
from time import perf_counter, process_time

import psutil


def read_processor_time() -> float:
    """Return the seconds that this process and its session of the database have used, with their ended helpers.

    The database's parallel workers are children of its main process, which is the parent of the session.
    """
    from django.db import connection

    connection.ensure_connection()
    session = psutil.Process(connection.connection.info.backend_pid)
    database = session.cpu_times()
    ended = (os.times(), psutil.Process(session.ppid()).cpu_times())
    helpers = sum(times.children_user + times.children_system for times in ended)
    return float(process_time() + database.user + database.system + helpers)


def interleaved(rounds: int, **rivals: Callable[[int], object]) -> dict[str, list[float]]:
    """The seconds that each rival took in each round; each is called with the number of the round."""
    took: dict[str, list[float]] = {name: [] for name in rivals}
    for number in range(rounds):
        for name, rival in rivals.items():
            gc.collect()
            start = perf_counter()
            rival(number)
            took[name].append(perf_counter() - start)
    return took


def middle(seconds: list[float]) -> float:
    """The median."""
    return median(seconds)


def spread(seconds: list[float]) -> str:
    """The rounds one by one."""
    return "rounds " + ", ".join(f"{each:.2f}" for each in seconds)
