"""Worker processes that read the organisations of a large archive, so that the server's threads stay free.

A new process imports this file before Django is set up, so it must import no model.
"""

import gc
import multiprocessing
import os
import signal
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import BrokenExecutor, Future, ProcessPoolExecutor
from threading import Thread

import django
from django.db import connection

from taizhang.kernel.system.stack import call_with_room

PROCESSES = 2
AHEAD = 64  # The most results that may wait in memory for a slow earlier one, such as that of the district.
NICENESS = 5


def map_in_processes[Task, Answer](function: Callable[[Task], Answer], tasks: Iterable[Task]) -> Iterator[Answer]:
    """Apply `function` to `tasks` in worker processes, and yield the results in order.

    Unlike `Executor.map`, this holds only a limited number of results in memory.
    """
    context = multiprocessing.get_context("spawn")  # A fork would copy the locks and connections of other threads.
    pool = ProcessPoolExecutor(PROCESSES, context, _prepare_process, (connection.settings_dict["NAME"],))
    pending: deque[Future[Answer]] = deque()
    try:
        for task in tasks:
            try:
                pending.append(pool.submit(call_with_room, function, task))
            except RuntimeError as error:  # The server is shutting down.
                raise BrokenExecutor from error
            if len(pending) > AHEAD:
                yield pending.popleft().result()
        while pending:
            yield pending.popleft().result()
    finally:
        pool.shutdown(cancel_futures=True)


def _prepare_process(database: str) -> None:
    """Set up Django with one connection to the parent's database, at a low priority."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # The parent process handles Ctrl-C.
    Thread(target=_end_with_parent, daemon=True).start()
    os.nice(NICENESS)
    os.environ.pop("TAIZHANG_POOL", None)
    os.environ["RAYON_NUM_THREADS"] = "1"  # Typst would start a thread for each core, and the cores are taken.
    gc.disable()  # The apps stay until the end, so no collection need search them.
    django.setup()
    gc.freeze()
    gc.enable()
    connection.settings_dict["NAME"] = database


def _end_with_parent() -> None:
    """End this process when its parent is killed; it would otherwise wait for tasks for ever."""
    if parent := multiprocessing.parent_process():
        parent.join()
        os._exit(1)
