"""Read the wording of a document, as typed or stored, and fill in its fields.

A `Wording` is a title and blocks (paragraphs and tables) with "fields", which are placeholders such as
`{{duties.met}}`. The part before the dot names a `FieldGroup` (`fields/catalogue.py`). `parse_wording` and
`wording_as_text` convert from and to the editor's text. `fill_wording` is the main entry point, and works as follows:

1. It checks the fields, and has the `FieldReader` load them all.
2. `_WordingFiller.block` turns each block into any number of filled ones. A paragraph or row that uses a repeating
   group, such as `{{units.name}}`, is repeated for each "line" of that group. A "slot" (`points/slots.py`) is replaced
   by the generated paragraphs ("points") of its section. Optional hints and empty `IF_ANY` paragraphs are left out.
3. The summary is joined into one paragraph, and headings of empty sections are dropped.

Each counted number gets a "citation", which records the rows behind it. Its key is the field's name, with the number of
the line in a repeating group: `duties.met`, or `units[3].met` for the third unit.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import pairwise, takewhile
from typing import Any

from django.utils.translation import override

from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.insights.insight import Section
from taizhang.domain.reports.fields.annexes import build_annexes, split_annexes
from taizhang.domain.reports.fields.catalogue import FIELD_GROUPS, FieldReader, find_group, require_field
from taizhang.domain.reports.fields.counts import WITHHELD, cite, describe_coverage
from taizhang.domain.reports.fields.scope import (
    DOCUMENT_LANGUAGE,
    NO_VALUE,
    NUMBER_PATTERN,
    CountedNumber,
    DocumentSubject,
    FieldValue,
    FieldValues,
)
from taizhang.domain.reports.fields.starts import START_FIELD, list_stated_days
from taizhang.domain.reports.fields.tables import find_parameters, name_table
from taizhang.domain.reports.points.point import Point
from taizhang.domain.reports.points.slots import RUN_ON, SLOT_GROUP, SLOTS, find_point_level
from taizhang.domain.reports.typesetting.document import (
    Annex,
    Block,
    Chart,
    Number,
    Paragraph,
    Run,
    Table,
    number_headings,
    pack_document,
    plain_text,
    unpack_document,
)
from taizhang.domain.reports.zero_parts import add_rare_outcomes, drop_zero_parts, list_rare_fields
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.text.item_numbers import join_headings, read_headings, remove_number

# White space can be matched in only one way, which keeps the pattern fast.
FIELD = re.compile(r"\{\{\s*+([^{}]*[^{}\s]|)\s*\}\}")
OPTIONAL_HINT = re.compile(r"（选填[：:][^{}]*）")  # The hint for a paragraph that may stay empty. It is never printed.
IF_ANY = "（如有）"  # Marks a paragraph that is printed only if one of its numbers counts something.
UNIT_WORD = re.compile(r"^(人次|学时|[项次个名人场元分岁])(?=[，。；、]|$)")
LINE_NUMBER = re.compile(r"\[\d+\]")
LONGEST_KEY = 80  # The length of `Citation.key`.
TABLE_MARKER = re.compile(r"【表[：:]\s*(\S(?:.*\S)?)\s*】")  # The editor's JavaScript uses this pattern too.


@dataclass(frozen=True, slots=True)
class Wording:
    """The title and blocks of a document, with `{{placeholders}}` instead of numbers.

    A draft also has `points`: the generated sentences for its sections, including those that are not shown.
    """

    title: str
    blocks: tuple[Block, ...]
    points: tuple[Point, ...] = ()

    @property
    def sections(self) -> frozenset[Section]:
        """The report sections, such as problems or achievements, for which the wording has a placeholder."""
        return frozenset(filter(None, map(find_slot, self.blocks)))

    def list_printed_points(self) -> list[Point]:
        """List the wording's points that are shown, and whose section has a slot in the text."""
        return [point for point in self.points if point.is_shown and point.section in self.sections]


@dataclass(frozen=True, slots=True)
class FilledWording:
    """A wording with its numbers, and what each of them counted."""

    title: str
    blocks: tuple[Block, ...]
    annexes: tuple[Annex, ...]
    citations: dict[str, CountedNumber]
    coverage: str  # A note on what the numbers cover, if the wording itself does not make that clear.
    withheld_tables: tuple[str, ...]  # The prefixes of the citation keys of tables that the user may not see.
    point_texts: Mapping[str, str]  # The filled text of each printed point, by the point's ID.
    written: tuple[Block, ...]  # The unfilled blocks, including automatically added clauses, for the editor.


