"""Recover the values that register entries had when a step made them final, for printing in documents.

Later corrections of those values are printed as notes.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

from django.conf import settings
from django.utils.timezone import localdate
from django.utils.translation import override

from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.decisions.history import load_decisions
from taizhang.domain.registers.decisions.scope import (
    list_named_codes,
    list_printed,
    list_source_codes,
    list_stated,
    list_updatable_fields,
)
from taizhang.domain.registers.decisions.sentences import Corrected, describe_corrections
from taizhang.domain.registers.definitions.papers import EntryTable, PartKind
from taizhang.domain.registers.definitions.placeholders import FIELD, PERSON, STEP
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.papers.catalogue import BuiltForm, WordForm
from taizhang.domain.registers.papers.rules import find_paper_rules
from taizhang.kernel.word.placeholders import PLACEHOLDER


class Recalled(NamedTuple):
    """The register entries as a form prints them, with their correction notes and reissue dates."""

    states: list[EntryState]
    corrections: Mapping[UUID, list[str]]  # The correction sentences that each entry's document must show.
    # The day on which an entry's instruction was reissued because its addressee changed.
    reissued_on: Mapping[UUID, date]


def recall_decided(form: WordForm | BuiltForm, states: Sequence[EntryState]) -> Recalled:
    """Return the entries' values as they were when a step made them final, and the correction notes for `form`.

    If the document assigns a task that was later reassigned to another addressee, it uses the values as of the last
    change to that task.
    """
    recalled = []
    corrected: list[Corrected] = []
    reissued_on = {}
    for key, decisions in load_decisions(states).items():
        definition = decisions.state.definition
        step, printed = _find_subject(form, definition)
        if find_paper_rules(decisions.state).prints_present_values:
            recalled.append(decisions.state)
            corrected.append((decisions.state, [], _list_stated(form, definition)))
            continue
        if moment := decisions.find_reassignment(step, _list_addressed(form, definition)):
            reissued_on[key] = localdate(moment.at)
        recalled.append((decisions.move(step, moment) if moment else decisions).recall(step))
        shown = [change for change in decisions.list_corrections(step) if change.code in printed]
        cited = decisions.list_corrections_of(_list_cited_steps(form, definition) - {step})
        personal = list_updatable_fields(definition)  # A public notice must not gain a birthday or a telephone number.
        shown += [change for change in cited if change.code not in personal]
        changes = [change for change in decisions.changes if change in shown]
        corrected.append((recalled[-1], changes, _list_stated(form, definition)))
    with override(settings.LANGUAGE_CODE):
        notes = dict(describe_corrections(corrected, states[0].on)) if states else {}
        for state in states:
            if withdrawal := find_paper_rules(state).describe_withdrawal(state):
                notes[state.entry.pk] = [withdrawal, *notes.get(state.entry.pk, ())]
    return Recalled(recalled, notes, reissued_on)


def _list_addressed(form: WordForm | BuiltForm, definition: RegisterDefinition) -> set[str]:
    """Return the codes of the fields that name the addressee of the document `form`.

    The set is empty unless the document is one that the register's definition describes.
    """
    paper = definition.papers.get(form.paper) if isinstance(form, BuiltForm) else None
    if paper is None:
        return set()
    sources = (paper.sources.get(name.strip()) for name in PLACEHOLDER.findall(paper.addressee))
    return {source.code for source in sources if source and source.group in (FIELD, PERSON)}


def _find_subject(form: WordForm | BuiltForm, definition: RegisterDefinition) -> tuple[str, set[str]]:
    """Return the code of the step that `form` is printed for (or ""), and the codes of its fields and logs."""
    if isinstance(form, WordForm):
        return "", list_source_codes(definition, form.sources.values())
    if paper := definition.papers.get(form.paper):
        return paper.step, list_printed(definition, paper)
    return "", {*definition.typed_fields, *definition.logs}


def _list_stated(form: WordForm | BuiltForm, definition: RegisterDefinition) -> set[str]:
    """Return the codes of the fields whose values stand in the document `form`, including calculated ones."""
    if isinstance(form, WordForm):
        return list_named_codes(definition, form.sources.values())
    paper = definition.papers.get(form.paper)
    return list_stated(definition, paper) if paper else set(definition.fields)


def _list_cited_steps(form: WordForm | BuiltForm, definition: RegisterDefinition) -> set[str]:
    """Return the codes of the steps that `form` mentions, whose corrections it must show so as not to mislead."""
    if isinstance(form, WordForm):
        return {source.code for source in form.sources.values() if source.group == STEP}
    paper = definition.papers.get(form.paper)
    if paper is None or any(part.kind is PartKind.TABLE and part.content == EntryTable.STEPS for part in paper.parts):
        return set(definition.steps)
    return {source.code for source in paper.sources.values() if source.group == STEP}
