"""Tell from a definition how its entries depend on people."""

from taizhang.domain.registers.definitions.fields import PEOPLE, FieldDefinition
from taizhang.domain.registers.definitions.label_words import OF_TIMES
from taizhang.domain.registers.definitions.register import Aggregate, MeasureDefinition, RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change, StepDefinition
from taizhang.kernel.rules.formulas import Formula


def find_changing_step(definition: RegisterDefinition, change: Change) -> StepDefinition | None:
    """Return the step that makes a change of the roster."""
    steps = definition.steps.values()
    return next((step for step in steps if step.membership and step.membership.change is change), None)


def follows_person(definition: RegisterDefinition) -> bool:
    """Check whether an entry is a procedure about one person. A transfer stays with the branch that sent it."""
    if find_changing_step(definition, Change.BEGINS):
        return True
    is_procedure = definition.of_person and any(step.expected for step in definition.steps.values())
    return is_procedure and not find_changing_step(definition, Change.MOVES)


def can_end(definition: RegisterDefinition) -> bool:
    """Check whether a change of the roster can close an entry without a step."""
    return follows_person(definition) or find_changing_step(definition, Change.MOVES) is not None


def list_naming_fields(definition: RegisterDefinition) -> list[FieldDefinition]:
    """List the fields that name other people than the one whom an entry is about."""
    own = {*definition.keys, *(step.membership.person for step in definition.steps.values() if step.membership)}
    return [field for code, field in definition.typed_fields.items() if field.type in PEOPLE and code not in own]


def awaits_step(definition: RegisterDefinition, condition: Formula) -> bool:
    """Check whether a condition asks that a step of the order is still to come, so that it means open entries."""
    negated = (inner for term in condition.term.walk() if term.operator == "not" for inner in term.walk())
    return any(term.value == "done" and term.target and not definition.steps[term.target].between for term in negated)


def is_due_out_of_turn(definition: RegisterDefinition, step: StepDefinition) -> bool:
    """Check whether a step's deadline counts while earlier steps are open: a day in a field, or any of an admission."""
    return bool(step.due or (step.within and find_changing_step(definition, Change.BEGINS)))


def is_about_absences(definition: RegisterDefinition) -> bool:
    """Check whether an entry is a time that a member spends away, of which one member can have several."""
    return definition.of_person and find_changing_step(definition, Change.LEAVES) is not None


def find_distinct(definition: RegisterDefinition, measure: MeasureDefinition) -> str:
    """Return what a measure counts the different values of. Absences count as people, unless it names times (次).

    Nobody has two open absences, so a measure of those needs no such care.
    """
    counts_all = measure.aggregate is Aggregate.COUNT and not (measure.where and awaits_step(definition, measure.where))
    is_of_people = counts_all and is_about_absences(definition) and not OF_TIMES.search(measure.label.zh)
    return measure.distinct or ("person" if is_of_people else "")
