"""Tell in the database whether stored values have the form of their field, so that it can calculate with them."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Case, CharField, Field, Func, JSONField, Q, Value, When
from django.db.models.expressions import Expression
from django.db.models.fields.json import ContainedBy, KeyTextTransform, KeyTransform
from django.db.models.functions import Cast, Length
from django.db.models.lookups import GreaterThan, In, IsNull, Regex

from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import CHOICE_TYPES, NUMBERS, PROTECTED, SEALED, FieldDefinition
from taizhang.domain.registers.values.validation import DURATION, LONGEST_LONG_TEXT, LONGEST_TEXT, MOMENT
from taizhang.domain.registers.values.written_texts import has_written

# Values as they are stored: texts, but for whole numbers, flags and lists; numbers without noughts that say nothing.
WRITTEN: Mapping[FieldType, str] = {
    FieldType.WHOLE: r"^(0|-?[1-9][0-9]*)$",
    **dict.fromkeys((FieldType.DECIMAL, FieldType.PERCENT), r"^-?(0|[1-9][0-9]*)(\.[0-9]{0,5}[1-9])?$"),
    FieldType.MONEY: r"^-?(0|[1-9][0-9]*)(\.[0-9]?[1-9])?$",
    FieldType.DAY: r"^[0-9]{4}-[01][0-9]-[0-3][0-9]$",
    FieldType.MONTH: r"^[0-9]{4}-[01][0-9]$",
    FieldType.TIME: r"^[0-2][0-9]:[0-5][0-9]$",
    FieldType.MOMENT: MOMENT,
    FieldType.DURATION: DURATION,
    FieldType.FLAG: r"^(true|false)$",
}
# Values with which the database can calculate, however they were written.
READABLE = {**WRITTEN, **dict.fromkeys(NUMBERS, r"^-?[0-9]+(\.[0-9]+)?(E[+-]?[0-9]+)?$")}
LONGEST: Mapping[FieldType, int] = {FieldType.TEXT: LONGEST_TEXT, FieldType.LONG_TEXT: LONGEST_LONG_TEXT}


def is_written(field: FieldDefinition, stored: Any) -> bool:
    """Return whether a value is stored as its field stores it, as `is_unwritten` asks the database."""
    if field.type in WRITTEN:
        text = str(stored).lower() if isinstance(stored, bool) else str(stored)
        return re.match(WRITTEN[field.type], text) is not None
    if field.type in CHOICE_TYPES:
        return set(stored if isinstance(stored, list) else [stored]) <= field.options.keys()
    return len(str(stored)) <= LONGEST[field.type] if field.type in LONGEST else True


def has_value(code: str) -> Q:
    """Return the condition that something is stored for a field."""
    return Q(IsNull(KeyTextTransform(code, "values"), False))


def has_cell(code: str) -> Q:
    """Return the condition that a field has a value, or a text that does not fit."""
    return has_value(code) | has_written(code)


def cast_shown(field: FieldDefinition, column: str = "values") -> Expression:
    """Return a stored value as text; of a protected number what is shown, without its ciphertext."""
    stored = KeyTextTransform(field.code, column)
    if field.type in PROTECTED:
        return Func(stored, Value(SEALED), Value(1), function="split_part", output_field=CharField())
    return Cast(stored, CharField())


def is_unreadable(field: FieldDefinition) -> Q:
    """Return the condition that the database cannot calculate with a stored value."""
    return _is_other(field, {field.type: find_readable_form(field)} if field.type in READABLE else {})


def find_readable_form(field: FieldDefinition) -> str:
    """Return the pattern of the stored values that can be read. A calculated duration is stored as its hours."""
    return READABLE[FieldType.DECIMAL if field.type is FieldType.DURATION and not field.typed else field.type]


def is_unwritten(field: FieldDefinition) -> Q:
    """Return the condition that a value is stored otherwise than its field stores it; references never are."""
    return _is_other(field, WRITTEN)


def _is_other(field: FieldDefinition, forms: Mapping[FieldType, str]) -> Q:
    stored = KeyTextTransform(field.code, "values")
    if field.type in forms:
        return has_value(field.code) & ~Q(Regex(stored, forms[field.type]))
    if field.type in LONGEST:
        return Q(GreaterThan(Length(stored), LONGEST[field.type]))
    if field.type is FieldType.CHOICE:
        return has_value(field.code) & ~Q(In(stored, list(field.options)))
    if field.type is FieldType.CHOICES:
        options = Value(list(field.options), JSONField())
        return has_value(field.code) & ~Q(ContainedBy(KeyTransform(field.code, "values"), options))
    return Q(pk__in=())


def cast_readable(field: FieldDefinition, kind: Field[Any, Any], column: str = "values") -> Expression:
    """Return a stored value in a type of the database, a duration as hours; NULL where it has another form."""
    stored = KeyTextTransform(field.code, column)
    form = find_readable_form(field)
    value: Expression = stored
    if field.type is FieldType.DURATION and field.typed:
        value = Func(stored, template="EXTRACT(EPOCH FROM %(expressions)s::interval) / 3600", output_field=kind)
    return Case(When(Regex(stored, form), then=Cast(value, kind)), default=None, output_field=kind)


def any_of(conditions: Iterable[Q]) -> Q:
    """Join conditions of which one is enough; of none, none holds."""
    return Q(*conditions, _connector=Q.OR) if (conditions := tuple(conditions)) else Q(pk__in=())
