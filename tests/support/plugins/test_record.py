"""Any difference from the record fails a test, and names the command that renews the record."""

from pathlib import Path

import pytest

from tests.support.plugins.record import Facts, Record

RECORDED = {"liuzhen /duties": {"status": 200}}


@pytest.fixture
def record(tmp_path: Path) -> Record:
    Record(tmp_path, is_renewing=True).compare("reads", RECORDED)
    return Record(tmp_path, is_renewing=False)


def test_a_renewed_record_matches(record: Record) -> None:
    record.compare("reads", RECORDED)
    assert record.list_headings("reads") == ["liuzhen /duties"]


@pytest.mark.parametrize(
    ("facts", "line"),
    [
        ({"liuzhen /duties": {"status": 422}}, "+liuzhen /duties  status: 422"),
        ({"liuzhen /duties": {"status": 200, "rows": 3}}, "+liuzhen /duties  rows: 3"),
        ({}, "-liuzhen /duties"),
    ],
)
def test_a_change_an_addition_and_a_removal_fail(record: Record, facts: Facts, line: str) -> None:
    with pytest.raises(pytest.fail.Exception, match="dev test --renew-record") as failure:
        record.compare("reads", facts)
    assert line in str(failure.value).splitlines()
