"""Say how long the parts of a start take."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from time import monotonic

from taizhang.config.messages import format_message
from taizhang.kernel.errors import N_


@contextmanager
def timed(part: str) -> Iterator[None]:
    """Print the seconds that the block took, if it succeeds; `part` is a message of the catalogue."""
    start = monotonic()
    yield
    line = format_message(N_("{part}: {seconds} s"), part=format_message(part), seconds=f"{monotonic() - start:.1f}")
    print(line, file=sys.stderr, flush=True)
