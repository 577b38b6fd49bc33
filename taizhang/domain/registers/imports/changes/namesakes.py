"""Ask whether a row is the entry whose key it has, if its identity number or code says otherwise.

Two open entries cannot share a key, so the row is added by making that column part of the key (`key:C=yes`).
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.registers.columns.headings import ends_with, names_period
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.changes.matches import name_row
from taizhang.domain.registers.imports.rows import NAMED, EntryRow, TypedRow, Values
from taizhang.domain.registers.models import Entry
from taizhang.kernel.tables.corrections import NO, YES

SHORTEST_CODE = 4  # A shorter one may be a running number, which changes from file to file.


def ask_about_namesakes(
    definition: RegisterDefinition, changes: Sequence[tuple[TypedRow, Entry, Values]], *, may_publish: bool
) -> Iterator[Question]:
    """Yield a question for each identifying column whose stored values the `changes` would replace."""
    if definition.journal or definition.of_person:
        return
    fields = [field for field in definition.typed_fields.values() if _identifies(field)]
    rows = defaultdict[str, list[EntryRow]](list)
    for typed, entry, values in changes:
        for code in (field.code for field in fields if field.code not in definition.keys):
            if _is_code(entry.values.get(code)) and _is_code(values.get(code)):
                rows[code].append(typed.row)
    for code, code_rows in rows.items():
        table = code_rows[0].table
        column = table.head.columns[code][0]
        if not table.choice("key", column):
            yield _build_question(definition, code_rows, column, may_publish=may_publish)


def _identifies(field: FieldDefinition) -> bool:
    label = field.label.zh
    is_code = field.type is FieldType.TEXT and ends_with("code", label) and not names_period(label)
    return is_code or field.type is FieldType.IDENTITY


def _is_code(value: object) -> bool:
    return isinstance(value, str) and len(value) >= SHORTEST_CODE


def _build_question(
    definition: RegisterDefinition, rows: Sequence[EntryRow], column: int, *, may_publish: bool
) -> Question:
    table = rows[0].table
    text = gettext("%(count)s rows have the name of an entry, but another “%(title)s”. Are they the same?")
    text %= {"count": len(rows), "title": table.head.titles[column]}
    options = [(NO, gettext("Yes, update those entries"))]
    if may_publish:
        options.append((YES, gettext("No, add them, and recognise rows by this column too")))
    else:
        text += " " + gettext("To keep the earlier rows, ask somebody who may change the register to import this file.")
    example = "、".join(name_row(row, definition) for row in rows[:NAMED])
    return Question(table.answer_key("key", column), text, len(rows), tuple(options), example=example)
