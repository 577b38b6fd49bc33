"""A state by which the duties of the ledger are filtered."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date

from django_stubs_ext import StrPromise

from taizhang.domain.duties.models import DutyQuerySet
from taizhang.domain.duties.states import build_state_filters

Narrow = Callable[[DutyQuerySet, date], DutyQuerySet]


@dataclass(frozen=True, slots=True)
class State:
    """A state of a duty."""

    word: StrPromise
    kind: str  # of kit/badge.html
    narrow: Narrow


def keep_state(name: str) -> Narrow:
    """Return the function that keeps the duties in one of the states by which indicators count."""
    return lambda rows, on: rows.filter(build_state_filters(on)[name])
