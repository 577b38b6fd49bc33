"""A program that was written for a release gets the same answers about that release's district from today's code."""

from collections.abc import Iterator

import pytest

from tests.operation.releases.districts import open_district
from tests.operation.releases.frozen import FROZEN, FrozenRelease

pytestmark = pytest.mark.slow
# The newest release repeats most requests of the older ones, so only the release run sends theirs.
CASES = [*(pytest.param(release, marks=pytest.mark.repetition) for release in FROZEN[:-1]), FROZEN[-1]]


@pytest.fixture(scope="module", params=CASES, ids=lambda release: release.commit)
def release(request, django_db_setup, django_db_blocker, tmp_path_factory) -> Iterator[FrozenRelease]:
    """A release whose answers are recorded, with its district open."""
    with django_db_blocker.unblock(), open_district(request.param.district, tmp_path_factory.mktemp("home")):
        yield request.param


def test_every_recorded_request_is_answered_as_it_was(release):
    breaks = "\n".join(release.list_breaks())
    assert not breaks, f"Where the old answer was wrong, add to corrections.yaml, each with its reason:\n{breaks}"
