"""Abort a request that takes too long, so that it cannot occupy a thread or the database indefinitely.

PostgreSQL cancels a query after half of the time. Python cannot kill a thread, so a watcher thread raises an exception
in it, which rolls back its transaction like any other. Commands, jobs and migrations have no limit.

The same watcher limits the time and memory for analysing an uploaded file, where the analysis needs Django and so
cannot run in the child process of `taizhang.kernel.system.isolation`.
"""

import ctypes
import os
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from typing import Any
from weakref import WeakKeyDictionary

from django.db import connection
from django.db.backends.signals import connection_created
from django.dispatch import receiver
from psycopg import pq

from taizhang.kernel.system.isolation import LEAST_MEMORY, LEAST_SECONDS, MOST_MEMORY
from taizhang.kernel.tables.limits import too_costly

LONG = 10  # Requests that save data or write a file get this many times the usual limit.
# Seconds between two checks of the watcher. SHORT_TICK applies while it waits to interrupt a thread safely.
TICK = 0.5
SHORT_TICK = 0.01
GRACE = 10  # Seconds in which a thread may clean up before it is interrupted again.
ANALYSED_BYTES_PER_SECOND = 10_000  # For so many bytes of a file, its analysis may take a further second.
LONGEST_ANALYSIS = 240  # seconds
ANALYSIS_MEMORY_RATIO = 200  # For each byte of a file, which is usually compressed, the process may grow by so many.
# This allows for the data that the child process has read, and for the objects built from it.
MOST_ANALYSIS_MEMORY = 2 * MOST_MEMORY
NO_TIMEOUT = "RESET statement_timeout"
# Modules that only calculate. Elsewhere an exception can fall between taking a lock and the `try` that releases it,
# and stop every thread of the process; `taizhang.core` likewise sets and resets what outlasts a request.
INTERRUPTIBLE: tuple[str, ...] = (
    *("taizhang.kernel.", "taizhang.domain.", "taizhang.web.", "taizhang.modules."),
    *("django.db.models.", "jinja2.runtime", "xlsxwriter.", "docx.", "reportlab."),
)

_lock = threading.Lock()
_limits: dict[int, _Limit] = {}  # The limits of running requests, keyed by thread ID.
_analyses: dict[int, _Limit] = {}  # The limits of running file analyses, keyed by thread ID.
# The last timeout command sent on each driver connection.
_timeout_commands: WeakKeyDictionary[Any, str] = WeakKeyDictionary()


class TimeLimitExceeded(BaseException):
    """Raised in a request whose time is up. Like KeyboardInterrupt, it is not caught by `except Exception`."""


class _AnalysisTooCostly(BaseException):
    """Raised in a file analysis that has used up its time or memory.

    It is not a `Refused`, because importers catch those for single cells.
    """


@dataclass(slots=True)
class _Limit:
    usual: float  # seconds
    started: float
    times: int = 1
    interruptions: int = 0
    clock: Callable[[], float] = time.monotonic
    exception: type[BaseException] = TimeLimitExceeded
    # The limit on resident bytes of the whole process, because threads share their memory.
    most_memory: int | None = None

    @property
    def seconds(self) -> float:
        return self.usual * self.times

    @property
    def is_over(self) -> bool:
        if self.most_memory is not None and not self.interruptions and _read_memory() > self.most_memory:
            return True
        return self.clock() > self.started + self.seconds + GRACE * self.interruptions


class AnalysisBudget:
    """The processor time and memory allowed for analysing an uploaded file of `size` bytes.

    The time is shared by all steps, and the memory limit applies to each step.
    """

    def __init__(self, size: int) -> None:
        self._size = size
        self._spent = 0.0

    @property
    def _seconds(self) -> float:
        return min(LONGEST_ANALYSIS, LEAST_SECONDS + self._size / ANALYSED_BYTES_PER_SECOND) - self._spent

    def extend(self, size: int) -> None:
        """Raise the budget as if the file had `size` more bytes.

        This allows for extra work, such as comparing the file with stored records.
        """
        self._size += size

    @contextmanager
    def spend(self) -> Iterator[None]:
        """Charge the block to this budget, and refuse the file if the block exceeds the time or memory limit.

        Only the processor time of the current thread counts.
        """
        thread = threading.get_ident()
        if thread in _analyses:  # The block is a part of a larger analysis.
            yield
            return
        clock = partial(time.clock_gettime, time.pthread_getcpuclockid(thread))
        most_memory = _read_memory() + min(MOST_ANALYSIS_MEMORY, LEAST_MEMORY + ANALYSIS_MEMORY_RATIO * self._size)
        limit = _Limit(self._seconds, clock(), clock=clock, exception=_AnalysisTooCostly, most_memory=most_memory)
        try:
            with _watching(_analyses, limit):
                yield
        except _AnalysisTooCostly:
            raise too_costly() from None
        self._spent += clock() - limit.started
        if self._seconds < 0:  # Short steps may all fall between the rounds of the watcher.
            raise too_costly()


