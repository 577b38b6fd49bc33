"""Each write request of a release keeps its effect, and warns exactly if it already waited in that release."""

import json
from pathlib import Path

import pytest

from tests.operation.releases.frozen import FROZEN_WRITES, WRITES, FrozenRelease
from tests.operation.releases.write_samples import Sample, build_samples
from tests.operation.releases.writes import format_writes
from tests.web.api.openapi_schema_helpers import one_transaction as one_transaction
from tests.web.api.openapi_schema_helpers import there as there

pytestmark = pytest.mark.slow


@pytest.fixture
def samples(there, settings) -> dict[str, Sample]:
    settings.API_PER_MINUTE = 100_000
    return build_samples(there)


@pytest.mark.parametrize("release", FROZEN_WRITES, ids=lambda release: release.commit)
def test_every_write_request_keeps_its_effect(release: FrozenRelease, there, samples):
    assert _list_unrecorded((release.folder / WRITES).read_text("utf-8")) == []
    breaks = "\n".join(release.list_lost_effects(samples, there.keys))
    assert not breaks, f"Where the old effect was wrong, add to corrections.yaml, each with its reason:\n{breaks}"


@pytest.mark.repetition
def test_every_write_operation_can_be_recorded_for_the_next_release(there, samples, tmp_path: Path):
    text = format_writes(samples, there.keys)
    (tmp_path / WRITES).write_text(text, "utf-8")
    assert _list_unrecorded(text) == []


def _list_unrecorded(text: str) -> list[str]:
    """List the write operations of a release of which no accepted request is recorded."""
    record = json.loads(text)
    recorded = {request.split()[1] for request in record["requests"]}
    return [operation for operation in record["operations"] if operation not in recorded]
