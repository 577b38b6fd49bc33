"""Leave the guard of dependants out, to store what earlier versions allowed."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from unittest.mock import patch

from taizhang.config.repairs.catalogue import REPAIRS
from taizhang.core import dependants
from taizhang.core.actor import system_actor
from taizhang.core.stored_faults import find_stored_faults


@contextmanager
def without_dependant(code: str) -> Iterator[None]:
    """Run the block as if the dependant `code` were not declared."""
    others = dict(dependants.DEPENDANTS)
    del others[code]
    with patch.object(dependants, "DEPENDANTS", others):
        yield


def list_stored_faults() -> dict[str, list[object]]:
    """Return the stored rows whose basis does not hold, keyed by the code of their declaration."""
    return {dependant.code: rows for dependant, rows in find_stored_faults()}


def run_repairs(*names: str, at: datetime) -> None:
    """Run some of the upgrade's repairs twice, as after an interruption."""
    functions = {repair.name: repair.function for repair in REPAIRS}
    for name in names * 2:
        functions[name](by=system_actor(at))
