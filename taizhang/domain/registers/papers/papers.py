"""Build the documents that need no template: the printout of an entry, and the papers that its register supplies.

A `Printout` shows a whole entry. A `Paper` is an official document whose text the register's definition gives, with
placeholders (`definitions/papers.py`). Both are used in the same way: `read_values` and `list_numbers` say which values
and encrypted numbers are needed, and `build` makes the `Document` from the texts that the caller supplies.

A placeholder has a name in the definition, and a label under which its value is passed. Its value comes from a source
(such as a field or a step), a clause (a citation that changed on some day), or a calculated day.

A paper may belong to a step. That step is recorded once it is stored, and taken once it is also confirmed. A paper
reads its own step as soon as it is recorded, so that it can be printed for the approval. If it states a decision, it is
an undated draft until the step is taken.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from django.utils.translation import gettext

from taizhang.core.language import in_site_language
from taizhang.domain.registers.calculation.gap_words import mark_incomplete
from taizhang.domain.registers.calculation.gaps import list_missing_in
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.calculation.step_order import MOST_EXTENSION, find_steps_ahead
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.papers import (
    Dating,
    EntryTable,
    PaperDefinition,
    PaperPart,
    PartKind,
    PlaceholderSource,
)
from taizhang.domain.registers.definitions.placeholders import ENTRY, FIELD, STEP, list_sources
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.papers.places import find_recorded
from taizhang.domain.registers.papers.reader import ValueReader
from taizhang.domain.registers.papers.rules import find_paper_rules
from taizhang.domain.registers.papers.tables import EntryPrinter, build_log_tables, build_tables, is_unconfirmed
from taizhang.domain.registers.papers.values import EntryNumber, Reason, Value
from taizhang.domain.registers.values.written_texts import find_protected
from taizhang.domain.reports.typesetting.document import Block, Document, Form, Paragraph, format_day
from taizhang.domain.reports.typesetting.page_breaks import find_signatures
from taizhang.kernel.errors import N_
from taizhang.kernel.word.placeholders import NOT_XML, PLACEHOLDER

SECTIONS = {
    EntryTable.FIELDS: N_("Basic facts"),
    EntryTable.CALCULATION: N_("How the numbers are calculated"),
    EntryTable.STEPS: N_("Course of the matter"),
}


@dataclass(frozen=True, slots=True)
class Printout:
    """A printable record sheet of a whole entry, with space for signatures."""

    state: EntryState
    reader: ValueReader

    def read_values(self) -> dict[str, Value]:
        """Return an empty mapping, because a printout has no placeholders."""
        return {}

    def list_numbers(self) -> list[EntryNumber]:
        """List the encrypted values, such as identity numbers, in the printout's tables."""
        return _list_numbers(self.state, self.reader, list(self.state.definition.logs), with_fields=True)

    def build(self, texts: Mapping[str, str], whole: Mapping[str, str], corrections: Sequence[str]) -> Document:
        """Build the printout with its `corrections`. `whole` maps encrypted numbers to their revealed text."""
        state = self.state
        printer = EntryPrinter(state, self.reader, whole)
        sections = [(gettext(heading), build_tables(printer, table)) for table, heading in SECTIONS.items()]
        sections += [(log.label.zh, build_log_tables(printer, log)) for log in state.definition.logs.values()]
        sections.append((gettext("Signatures and seal"), build_tables(printer, EntryTable.SIGNATURES)))
        blocks: list[Block] = [Paragraph((warning,)) for warning in _list_warnings(state, self.reader)]
        blocks += _build_corrections(corrections)
        for heading, tables in sections:
            blocks += [Paragraph((heading,), level=1), *tables] if tables else []
        return Document(
            Form.PLAIN,
            mark="",
            title=name_printout(state.definition),
            blocks=tuple(blocks),
            number=gettext("Number {number}, as of {day}").format(number=state.entry.number, day=format_day(state.on)),
            signed_by=self.reader.read(state, PlaceholderSource(ENTRY, "", "office")).text,
        )


