"""The soak test fails when a promise is broken, and stays on loopback."""

import pytest

from tests.operation.soak import machines
from tests.operation.soak.checks import (
    SoakFailure,
    require_exactly_once,
    require_no_failure,
    require_only_lost_end,
    require_shared_limit,
)

RESTORED = {"count": 40, "broken": {"because": "missing", "number": 41}, "discrepancies": []}


def test_a_sound_run_passes():
    require_exactly_once("records", ["a", "b"], ["b", "a"])
    require_no_failure([])
    require_shared_limit([("web1", 401), ("web2", 429)])
    require_only_lost_end(RESTORED)


@pytest.mark.parametrize(
    ("stored", "fault"), [("a", "lost.*'b'"), ("abb", "repeated.*'b'"), ("abc", "unexpected.*'c'")]
)
def test_a_write_that_is_not_stored_exactly_once_is_named(stored, fault):
    with pytest.raises(SoakFailure, match=fault):
        require_exactly_once("records", ["a", "b"], list(stored))


def test_a_run_without_writes_proves_nothing():
    with pytest.raises(SoakFailure, match="no records"):
        require_exactly_once("records", [], [])


@pytest.mark.parametrize("last", [("web2", 401), ("web1", 429)])
def test_a_limit_must_be_reached_across_machines(last):
    with pytest.raises(SoakFailure, match="one limit"):
        require_shared_limit([("web1", 401), last])


def test_one_failed_request_fails_a_restart():
    with pytest.raises(SoakFailure, match="POST 502"):
        require_no_failure(["POST 502"])


@pytest.mark.parametrize(
    "change",
    [
        {"broken": None},
        {"broken": {"because": "missing", "number": 40}},
        {"broken": {"because": "content", "number": 41}},
        {"discrepancies": [{"key": "a"}]},
    ],
)
def test_a_restore_must_be_noticed_and_lose_only_the_end_of_the_trail(change):
    with pytest.raises(SoakFailure):
        require_only_lost_end(RESTORED | change)


def test_a_shipped_file_may_name_only_the_example_network(tmp_path, monkeypatch):
    monkeypatch.setattr(machines, "ROOT", tmp_path)
    machine = machines.Machine(tmp_path, "deploy", 1)
    (machine.folder / "inside").write_text("server 192.0.2.11:8000;")
    (machine.folder / "outside").write_text("server 203.0.113.11:8000;")
    assert machine.read_shipped("inside") == "server 127.0.0.11:19100;"
    with pytest.raises(SoakFailure, match="outside the example network"):
        machine.read_shipped("outside")
