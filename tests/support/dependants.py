"""Leave the guard of dependants out, to store what earlier versions allowed."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from taizhang.core import dependants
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