def pack_wording(wording: Wording) -> dict[str, Any]:
    """Convert a `Wording` to a dictionary for a JSON column."""
    points = {"points": [point.pack() for point in wording.points]} if wording.points else {}
    return {"title": wording.title, "blocks": pack_document(wording.blocks), **points}


def unpack_wording(stored: Mapping[str, Any]) -> Wording:
    """Restore a `Wording` from the dictionary that `pack_wording` returned."""
    return Wording(
        stored["title"], unpack_document(stored["blocks"]), tuple(map(Point.unpack, stored.get("points", ())))
    )


def find_slot(block: Block) -> Section | None:
    """Return the report section whose paragraphs replace the placeholder `block`.

    Return None if the block is not such a placeholder.
    """
    return SLOTS.get("".join(block.text.split())) if isinstance(block, Paragraph) and not block.level else None


def check_wording(wording: Wording, of: DocumentSubject, catalogue: Catalogue | None = None) -> None:
    """Validate the placeholders in a document's wording.

    Refuse an unclosed or unknown placeholder, two repeating field groups in one line, and a repeating group in the
    title.
    """
    of_points = {field for point in wording.points for field in point.list_fields()}
    for text in _list_lines(wording):
        _require_closed(text)
        for name in FIELD.findall(text):
            if name not in of_points:
                require_field(name, of, catalogue)
                _refuse_slot(name, of)
        repeated_group(text, of)
    if group := repeated_group(wording.title, of):
        raise Refused(
            N_("“{group}” is listed one by one, so it cannot appear in the title."),
            N_("Put it in its own paragraph."),
            code="reports.list-in-title",
            group=FIELD_GROUPS[group].zh,
        )


def _refuse_slot(field: str, of: DocumentSubject) -> None:
    """Refuse a placeholder for a section's points inside other text, because it must be a paragraph by itself."""
    if field.startswith(f"{SLOT_GROUP}.") and find_group(field, of):
        raise Refused(
            N_("“{group}” is listed one by one, so it cannot stand within a sentence, a heading or a table."),
            N_("Put it in its own paragraph."),
            code="reports.points-in-text",
            group=FIELD_GROUPS[SLOT_GROUP].zh,
        )


def _require_closed(text: str) -> None:
    """Refuse a text with a stray `{{` or `}}`, left by a placeholder that was not closed or was split."""
    rest = FIELD.sub("", text)
    if "{{" in rest or "}}" in rest:
        raise Refused(
            N_("“{text}” has a field with a missing brace."),
            N_("Write each field as {example}."),
            code="reports.open-field",
            text=text.strip()[:60],
            example="{{duties.met}}",
        )


def repeated_group(text: str, of: DocumentSubject) -> str:
    """Return the name of the repeating field group whose placeholders occur in `text`, or "" if there is none.

    The text is printed once for each item of that group, so a text that uses two repeating groups is refused.
    """
    names = FIELD.findall(text)
    groups = sorted({name.partition(".")[0] for name in names if _repeats(name, of)})
    if len(groups) > 1:
        raise Refused(
            N_("One line uses {groups}, which each repeat separately."),
            N_("Put each of them in its own paragraph or row."),
            code="reports.two-groups",
            groups=[FIELD_GROUPS[group].zh for group in groups],
        )
    return groups[0] if groups else ""


def list_fields(wording: Wording) -> list[str]:
    """List the fields that a wording names, each once."""
    return list(dict.fromkeys(field for text in _list_lines(wording) for field in FIELD.findall(text)))


def build_key(field: str) -> str:
    """Return the citation key for a placeholder: its name, or a hash of it if the name is too long."""
    return field if len(field) <= LONGEST_KEY else sha256(field.encode()).hexdigest()


def strip_line(key: str) -> str:
    """Remove the row index, such as `[3]`, from a citation key.

    Rows shift when an organisation is added.
    """
    return LINE_NUMBER.sub("", key)


def list_cited_keys(blocks: Iterable[Block]) -> Iterator[str]:
    """Yield the keys of the printed numbers in reading order."""
    for block in blocks:
        cells = [block.runs] if isinstance(block, Paragraph) else []
        cells += [cell for row in block.rows for cell in row] if isinstance(block, Table) else []
        yield from (run.citation for runs in cells for run in runs if isinstance(run, Number))


