"""Say what may stand in place of a name that is not known."""

import difflib
from collections.abc import Collection

from taizhang.kernel.errors import N_

LIKENESS = 0.7  # at difflib's own 0.6, "percent" is a slip for "person"


def find_nearest(name: str, known: Collection[str]) -> str:
    """Return the known name for which another may be a slip; "" if there is none."""
    folded = {candidate.casefold(): candidate for candidate in known}
    return next((folded[near] for near in difflib.get_close_matches(name.casefold(), folded, 1, LIKENESS)), "")


def choose_remedy(near: str, known: Collection[str]) -> str:
    """Return the remedy of a refusal with the values `near` and `known`."""
    if near:
        return N_("Did you mean “{near}”?")
    return N_("Available: {known}.") if known else N_("Nothing has been defined that could be used here.")
