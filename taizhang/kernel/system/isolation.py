"""Read or analyse a file from outside in a process with limited memory and time.

Libraries for workbooks and PDFs reserve whatever a file announces, and some end their process when that fails.
"""

from __future__ import annotations

import gc
import os
import pickle
import resource
import signal
import subprocess
import sys
from collections.abc import Callable
from importlib import import_module
from tempfile import TemporaryFile
from typing import IO, Any, TypeVar, cast

from taizhang.kernel.errors import Refused
from taizhang.kernel.system.interpreter import pin_imports

# bytes.
LEAST_MEMORY = 400 * 1024 * 1024
MOST_MEMORY = 1600 * 1024 * 1024
MEMORY_RATIO = 12  # further bytes for each byte of the file
# Of the processor.
LEAST_SECONDS = 10
MOST_SECONDS = 120
BYTES_PER_SECOND = 512 * 1024  # For so many bytes of the file, the process gets a further second.
EXHAUSTED = 3  # exit code
# How the process ends: by Python without memory, by a library without memory, by the system.
ENDS_BY_LIMIT = frozenset({EXHAUSTED, -signal.SIGABRT, -signal.SIGKILL})

Result = TypeVar("Result")


class ReaderFailed(Exception):
    """The reader could not make sense of the file; the text is what its process wrote."""


class ReaderExhausted(ReaderFailed):
    """The file asked for too much memory or time."""


def read_isolated(reader: Callable[[IO[bytes]], Result], file: IO[bytes], seconds: int | None = None) -> Result:
    """Return what a module's function makes of a file on disk, or raise its refusal. Keep that module's imports few.

    Unless `seconds` are given, the time depends on the size of the file.
    """
    file.seek(0)
    size = os.fstat(file.fileno()).st_size
    output = run_in_child(reader, file, seconds or min(MOST_SECONDS, LEAST_SECONDS + size // BYTES_PER_SECOND))
    result: Result | Refused = pickle.loads(output)  # noqa: S301  # written by `pickle_result`
    if isinstance(result, Refused):
        raise result
    return result


def call_isolated(function: Callable[..., Result], *arguments: object, seconds: int | None = None) -> Result:
    """Call a module's function with what was read of a file, under the same limits."""
    with TemporaryFile() as file:
        pickle.dump((function, arguments), file)
        return cast(Result, read_isolated(_call, file, seconds))


def run_in_child(reader: Callable[[IO[bytes]], object], file: IO[bytes], seconds: int) -> bytes:
    """Run `pickle_result` in a new process, and return its output."""
    command = [sys.executable, "-m", __name__, reader.__module__, reader.__name__, str(seconds)]
    environment = pin_imports(os.environ)
    environment["OPENBLAS_NUM_THREADS"] = "1"  # openpyxl loads NumPy, which would reserve memory for every core.
    pipe = subprocess.PIPE
    with subprocess.Popen(command, env=environment, stdin=file, stdout=pipe, stderr=pipe) as process:
        try:
            output, errors = process.communicate()
        finally:
            process.kill()
    if process.returncode:
        failure = ReaderExhausted if process.returncode in ENDS_BY_LIMIT else ReaderFailed
        raise failure(errors.decode(errors="replace"))
    return output


def pickle_result(reader: Callable[[IO[bytes]], object], file: IO[bytes], output: IO[bytes]) -> None:
    """Write what a reader makes of a file, or its refusal, to an output."""
    try:
        pickle.dump(reader(file), output)
    except Refused as refusal:
        pickle.dump(refusal, output)


def _call(file: IO[bytes]) -> Any:
    function, arguments = pickle.load(file)  # noqa: S301  # written by `call_isolated`
    return function(*arguments)


def _main(module: str, name: str, seconds: str) -> None:
    reader = getattr(import_module(module), name)
    file = sys.stdin.buffer
    file.seek(0)
    _limit(resource.RLIMIT_DATA, min(MOST_MEMORY, LEAST_MEMORY + MEMORY_RATIO * os.fstat(file.fileno()).st_size))
    _limit(resource.RLIMIT_CPU, int(seconds))
    _limit(resource.RLIMIT_CORE, 0)
    gc.disable()  # readers build many small objects, and no circles
    try:
        pickle_result(reader, file, sys.stdout.buffer)
    except MemoryError:
        sys.exit(EXHAUSTED)


def _limit(kind: int, most: int) -> None:
    """Set a limit, unless the operator has set a lower one."""
    current, _ceiling = resource.getrlimit(kind)
    if current == resource.RLIM_INFINITY or most < current:
        resource.setrlimit(kind, (most, most))


if __name__ == "__main__":
    _main(*sys.argv[1:])
