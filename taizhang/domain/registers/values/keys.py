"""Tell by what an entry is recognised, and what it is called."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from taizhang.domain.orgs.models import Person
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import REFERENCES, FieldDefinition
from taizhang.domain.registers.definitions.register import HEADING_TYPES, RegisterDefinition
from taizhang.domain.registers.values.cells import print_value
from taizhang.domain.registers.values.queries import find_names
from taizhang.domain.registers.values.written_texts import find_content, find_misfit
from taizhang.kernel.identity import mask_numbers

LONGEST_NAME = 200
JOINT = " · "

Values = Mapping[str, Any]


def identify(definition: RegisterDefinition, values: Values) -> tuple[str, ...]:
    """Return what identifies an entry within its organisation: a text for each part of the key, none in a journal."""
    parts = (find_content(values, code) for code in definition.keys)
    return tuple("" if part is None else str(part) for part in parts)


def is_named_by_text(definition: RegisterDefinition) -> bool:
    """Return whether the name of an entry is the one text that identifies it."""
    return len(definition.keys) == 1 and definition.fields[definition.key].type is FieldType.TEXT


def is_named_by_key(definition: RegisterDefinition) -> bool:
    """Return whether the field that heads an entry says which is meant, which a year beside a branch does not."""
    return len(definition.named_by) == 1 or definition.fields[definition.key].type in HEADING_TYPES


def name_entries(definition: RegisterDefinition, rows: Sequence[Values], on: date) -> list[str]:
    """Return the names of entries with these values; the queries do not grow with the rows."""
    fields = [definition.fields[code] for code in definition.named_by]
    people = [
        row[field.code] for field in fields if field.type is FieldType.PERSON for row in rows if field.code in row
    ]
    others = [field for field in fields if field.type in REFERENCES - {FieldType.PERSON}]
    names = find_names(others, rows, on) if others else {}
    if people:
        names |= {str(key): name for key, name in Person.objects.filter(pk__in=people).values_list("pk", "name")}
    return [name_entry(definition, row, names) for row in rows]


def name_entry(definition: RegisterDefinition, values: Values, names: Mapping[str, str] | None = None) -> str:
    """Return the name of an entry: the parts of its key, or else the first thing that it says."""
    parts = [_print_part(definition.fields[code], values, names) for code in definition.named_by]
    others = (field for field in definition.typed_fields.values() if field.type not in REFERENCES)
    texts = (_print_part(field, values, names) for field in others)
    name = mask_numbers(JOINT.join(filter(None, parts)) or next(filter(None, texts), definition.title.zh))
    return name if len(name) <= LONGEST_NAME else f"{name[: LONGEST_NAME - 1]}…"


def _print_part(field: FieldDefinition, values: Values, names: Mapping[str, str] | None) -> str:
    value = values.get(field.code)
    return find_misfit(values, field.code) or "" if value is None else print_value(field, value, names)
