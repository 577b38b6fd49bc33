"""Tell the caller of an action that what it asked for counts only when a second person or an office has agreed.

The action only reports. The API adds a warning to its answer. Pages say it in their own words, and do not listen.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from uuid import UUID

Reports = dict[UUID, bool]  # whether each subject waits, by its key

_reports: ContextVar[Reports | None] = ContextVar("what was left to a second person", default=None)


@contextmanager
def collect_waiting() -> Iterator[Reports]:
    """Collect the reports that are made meanwhile. An outer collector gets them too, unless an exception is raised."""
    reports: Reports = {}
    token = _reports.set(reports)
    try:
        yield reports
    finally:
        _reports.reset(token)
    _add(reports)


def report_waiting(*keys: UUID) -> None:
    """Report that something waits, even if an earlier request with the same content has stored it."""
    _add(dict.fromkeys(keys, True))


def report_decided(*keys: UUID) -> None:
    """Report that something no longer waits, because one act may both submit and decide it."""
    _add(dict.fromkeys(keys, False))


def _add(reports: Reports) -> None:
    if (collected := _reports.get()) is not None:
        collected.update(reports)
