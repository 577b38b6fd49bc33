"""The values of entries as pages and forms show them."""

from collections.abc import Callable, Mapping
from decimal import Decimal
from typing import Any

from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext

from taizhang.core.language import active_language, in_words
from taizhang.domain.registers.calculation import EntryState
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, PROTECTED, REFERENCES, FieldDefinition
from taizhang.domain.registers.explanations import find_missing
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.queries import find_all_names
from taizhang.kernel.identity import mask_numbers
from taizhang.web.registers.numbers import write_value
from taizhang.web.registers.quantities import Quantity, as_share, find_quantity, label_without_unit
from taizhang.web.ui.formats import choose_scale, format_amount, format_day, format_percent


def find_entry_names(state: EntryState) -> dict[str, str]:
    """Return the names to which an entry and its logs refer."""
    parts = [(state.definition.fields.values(), [state.entry.values])]
    for code, log in state.definition.logs.items():
        parts.append((log.fields.values(), [row.values for row in state.logs.get(code, ())]))
    return find_all_names(parts, state.on)


def list_values(state: EntryState) -> list[tuple[FieldDefinition, Any]]:
    """Return the fields with their stored or calculated values."""
    stored = state.entry.values
    return [
        (definition, stored.get(code) if definition.typed else state.value(code))
        for code, definition in state.definition.fields.items()
    ]


def list_facts(state: EntryState, show: Callable[[FieldDefinition, Any], str | None]) -> list[dict[str, Any]]:
    """Return the fields for kit/facts.html: shares in percent, and large amounts as people say them, exactly below."""
    facts = []
    for field, value in list_values(state):
        quantity, number = find_quantity(field, state.definition), state.value(field.code)
        fact = {"name": in_words(field.label), "value": show(field, value) or explain_missing(state, field)}
        if isinstance(number, Decimal) and quantity in (Quantity.PERCENT, Quantity.SHARE):
            fact = {
                "name": label_without_unit(field.label, quantity),
                "value": format_percent(as_share(number, quantity), 2),
            }
        elif isinstance(number, Decimal) and quantity is Quantity.YUAN and choose_scale([number]).size > 1:
            name, exact = label_without_unit(field.label, quantity), f"{fact['value']} {gettext('yuan')}"
            fact = {"name": name, "value": format_amount(number, gettext("yuan")), "note": exact}
        facts.append(fact)
    return facts


def explain_missing(state: EntryState, field: FieldDefinition) -> str | None:
    """Say what a calculated field still needs, or that it is too large."""
    if state.is_too_large(field.code):
        return gettext("Too large to calculate")
    needed = ", ".join(f"“{in_words(each)}”" for each in find_missing(state, field))
    return gettext("– (needs %(fields)s)") % {"fields": needed} if needed else None


def show_value(field: FieldDefinition, value: Any, names: Mapping[str, str]) -> str | None:
    """Return a stored or calculated value as text, another entry as a link."""
    if value in (None, "", []):
        return None
    if field.type in NUMBERS:
        return write_value(field, value)
    if field.type in (FieldType.DAY, FieldType.MONTH):
        return format_day(value)
    if field.type is FieldType.ENTRY and str(value) in names:
        return format_html('<a href="{}">{}</a>', reverse("registers:entry", args=[value]), names[str(value)])
    return (
        gettext("Yes")
        if value is True
        else gettext("No")
        if value is False
        else field.words(value, active_language(), names)
    )


def show_masked(field: FieldDefinition, value: Any, names: Mapping[str, str]) -> str | None:
    """Return a value of a register with personal details: identity and telephone numbers are whole in its form only."""
    text = show_value(field, value, names)
    return mask_numbers(text) if text and field.type is not FieldType.ENTRY else text


def build_initial(entry: Entry, names: Mapping[str, str]) -> dict[str, Any]:
    """Return the stored values as a form shows them: what they refer to by name, protected numbers masked."""
    fields = entry.register.definition.typed_fields
    found: dict[str, Any] = {}
    for code, value in entry.values.items():
        refers = code in fields and fields[code].type in REFERENCES | PROTECTED
        found[code] = fields[code].words(value, active_language(), names) if refers else value
        if isinstance(value, bool):
            found[code] = "yes" if value else "no"
    return found
