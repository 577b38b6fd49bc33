"""Refuse several things at once, each with its own reason."""

from collections.abc import Hashable, Mapping
from typing import Generic, TypeVar
from uuid import UUID

from taizhang.kernel.errors import Refused

K = TypeVar("K", bound=Hashable)


class SeveralRefused(Refused, Generic[K]):
    """Several refusals by what they are about; it speaks as the first of them."""

    def __init__(self, faults: Mapping[K, Refused]) -> None:
        first = next(iter(faults.values()))
        super().__init__(first.rule, first.remedy, code=first.code, **first.values)
        self.faults = dict(faults)


class EntriesRefused(SeveralRefused[UUID]):
    """Entries that cannot be stored, by their identifiers: whoever read them from a file knows the rows."""
