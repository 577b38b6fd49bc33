"""One district, stored in format 1, on its way through the oldest and the newest PostgreSQL."""

import gzip
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import psycopg
import pytest

from taizhang.config.data_folder import demo_mark
from taizhang.config.postgres.binaries import SYSTEM, find_binaries
from taizhang.config.postgres.server import OWNER_ROLE, SERVING_ROLE, PostgresServer
from taizhang.config.postgres.takeover import take_over
from tests.operation.releases.servers import name_database, read_contents
from tests.operation.releases.stored import FORMATS, unpack_backup
from tests.support import databases, programs

DEBIAN_POSTGRES = 15
OLD_SERVER = SYSTEM / f"lib/postgresql/{DEBIAN_POSTGRES}/bin"
ON_OLDEST = {"TAIZHANG_PG_BIN": str(OLD_SERVER)}
OPENSSL = "/usr/bin/openssl"
pytestmark = [
    pytest.mark.skipif(not OLD_SERVER.exists(), reason=f"PostgreSQL {DEBIAN_POSTGRES} is not installed"),
    pytest.mark.release,
]


@dataclass(frozen=True)
class District:
    """A data folder on the oldest server, and the backup that today's version made of it."""

    home: Path
    output: str
    contents: dict[str, object]
    backup: Path
    keys: Path


def taizhang(home: Path, *words: str | Path, **variables: str) -> str:
    environment = {**os.environ, "TAIZHANG_HOME": str(home), "TAIZHANG_LANGUAGE": "en", **variables}
    environment.pop("DJANGO_SETTINGS_MODULE")
    command = [sys.executable, "-m", "taizhang.config.cli", *words]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def read_embedded(home: Path, schema: str = "public") -> dict[str, object]:
    server = PostgresServer(home, durable=False)
    server.enter()
    try:
        return read_contents(server.dsn(OWNER_ROLE), schema)
    finally:
        server.leave()


def read_files(home: Path) -> dict[Path, bytes]:
    paths = (path for part in ("files/evidence", "keys") for path in (home / part).rglob("*") if path.is_file())
    return {path.relative_to(home): path.read_bytes() for path in paths}


@pytest.fixture(scope="module")
def district(tmp_path_factory: pytest.TempPathFactory) -> Iterator[District]:
    programs.require("openssl", OPENSSL)
    folder = tmp_path_factory.mktemp("restoring")
    home, passphrase, backup, keys = (folder / name for name in ("home", "backup.key", "today.backup", "today.keys"))
    passphrase.write_text("a passphrase of the tests\n")
    plain = unpack_backup(1, tmp_path_factory.mktemp("plain"))
    for part in ("district.sql", "files.tar", "keys.tar"):
        content = gzip.compress((plain / part).read_bytes(), 1)
        seal = [OPENSSL, "enc", "-aes-256-cbc", "-pbkdf2", "-pass", f"file:{passphrase}"]
        subprocess.run([*seal, "-out", folder / f"{part}.gz.enc"], input=content, check=True)
    output = taizhang(home, "restore", folder, "--keys", passphrase, **ON_OLDEST)
    taizhang(home, "backup", backup, "--keys", keys, **ON_OLDEST)
    yield District(home, output, read_embedded(home), backup, keys)
    PostgresServer(home).halt()


def test_a_backup_of_the_earlier_shell_lines_opens_on_the_oldest_server(district: District) -> None:
    count = json.loads((FORMATS[1] / "expected.json").read_text("utf-8"))["trail"]["count"]
    assert f"The audit trail is complete: {count} rows." in district.output
    assert "The stored data matches" in district.output
    assert PostgresServer(district.home).version == DEBIAN_POSTGRES
    assert demo_mark(district.home).exists()  # whose passwords everybody knows, so that it is served to nobody else


def test_a_backup_of_today_opens_on_the_oldest_server(district: District) -> None:
    taizhang(district.home, "restore", district.backup, "--replace", **ON_OLDEST)  # with the folder's own keys
    assert read_embedded(district.home) == district.contents


def test_a_data_folder_is_taken_over_in_both_directions(district: District, monkeypatch: pytest.MonkeyPatch) -> None:
    newest = find_binaries().major
    server = PostgresServer(district.home, durable=False)
    if newest == DEBIAN_POSTGRES:
        pytest.skip("Only one version of PostgreSQL is installed")
    assert f") {DEBIAN_POSTGRES}." in taizhang(district.home, "shell", "pg_dump", "--version")
    taizhang(district.home, "migrate", "--quiet")
    assert server.version == newest
    assert (district.home / "pg.old" / "PG_VERSION").read_text() == f"{DEBIAN_POSTGRES}\n"
    assert f") {newest}." in taizhang(district.home, "shell", "pg_dump", "--version", **ON_OLDEST)

    monkeypatch.setenv("TAIZHANG_PG_BIN", str(OLD_SERVER))
    take_over(district.home)
    assert server.version == DEBIAN_POSTGRES
    server.enter()
    assert read_contents(server.dsn(OWNER_ROLE)) == district.contents
    with psycopg.connect(server.dsn(SERVING_ROLE)) as serving:
        may = "SELECT has_table_privilege('audit_auditentry', %s)"
        assert [serving.execute(may, [right]).fetchone() for right in ("INSERT", "DELETE")] == [(True,), (False,)]
    server.leave()


def test_a_backup_goes_from_the_oldest_server_to_the_newest_and_back(
    district: District, own_database: str, tmp_path: Path
) -> None:
    """There it is the second district of a database of one's own, and back here the second of the data folder."""
    own = {**name_database(own_database), "TAIZHANG_SCHEMA": "second"}
    address = databases.server().dsn(OWNER_ROLE, own_database)
    neighbour = read_contents(address)
    taizhang(tmp_path / "home", "restore", district.backup, "--keys", district.keys, **own)
    assert read_contents(address, "second") == district.contents
    assert read_contents(address) == neighbour
    assert read_files(tmp_path / "home") == read_files(district.home) != {}
    assert demo_mark(tmp_path / "home").read_text() == "2018-05-31"
    with psycopg.connect(own["TAIZHANG_DATABASE_URL"]) as serving, pytest.raises(psycopg.errors.InsufficientPrivilege):
        serving.execute("DELETE FROM second.audit_auditentry")

    taizhang(tmp_path / "home", "backup", tmp_path / "new.backup", "--keys", district.keys, **own)
    taizhang(district.home, "restore", tmp_path / "new.backup", TAIZHANG_SCHEMA="third", **ON_OLDEST)
    assert read_embedded(district.home, "third") == district.contents
