"""A stand-in for a county's server: a root with only glibc 2.28 and busybox, and a network with only loopback."""

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

import psutil

from tools.bundle.commands import run
from tools.bundle.runtime import GLIBC

BUSYBOX = "/bin/busybox"
BUSYBOX_PACKAGE = ("busybox-static", "/usr/share/doc/busybox-static/copyright")
ACCOUNT = 1000
HOME = "/home/operator"
SITE = "http://127.0.0.1:8000"
IS_ROOT = os.geteuid() == 0
# It holds the namespaces until its input is closed; the kernel then ends every process in them.
BOOT = f"""
set -e
{BUSYBOX} ip link set lo up
mount -t proc proc proc
mount -t tmpfs -o mode=1777 shm dev/shm
for device in null zero random urandom; do
    touch dev/$device
    mount --bind /dev/$device dev/$device
done
echo ready
cat
"""


@dataclass(frozen=True)
class OldServer:
    """The running server, on which commands run under an ordinary account with an empty environment."""

    root: Path
    pid: int

    def locate(self, path: str) -> Path:
        """Return where a path of the server lies on this machine."""
        return self.root / path.removeprefix("/")

    def start(self, *command: str, **variables: str) -> subprocess.Popen[str]:
        enter = ["nsenter", f"--target={self.pid}", "--mount", "--net", f"--pid=/proc/{self.pid}/ns/pid_for_children"]
        if IS_ROOT:
            enter += [shutil.which("chroot", path="/usr/sbin:/usr/bin"), f"--userspec={ACCOUNT}:{ACCOUNT}", self.root]
        else:
            enter += ["--user", "--preserve-credentials", "unshare", f"--root={self.root}", "--wd=/"]
            enter += [f"--map-user={ACCOUNT}", f"--map-group={ACCOUNT}"]
        environment = [f"{name}={value}" for name, value in ({"HOME": HOME, "PATH": "/bin"} | variables).items()]
        return subprocess.Popen(
            [*enter, "/bin/env", "-i", *environment, *command],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
        )

    def run(self, *command: str, codes: tuple[int, ...] = (0,), **variables: str) -> str:
        """Run a command that must end with one of the exit codes, and return its output."""
        with self.start(*command, **variables) as process:
            output, _errors = process.communicate()
        assert process.returncode in codes, output
        return output

    @contextmanager
    def serve(self, *command: str, **variables: str) -> Iterator[str]:
        """Run `taizhang serve` during the block, and yield what it has printed up to its address."""
        process = self.start(*command, **variables)
        output = ""
        while SITE not in output:
            line = process.stdout.readline()
            assert line, output
            output += line
        [served] = psutil.Process(process.pid).children()
        try:
            yield output
        finally:
            served.terminate()
            process.communicate()

    def fetch(self, address: str, *options: str) -> str:
        """Return a page of the site; busybox's wget fails unless the status is one of success."""
        return self.run("wget", "-q", "-O", "-", *options, SITE + address)


@contextmanager
def boot_old_server(parent: Path | None = None) -> Iterator[OldServer]:
    """Create the server in a temporary folder. Any account but root needs user namespaces for it."""
    with TemporaryDirectory(prefix="taizhang-old-server-", dir=parent) as folder:
        root = Path(folder, "root")
        _install_glibc(root, Path(folder, "sysroot"))
        _install_busybox(root)
        _add_account(root)
        become_root = [] if IS_ROOT else ["--map-root-user"]
        command = ["unshare", *become_root, "--mount", "--net", "--pid", "--fork", "--kill-child", "sh", "-c", BOOT]
        with subprocess.Popen(command, cwd=root, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
            assert holder.stdout.readline() == "ready\n", "This test needs root, or user namespaces."
            yield OldServer(root, holder.pid)


def _install_glibc(root: Path, prefix: Path) -> None:
    """Copy the libraries alone: the server has no locales, time zones, fonts or C++ library."""
    package = f"sysroot_linux-64={GLIBC}"
    run("micromamba", "create", "-y", "-q", "-p", prefix, "--override-channels", "-c", "conda-forge", package)
    shutil.copytree(prefix / "x86_64-conda-linux-gnu" / "sysroot" / "lib64", root / "lib64", symlinks=True)


def _install_busybox(root: Path) -> None:
    for name in ("bin", "dev/shm", "etc", "opt", "proc", "tmp"):
        (root / name).mkdir(parents=True)
    shutil.copy(BUSYBOX, root / "bin")
    for name in set(run(BUSYBOX, "--list").split()) - {"busybox"}:
        (root / "bin" / name).symlink_to("busybox")


def _add_account(root: Path) -> None:
    (root / "etc" / "passwd").write_text(f"operator:x:{ACCOUNT}:{ACCOUNT}::{HOME}:/bin/sh\n")
    (root / "etc" / "group").write_text(f"operator:x:{ACCOUNT}:\n")
    home = root / HOME.removeprefix("/")
    home.mkdir(parents=True)
    for path in (root, *root.rglob("*")):  # whatever the umask is
        path.chmod(0o755)
    (root / "tmp").chmod(0o1777)
    if IS_ROOT:
        os.chown(home, ACCOUNT, ACCOUNT)
