"""A function can be called with room on the interpreter's stack. A benchmark measures what the room saves."""

import pytest

from taizhang.kernel.stack import call_with_room


def test_arguments_and_answer_pass_through():
    assert call_with_room(dict, [("a", 1)], function=2) == {"a": 1, "function": 2}


def test_an_exception_passes_through():
    with pytest.raises(ZeroDivisionError):
        call_with_room(divmod, 1, 0)
