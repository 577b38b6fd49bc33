"""Find the fields in which a higher office enters a decision, and the steps that make such a decision count."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.fillers import is_only_above
from taizhang.domain.registers.definitions.steps import StepDefinition


@dataclass(frozen=True, slots=True)
class Approval:
    """The condition under which the value of a decided field counts: one of `steps` must be complete.

    If `entered_by` lists steps, the entry's owner can fill in the field too. Its value is then a decision only once one
    of those steps has been recorded.
    """

    steps: tuple[str, ...]
    entered_by: tuple[str, ...] = ()


def group_decided_fields(
    fields: Mapping[str, FieldDefinition],
    steps: Mapping[str, StepDefinition],
    prerequisites: Mapping[str, Collection[str]],
) -> dict[Approval, tuple[str, ...]]:
    """Return the codes of those `fields` that a higher office decides in one of `steps`, grouped by their approval.

    A field without a rule on who fills it in follows the rule of its step.
    """
    # These fields say whom a step moves, and thereby who approves it.
    moving = {
        code for step in steps.values() if step.membership for code in (step.membership.person, step.membership.to)
    }
    groups = defaultdict[Approval, tuple[str, ...]](tuple)
    for code, field in fields.items():
        asking = [step for step in steps.values() if code in step.fields]
        deciding = [step.code for step in asking if is_only_above(field.filled_by or step.filled_by)]
        if field.required or code in moving or not deciding:
            continue
        counting = [counted for step in asking for counted in (step.code, *_list_implying(step, steps, prerequisites))]
        groups[Approval(tuple(dict.fromkeys(counting)), () if field.filled_by else tuple(deciding))] += (code,)
    return dict(groups)


def _list_implying(
    step: StepDefinition, steps: Mapping[str, StepDefinition], prerequisites: Mapping[str, Collection[str]]
) -> list[str]:
    """List the later steps that prove `step` to be complete, even in an imported entry that does not record it."""
    has_alternative = step.is_conditional or any(other.instead_of == step.code for other in steps.values())
    if has_alternative or not step.expected:
        return []
    later = (steps[code] for code, earlier in prerequisites.items() if step.code in earlier)
    return [other.code for other in later if other.expected and not other.between]
