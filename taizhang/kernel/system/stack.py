"""Reserve interpreter stack space to speed up deep calls, such as Django's SQL generation.

CPython keeps its frames in chunks of 16 kB, and frees a chunk as soon as it is empty. A loop whose calls cross the end
of a chunk maps and unmaps memory on each iteration, hundreds of times for a page. A frame larger than a chunk gets a
chunk whose size is the next power of two (`push_chunk` in Python/pystate.c), and nested calls use the rest.
Without this, a secretary's pages take 7% more processor time on Python 3.11.
"""

from collections.abc import Callable

SLOTS = 2**15  # Slots of eight bytes. As many again are left free, which is enough for a few thousand frames.


def call_with_room[**P, R](function: Callable[P, R], /, *args: P.args, **values: P.kwargs) -> R:
    """Call `function` with a large stack chunk reserved, so that its nested calls need no new chunks."""
    return function(*args, **values)


call_with_room.__code__ = call_with_room.__code__.replace(co_stacksize=SLOTS)
