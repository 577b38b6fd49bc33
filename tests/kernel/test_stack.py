"""Deep calls find room on the interpreter's stack."""

import resource
from concurrent.futures import ThreadPoolExecutor

from taizhang.kernel.stack import call_with_room

TURNS = 500


def count_new_pages() -> int:
    """How many pages of memory a loop of deep calls is given."""

    def descend(depth: int) -> int:
        return depth and descend(depth - 1)

    before = resource.getrusage(resource.RUSAGE_SELF).ru_minflt
    for _turn in range(TURNS):
        descend(600)
    return resource.getrusage(resource.RUSAGE_SELF).ru_minflt - before


def test_a_loop_of_deep_calls_gets_no_new_memory_at_each_turn():
    with ThreadPoolExecutor(1) as thread:  # its stack is new, while a test has room already
        assert thread.submit(call_with_room, count_new_pages).result() < TURNS


def test_arguments_and_answer_pass_through():
    assert call_with_room(dict, [("a", 1)], function=2) == {"a": 1, "function": 2}
