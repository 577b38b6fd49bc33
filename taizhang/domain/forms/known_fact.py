"""A fact that is known, so that no form needs to ask for it."""

from dataclasses import dataclass

from django_stubs_ext import StrPromise


@dataclass(frozen=True, slots=True)
class KnownFact:
    """One thing that is known of every organisation. Forms store its code."""

    code: str
    label: StrPromise
    term: str = ""  # its code in the catalogue of indicators, if it is one
