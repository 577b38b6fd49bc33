"""A step in setting up a new district."""

from dataclasses import dataclass

from django_stubs_ext import StrPromise

from taizhang.domain.access.roles import Permission


@dataclass(frozen=True, slots=True)
class Step:
    """One thing to do once: by whom, and where."""

    key: str  # of what shows that it was done
    label: StrPromise
    note: StrPromise
    permission: Permission
    url: str
    after: str = ""  # the step without which there is nothing to do here
    missing: StrPromise | str = ""  # says how many it still lacks
    gaps: tuple[str, ...] = ()  # the kinds of gap that keep it open, in place of `missing`
