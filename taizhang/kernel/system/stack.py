"""Room on the interpreter's stack for deep calls, such as those with which Django writes SQL.

CPython keeps its frames in chunks of 16 kB, and gives a chunk back to the system as soon as it is empty. A loop whose
calls cross the end of one maps and unmaps memory at each turn: hundreds of times for a page. A frame larger than a
chunk gets one of the next power of two (`push_chunk` in Python/pystate.c), and the calls below it use the rest.
"""

from collections.abc import Callable
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")

SLOTS = 2**15  # of eight bytes; as many again are left over, which is a few thousand frames


def call_with_room(function: Callable[P, R], /, *args: P.args, **values: P.kwargs) -> R:
    """Call a function so that all its frames fit into one chunk."""
    return function(*args, **values)


call_with_room.__code__ = call_with_room.__code__.replace(co_stacksize=SLOTS)
