"""Find the rows that an earlier version left built on something that no longer holds.

`dependants.py` lets no such row arise, except by unlocking a period. An upgrade or the unlocking notes those that need
a person in an audit entry, and the to-do page of the district office then looks only at these rows.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from taizhang.core import dependants
from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.app_hooks import RECEIVERS, Registry
from taizhang.core.dependants import Dependant
from taizhang.core.models import AuditEntry

EXAMINED = "upgrade.examine"

LEFTOVERS: Registry[str, Leftover] = Registry(RECEIVERS)


@dataclass(frozen=True, slots=True)
class Leftover:
    """A kind of faulty row that an earlier version's undoing left behind, and that no `Dependant` finds.

    A repair passes such rows to `note_faults`. `find` returns those that are still faulty, among the noted rows that
    its filter matches. The other attributes are those of a `Dependant`.
    """

    code: str
    find: Callable[[Q], Iterable[Any]]
    fault: str
    address: Callable[[Any], str]
    label: Callable[[Any], str]


def declare_leftover(leftover: Leftover) -> None:
    """Register a kind of leftover for the district office's to-do page."""
    LEFTOVERS[leftover.code] = leftover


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
    """Put faulty rows, given by the code of their kind, on the district office's to-do page. Call in an action."""
    if faults:
        note(Note(EXAMINED, None, by, details={code: [row.pk for row in rows] for code, rows in faults.items()}))


def list_noted_keys(code: str) -> list[str]:
    """List the keys of all rows that were noted as faulty under `code`, whether or not they still are."""
    examinations = AuditEntry.objects.filter(verb=EXAMINED, details__has_key=code)
    return [key for details in examinations.values_list("details", flat=True) for key in details[code]]


def find_unsolved(keys: Mapping[str, Sequence[str]]) -> Iterator[tuple[Dependant | Leftover, Any]]:
    """Yield the rows that are still faulty, of those whose `keys` were noted under the code of their kind."""
    kinds: list[Dependant | Leftover] = [*dependants.DEPENDANTS.values(), *LEFTOVERS.values()]
    for kind in kinds:
        if kind.code in keys:
            yield from ((kind, row) for row in dict.fromkeys(kind.find(Q(pk__in=keys[kind.code]))))
