"""A kind of demand that a document may make of those below."""

from __future__ import annotations

import re
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Demand:
    """A demand that the rules speak against: what it is, the document that says so, and how it is worded."""

    code: str
    says: str
    document: str
    forbidden: bool
    pattern: re.Pattern[str]
