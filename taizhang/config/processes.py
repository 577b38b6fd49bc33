"""Run commands in processes of their own, and let only one process at a time prepare a data folder."""

import fcntl
import gc
import io
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from types import FrameType
from typing import NoReturn

from taizhang.config.messages import format_message
from taizhang.kernel.errors import N_
from taizhang.kernel.system.interpreter import pin_imports

ENDING = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
CHINESE_SIGN = chr(0x4E00)
PARENT_CHECK = 0.5  # The seconds between two checks that the parent process is alive.
CHILD = "TAIZHANG_CHILD"  # This variable is set in the environment of a command that another command has started.
INTERRUPTED = os.EX_TEMPFAIL  # The exit code of a child command when the database or a disk has failed.


class ChildInterrupted(Exception):
    """Raised when the database or a disk failed in a child process, which has already printed the cause."""


def is_child() -> bool:
    """Check whether another command of Taizhang has started this one."""
    return CHILD in os.environ


def run_taizhang(*words: str) -> None:
    """Run `taizhang` with `words`; exit with its exit code if it fails."""
    if code := call_taizhang(*words, environment=os.environ):
        raise SystemExit(code)


def call_taizhang(*words: str, environment: Mapping[str, str]) -> int:
    """Run `taizhang` with `words`, and return its exit code."""
    with _child(_build_command(words), _build_child_environment(environment)) as child:
        return _wait(child)


@contextmanager
def run_alongside(*words: str) -> Iterator[None]:
    """Run `taizhang` with `words` while the block does something else, then wait for it."""
    with _child(_build_command(words), _build_child_environment(os.environ)) as child:
        yield
        if code := _wait(child):
            raise SystemExit(code)


def start_taizhang(*words: str, environment: Mapping[str, str]) -> subprocess.Popen[bytes]:
    """Start `taizhang` with the arguments `words` in a child process, which the caller must end."""
    return subprocess.Popen(_build_command(words), env=_build_child_environment(environment), stdin=subprocess.DEVNULL)


def end_with_parent(parent: int) -> None:
    """Start a thread that sends SIGTERM to this process once its parent process `parent` has exited or been killed."""

    def watch() -> None:
        while os.getppid() == parent:
            time.sleep(PARENT_CHECK)
        os.kill(os.getpid(), signal.SIGTERM)

    threading.Thread(target=watch, name="parent", daemon=True).start()


def run_command(command: Sequence[str], environment: Mapping[str, str] | None = None) -> int:
    """Run an external command and return its exit code."""
    with _child(command, environment) as child:
        return child.wait()


def _build_command(arguments: Sequence[str]) -> list[str]:
    return [sys.executable, "-m", "taizhang.config.cli", *arguments]


def _build_child_environment(environment: Mapping[str, str]) -> dict[str, str]:
    return pin_imports({**environment, CHILD: "1"})


def _wait(child: subprocess.Popen[bytes]) -> int:
    if child.wait() == INTERRUPTED:
        raise ChildInterrupted
    return child.returncode


@contextmanager
def _child(command: Sequence[str], environment: Mapping[str, str] | None = None) -> Iterator[subprocess.Popen[bytes]]:
    """Run a command that is terminated when this process is."""
    with subprocess.Popen(command, env=environment) as child:
        try:
            yield child
        except BaseException:
            child.terminate()  # Leaving the `with` block then waits until the child has cleaned up.
            raise


def relax_garbage_collection() -> None:
    """Run garbage collection less often: a migration or a district import creates many objects and discards few."""
    gc.set_threshold(100_000, 50, 100)


def leave_unusable_folder() -> None:
    """Change to / if the current folder is deleted or inaccessible, since libraries and PostgreSQL would fail."""
    try:
        Path.cwd()
        Path().stat()
    except FileNotFoundError:
        print(format_message(N_("The current folder no longer exists. Relative paths start at /.")), file=sys.stderr)
        os.chdir("/")
    except PermissionError:  # This happens after sudo in another account's home folder.
        os.chdir("/")


def allow_chinese_output() -> None:
    """Reconfigure stdout and stderr so that no character raises an encoding error.

    If the locale's encoding cannot write Chinese, they switch to UTF-8.
    """
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            writes_chinese = CHINESE_SIGN.encode(stream.encoding, "ignore")
            stream.reconfigure(encoding=stream.encoding if writes_chinese else "utf-8", errors="backslashreplace")


def exit_on_signals() -> None:
    """Turn SIGINT, SIGTERM and SIGHUP into `SystemExit`, so that cleanup runs and no traceback is printed."""
    for number in ENDING:
        if signal.getsignal(number) is not signal.SIG_IGN:  # A signal that is ignored, as under nohup, stays ignored.
            signal.signal(number, _end)


def _end(number: int, _frame: FrameType | None) -> NoReturn:
    # Cleaning up is not to be interrupted. With SIG_IGN, Python prints a traceback for a signal that has already
    # arrived, such as the parent's SIGTERM after Ctrl-C.
    for ending_signal in ENDING:
        signal.signal(ending_signal, lambda _number, _frame: None)
    raise SystemExit(128 + number)


@contextmanager
def exclusive_lock(lock: Path) -> Iterator[bool]:
    """Hold an exclusive lock on the file `lock`, and yield whether another process had to be waited for.

    The lock is also released when this process and its forked children end.
    """
    with lock.open("w") as file:
        waited = False
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            waited = True
            print(
                format_message(N_("Another process is preparing this data folder. Please wait …")),
                file=sys.stderr,
                flush=True,
            )
            fcntl.flock(file, fcntl.LOCK_EX)
        yield waited
