"""The demo makes sense to an official, and its documents state the numbers of its ledger."""

import json
from pathlib import Path
from subprocess import PIPE

import pytest

from tests.journeys.daily_work.demo_checks import CHECKS
from tests.support.servers import start_taizhang

pytestmark = pytest.mark.slow
ROOT = Path(__file__).parents[3]
COMMAND = "from tests.journeys.daily_work.demo_checks import print_failures; print_failures()"


@pytest.fixture(scope="module")
def failures(demo_folder: Path) -> dict[str, str]:
    script = f"import sys; sys.path.insert(0, {str(ROOT)!r}); {COMMAND}"
    process = start_taizhang(demo_folder, "django", "shell", "-v0", "-c", script, stdout=PIPE)
    return json.loads(process.communicate()[0])


@pytest.mark.parametrize("check", CHECKS)
def test_in_the_demo(failures, check):
    assert not failures[check], failures[check]