@dataclass(frozen=True, slots=True)
class Paper:
    """An official document that a register's definition describes, filled in for one entry."""

    state: EntryState
    reader: ValueReader
    definition: PaperDefinition
    reissued_on: date | None = None  # The day on which the paper was reissued to another addressee.

    def read_values(self) -> dict[str, Value]:
        """Return the value of each placeholder that the paper prints, keyed by its label."""
        return {label: self._read(name) for name, label in self._label_placeholders().items()}

    def list_numbers(self) -> list[EntryNumber]:
        """List the encrypted values, such as identity numbers, in the paper's tables."""
        parts = self._list_parts()
        logs = [part.content for part in parts if part.kind is PartKind.LOG]
        with_fields = any(part.kind is PartKind.TABLE and part.content == EntryTable.FIELDS for part in parts)
        return _list_numbers(self.state, self.reader, logs, with_fields=with_fields)

    def build(self, texts: Mapping[str, str], whole: Mapping[str, str], corrections: Sequence[str]) -> Document:
        """Build the paper from `texts`, the placeholder values by label.

        `whole` maps encrypted numbers to revealed text.
        """
        paper = self.definition
        named = {name: texts[label] for name, label in self._label_placeholders().items()}
        printer = EntryPrinter(self.state, self.reader, whole)
        title = _fill(paper.heading, named)
        blocks = [block for part in self._list_parts() for block in _build_part(part, named, printer)]
        warnings = list(_list_warnings(self.state, self.reader, paper))
        rules = find_paper_rules(self.state)
        if rules.prints_present_values:
            warnings += [NOT_XML.sub("", sentence) for sentence in corrections]
        else:
            signatures = find_signatures(blocks)
            blocks[signatures:signatures] = _build_corrections(corrections)
        if rules.describe_withdrawal(self.state):
            title = gettext("{title} (withdrawn)").format(title=title)
        if is_draft(paper, self.state):
            title = gettext("{title} (draft)").format(title=title)
            step = self.state.definition.steps[paper.step].label.zh
            warnings.insert(0, gettext("“{step}” does not count yet, so this is no decision.").format(step=step))
        return Document(
            Form.OFFICIAL,
            mark="",
            title=title,
            blocks=tuple(blocks),
            number=NOT_XML.sub("", rules.find_number(self.state, paper)),
            addressees=_fill(paper.addressee, named),
            signed_by=_fill(paper.signature, named),
            signed_on=self._find_day(),
            remark="".join(warnings),
        )

    def _find_day(self) -> date | None:
        """Return the date to print on the paper, or None if it is left blank for a draft or for dating by hand."""
        paper = self.definition
        if paper.dating is Dating.BY_HAND or is_draft(paper, self.state):
            return None
        return self.reissued_on or (self._find_step_day(paper.step) if paper.step else self.state.on)

    def _find_step_day(self, code: str) -> date | None:
        """Return the day of the step `code` for printing, or None if it is unknown.

        An unconfirmed step is used only if it is the step that this document is about. Until that step is recorded, a
        document dated by `Dating.PROPOSED` uses `state.on`.
        """
        is_own = code == self.definition.step
        taken = find_recorded(self.state, code) if is_own else self.state.taken.get(code)
        if taken is None:
            return self.state.on if is_own and self.definition.dating is Dating.PROPOSED else None
        return taken.day

    def _list_parts(self) -> list[PaperPart]:
        return [part for part in self.definition.parts if part.condition is None or part.condition.holds(self.state)]

    def _label_placeholders(self) -> dict[str, str]:
        """Map the name of each placeholder in the printed parts to its label. Without a label, the name is used."""
        paper = self.definition
        labels = {source: label for label, source in list_sources(self.state.definition).items()}
        texts = (paper.heading, paper.addressee, *(part.content for part in self._list_parts()), paper.signature)
        names = [name.strip() for text in texts for name in PLACEHOLDER.findall(text)]
        return {name: labels.get(paper.sources[name], name) if name in paper.sources else name for name in names}

    def _read(self, name: str) -> Value:
        """Return the value of the placeholder `name`.

        An unapproved step provides values only if it is the paper's own step.
        """
        own = self.definition.step
        if source := self.definition.sources.get(name):
            value = self.reader.read(self.state, source, own_step=own)
            if source.part == "day" and value.reason is Reason.EMPTY:
                return _leave_day_blank()
            return self._complete(value, source.code) if source.group == FIELD and value.text else value
        # A step taken before the citation changed keeps the earlier wording.
        if clause := self.definition.clauses.get(name):
            taken = find_recorded(self.state, own)
            return Value(clause.earlier if (taken.on if taken else self.state.on) < clause.since else clause.text)
        interval = self.definition.days[name]
        start = self._find_step_day(interval.after)
        months = self._count_extension(interval.extended_by)
        if start is None or months is None:
            return _leave_day_blank()
        return Value(format_day(interval.end(start, self.reader.details.calendar, months)))

    def _count_extension(self, code: str) -> int | None:
        """Return the months by which the field `code` extends a time limit.

        Return None if the limit was extended, but the number of months is missing.
        """
        step = self.state.definition.fields[code].required_from if code else ""
        # An extension that a step grants counts only once that step is taken, or in that step's own paper.
        if step and step not in (self.definition.step, *self.state.taken):
            return 0
        months = self.state.value(code)
        if isinstance(months, Decimal):
            return min(max(int(months), 0), MOST_EXTENSION)
        return None if step else 0

    def _complete(self, value: Value, code: str) -> Value:
        """Format the field `code` for printing: group an amount's thousands, and mark an unapproved value."""
        field = self.state.definition.fields[code]
        is_amount = field.type is FieldType.MONEY and self.state.value(code) is not None
        text = f"{Decimal(value.text):,f}" if is_amount else value.text
        text = mark_incomplete(text, list_missing_in(self.state, field.formula))
        if is_unconfirmed(self.state, field, beside=self.definition.step):
            text = in_site_language(N_("{text} (not confirmed yet)")).format(text=text)
        return replace(value, text=text)


