"""Find the rows that an earlier version left built on something that no longer holds.

`dependants.py` lets no such row arise. An upgrade notes those that need a person in one audit entry, and the to-do page
of the district office then looks only at these rows.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django.db.models import Q

from taizhang.core import dependants
from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.dependants import Dependant

EXAMINED = "upgrade.examine"


def find_stored_faults() -> Iterator[tuple[Dependant, list[Any]]]:
    """Yield each kind of dependant that has rows whose basis does not hold, with those rows of the whole district."""
    for dependant in dependants.DEPENDANTS.values():
        if dependant.finds_only_faults and (rows := list(dict.fromkeys(dependant.find(Q())))):
            yield dependant, rows


@action
def note_stored_faults(*, by: Actor) -> None:
    """Write an audit entry with the keys of the faulty rows that only a person can put right, if there are any."""
    keys = {dependant.code: [row.pk for row in rows] for dependant, rows in find_stored_faults() if dependant.fault}
    if keys:
        note(Note(EXAMINED, None, by, details=keys))


def find_unsolved(keys: Mapping[str, Sequence[str]]) -> Iterator[tuple[Dependant, Any]]:
    """Yield the rows that are still faulty, of those whose `keys` an upgrade has noted under their dependant's code."""
    for dependant in dependants.DEPENDANTS.values():
        if dependant.code in keys:
            yield from ((dependant, row) for row in dict.fromkeys(dependant.find(Q(pk__in=keys[dependant.code]))))
