"""What a repair consists of."""

from dataclasses import dataclass
from typing import Protocol

from taizhang.core.actor import Actor


class RepairFunction(Protocol):
    """A function that repairs stored data. It must be safe to repeat, because an interrupted repair starts again."""

    def __call__(self, *, by: Actor) -> None: ...


@dataclass(frozen=True)
class Repair:
    """A repair of the data that was stored before the migration `before`, given by its app label and name.

    `name` is stored in the database while the repair is pending, so it must not change.
    """

    name: str
    function: RepairFunction
    before: tuple[str, str]
