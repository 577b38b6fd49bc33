"""Decide how each imported column is parsed: its field, its unit, and the user's answers about its cells."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from django.utils.translation import gettext

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import CHOICE_TYPES, NUMBERS, PROTECTED, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.cells.amounts import build_number_rule
from taizhang.domain.registers.imports.cells.days import build_date_rule
from taizhang.domain.registers.imports.cells.words import build_choice_rule
from taizhang.domain.registers.imports.rows import (
    STEP,
    ColumnRule,
    EntryReading,
    EntryRow,
    Finding,
    Verdict,
    group_rows,
)
from taizhang.domain.registers.imports.rules import find_import_rules
from taizhang.domain.registers.imports.tables.months import MONTH, FileMonth, resolve_month_years, split_key
from taizhang.domain.registers.imports.tables.reader import list_titles
from taizhang.domain.registers.values.cells import DAYS
from taizhang.domain.registers.values.protected_numbers import is_masked
from taizhang.kernel.tables.cells import identify_cell
from taizhang.kernel.tables.sheets import Table
from taizhang.kernel.tables.values import is_no_figure
from taizhang.kernel.tables.vocabulary import says_nothing

# The types in which a word for "none" is neither a text, an option nor a zero.
WITHOUT_WORDS = DAYS | PROTECTED | {FieldType.TIME, FieldType.DURATION}

Rules = Sequence[Mapping[str, ColumnRule]]  # One mapping for each table, keyed by column key.


def build_column_rules(
    reading: EntryReading, definition: RegisterDefinition, *, may_publish: bool
) -> tuple[Rules, list[Finding]]:
    """Return the `ColumnRule` of each stored column of each table, with the resulting questions and notes.

    Columns for future months are left out.
    """
    rules: list[dict[str, ColumnRule]] = [{} for _table in reading.tables]
    findings: list[Finding] = []
    future_months: dict[str, None] = {}
    for table, rows, table_rules in zip(reading.tables, group_rows(reading), rules, strict=True):
        months, questions = find_months(reading, table)
        findings += questions
        for key, field in _list_fields(table, definition):
            filled = [row for row in rows if key in row.cells]
            month = months.find_first_day(key) if months and key.startswith(MONTH) else None
            if key.startswith(MONTH) and (month is None or month > reading.today):
                future_months |= dict.fromkeys(table.head.title(key) for _row in filled[:1])
                continue
            rule, column_findings = _settle_column(reading, filled, key, field, may_publish=may_publish)
            table_rules[key] = replace(rule, month=month)
            findings += column_findings
    if future_months:
        findings.append(
            gettext("These months have not come yet and are not read: %(months)s.")
            % {"months": "、".join(future_months)}
        )
    return rules, findings


def find_months(reading: EntryReading, table: Table) -> tuple[FileMonth | None, Sequence[Finding]]:
    """Return the years and month of a table's monthly columns, or None if it has none, with any questions.

    The table's own titles take precedence over those of the file's first table.
    """
    if not any(key.startswith(MONTH) for key in table.head.columns):
        return None, ()
    titles = list_titles((table, reading.tables[0]), reading.answers)
    return resolve_month_years(table, titles, reading.today, reading.answers)


def _list_fields(table: Table, definition: RegisterDefinition) -> Iterator[tuple[str, FieldDefinition]]:
    """Yield the key and field of each column that fills a field, a step's day or a monthly log.

    The day of a step is represented by a strict date field.
    """
    for key in table.head.columns:
        if key in definition.typed_fields:
            yield key, find_import_rules(definition).adapt_field(definition.fields[key])
        elif key.startswith(STEP):
            step = definition.steps[key.removeprefix(STEP)]
            yield key, FieldDefinition(step.code, FieldType.DAY, step.label, strict=True)
        elif key.startswith(MONTH):
            log, code = split_key(key)
            yield key, definition.logs[log].fields[code]


def _settle_column(
    reading: EntryReading, rows: Sequence[EntryRow], key: str, field: FieldDefinition, *, may_publish: bool
) -> tuple[ColumnRule, list[Finding]]:
    """Return the `ColumnRule` for parsing one imported column, and any questions for the user about it.

    If the field accepts only valid values (`strict`), 无 ("none") counts as empty. Text that an export flagged as not
    fitting the field is stored as text again.
    """
    texts = {cell for row in rows if isinstance(cell := row.cells[key], str)}
    can_hold_marked_text = field.type not in PROTECTED and not field.strict
    marked = texts.intersection(reading.misfits.get(key, ())) if can_hold_marked_text else set()
    verdicts = _judge_texts(texts, marked, field, is_export=reading.is_export)
    decided = marked | verdicts.keys()
    undecided_rows = [row for row in rows if row.cells[key] not in decided] if decided else rows
    rule, findings = _build_rule_for_type(reading, undecided_rows, key, field, may_publish=may_publish)
    cell_verdicts = {identify_cell(text): verdict for text, verdict in verdicts.items()}
    return replace(rule, meant={**rule.meant, **cell_verdicts}), findings


def _judge_texts(texts: set[str], marked: set[str], field: FieldDefinition, *, is_export: bool) -> dict[str, Verdict]:
    """Decide how to treat the texts in a column that bypass parsing, and return a `Verdict` for each.

    Texts in `marked`, which an export flagged as not fitting the field, are stored as written. In a `strict` field,
    words for "none" count as empty. So does a dash or a slash in an optional field of the types `WITHOUT_WORDS`.
    """
    # A masked text can be interpreted only once its entry is known.
    verdicts = {text: Verdict.AS_WRITTEN for text in marked if not is_masked(text)}
    if field.strict and field.type is not FieldType.FLAG and not is_export:
        verdicts |= dict.fromkeys(filter(says_nothing, texts), Verdict.NOTHING)
    elif field.type in WITHOUT_WORDS and not field.required and not is_export:
        verdicts |= dict.fromkeys(filter(is_no_figure, texts), Verdict.NOTHING)
    return verdicts


def _build_rule_for_type(
    reading: EntryReading, rows: Sequence[EntryRow], key: str, field: FieldDefinition, *, may_publish: bool
) -> tuple[ColumnRule, list[Finding]]:
    """Return the `ColumnRule` and questions for a column of numbers, dates or options, or else the default rule."""
    if not rows:
        return ColumnRule(field), []
    if field.type in NUMBERS:
        return build_number_rule(reading, rows, key, field)
    if field.type in (FieldType.DAY, FieldType.MONTH):
        by_procedure = find_import_rules(reading.definition).settle_days(reading, rows, key, field)
        return by_procedure or build_date_rule(reading, rows, key, field)
    if field.type in CHOICE_TYPES:
        # A key with a colon belongs to a monthly log, whose fields cannot get new options during an import.
        return build_choice_rule(reading.answers, rows, key, field, may_add=may_publish and ":" not in key)
    return ColumnRule(field), []
