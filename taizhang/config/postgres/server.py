"""Run our own PostgreSQL server in the data folder, for demo, development and tests.

Every process that uses it holds a shared lock on `pg.users`; the last to exit stops the server. So a command run
beside a serving process never stops it, and the next process can recover whatever a killed one leaves behind.
"""

import atexit
import fcntl
import hashlib
import logging
import os
import shutil
import signal
import subprocess
import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Any

import psycopg
from psycopg import pq, sql
from psycopg.conninfo import make_conninfo

from taizhang.config.data_folder import SUCCESSOR, close_data_folder
from taizhang.config.locks import open_lock
from taizhang.config.machine import measure_machine
from taizhang.config.messages import InstallationError, format_message
from taizhang.config.postgres.binaries import Binaries, find_binaries
from taizhang.config.sizing import list_database_settings
from taizhang.kernel.bundle import DATABASE_LOCALES, LOCALES, TIME_ZONE_LINK, TIME_ZONES
from taizhang.kernel.errors import N_
from taizhang.kernel.system.paths import is_present

NOBODY = 65534
_UNSHARE = ("unshare", "--user", f"--map-user={NOBODY}", f"--map-group={NOBODY}")
# `sockaddr_un` holds 108 bytes including its closing zero. On macOS it holds 104: see `socket_folder`.
LONGEST = 107 - len("/.s.PGSQL.5432")
DATABASE = "taizhang"
OWNER_ROLE = "taizhang_owner"
SERVING_ROLE = "taizhang_app"
SUPERUSER = "postgres"
PORT = 5432  # This only names the socket file. The server does not listen on TCP.
TIMEOUT_SECONDS = 30.0  # The seconds to wait for the server to start or stop.
RESTART_WAIT_SECONDS = 5.0  # The seconds for which the remains of a killed server may prevent a new one from starting.
WATCH = 1.0  # The seconds between two checks of a watched server.
# Operators' log filters know this name, so it must not change.
log = logging.getLogger(__name__)
Command = list[str | Path]
OPTIONS = (
    *("listen_addresses=", "unix_socket_permissions=0700", "jit=off"),
    # This server has no replicas, so a bulk load need not be written twice nor be interrupted by checkpoints.
    *("wal_level=minimal", "max_wal_senders=0", "max_wal_size=2GB"),
    # A refused statement and its details hold names and password hashes.
    *("log_min_error_statement=panic", "log_error_verbosity=terse", "log_checkpoints=off"),
)
LONGEST_LOG = 5 * 1024 * 1024  # Bytes. At a start, a longer log is rotated, replacing the previous one.
NOT_DURABLE = (
    *("fsync=off", "synchronous_commit=off", "full_page_writes=off"),
    # A temporary server does not grow with the machine, because dropping a database scans all buffers.
    *("max_connections=100", "shared_buffers=256MB"),
)
BUILTIN_LOCALE_SINCE = 17  # The first version that can sort without the system's locales.


@dataclass(frozen=True)
class ServerAccount:
    """The system account that runs the embedded PostgreSQL: a command prefix, and the user to switch to."""

    prefix: tuple[str, ...] = ()
    identity: dict[str, Any] = field(default_factory=dict)
    uid: int = field(default_factory=os.geteuid)

    def make(self, folder: Path, *, empty: bool = False) -> None:
        """Create a folder that only this account can open; refuse one that belongs to another user."""
        if empty and folder.exists():
            shutil.rmtree(folder)
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        if folder.is_symlink() or folder.stat().st_uid not in {self.uid, os.geteuid(), NOBODY}:
            sentence = N_("{folder} belongs to another account. Run Taizhang under that account, or remove the folder.")
            raise InstallationError(format_message(sentence, folder=folder))
        folder.chmod(0o700)
        self.own(folder)

    def own(self, folder: Path) -> None:
        """Make this account the owner of `folder` and its contents, unless it owns the folder already."""
        if folder.stat().st_uid == self.uid:
            return
        for path in (folder, *folder.rglob("*")):
            os.chown(path, self.uid, -1, follow_symlinks=False)


