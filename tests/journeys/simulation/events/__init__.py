"""What can happen to a district. Each file of this folder holds the events of one subject.

An event chooses its subject, acts as the user who would, and then notes the result in the model. It may raise
`NoSubject` or be refused, and then counts as not having happened. A failed assertion is a failure of the product.
One whose name begins with a verb of `UNDOING` returns the page that it has affected.
"""

import pkgutil
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from importlib import import_module

from tests.journeys.simulation.district import District

UNDOING = ("cancel", "recall", "remove", "reopen", "return", "reverse", "revoke", "undo", "unlock", "withdraw")


@dataclass(frozen=True)
class Affected:
    """The page of what was returned, withdrawn or undone, the code of the other side, and a return's reason."""

    address: str
    organization: str
    because: str = ""


Happen = Callable[[District], Affected | None]


@dataclass(frozen=True)
class Event:
    """A kind of event, how often a year it is drawn, and the kinds that are likely to follow within days.

    An event that tries to undo what others have built on has also happened if it is refused with the code `held_by`.
    """

    happen: Happen
    times: float
    then: tuple[str, ...]
    held_by: str

    def is_of(self, modules: tuple[str, ...]) -> bool:
        return self.happen.__module__.endswith(modules)


_events: dict[str, Event] = {}


def event(times: float, then: str = "", held_by: str = "") -> Callable[[Happen], Happen]:
    """Register a kind of event under the name of its function."""

    def register(happen: Happen) -> Happen:
        assert happen.__name__ not in _events
        _events[happen.__name__] = Event(happen, times, tuple(then.split()), held_by)
        return happen

    return register


@cache
def load_events() -> dict[str, Event]:
    for module in pkgutil.iter_modules(__path__):
        import_module(f"{__name__}.{module.name}")
    return dict(sorted(_events.items()))
