"""Measure how long a request has waited for a free thread."""

import socket
import struct
import sys
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextvars import ContextVar
from time import monotonic
from typing import Any

LAST_DATA_RECEIVED = struct.Struct("52xI")  # The field tcpi_last_data_recv of Linux's struct tcp_info, in milliseconds.
seconds_waited: ContextVar[float] = ContextVar("seconds_waited", default=0.0)


class TimedThreadPool(ThreadPoolExecutor):
    """A pool whose tasks can read in `seconds_waited` how long they were in its queue."""

    def submit[Result](self, task: Callable[..., Result], /, *args: Any, **kwargs: Any) -> Future[Result]:
        """Add a task to the queue."""
        queued_at = monotonic()

        def run() -> Result:
            seconds_waited.set(monotonic() - queued_at)
            return task(*args, **kwargs)

        return super().submit(run)


def seconds_since_arrival(connection: socket.socket) -> float:
    """Return the seconds since data last arrived on `connection`, or 0 if the system does not report that."""
    if sys.platform != "linux":
        return 0.0
    try:
        info = connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, LAST_DATA_RECEIVED.size)
    except OSError:
        return 0.0
    milliseconds: int = LAST_DATA_RECEIVED.unpack(info)[0]
    return milliseconds / 1000