def choose_account(binaries: Binaries, *, namespaces: bool | None = None) -> ServerAccount:
    """Choose the system account that runs the embedded PostgreSQL.

    This is the current user, except for root. Root uses `nobody`, inside a user namespace if those are available.
    """
    if os.geteuid() != 0:
        return ServerAccount()
    if namespaces if namespaces is not None else _namespaces():
        return ServerAccount((*_UNSHARE,))
    identity: dict[str, Any] = {"user": NOBODY, "group": NOBODY, "extra_groups": []}
    try:
        subprocess.run([binaries / "postgres", "-V"], capture_output=True, check=True, **identity)
    except PermissionError, subprocess.CalledProcessError:
        sentence = N_(
            "PostgreSQL does not run as root, and other accounts cannot open {folder}. Move Taizhang to a folder such "
            "as /opt, and run it under an ordinary account."
        )
        raise InstallationError(format_message(sentence, folder=binaries.folder)) from None
    return ServerAccount((), identity, NOBODY)


def _namespaces() -> bool:
    try:
        return subprocess.run([*_UNSHARE, "true"], capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        return False


def socket_folder(home: Path) -> Path:
    """Return the folder for the embedded server's Unix socket.

    It is inside the data folder `home`, unless that path is too long or otherwise unsuitable for a socket. Then it is
    in /tmp, and named after a hash of `home`. The result must not depend on environment variables, which differ between
    a service and a terminal.
    """
    inside = home / "run"
    short = len(os.fsencode(inside)) <= LONGEST - 4  # macOS allows four bytes fewer.
    # A comma separates several sockets, and the driver refuses a name that is not UTF-8.
    if short and "," not in str(inside) and str(inside).isprintable():
        return inside
    digest = hashlib.sha256(os.fsencode(home)).hexdigest()[:16]
    return Path("/tmp") / f"taizhang-{digest}"  # noqa: S108  # made by `Account.make`, which refuses a stranger's


class CannotStart(InstallationError):
    """Raised when the embedded PostgreSQL does not start. The message includes the end of its log."""


@dataclass
class PostgresServer:
    """The embedded PostgreSQL server of one data folder."""

    home: Path
    durable: bool = True
    _users: IO[str] | None = field(default=None, init=False)
    _pid: int = field(default=0, init=False)

    @property
    def data(self) -> Path:
        """The cluster's folder."""
        return self.home / "pg"

    @property
    def successor(self) -> Path:
        """The folder in which the cluster is rebuilt for another PostgreSQL version, before it replaces `data`."""
        return self.home / SUCCESSOR

    @property
    def version(self) -> int | None:
        """The major version that made the cluster, None if there is none yet."""
        mark = self.data / "PG_VERSION"
        return int(mark.read_text()) if is_present(mark) else None

    @property
    def log(self) -> Path:
        """The path of the server's log file."""
        return self.home / "pg.log"

    def dsn(self, role: str = SERVING_ROLE, database: str = DATABASE) -> str:
        """Return the connection URL of `database` for `role`, whether or not the server runs."""
        return make_conninfo(host=str(socket_folder(self.home)), port=PORT, user=role, dbname=database)

    def answers(self) -> bool:
        """Check whether the server accepts connections now."""
        try:
            psycopg.connect(self.dsn(SUPERUSER, "postgres"), connect_timeout=3).close()
        except psycopg.OperationalError:
            return False
        return True

    def died(self) -> bool:
        """Check whether the server does not respond at all.

        A server that is still starting, or has no free connection, does not count as dead.
        """
        return pq.PGconn.ping(self.dsn(SUPERUSER, "postgres").encode()) == pq.Ping.NO_RESPONSE

    def revive(self) -> None:
        """Start the server again if it died, for whatever reason."""
        with _locked(self.home / "pg.lock"):
            if self.died():
                log.warning("The embedded PostgreSQL has ended; starting it again.")
                self.start()

    def enter(self) -> None:
        """Start the server unless it is running, and register this process as a user until `leave` is called."""
        self.home.mkdir(parents=True, exist_ok=True)
        with _locked(self.home / "pg.lock"):
            if not self.answers():
                self.start()
            self._users = open_lock(self.home / "pg.users")
            fcntl.flock(self._users, fcntl.LOCK_SH)
            self._pid = os.getpid()

    def leave(self) -> None:
        """Stop the server if no other process uses it. A forked child does not stop it."""
        if self._users is None or self._pid != os.getpid() or not self.home.exists():
            return
        with _locked(self.home / "pg.lock"):
            try:
                fcntl.flock(self._users, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                pass
            else:
                self.halt()
            self._users.close()
            self._users = None

    def halt(self) -> None:
        """Stop the server even if others use it; do nothing if it is not running."""
        _stop(self.data)

    @contextmanager
    def reserve(self) -> Iterator[bool]:
        """Keep other processes from starting or joining the server during the block.

        Yield True if no process is using the server.
        """
        with _locked(self.home / "pg.lock"), open_lock(self.home / "pg.users") as users:
            try:
                fcntl.flock(users, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                unused = False
            else:
                unused = True
            yield unused

    def start(self) -> None:
        """Start the server; the caller holds `pg.lock`."""
        if self.successor.exists() and not self.data.exists():  # A takeover was killed between its two renames.
            self.successor.rename(self.data)
        binaries = find_binaries(self.version)
        account = choose_account(binaries)
        close_data_folder(self.home, passable=account.uid != os.geteuid())
        self._prepare_log()
        sockets = socket_folder(self.home)
        account.make(sockets)
        _link_time_zones(self.data, binaries)
        _initialise(self.data, binaries, account, durable=self.durable)
        locks = self.data / "postmaster.pid", sockets / f".s.PGSQL.{PORT}.lock"
        _remove_stale_locks(locks)
        deadline = time.monotonic() + RESTART_WAIT_SECONDS
        while not self._try_start(binaries, account, sockets):
            if time.monotonic() > deadline:
                sentence = format_message(N_("PostgreSQL does not start. The end of {log} is:"), log=self.log)
                raise CannotStart(f"{sentence}\n{_tail(self.log)}")
            time.sleep(0.2)
            _remove_stale_locks(locks)
        self._create_roles_and_database()

    def _prepare_log(self) -> None:
        self.log.touch(mode=0o600)
        self.log.chmod(0o600)
        if self.log.stat().st_size > LONGEST_LOG:
            self.log.replace(self.log.with_suffix(".log.1"))
            self.log.touch(mode=0o600)

    def _try_start(self, binaries: Binaries, account: ServerAccount, sockets: Path) -> bool:
        command: Command = [*account.prefix, binaries / "postgres", "-D", self.data, "-k", sockets, "-p", str(PORT)]
        for option in [*OPTIONS, *(list_database_settings(measure_machine()) if self.durable else NOT_DURABLE)]:
            command += ["-c", option]
        # The server gets its own session, so that Ctrl-C in the terminal does not reach it. `leave` stops it when its
        # last user has left.
        options = _list_process_options(self.data, binaries, account)
        with self.log.open("ab") as log:
            process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True, **options
            )
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while process.poll() is None and time.monotonic() < deadline:
            if self.answers():
                return True
            time.sleep(0.02)
        return False

    def _create_roles_and_database(self) -> None:
        """Create the owner role, the serving role and the database, unless they exist."""
        with psycopg.connect(self.dsn(SUPERUSER, "postgres"), autocommit=True) as connection:
            for role, rights in ((OWNER_ROLE, "LOGIN CREATEDB"), (SERVING_ROLE, "LOGIN")):
                if not connection.execute("SELECT 1 FROM pg_roles WHERE rolname = %s", [role]).fetchone():
                    connection.execute(sql.SQL("CREATE ROLE {} " + rights).format(sql.Identifier(role)))
            if not connection.execute("SELECT 1 FROM pg_database WHERE datname = %s", [DATABASE]).fetchone():
                names = sql.Identifier(DATABASE), sql.Identifier(OWNER_ROLE)
                connection.execute(sql.SQL("CREATE DATABASE {} OWNER {}").format(*names))


def ensure_running(home: Path, *, durable: bool = True) -> str:
    """Keep the embedded server of the data folder `home` running until this process ends.

    Return the connection address of the serving role.
    """
    server = PostgresServer(home, durable)
    server.enter()
    atexit.register(server.leave)
    return server.dsn()


def keep_running(home: Path) -> None:
    """Start a background thread that restarts the embedded server of `home` whenever it dies."""
    threading.Thread(target=_watch, args=[PostgresServer(home)], name="embedded-postgresql", daemon=True).start()


def _watch(server: PostgresServer) -> None:
    while True:
        time.sleep(WATCH)
        try:
            if server.died():
                server.revive()
        except (
            InstallationError,
            OSError,
            psycopg.Error,
        ) as trouble:  # The cause, such as a full disk, may be gone at the next attempt.
            log.error("%s", trouble)


def _initialise(data: Path, binaries: Binaries, account: ServerAccount, *, durable: bool) -> None:
    """Create the cluster in a draft folder first, so that an interrupted first start leaves nothing incomplete."""
    if is_present(data / "PG_VERSION"):
        account.own(data)
        return
    draft = data.with_name("pg.new")
    account.make(draft, empty=True)
    _run_initdb(draft, binaries, account)
    draft.rename(data)
    if durable:
        # Sync the contents and the new name. After a power cut, a draft would be discarded with all data written since.
        os.sync()


def _run_initdb(draft: Path, binaries: Binaries, account: ServerAccount) -> None:
    """Run initdb with the first UTF-8 locale that this machine has. With the locale C, Chinese has no trigrams."""
    flags = ["-U", SUPERUSER, "--auth=trust", "--encoding=UTF8", "--no-sync", "--no-instructions"]
    options = _list_process_options(draft, binaries, account)
    for locale in DATABASE_LOCALES:
        command: Command = [*account.prefix, binaries / "initdb", "-D", draft, *flags]
        command += _list_locale_flags(locale, binaries.major)
        result = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False, **options)
        if not result.returncode:
            return
        if "invalid locale name" not in result.stderr:
            raise CannotStart(
                format_message(N_("{program} failed: {why}"), program="initdb", why=result.stderr.strip())
            )
    sentence = N_(
        "The database needs one of the locales {names} to search Chinese text, and this machine has none. Create one "
        "as root with “localedef -i zh_CN -f UTF-8 zh_CN.UTF-8”, or use the offline bundle, which contains one."
    )
    raise InstallationError(format_message(sentence, names=", ".join(DATABASE_LOCALES)))


def _list_locale_flags(locale: str, major: int) -> list[str]:
    """Return initdb's locale flags, chosen so that text sorts by code point on every system.

    ICU is avoided because not every build has it.
    """
    flags = [f"--locale={locale}"] if locale == DATABASE_LOCALES[0] else ["--locale=C", f"--lc-ctype={locale}"]
    if major >= BUILTIN_LOCALE_SINCE:
        flags += ["--locale-provider=builtin", "--builtin-locale=C.UTF-8"]
    return flags


def _list_process_options(cluster: Path, binaries: Binaries, account: ServerAccount) -> dict[str, Any]:
    """Return the `subprocess` options for a PostgreSQL program that works on `cluster`.

    LC_ALL is set to C, so that its messages do not depend on the terminal's locale.
    """
    environment = {**os.environ, "LC_ALL": "C"}
    if bundle := binaries.bundle:
        environment["LOCPATH"] = str(bundle / LOCALES)
    return {"cwd": cluster, "env": environment, **account.identity}


def _link_time_zones(cluster: Path, binaries: Binaries) -> None:
    """For a PostgreSQL from an offline bundle, link the data folder's time zone path to the bundle's time zones."""
    if bundle := binaries.bundle:
        link = cluster.resolve().with_name(TIME_ZONE_LINK)
        if link.is_dir() and not link.is_symlink():  # The data folder was copied by a tool that follows links.
            shutil.rmtree(link)
        link.unlink(missing_ok=True)
        link.symlink_to(bundle / TIME_ZONES)


def _read_lock_pid(lock: Path) -> int | None:
    """Return the process id in a PostgreSQL lock file, whether or not the process is alive."""
    try:
        return int(lock.read_text().split("\n", 1)[0])
    except FileNotFoundError, ValueError:
        return None


def _alive(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    except PermissionError:
        return True
    return True


def _remove_stale_locks(locks: Iterable[Path]) -> None:
    """Remove the PostgreSQL lock files whose process ID now belongs to another program or to a zombie.

    Such files would stop PostgreSQL from starting. Removing them is safe, because PostgreSQL itself detects child
    processes of the old server that are still running.
    """
    for lock in locks:
        try:
            command_line = Path(f"/proc/{_read_lock_pid(lock)}/cmdline").read_bytes()  # This is empty for a zombie.
        except OSError:
            continue  # There is no such process, which PostgreSQL detects itself.
        if b"postgres" not in command_line:
            lock.unlink(missing_ok=True)


def _stop(data: Path) -> None:
    """Ask the server of the cluster `data` for a fast shutdown, which rolls back open transactions, and wait."""
    pid = _read_lock_pid(data / "postmaster.pid")
    if pid is None or not _alive(pid):
        return
    os.kill(pid, signal.SIGINT)
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while (data / "postmaster.pid").exists() and _alive(pid) and time.monotonic() < deadline:
        time.sleep(0.02)


def _tail(log: Path, lines: int = 12) -> str:
    return "\n".join(log.read_text("utf-8", "replace").splitlines()[-lines:])


@contextmanager
def _locked(path: Path) -> Iterator[None]:
    with open_lock(path) as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield
