"""A pytest plugin that reads uploaded files in the test's own process, unless the test is marked `child_process`.

The product starts a Python process for each file, which takes several times as long as a typical test. Tests of limits
and of damaged files need that process, and so does one test for each format.
"""

import traceback
from collections.abc import Callable, Iterator
from io import BytesIO
from typing import IO

import pytest

from taizhang.kernel.system import isolation


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[object]:
    """Replace the child process for a test and for the fixtures that it builds."""
    with pytest.MonkeyPatch.context() as patch:
        if not item.get_closest_marker("child_process"):
            patch.setattr(isolation, "run_in_child", run_directly)
        return (yield)


def run_directly(reader: Callable[[IO[bytes]], object], file: IO[bytes], _seconds: int) -> bytes:
    """Return what the child process would write, or raise what its failure would."""
    output = BytesIO()
    try:
        with open(file.fileno(), "rb", closefd=False) as standard_input:
            standard_input.seek(0)
            isolation.pickle_result(reader, standard_input, output)
    except Exception as error:
        raise isolation.ReaderFailed(traceback.format_exc()) from error
    return output.getvalue()