def fill_wording(wording: Wording, fields: FieldReader) -> FilledWording:
    """Replace the placeholders of `wording` with values from `fields`, and collect a citation for each number."""
    with override(DOCUMENT_LANGUAGE):
        check_wording(wording, fields.of, fields.catalogue)
        printed_points = wording.list_printed_points()
        # The rows of a demand are cited even if their number is not printed, since the next issue counts them.
        required = [point.build_field(point.demand.cell) for point in printed_points if point.demand]
        named = list_fields(wording)
        fields.load([*named, *list_rare_fields(named), *required], wording.points)
        writer = _WordingFiller(fields, printed_points)
        written = tuple(writer.complete(block) if isinstance(block, Paragraph) else block for block in wording.blocks)
        text, annexed = split_annexes(written)
        blocks = drop_empty_headings(text, _join_summary(text, [tuple(writer.block(block)) for block in text]))
        annexes = build_annexes(filled for block in annexed for filled in writer.block(block))
        title = plain_text(writer.runs(wording.title, {}, ""))
        # The text is discarded. Filling these fields only records their citations.
        writer.runs("".join(f"{{{{{field}}}}}" for field in required), {}, "")
        in_annexes = (block for annex in annexes for block in annex.blocks)
        printed = [writer.citations[key] for key in list_cited_keys((*blocks, *in_annexes))]
        stated_days = list_stated_days(fields.scope) if START_FIELD in named else ()
        has_tables = any(map(find_parameters, wording.blocks))
        coverage = describe_coverage(printed, fields.of, has_tables=has_tables, stated_days=stated_days)
        return FilledWording(
            title,
            blocks,
            annexes,
            writer.citations,
            coverage,
            tuple(writer.withheld_tables),
            writer.point_texts,
            written,
        )


def drop_empty_headings(written: Sequence[Block], filled: Sequence[tuple[Block, ...]]) -> tuple[Block, ...]:
    """Flatten the filled blocks, dropping each heading whose whole section turned out empty.

    `filled[i]` holds the blocks that were produced from `written[i]`.
    """
    levels = [block.level if isinstance(block, Paragraph) else 0 for block in written]

    def stands(place: int) -> bool:
        level = levels[place]
        if not level:
            return bool(filled[place])
        # A section ends at the next heading of the same or a higher rank. A heading with nothing written below it
        # stays.
        below = takewhile(lambda other: not levels[other] or levels[other] > level, range(place + 1, len(levels)))
        section = list(below)
        return not section or any(map(stands, section))

    return tuple(block for place, blocks in enumerate(filled) if stands(place) for block in blocks)


def _join_summary(written: Sequence[Block], filled: Sequence[tuple[Block, ...]]) -> list[tuple[Block, ...]]:
    """Join the overall judgement, the paragraph after it and the list of changes into one paragraph."""
    joined = list(filled)
    slots = [find_slot(block) for block in written]
    # Going backwards joins the changes to the paragraph before them, and then the result to the judgement.
    for place in reversed(range(1, len(written))):
        pair = (*joined[place - 1], *joined[place])
        plain = [block for block in pair if isinstance(block, Paragraph) and not block.level]
        belongs = slots[place - 1] is Section.JUDGEMENT or slots[place] is Section.CHANGES
        # Only two plain paragraphs are joined, and the second must not be the slot of another section.
        if belongs and len(plain) == len(pair) == 2 and slots[place] in (None, Section.CHANGES):
            joined[place - 1] = (Paragraph((*plain[0].runs, *plain[1].runs)),)
            joined[place] = ()
    return joined


def is_optional(line: str) -> bool:
    """Check whether a line of a report consists only of the hint that marks an optional paragraph."""
    return OPTIONAL_HINT.fullmatch(line) is not None


def restore_optional(wording: Wording, *earlier: Wording) -> Wording:
    """Put back the hint text of each optional paragraph that the author deleted, taking it from `earlier` wordings.

    With the hint in place, the heading of the empty section is left out of the printed document.
    """
    hints = {heading: hint for source in earlier for heading, hint in _list_hints(source)}
    blocks: list[Block] = []
    # An empty heading is appended, so that the end of the text also ends a section.
    for block, following in pairwise((*wording.blocks, Paragraph((), 1))):
        blocks.append(block)
        next_level = following.level if isinstance(following, Paragraph) else 0
        if isinstance(block, Paragraph) and block in hints and 0 < next_level <= block.level:
            blocks.append(hints[block])
    return replace(wording, blocks=tuple(blocks))


