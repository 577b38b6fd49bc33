"""The description of a family of measures that an assessment scheme may read."""

import re
from dataclasses import dataclass

from taizhang.kernel.scoring import Label


@dataclass(frozen=True, slots=True)
class MeasureForm:
    """A family of measures whose codes match `pattern`, with its name and a description of what it counts.

    `rows` names the page that lists the counted rows for an organisation and a period.
    """

    name: Label
    counts: Label
    rows: str
    pattern: re.Pattern[str]
