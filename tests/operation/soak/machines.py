"""Stand in for a machine with a folder, a loopback address and some processes."""

import os
import re
import shlex
import shutil
import socket
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import psutil

from tests.operation.soak.checks import SoakFailure

ROOT = Path(__file__).resolve().parents[3]
PORTS = {8000: 19100, 8008: 19108, 5432: 19132, 443: 19143, 2379: 19179, 2380: 19180, 80: 19181}
PORT = re.compile(r"(\d\.\d+:|(?i:port)=|listen )(\d+)\b")
OWN_PATH = re.compile(r"/var/(lib|log|run)/\w+")
SHARED_PATH = re.compile(r"/srv\b|/etc/ssl/\w+")
PATIENCE = 600  # seconds for one step, on a busy machine


@dataclass
class Machine:
    """One machine of docs/operating/several-machines.md. Its address ends with the same number as there."""

    shared: Path
    name: str
    number: int
    account: str = "root"
    environment: dict[str, str] = field(default_factory=dict)
    processes: dict[str, subprocess.Popen[bytes]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.folder.mkdir()

    @property
    def folder(self) -> Path:
        return self.shared / self.name

    @property
    def address(self) -> str:
        return f"127.0.0.{self.number}"

    def prepare(self) -> None:
        """Give the folder to the machine's account, and refuse ports on which another program listens."""
        shutil.chown(self.folder, self.account)
        for port in PORTS.values():
            socket.create_server((self.address, port)).close()

    def read_shipped(self, name: str) -> str:
        """Read a file of deploy/ with local addresses, ports and paths."""
        text = re.sub(r"(?m)^ *#.*\n", "", (ROOT / "deploy" / name).read_text("utf-8"))
        text = PORT.sub(lambda match: f"{match[1]}{PORTS[int(match[2])]}", text.replace("192.0.2.", "127.0.0."))
        if not all(ip_address(address).is_loopback for address in re.findall(r"\d+\.\d+\.\d+\.\d+", text)):
            raise SoakFailure(f"{name} names an address outside the example network.")
        return OWN_PATH.sub(str(self.folder), SHARED_PATH.sub(str(self.shared), text))

    def read_variables(self, name: str) -> dict[str, str]:
        return dict(word.split("=", 1) for word in shlex.split(self.read_shipped(name)))

    def start(self, name: str, *command: str | Path) -> None:
        with (self.folder / f"{name}.log").open("ab") as log:
            self.processes[name] = subprocess.Popen(command, stdout=log, stderr=log, **self._options())

    def run(self, *command: str | Path, typed: str = "", check: bool = True) -> str:
        """Run a command to its end, and return its output."""
        result = subprocess.run(
            command, input=typed, capture_output=True, text=True, timeout=PATIENCE, **self._options()
        )
        if check and result.returncode:
            raise SoakFailure(f"{self.name}: {shlex.join(map(str, command))}\n{result.stdout}{result.stderr}")
        return result.stdout

    def stop(self, name: str) -> None:
        if process := self.processes.get(name):
            process.terminate()
            process.wait(PATIENCE)
            del self.processes[name]

    def require_running(self) -> None:
        for name, process in self.processes.items():
            if process.poll() is not None:
                raise SoakFailure(f"{name} has ended on {self.name}.")

    def list_processes(self) -> list[psutil.Process]:
        """List what was started here, with all descendants."""
        parents = [psutil.Process(process.pid) for process in self.processes.values() if process.poll() is None]
        return [process for parent in parents for process in (parent, *parent.children(recursive=True))]

    def kill(self) -> None:
        """End all processes without warning."""
        for process in self.list_processes():
            with suppress(psutil.NoSuchProcess):
                process.kill()
        while self.processes:
            self.processes.popitem()[1].wait()

    def _options(self) -> dict[str, Any]:
        """Pass on none of the caller's settings, which might name a real database or proxy."""
        environment = {"PATH": os.defpath, "HOME": str(self.folder), "LANG": "C.UTF-8", **self.environment}
        account = {"user": self.account, "group": self.account, "extra_groups": []}
        return {"cwd": self.folder, "env": environment, "process_group": 0, **account}


def wait_for(subject: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise SoakFailure(f"The time ran out while waiting for {subject}.")
        time.sleep(0.5)


def write_certificate(shared: Path, machines: list[Machine]) -> None:
    """Write one certificate that serves all machines and is its own authority."""
    key = shared / "key.pem"
    names = ",".join(f"IP:{machine.address}" for machine in machines)
    command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=soak"]
    command += ["-addext", f"subjectAltName={names}"]
    subprocess.run([*command, "-keyout", key, "-out", shared / "cert.pem"], check=True, capture_output=True)
    shutil.chown(key, "postgres")
    for name, target in {"ca.pem": "cert.pem", "fullchain.pem": "cert.pem", "privkey.pem": "key.pem"}.items():
        (shared / name).symlink_to(target)
