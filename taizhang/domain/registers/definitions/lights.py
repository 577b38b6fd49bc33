"""What a rule of a light consists of: its condition, its sentence and what it asks for."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.kernel.rules.formulas import FLAG, Formula
from taizhang.kernel.rules.terms import Term

PLACEHOLDER = re.compile(r"\{(\w+)\}")


@dataclass(frozen=True, slots=True)
class LightRule:
    """One reason for a colour. `numbers` fill the placeholders of its sentence, and `action` is a step or a log."""

    colour: str
    condition: Formula
    sentence: Wording | None = None
    numbers: Mapping[str, Formula] = field(default_factory=dict, hash=False)
    action: str = ""


def join_conditions(rules: Iterable[LightRule]) -> dict[str, Formula]:
    """Return for each colour the condition that one of its rules holds."""
    conditions = dict[str, Formula]()
    for rule in rules:
        condition = rule.condition
        if earlier := conditions.get(rule.colour):
            either = Term("or", FLAG, operands=(earlier.term, condition.term))
            condition = Formula(f"{earlier.text} or {condition.text}", either)
        conditions[rule.colour] = condition
    return conditions
