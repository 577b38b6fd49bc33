"""Exceptions that refuse several items at once, each for its own reason."""

from collections.abc import Hashable, Mapping
from uuid import UUID

from taizhang.kernel.errors import Refused


class SeveralRefused[K: Hashable](Refused):
    """A refusal of several items, with the reason for each in `faults`. Its own message is the first reason."""

    def __init__(self, faults: Mapping[K, Refused]) -> None:
        first = next(iter(faults.values()))
        super().__init__(first.rule, first.remedy, code=first.code, **first.values)
        self.faults = dict(faults)


class EntriesRefused(SeveralRefused[UUID]):
    """A refusal of several register entries, keyed by entry id so that an importer can name their rows."""
