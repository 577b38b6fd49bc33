"""The type that describes a burdensome demand which a document may make of lower organisations."""

import re
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class BurdensomeDemand:
    """A kind of demand on lower organisations that the regulations on reducing workload discourage or forbid.

    `document` names the regulation, and `pattern` finds the demand in a text.
    """

    code: str
    says: str
    document: str
    forbidden: bool
    pattern: re.Pattern[str]
