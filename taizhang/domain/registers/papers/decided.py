"""Give documents the values as they were decided, and the corrections that they must show."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

from django.conf import settings
from django.utils.timezone import localdate
from django.utils.translation import override

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.history import load_decisions
from taizhang.domain.registers.decisions.scope import list_living_fields, list_printed, list_read
from taizhang.domain.registers.decisions.sentences import describe_corrections
from taizhang.domain.registers.definitions.papers import EntryTable, PartKind
from taizhang.domain.registers.definitions.placeholders import FIELD, PERSON, STEP
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.papers.catalogue import BuiltForm, WordForm
from taizhang.kernel.word.placeholders import PLACEHOLDER


class Recalled(NamedTuple):
    """The states that a form prints, with what it says about their corrections by entry."""

    states: list[EntryState]
    corrections: Mapping[UUID, list[str]]  # the sentences that it must show
    reissued_on: Mapping[UUID, date]  # of an instruction whose addressee was changed


def recall_decided(form: WordForm | BuiltForm, states: Sequence[EntryState]) -> Recalled:
    """Recall the decided values. An instruction that has passed to somebody else has those of its last change."""
    recalled = []
    corrected = []
    reissued_on = {}
    for key, decisions in load_decisions(states).items():
        definition = decisions.state.definition
        step, printed = _find_subject(form, definition)
        if moment := decisions.find_reassignment(step, _list_addressed(form, definition)):
            reissued_on[key] = localdate(moment.at)
        recalled.append((decisions.move(step, moment) if moment else decisions).recall(step))
        shown = [change for change in decisions.list_corrections(step) if change.code in printed]
        cited = decisions.list_corrections_of(_list_cited_steps(form, definition) - {step})
        personal = list_living_fields(definition)  # A public notice must not gain a birthday or a telephone number.
        shown += [change for change in cited if change.code not in personal]
        corrected.append((decisions.state, [change for change in decisions.changes if change in shown]))
    with override(settings.LANGUAGE_CODE):
        return Recalled(recalled, describe_corrections(corrected, states[0].on) if states else {}, reissued_on)


def _list_addressed(form: WordForm | BuiltForm, definition: RegisterDefinition) -> set[str]:
    """List the fields that name the addressee of a paper."""
    paper = definition.papers.get(form.paper) if isinstance(form, BuiltForm) else None
    if paper is None:
        return set()
    sources = (paper.sources.get(name.strip()) for name in PLACEHOLDER.findall(paper.addressee))
    return {source.code for source in sources if source and source.group in (FIELD, PERSON)}


def _find_subject(form: WordForm | BuiltForm, definition: RegisterDefinition) -> tuple[str, set[str]]:
    """Return the step of a form, if it has one, and the fields and logs that it prints."""
    if isinstance(form, WordForm):
        return "", list_read(definition, form.sources.values())
    if paper := definition.papers.get(form.paper):
        return paper.step, list_printed(definition, paper)
    return "", {*definition.typed_fields, *definition.logs}


def _list_cited_steps(form: WordForm | BuiltForm, definition: RegisterDefinition) -> set[str]:
    """List the steps to which a form refers. Without their corrections, a reader takes the new values as decided."""
    if isinstance(form, WordForm):
        return {source.code for source in form.sources.values() if source.group == STEP}
    paper = definition.papers.get(form.paper)
    if paper is None or any(part.kind is PartKind.TABLE and part.content == EntryTable.STEPS for part in paper.parts):
        return set(definition.steps)
    return {source.code for source in paper.sources.values() if source.group == STEP}
