"""Read which steps of a definition file are repeated, and check the log that takes their rounds."""

from collections.abc import Collection, Mapping

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.register import RegisterDefinition, list_round_fields
from taizhang.domain.registers.definitions.steps import Repetition, StepDefinition
from taizhang.kernel.errors import N_


def read_repetition(
    all_steps: Cursor, step: str, steps: Mapping[str, StepDefinition], logs: Collection[str]
) -> Repetition | None:
    """Read after which later step of the order a step can be taken again."""
    place = all_steps.at(step).at("again")
    if not place.given:
        return None
    place.keys("after", "log")
    order = [code for code in steps if not all_steps.at(code).at("between").given]
    later = order[order.index(step) + 1 :] if step in order else []
    after = place.at("after").choice([code for code in later if not steps[code].closes])
    log = place.at("log").choice(logs)
    return Repetition(after, log, (step, *later[: later.index(after) + 1])) if after in later and log in logs else None


def check_rounds(root: Cursor, definition: RegisterDefinition) -> None:
    """Note a round that its log cannot hold whole."""
    for step in definition.steps.values():
        if step.again is None:
            continue
        place = root.at("steps").at(step.code).at("again")
        log = definition.logs[step.again.log]
        if log.every or log.presence or any(definition.steps[code].membership for code in step.again.steps):
            rule = N_("“again” cannot be combined with “every”, “presence” or “membership”.")
            place.problem(rule, N_("Keep one of them."), code="again")
        types = {code: FieldType.DAY for code in step.again.steps if code in log.fields}
        types |= {code: definition.fields[code].type for code in list_round_fields(definition, step.again)}
        for code, wanted in types.items():
            if code not in log.typed_fields or log.fields[code].type is not wanted:
                rule = N_("The log of earlier rounds needs the field “{name}” of the type {type}.")
                place.problem(rule, N_("Add it."), code="again", name=code, type=wanted.value)
