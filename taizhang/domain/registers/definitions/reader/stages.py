"""Read the stages into which a definition file groups its steps."""

from collections.abc import Mapping

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.registers.definitions.reader.parts import list_entries, read_code_of, read_label
from taizhang.domain.registers.definitions.steps import StageDefinition, StepDefinition
from taizhang.kernel.errors import N_


def read_stages(place: Cursor, steps: Mapping[str, StepDefinition]) -> dict[str, StageDefinition]:
    """Read the stages, which together name each step of the order once."""
    in_order = [code for code, step in steps.items() if not step.between]
    stages = {}
    for cursor in list_entries(place):
        cursor.keys("label", "steps")
        code = read_code_of(cursor)
        stages[code] = StageDefinition(code, read_label(cursor.at("label"), 60), cursor.at("steps").choices(in_order))
    if stages and [code for stage in stages.values() for code in stage.steps] != in_order:
        rule = N_("The stages must name each step once, in the order of the steps.")
        place.problem(rule, N_("Available: {known}."), code="stages", known=in_order)
    return stages
