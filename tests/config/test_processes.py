"""Being stopped is an ordinary end: nothing is traced, nobody is left behind, two never do the same at once."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from taizhang.config.processes import call_taizhang, exclusive_lock, leave_unusable_folder

pytestmark = pytest.mark.slow
PARENT = """
import signal, sys
from taizhang.config import processes
signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell lets what it runs in the background ignore it
signal.signal(signal.SIGHUP, signal.SIG_DFL)  # and nohup does so with this one
processes.exit_on_signals()
child = "import os, sys, time; print(os.getpid(), flush=True); time.sleep(60)"
sys.exit(processes.run_command([sys.executable, "-c", child]))
"""


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_a_command_ends_with_the_one_that_runs_it(number: signal.Signals):
    with subprocess.Popen([sys.executable, "-c", PARENT], stdout=subprocess.PIPE, stderr=subprocess.PIPE) as parent:
        child = int(parent.stdout.readline())
        parent.send_signal(number)
        assert parent.wait(20) == 128 + number
        assert parent.stderr.read() == b""
    with pytest.raises(ProcessLookupError):
        os.kill(child, 0)


def test_a_child_runs_the_code_of_its_parent_in_the_folder_of_another_checkout(tmp_path: Path, monkeypatch):
    (tmp_path / "taizhang").mkdir()
    (tmp_path / "taizhang" / "__init__.py").write_text("raise SystemExit(7)")
    monkeypatch.chdir(tmp_path)
    assert call_taizhang("--version", environment={**os.environ, "PYTHONPATH": "."}) == 0


def test_a_current_folder_is_left_only_once_it_is_gone(tmp_path: Path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    leave_unusable_folder()
    assert Path.cwd() == tmp_path
    tmp_path.rmdir()
    leave_unusable_folder()
    assert Path.cwd() == Path("/")
    assert "当前目录已不存在" in capsys.readouterr().err


def test_the_second_waits_for_the_first_and_says_so(tmp_path: Path):
    lock = tmp_path / "lock"
    other = f"""
from pathlib import Path
from taizhang.config.processes import exclusive_lock
with exclusive_lock(Path({str(lock)!r})) as waited:
    print(waited)
"""
    with exclusive_lock(lock) as waited:
        assert not waited
        second = subprocess.Popen(
            [sys.executable, "-c", other], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
        )
        assert second.stderr.readline()
        assert second.poll() is None
    assert second.communicate(timeout=20)[0] == "True\n"


def test_two_signals_at_once_end_a_command_without_a_traceback() -> None:
    script = """
import os, signal
from taizhang.config.processes import exit_on_signals
signal.signal(signal.SIGINT, signal.default_int_handler)
exit_on_signals()
both = {signal.SIGINT, signal.SIGTERM}
signal.pthread_sigmask(signal.SIG_BLOCK, both)
for number in both:
    os.kill(os.getpid(), number)
try:
    signal.pthread_sigmask(signal.SIG_UNBLOCK, both)
finally:
    signal.pthread_sigmask(signal.SIG_UNBLOCK, both)  # This runs the handler of the second signal.
"""
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (130, "")
