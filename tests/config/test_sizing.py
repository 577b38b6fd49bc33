"""The workers and the embedded database follow the machine, the operator and the limits of the database."""

import os
from types import SimpleNamespace

import psutil
import psycopg
import pytest

from taizhang.config import cli, machine, sizing
from taizhang.config.machine import Machine
from taizhang.config.postgres import server as postgres_server
from taizhang.config.postgres.server import SERVING_ROLE, SUPERUSER, PostgresServer
from tests.support import databases
from tests.support.servers import empty_folder

pytestmark = pytest.mark.slow
GIGABYTE = 1024**3
VERSION_1 = "4:memory:/box\n2:cpu,cpuacct:/box\n"


@pytest.fixture(autouse=True)
def _no_number_is_set(monkeypatch):
    monkeypatch.delenv("TAIZHANG_WORKERS", raising=False)


@pytest.mark.parametrize(
    ("groups", "files", "expected"),
    [
        ("", {}, Machine(16, 65536)),
        ("0::/", {"cpu.max": "max 100000", "memory.max": "max"}, Machine(16, 65536)),
        ("0::/", {"cpu.max": "250000 100000", "memory.max": 2 * GIGABYTE}, Machine(3, 2048)),
        ("0::/a/b", {"a/cpu.max": "400000 100000", "a/b/memory.high": GIGABYTE}, Machine(4, 1024)),
        ("0::/a", {"b/cpu.max": "100000 100000", "a/cpu.max": "9900000 100000"}, Machine(16, 65536)),
        (VERSION_1, {"memory/box/memory.limit_in_bytes": GIGABYTE}, Machine(16, 1024)),
        (VERSION_1, {"cpu,cpuacct/cpu.cfs_quota_us": 2000, "cpu,cpuacct/cpu.cfs_period_us": 1000}, Machine(2, 65536)),
        (VERSION_1, {"cpu,cpuacct/cpu.cfs_quota_us": -1, "cpu,cpuacct/cpu.cfs_period_us": 1000}, Machine(16, 65536)),
    ],
)
def test_the_tightest_limit_of_affinity_and_cgroups_counts(monkeypatch, tmp_path, groups, files, expected):
    for name, content in {**files, "own": groups}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(str(content))
    monkeypatch.setattr(machine, "CGROUP_ROOT", tmp_path)
    monkeypatch.setattr(machine, "OWN_CGROUPS", tmp_path / "own")
    monkeypatch.setattr(os, "sched_getaffinity", lambda _pid: set(range(16)))
    monkeypatch.setattr(psutil, "virtual_memory", lambda: SimpleNamespace(total=64 * GIGABYTE))
    assert machine.measure_machine() == expected


@pytest.mark.parametrize(("cores", "megabytes", "workers"), [(1, 1024, 2), (8, 16384, 8), (32, 4096, 5)])
def test_each_core_gets_a_worker_as_far_as_the_memory_allows(cores, megabytes, workers):
    assert sizing.count_workers(Machine(cores, megabytes)) == workers


def test_the_operator_can_set_the_number_of_workers(monkeypatch):
    monkeypatch.setenv("TAIZHANG_WORKERS", "1")
    assert sizing.count_workers(Machine(8, 16384)) == 1


@pytest.mark.parametrize("number", ["0", "-1", "many"])
def test_an_impossible_number_of_workers_is_refused(capsys, number):
    with pytest.raises(SystemExit, match="2"):
        cli.main(["serve", f"--workers={number}"])
    assert f"“{number}”" in capsys.readouterr().err


@pytest.mark.parametrize(("limit", "workers"), [(-1, 4), (46, 4), (45, 3), (12, 1)])
def test_a_database_with_few_connections_gets_fewer_workers_and_a_warning(own_database, capsys, limit, workers):
    server = databases.server()
    with psycopg.connect(server.dsn(SUPERUSER, own_database), autocommit=True) as connection:
        connection.execute(f'ALTER DATABASE "{own_database}" CONNECTION LIMIT {limit}')
        try:
            assert sizing.fit_workers_to_database(4, server.dsn(SERVING_ROLE, own_database)) == workers
        finally:
            connection.execute(f'ALTER DATABASE "{own_database}" CONNECTION LIMIT -1')
    assert ("max_connections" in capsys.readouterr().err) == (workers < 4)


def test_an_existing_database_follows_a_larger_machine(monkeypatch):
    with empty_folder() as home:
        first = PostgresServer(home, durable=False)
        first.enter()
        first.leave()
        monkeypatch.setattr(postgres_server, "measure_machine", lambda: Machine(8, 8192))
        server = PostgresServer(home)
        server.enter()
        with psycopg.connect(server.dsn()) as connection:
            names = ("max_connections", "shared_buffers", "effective_cache_size", "jit")
            values = [connection.execute(f"SHOW {name}").fetchone()[0] for name in names]
        server.leave()
    assert values == ["164", "512MB", "4GB", "off"]