def name_printout(definition: RegisterDefinition) -> str:
    """Return the title of the printouts of a register."""
    return in_site_language(N_("Record sheet: {register}")).format(register=definition.title.zh)


def list_papers(state: EntryState) -> list[PaperDefinition]:
    """List the papers available for an entry: those whose step is recorded or upcoming, and those without a step."""
    steps = state.definition.steps
    # A step dated before the rules required it had different papers, so it is left out.
    recorded = {"", *(row.step for row in state.steps if row.step in steps and row.on >= steps[row.step].since)}
    papers = state.definition.papers.values()
    reached = [paper for paper in papers if paper.step in recorded or is_coming(paper, state)]
    return find_paper_rules(state).choose_papers(state, reached)


def is_coming(paper: PaperDefinition, state: EntryState) -> bool:
    """Return whether the step that the document `paper` is about is upcoming for an entry.

    Once the step `paper.offered_after` is taken, any step still ahead counts. Otherwise only an expected next step
    does.
    """
    if paper.offered_after in state.taken:
        return any(step.code == paper.step for step in find_steps_ahead(state))
    return any(step.code == paper.step and step.expected for step in state.next_steps)


def is_draft(paper: PaperDefinition, state: EntryState) -> bool:
    """Check whether a printable document states a decision whose step is not yet taken or approved."""
    return paper.is_decision and paper.step not in state.taken


def _list_warnings(state: EntryState, reader: ValueReader, paper: PaperDefinition | None = None) -> Iterator[str]:
    """Yield warnings for a document's signer about a pending correction, or a changed meeting record."""
    steps = state.definition.steps
    if state.correction:
        yield gettext("A correction or removal waits for confirmation. This shows what was confirmed before.")
    used = {paper.step, *(source.code for source in paper.sources.values() if source.group == STEP)} if paper else steps
    for taken in state.steps:
        meeting = reader.details.meetings.get(taken.pk)
        if meeting and meeting.change and taken.step in used:
            yield f"{steps[taken.step].label.zh}{gettext(': ')}{meeting.change.sentence}"


def _build_corrections(sentences: Sequence[str]) -> list[Block]:
    return [Paragraph((NOT_XML.sub("", sentence),)) for sentence in sentences]


def _leave_day_blank() -> Value:
    return Value(in_site_language(N_("______-___-___")), Reason.EMPTY)


def _build_part(part: PaperPart, texts: Mapping[str, str], printer: EntryPrinter) -> list[Block]:
    if part.kind is PartKind.TABLE:
        tables = build_tables(printer, EntryTable(part.content))
    elif part.kind is PartKind.LOG:
        tables = build_log_tables(printer, printer.state.definition.logs[part.content])
    else:
        level = int(part.kind is PartKind.HEADING)
        return [Paragraph((line,), level) for line in _fill(part.content, texts).splitlines()]
    return [*tables] or [Paragraph((gettext("Nothing is recorded so far."),))]


def _fill(text: str, texts: Mapping[str, str]) -> str:
    filled = PLACEHOLDER.sub(lambda match: texts[match[1].strip()], text)
    return NOT_XML.sub("", "\n".join(filled.splitlines()))


def _list_numbers(state: EntryState, reader: ValueReader, logs: list[str], *, with_fields: bool) -> list[EntryNumber]:
    definition = state.definition
    parts = [(definition.fields, state.entry.values)] if with_fields else []
    parts += [
        (definition.logs[log].fields, row.values) for log in logs for row in reader.details.list_log_rows(state, log)
    ]
    return [
        EntryNumber(state.entry, field, stored)
        for fields, values in parts
        for field in fields.values()
        if (stored := find_protected(field, values))
    ]
