"""A function can be called with room on the interpreter's stack."""

import resource
from concurrent.futures import ThreadPoolExecutor

import pytest

from taizhang.kernel.system.stack import call_with_room


def test_arguments_and_answer_pass_through():
    assert call_with_room(dict, [("a", 1)], function=2) == {"a": 1, "function": 2}


def test_an_exception_passes_through():
    with pytest.raises(ZeroDivisionError):
        call_with_room(divmod, 1, 0)


def count_page_faults() -> int:
    """Return the page faults of recursions whose frames fill several chunks of the interpreter's stack."""

    def descend(depth: int) -> int:
        return depth and descend(depth - 1)

    before = resource.getrusage(resource.RUSAGE_SELF).ru_minflt
    for _recursion in range(500):
        descend(600)
    return resource.getrusage(resource.RUSAGE_SELF).ru_minflt - before


def test_deep_calls_with_room_do_not_map_memory_again_and_again():
    with ThreadPoolExecutor(1) as thread:  # A new thread has a new stack.
        without_room = thread.submit(count_page_faults).result()
        with_room = thread.submit(call_with_room, count_page_faults).result()
    assert with_room <= max(without_room / 10, 100)
