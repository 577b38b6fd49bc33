"""Give documents the values as they were decided, and the corrections that they must show."""

from collections.abc import Mapping, Sequence
from uuid import UUID

from django.conf import settings
from django.utils.translation import override

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.history import load_decisions
from taizhang.domain.registers.decisions.scope import list_printed, list_read
from taizhang.domain.registers.decisions.sentences import describe_corrections
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.papers.catalogue import BuiltForm, WordForm


def recall_decided(
    form: WordForm | BuiltForm, states: Sequence[EntryState]
) -> tuple[list[EntryState], Mapping[UUID, list[str]]]:
    """Return the states that a form prints, and by entry the sentences about the corrections of what it prints."""
    recalled = []
    corrected = []
    for decisions in load_decisions(states).values():
        step, printed = _find_subject(form, decisions.state.definition)
        recalled.append(decisions.recall(step))
        corrected.append(
            (decisions.state, [change for change in decisions.list_corrections(step) if change.code in printed])
        )
    with override(settings.LANGUAGE_CODE):
        return recalled, describe_corrections(corrected, states[0].on) if states else {}


def _find_subject(form: WordForm | BuiltForm, definition: RegisterDefinition) -> tuple[str, set[str]]:
    """Return the step of a form, if it has one, and the fields and logs that it prints."""
    if isinstance(form, WordForm):
        return "", list_read(definition, form.sources.values())
    if paper := definition.papers.get(form.paper):
        return paper.step, list_printed(definition, paper)
    return "", {*definition.typed_fields, *definition.logs}
