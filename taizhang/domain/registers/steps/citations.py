"""Name the regulation behind the order and the times of steps."""

from taizhang.domain.duties.packfile.definitions import Basis, Document, Wording
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import StepDefinition


def cite(definition: RegisterDefinition, step: StepDefinition) -> Basis | None:
    """Return the `citation` of a refusal: the basis, if it is a known regulation or the step has an article."""
    if not (definition.edition or step.article):
        return None
    title = definition.edition.title if definition.edition else definition.basis
    document = Document("", Wording(f"《{title.zh}》", title.en), issued="", grade="", url="")
    return Basis(document, str(step.article or ""))