def _list_hints(wording: Wording) -> Iterator[tuple[Paragraph, Paragraph]]:
    """Yield a (heading, hint) pair for each optional paragraph of the wording."""
    heading = None
    for paragraph in (block for block in wording.blocks if isinstance(block, Paragraph)):
        if paragraph.level:
            heading = paragraph
        elif heading and is_optional(paragraph.text):
            yield heading, paragraph


class _WordingFiller:
    """A helper that replaces a wording's placeholders with values, and collects the citation of each number."""

    def __init__(self, fields: FieldReader, points: Sequence[Point]) -> None:
        self.fields = fields
        self.points = points
        self.citations: dict[str, CountedNumber] = {}
        self.withheld_tables: list[str] = []
        self.point_texts: dict[str, str] = {}

    def complete(self, block: Block) -> Block:
        """Add to `block` the counts of duties with rare outcomes, if there are any, so that its numbers add up."""
        return add_rare_outcomes(block, self._counts_something)

    def block(self, block: Block) -> Iterator[Block]:
        """Yield the filled blocks for one block of a wording, which may be repeated or left out."""
        block = self.complete(block)
        if isinstance(block, Table) and find_parameters(block):
            yield from self._indicators(block)
        elif isinstance(block, Table):
            rows = tuple(row for written in block.rows for row in self._rows(written))
            yield from [replace(block, rows=rows, numeric=_find_numeric_columns(rows))] if rows else []
        elif section := find_slot(block):
            yield from self._points(section)
        elif isinstance(block, Paragraph):
            yield from self._paragraphs(block)
        else:
            yield block

    def _points(self, section: Section) -> Iterator[Block]:
        """Yield a section's generated paragraphs (points) with their placeholders filled in.

        They are numbered or joined as the section requires. Their plain texts are stored in `point_texts`.
        """
        points = [point for point in self.points if point.section is section]
        level = find_point_level(section, len(points))
        paragraphs = []
        for point in points:
            written = Paragraph((remove_number(point.text) if level else point.text,), level)
            filled = [block for block in self._paragraphs(written) if isinstance(block, Paragraph)]
            self.point_texts[point.id] = "".join(block.text for block in filled)
            paragraphs += filled
        if section in RUN_ON and paragraphs:
            paragraphs = [Paragraph(tuple(run for block in paragraphs for run in block.runs))]
        yield from paragraphs

    def _indicators(self, block: Table) -> Iterator[Block]:
        """Yield a calculated table of indicators, or a note in its place if the user may not see it."""
        parameters = find_parameters(block)
        if table := self.fields.read_table(parameters):
            self.citations |= {key: replace(cite(number, what), noted=None) for key, what, number in table.list_cells()}
            yield from table.list_blocks(block.caption)
        else:
            self.withheld_tables.append(name_table(parameters))
            yield Paragraph((block.caption + WITHHELD,))

    def _paragraphs(self, block: Paragraph) -> Iterator[Block]:
        """Yield what a written paragraph becomes: nothing, a chart, or one paragraph for each repetition."""
        text = block.text
        if is_optional(text):
            return
        if text.startswith("{{charts.") and (alone := FIELD.fullmatch(text.strip())):
            value = self.fields.one(alone[1])
            if isinstance(value, Chart):
                yield value
                return
        if text.startswith(IF_ANY) and FIELD.search(text):
            text = text.removeprefix(IF_ANY)
            if not self._counts_something(text) or any(map(self._is_unfounded, FIELD.findall(text))):
                return
        for line, place in self._repeated(text):
            yield Paragraph(_drop_units(drop_zero_parts(self.runs(text, line, place))), block.level)

    def _counts_something(self, text: str) -> bool:
        values = (self._read(field, line) for line, _place in self._repeated(text) for field in FIELD.findall(text))
        return any(isinstance(value, CountedNumber) and value.rows for value in values)

    def _is_unfounded(self, field: str) -> bool:
        """Check whether a placeholder is a rate of something for which the office keeps no records in the system."""
        group = find_group(field, self.fields.of)
        return bool(field.endswith(".rate") and group and group.is_kept and not group.is_kept(self.fields.scope))

    def _rows(self, row: tuple[tuple[Run, ...], ...]) -> Iterator[tuple[tuple[Run, ...], ...]]:
        for line, place in self._repeated("".join(map(plain_text, row))):
            yield tuple(self.runs(plain_text(cell), line, place) for cell in row)

    def _repeated(self, text: str) -> Iterable[tuple[FieldValues, str]]:
        """Return the values and the citation key prefix of each repetition of `text`, or else one empty pair."""
        group = repeated_group(text, self.fields.of)
        if not group:
            return [({}, "")]
        return [(values, f"{group}[{number}]") for number, values in enumerate(self.fields.lines(group), 1)]

    def runs(self, text: str, line: FieldValues, place: str) -> tuple[Run, ...]:
        """Fill the placeholders in `text`, and return the resulting runs of text and numbers.

        If the text is repeated for each item of a group, `line` has the item's values and `place` the prefix of its
        citation keys.
        """
        runs: list[Run] = []
        for part, piece in enumerate(FIELD.split(text)):
            # Splitting puts the literal text at even positions, and the names of fields at odd ones.
            if part % 2 == 0:
                runs.append(piece)
                continue
            key = f"{place}.{piece.partition('.')[2]}" if _repeats(piece, self.fields.of) else build_key(piece)
            runs.append(self._cited(self._read(piece, line), key))
        return tuple(run for run in runs if run != "")

    def _read(self, field: str, line: FieldValues) -> FieldValue:
        return line[field.partition(".")[2]] if _repeats(field, self.fields.of) else self.fields.one(field)

    def _cited(self, value: FieldValue, key: str) -> Run:
        if isinstance(value, CountedNumber):
            self.citations[key] = value
            return Number(value.text, key)
        if isinstance(value, str):
            return value
        raise Refused(
            N_("You cannot put a chart inside a sentence."),
            N_("Put it in its own paragraph."),
            code="reports.chart-in-text",
        )