def limit_analysis(path: Path) -> AbstractContextManager[None]:
    """Refuse a file whose analysis in the block takes more processor time or memory than its size allows."""
    return AnalysisBudget(path.stat().st_size).spend()


def time_limit(seconds: float) -> AbstractContextManager[None]:
    """Raise TimeLimitExceeded in the block after `seconds`, and set a query timeout on connections that it opens."""
    return _watching(_limits, _Limit(seconds, time.monotonic()))


def extend_time_limit() -> None:
    """Give the current request, if there is one, the longer time limit for saving data or writing a file."""
    limit = _limits.get(threading.get_ident())
    if limit is not None and limit.times != LONG:
        limit.times = LONG
        if connection.connection is not None:
            limit_queries(connection=connection)


@receiver(connection_created)
def limit_queries(*, connection: Any, **_signal: Any) -> None:
    """Set a connection's statement timeout from the current request's time limit, or clear it outside a request.

    This is done with SET, because PgBouncer drops the start-up options of a connection.
    """
    limit = _limits.get(threading.get_ident())
    command = f"SET statement_timeout = {round(limit.seconds * 1000 / 2)}" if limit else NO_TIMEOUT
    driver = connection.connection
    if _timeout_commands.get(driver, NO_TIMEOUT) != command:
        driver.execute(command)
        is_lasting = driver.info.transaction_status == pq.TransactionStatus.IDLE  # A rollback would undo it.
        _timeout_commands[driver] = command if is_lasting else ""


def _read_memory() -> int:
    """Return the resident bytes of this process; zero where /proc cannot be read, so that only time is limited."""
    try:
        pages = Path("/proc/self/statm").read_text("ascii").split()[1]
    except OSError:
        return 0
    return int(pages) * os.sysconf("SC_PAGE_SIZE")


@contextmanager
def _watching(limits: dict[int, _Limit], limit: _Limit) -> Iterator[None]:
    thread = threading.get_ident()
    _start_watcher(os.getpid())
    try:
        with _lock:
            limits[thread] = limit
        yield
    finally:
        with _lock:
            del limits[thread]
            if limit.interruptions:
                # Cancel an exception that has not arrived yet, so that it does not hit the next request.
                _interrupt(thread, None)


@cache
def _start_watcher(_process: int) -> None:
    """Start the watcher thread once in each process. A forked process does not inherit its parent's threads."""
    threading.Thread(target=_watch, name="time-limits", daemon=True).start()


def _watch() -> None:
    waiting = False
    while True:
        time.sleep(SHORT_TICK if waiting else TICK)
        with _lock:
            overdue = {thread: limit for thread, limit in (*_analyses.items(), *_limits.items()) if limit.is_over}
            for thread, limit in overdue.items():
                limit.interruptions += _interrupt_safely(thread, limit.exception)
        waiting = bool(overdue)


def _interrupt_safely(thread: int, exception: type[BaseException]) -> bool:
    """Raise `exception` in a thread if it is in one of the INTERRUPTIBLE modules, and return whether it was."""
    if not _is_interruptible(thread):
        return False
    _interrupt(thread, exception)
    if _is_interruptible(thread):
        return True
    _interrupt(thread, None)  # The thread has left the safe module meanwhile, so cancel the exception.
    return False


def _is_interruptible(thread: int) -> bool:
    frame = sys._current_frames().get(thread)
    return frame is not None and frame.f_globals.get("__name__", "").startswith(INTERRUPTIBLE)


def _interrupt(thread: int, exception: type[BaseException] | None) -> None:
    """Raise `exception` in a thread when it next runs Python code. None cancels a pending exception."""
    ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(thread), exception and ctypes.py_object(exception))
