"""A process of `./dev simulate`, with a database server of its own.

The simulation is imported inside the functions, because Django is set up only once the process has started.
"""

import logging
import time
from collections import Counter
from dataclasses import dataclass
from multiprocessing.util import Finalize

from taizhang.kernel.system.stack import call_with_room

TEST = """\
def test_seed_{script.seed}(replay):
    steps = [
{steps}    ]
    assert not replay({script.seed}, "{script.first_day}", "{script.last_day}", steps, "{failure.source}")
"""


@dataclass
class Report:
    """The outcome of a seed, in values that a process without Django can read."""

    seed: int
    happened: Counter[str]
    refused: Counter[tuple[str, str]]
    failures: list[str]


def start() -> None:
    """Set up the process as pytest does for the tests."""
    from django.test.utils import setup_test_environment

    from tests import conftest
    from tests.support import databases

    Finalize(None, conftest.pytest_unconfigure, [None], exitpriority=0)
    conftest.pytest_configure(None)
    setup_test_environment()
    logging.disable(logging.ERROR)  # A refusal is expected, and an error is reported as a failure.
    databases.start()
    conftest.pytest_collection_finish()


def live_seed(seed: int, months: int) -> Report:
    from tests.journeys.simulation.events import load_events
    from tests.journeys.simulation.life import live
    from tests.journeys.simulation.script import draw_script

    outcome = call_with_room(live, draw_script(seed, months))
    happened = Counter({name: outcome.happened[name] for name in load_events()})
    return Report(seed, happened, outcome.refused, [str(failure) for failure in outcome.failures])


def write_test(seed: int, months: int, minutes: float) -> str:
    """Return the shortest script that has the first failure of a seed, as a test for test_found_faults.py."""
    from tests.journeys.simulation.life import live
    from tests.journeys.simulation.script import Script, cut_script, draw_script, shorten

    script = draw_script(seed, months)
    failures = call_with_room(live, script).failures
    if not failures:
        return "The seed passed the second time, so something in it depends on chance or on an earlier seed."
    failure = failures[0]
    deadline = time.monotonic() + 60 * minutes

    def fails(shorter: Script) -> bool:
        return time.monotonic() < deadline and failure in call_with_room(live, shorter, [failure.source]).failures

    script = shorten(cut_script(script, failure.day), fails)
    steps = "".join(f'        ("{step.moment}", "{step.event}"),\n' for step in script.steps)
    remark = "# The time ran out, so a shorter list may fail too.\n" if time.monotonic() > deadline else ""
    return remark + TEST.format(script=script, steps=steps, failure=failure)
