"""Determine from a register's definition which steps make values final, and in which fields and logs."""

from collections.abc import Collection, Iterable

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.papers import EntryTable, PaperDefinition, PartKind, PlaceholderSource
from taizhang.domain.registers.definitions.placeholders import ENTRY, FIELD, PERSON, STEP
from taizhang.domain.registers.definitions.register import RegisterDefinition, list_round_fields
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.entries.rules import EntryRules
from taizhang.domain.registers.procedure import find_part
from taizhang.domain.registers.steps.closures import find_basis


def is_deciding(definition: RegisterDefinition, step: StepDefinition) -> bool:
    """Check whether taking a step locks the entry's values.

    It does if the step has a meeting or a printed document, or finishes the entry.
    """
    has_paper = any(paper.step == step.code for paper in definition.papers.values())
    return has_paper or step.meeting is not None or step.code in definition.finishing_steps


def list_fixed_codes(definition: RegisterDefinition, step: StepDefinition, reached: Collection[str]) -> set[str]:
    """Return the codes of the fields and logs whose values become final when `step` is recorded.

    `reached` holds the codes of the steps recorded so far. Every step makes the values in its documents final. A step
    with a meeting, or one that finishes the entry, also makes everything else final that was known about the entry.
    """
    kept = list_printed_by_step(definition, step)
    is_finishing = step.code in definition.finishing_steps
    if step.meeting or is_finishing:
        kept |= _list_known_fields(definition, reached) - list_updatable_fields(definition)
        kept |= definition.logs.keys() if is_finishing else definition.logs.keys() & find_basis(definition, step)
    for repetition in (other.again for other in definition.steps.values() if other.again):
        # The step is not repeated, so it must not fix values that each new round replaces.
        if step.code not in repetition.steps and not step.closes:
            kept -= {*list_round_fields(definition, repetition), repetition.log}
    return kept


def list_fixed_empty_fields(definition: RegisterDefinition, step: StepDefinition, reached: Collection[str]) -> set[str]:
    """Return the codes of the fields that count as decided by `step`, even if they are empty.

    Filling in one of them later is a correction. Filling in any other empty field is normal progress.
    """
    stated = definition.typed_fields.keys() if step.meeting else list_printed_by_step(definition, step)
    needed = {code for other in definition.steps.values() for code in _list_needed(definition, other)}
    general = {code for code, field in definition.typed_fields.items() if code not in needed and not field.filled_by}
    return (general | _list_asked(definition, reached)) & stated


def list_printed_by_step(definition: RegisterDefinition, step: StepDefinition) -> set[str]:
    """Return the codes of the input fields and logs that the documents of `step` print."""
    papers = (paper for paper in definition.papers.values() if paper.step == step.code)
    return {code for paper in papers for code in list_printed(definition, paper)}


def list_printed(definition: RegisterDefinition, paper: PaperDefinition) -> set[str]:
    """Return the codes of the input fields and logs that `paper` uses, also through formulas and conditions."""
    codes = list_stated(definition, paper) | {interval.extended_by for interval in paper.days.values()}
    for part in paper.parts:
        if part.condition:
            codes |= definition.sources_of(part.condition)
    return _resolve_formulas(definition, codes)


def list_stated(definition: RegisterDefinition, paper: PaperDefinition) -> set[str]:
    """Return the codes of the fields and logs whose values stand in `paper`, including calculated fields."""
    codes = list_named_codes(definition, paper.sources.values())
    for part in paper.parts:
        if part.kind is PartKind.LOG:
            codes.add(part.content)
        elif part.kind is PartKind.TABLE and part.content == EntryTable.FIELDS:
            codes.update(definition.typed_fields)
        elif part.kind is PartKind.TABLE and part.content == EntryTable.CALCULATION:
            codes.update(code for code, field in definition.fields.items() if field.formula)
    return codes


def list_source_codes(definition: RegisterDefinition, sources: Iterable[PlaceholderSource]) -> set[str]:
    """Return the codes of the input fields and logs that a document's placeholders (`sources`) read."""
    return _resolve_formulas(definition, list_named_codes(definition, sources))


def list_named_codes(definition: RegisterDefinition, sources: Iterable[PlaceholderSource]) -> set[str]:
    """Return the codes of the fields that a document's placeholders (`sources`) name, including calculated ones.

    A placeholder that a procedure provides is assumed to read every field.
    """
    codes = set[str]()
    for source in sources:
        if source.group in (FIELD, PERSON):
            codes.add(source.code)
        elif source.group == STEP and source.part == "due" and source.code in definition.steps:
            codes.add(definition.steps[source.code].due)
        elif source.group not in (STEP, ENTRY):
            codes.update(definition.typed_fields)
    return codes


def _resolve_formulas(definition: RegisterDefinition, codes: set[str]) -> set[str]:
    formulas = (field.formula for code, field in definition.fields.items() if code in codes and field.formula)
    return codes.union(*map(definition.sources_of, formulas)) & {*definition.typed_fields, *definition.logs}


def _list_asked(definition: RegisterDefinition, steps: Collection[str]) -> set[str]:
    """Return the codes of the fields that the forms of `steps` ask for, or that become required at those steps."""
    asked = {code for step in steps for code in definition.steps[step].fields}
    return asked | {code for code, field in definition.typed_fields.items() if field.required_from in steps}


def _list_known_fields(definition: RegisterDefinition, reached: Collection[str]) -> set[str]:
    """Return the codes of the fields that can have been filled in once the steps `reached` are taken.

    These are all input fields, except optional ones that only other steps ask for.
    """
    ahead = _list_asked(definition, definition.steps) - _list_asked(definition, reached)
    return {code for code, field in definition.typed_fields.items() if field.required or code not in ahead}


def list_updatable_fields(definition: RegisterDefinition) -> set[str]:
    """Return the codes of the fields that are kept up to date, so that no decision fixes them.

    These are telephone numbers, and values that a procedure fills in.
    """
    phones = {code for code, field in definition.typed_fields.items() if field.type is FieldType.PHONE}
    return phones.union(find_part(definition, EntryRules).list_completed_fields(definition))


def _list_needed(definition: RegisterDefinition, step: StepDefinition) -> set[str]:
    """Return the codes of the fields that `step` asks for, or that its condition and time limits read."""
    needed = {*_list_asked(definition, [step.code]), *step.rests_on, step.due}
    needed.update(interval.extended_by for interval in step.intervals)
    return needed.union(definition.sources_of(step.requires) if step.requires else ())
