"""A pytest plugin that finds out which faults the tests catch.

Each test runs once with all faults that no test has caught yet. Only a test that fails runs again, to find the fault
that is responsible. A trial therefore takes little longer than an ordinary run, however many faults survive.
"""

import signal
import sys
from collections import Counter
from collections.abc import Collection, Iterator

import pytest

from tests.support.mutations.faults import Fault
from tests.support.mutations.switches import Switches

PATIENCE = 240  # seconds; a fault can cause an endless loop


class Trial:
    """Runs the tests, and records the test that caught each fault."""

    def __init__(self, switches: Switches) -> None:
        self.switches = switches
        self.caught: dict[Fault, str] = {}
        self.survivals: Counter[Fault] = Counter()  # how many tests passed although they reached the fault
        self.broken_tests: list[str] = []  # those that fail without any fault
        self.has_failed = False

    @pytest.fixture(autouse=True)
    def without_prepared_statements(self, compared_statements: None) -> Iterator[None]:
        """A prepared statement builds its query once, and so would ignore a switch."""
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("taizhang.core.statements.execution.write_prepared_call", lambda steps: None)
            yield

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            raise session.Interrupted("Some tests could not be collected.")
        signal.signal(signal.SIGALRM, lambda *_: pytest.fail("The test did not end."))
        for item, following in zip(session.items, [*session.items[1:], None], strict=True):
            self.try_test(item)
            session._setupstate.teardown_exact(following)
        return True

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.has_failed |= report.failed

    @pytest.hookimpl(tryfirst=True)
    def pytest_report_teststatus(self) -> tuple[str, str, str]:
        """Keep the expected failures out of pytest's own report."""
        return "", "", ""

    def try_test(self, item: pytest.Item) -> None:
        """Run a test until it passes with all faults that are still uncaught."""
        is_known_to_pass = False
        while self.fails(item, set(self.switches.faults) - self.caught.keys()):
            suspects = set(self.switches.reached)
            if not is_known_to_pass and self.fails(item, ()):
                # A cache may hold a result of a fault that this test did not reach itself.
                clear_caches()
                if self.fails(item, ()):
                    self.broken_tests.append(item.nodeid)
                    return
                clear_caches()
                is_known_to_pass = True
                continue
            is_known_to_pass = True
            culprit = self.find_culprit(item, sorted(suspects, key=lambda fault: (self.survivals[fault], fault)))
            if culprit is None:
                return
            self.caught[culprit] = item.nodeid
        self.survivals.update(self.switches.reached)

    def find_culprit(self, item: pytest.Item, suspects: list[Fault]) -> Fault | None:
        """Find a fault that fails the test on its own. The likeliest suspect comes first, and is tried alone."""
        for group in (suspects[:1], suspects[1 : len(suspects) // 2 + 1], suspects[len(suspects) // 2 + 1 :]):
            if group and self.fails(item, group):
                culprit = group[0] if len(group) == 1 else self.find_culprit(item, group)
                if culprit:
                    return culprit
        return None

    def fails(self, item: pytest.Item, faults: Collection[Fault]) -> bool:
        """Run a test with some faults, and keep the fixtures of its file for the next run."""
        self.switches.turned_on = set(faults)
        self.switches.reached = set()
        self.has_failed = False
        signal.alarm(PATIENCE)
        item.config.hook.pytest_runtest_protocol(item=item, nextitem=item.parent)
        signal.alarm(0)
        self.switches.turned_on = set()
        return self.has_failed


def clear_caches() -> None:
    """Empty the caches of all functions of the product."""
    modules = [module for name, module in sys.modules.items() if name.startswith("taizhang.")]
    for module in modules:
        for value in list(vars(module).values()):
            if hasattr(type(value), "cache_clear"):
                value.cache_clear()