def _drop_units(runs: tuple[Run, ...]) -> tuple[Run, ...]:
    """Remove the measure word, such as 项, after each number that has no value."""
    cleaned = list(runs)
    for position, (number, after) in enumerate(pairwise(runs), 1):
        if isinstance(number, Number) and number.text in NO_VALUE and isinstance(after, str):
            cleaned[position] = UNIT_WORD.sub("", after)
    return tuple(cleaned)


def _repeats(field: str, of: DocumentSubject) -> bool:
    group = find_group(field, of)
    return group is not None and group.many


def _find_numeric_columns(rows: Sequence[tuple[tuple[Run, ...], ...]]) -> frozenset[int]:
    """Return the indexes of the columns, other than the first, that contain only numbers."""
    columns = enumerate(zip(*rows, strict=True))
    return frozenset(
        place for place, cells in columns if place and all(NUMBER_PATTERN.fullmatch(plain_text(cell)) for cell in cells)
    )


def _list_lines(wording: Wording) -> Iterator[str]:
    """Yield each text that may hold fields: the title, the printed points, the paragraphs and the rows of tables."""
    yield wording.title
    yield from (point.text for point in wording.list_printed_points())
    for block in wording.blocks:
        if isinstance(block, Paragraph) and not find_slot(block):
            yield block.text
        elif isinstance(block, Table) and not find_parameters(block):
            yield from ("".join(map(plain_text, row)) for row in block.rows)


def parse_paragraphs(lines: Sequence[str], known_headings: Collection[int] = ()) -> list[Paragraph]:
    """Parse typed lines into paragraphs. A line that starts with a number such as 一、 becomes a heading.

    The typed number is dropped, because headings are numbered automatically.
    """
    return [Paragraph((item.text,), item.level) for item in read_headings(lines, known_headings)]


def parse_wording(title: str, text: str, tables: Iterable[Table]) -> Wording:
    """Parse a wording from the editor's text. A line 【表：name】 stands for the table with that caption."""
    tables_by_name = {table.caption: table for table in tables}
    paragraphs = parse_paragraphs([line.strip() for line in text.splitlines() if line.strip()])
    return Wording(title.strip(), tuple(_block(paragraph, tables_by_name) for paragraph in paragraphs))


def wording_as_text(wording: Wording) -> str:
    """Return a wording as plain text for the editor, with numbered headings and a marker for each table."""
    return "\n".join(join_headings([(label, _line_text(block)) for block, label in number_headings(wording.blocks)]))


def table_marker(name: str) -> str:
    """Return the marker of a table in editable text."""
    return f"【表：{name}】"


def _block(paragraph: Paragraph, tables: Mapping[str, Table]) -> Block:
    table = TABLE_MARKER.fullmatch(paragraph.text)
    if table is None or paragraph.level:
        return paragraph
    if table[1] not in tables:
        raise Refused(
            N_("There is no table “{name}” in this document."),
            N_("Choose one of: {known}."),
            code="reports.unknown-table",
            name=table[1],
            known=list(tables),
        )
    return tables[table[1]]


def _line_text(block: Block) -> str:
    return block.text if isinstance(block, Paragraph) else table_marker(block.caption)
