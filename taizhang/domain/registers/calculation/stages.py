"""Tell the stage of an entry from the last step that it has taken."""

from taizhang.domain.registers.calculation.endings import ENDED
from taizhang.domain.registers.definitions.people import can_end
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import EntryQuerySet

FINISHED = "-"  # in place of a stage, for closed entries


def map_stages(definition: RegisterDefinition) -> dict[str, str]:
    """Return the stage by the last step: that of the next expected step, else that of the step itself."""
    if not definition.stages:
        return {}
    stage_of = {step: code for code, stage in definition.stages.items() for step in stage.steps}
    line = [step for step in definition.steps.values() if not step.between]
    stages = {ENDED: FINISHED} if can_end(definition) else {}
    reached = next(iter(definition.stages))
    for place, last in enumerate(["", *(step.code for step in line)]):
        reached = stage_of.get(last, reached)
        ahead = (stage_of[step.code] for step in line[place:] if step.expected and step.code in stage_of)
        stages[last] = next(ahead, reached)
    return stages | {code: FINISHED for code, step in definition.steps.items() if step.closes}


def keep_stage(rows: EntryQuerySet, definition: RegisterDefinition, stage: str) -> EntryQuerySet:
    """Keep those rows of `annotate_past` that are at a stage."""
    return rows.filter(step_then__in=[step for step, code in map_stages(definition).items() if code == stage])
