"""Find the rows that an earlier version left built on something that no longer holds.

`dependants.py` lets no such row arise, except by unlocking a period. An upgrade or the unlocking notes those that need
a person in an audit entry, and the to-do page of the district office then looks only at these rows.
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
    note_faults({dependant.code: rows for dependant, rows in find_stored_faults() if dependant.fault}, by)


def note_faults(faults: Mapping[str, Sequence[Any]], by: Actor) -> None:
    """Put faulty rows, given by the code of their dependant, on the district office's to-do page. Call in an action."""
    if faults:
        note(Note(EXAMINED, None, by, details={code: [row.pk for row in rows] for code, rows in faults.items()}))


def find_unsolved(keys: Mapping[str, Sequence[str]]) -> Iterator[tuple[Dependant, Any]]:
    """Yield the rows that are still faulty, of those whose `keys` were noted under their dependant's code."""
    for dependant in dependants.DEPENDANTS.values():
        if dependant.code in keys:
            yield from ((dependant, row) for row in dict.fromkeys(dependant.find(Q(pk__in=keys[dependant.code]))))
