"""Run etcd, Patroni and pgBackRest from the shipped files, with the commands of docs/operating/several-machines.md."""

import shutil
from contextlib import suppress
from pathlib import Path

import psutil
import yaml

from tests.operation.soak.load import open_session
from tests.operation.soak.machines import PATIENCE, PORTS, Machine, wait_for

PGBACKREST = ("pgbackrest", "--stanza=taizhang")


class DatabaseMachine(Machine):
    """A member of etcd, and a PostgreSQL under Patroni."""

    @property
    def data(self) -> Path:
        return self.folder / "taizhang"

    def install(self) -> None:
        patroni = yaml.safe_load(self.read_shipped("cluster/patroni.yml"))
        patroni["name"] = self.name
        for section in (patroni["restapi"], patroni["postgresql"]):
            section |= {name: self._readdress(section[name]) for name in ("listen", "connect_address")}
        patroni["postgresql"]["parameters"]["shared_buffers"] = "64MB"
        self.programs = find_programs(Path(patroni["postgresql"]["bin_dir"]))
        patroni["postgresql"]["bin_dir"] = str(self.programs)
        (self.folder / "patroni.yml").write_text(yaml.safe_dump(patroni))
        (self.folder / "pgbackrest.conf").write_text(self.read_shipped("cluster/pgbackrest.conf"))
        etcd = self.read_variables("cluster/etcd.env")
        etcd |= {name: self._readdress(value) for name, value in etcd.items() if name.endswith("_URLS")}
        etcd |= {"ETCD_NAME": self.name, "ETCD_DATA_DIR": str(self.folder / "etcd")}
        self.environment = etcd | {"PGBACKREST_CONFIG": str(self.folder / "pgbackrest.conf")}

    def start_patroni(self) -> None:
        self.start("patroni", "patroni", "patroni.yml")

    def has_role(self, role: str) -> bool:
        """Ask Patroni whether this is the "primary", a "replica", or the "synchronous" replica."""
        self.require_running()
        with suppress(OSError), open_session(self.shared) as session:
            return session.get(f"https://{self.address}:{PORTS[8008]}/{role}", timeout=10).ok
        return False

    def query(self, statements: str, database: str = "taizhang") -> list[str]:
        """Run SQL as the superuser, and return one line for each row."""
        command = (self.programs / "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", self.folder, "-p", str(PORTS[5432]))
        return self.run(*command, database, typed=f"SET search_path = erqi; {statements}").splitlines()

    def list_processes(self) -> list[psutil.Process]:
        """Include PostgreSQL, which Patroni detaches from itself."""
        processes = super().list_processes()
        with suppress(FileNotFoundError, psutil.NoSuchProcess):
            server = psutil.Process(int((self.data / "postmaster.pid").read_text().split()[0]))
            if server.cwd() == str(self.data):  # The file outlives a server that was killed.
                processes += [server, *server.children(recursive=True)]
        return processes

    def _readdress(self, value: str) -> str:
        return value.replace("127.0.0.21:", f"{self.address}:")


class Cluster:
    """The three database machines."""

    def __init__(self, shared: Path) -> None:
        self.machines = [DatabaseMachine(shared, f"db{number}", 20 + number, "postgres") for number in (1, 2, 3)]

    @property
    def leader(self) -> DatabaseMachine:
        return next(machine for machine in self.machines if machine.has_role("primary"))

    def start(self) -> None:
        for machine in self.machines:
            machine.install()
            machine.start("etcd", "etcd")
        self._start_patroni()
        print(f"  They run the PostgreSQL in {self.leader.programs}.")
        self.leader.run(*PGBACKREST, "stanza-create")
        self.leader.query(self.leader.read_shipped("cluster/database.sql"), "postgres")

    def back_up(self) -> None:
        self.leader.run(*PGBACKREST, "--type=full", "backup")

    def wait_for_replicas(self) -> None:
        """Wait until both replicas follow the leader, and one of them may replace it."""
        streaming = "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'db_'"
        wait_for("two replicas", lambda: len(self.leader.query(streaming, "postgres")) == 2)
        wait_for("a synchronous replica", lambda: any(machine.has_role("synchronous") for machine in self.machines))

    def stop_patroni(self) -> None:
        """Stop the replicas first, so that none takes over."""
        for machine in sorted(self.machines, key=lambda machine: machine.has_role("primary")):
            machine.stop("patroni")

    def restore(self, moment: str) -> None:
        """Discard all three databases, and build them from the repository as they were at a moment."""
        first = self.machines[0]
        self.leader.run(*PGBACKREST, "check")
        self.stop_patroni()
        first.run("patronictl", "-c", "patroni.yml", "remove", "taizhang", typed="taizhang\nYes I am aware\n")
        for machine in self.machines:
            shutil.rmtree(machine.data)
        first.run(*PGBACKREST, "--type=time", f"--target={moment}", "--target-action=promote", "restore")
        pg_ctl = (first.programs / "pg_ctl", "-D", first.data, "-t", str(PATIENCE))
        first.run(*pg_ctl, "-l", "recovery.log", "-o", "-c listen_addresses=", "start")
        wait_for("the end of the recovery", lambda: first.query("SELECT pg_is_in_recovery()") == ["f"])
        first.query("ALTER SYSTEM RESET ALL")
        first.run(*pg_ctl, "stop")
        self._start_patroni()

    def _start_patroni(self) -> None:
        first, *others = self.machines
        first.start_patroni()
        wait_for("a leader", lambda: first.has_role("primary"))
        for machine in others:
            machine.start_patroni()
        self.wait_for_replicas()


def find_programs(shipped: Path) -> Path:
    """Return the folder of the guide's PostgreSQL or, on another release of Debian, that of the newest one."""
    installed = [initdb.parent for initdb in shipped.parents[1].glob("*/bin/initdb")]
    return shipped if shipped in installed else max(installed, key=lambda folder: float(folder.parent.name))
