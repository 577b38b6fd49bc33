"""Convert between the values of an entry about an applicant and the details of its person."""

from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date
from typing import Any

from taizhang.core.inputs import Choice, Text
from taizhang.domain.orgs.details import PLAIN_DETAILS
from taizhang.domain.orgs.inputs import PersonDetails
from taizhang.domain.orgs.known_entries import SEALED_ITEMS
from taizhang.domain.orgs.models.person import Person, Sex
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PROTECTED, FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.values.cells import print_value
from taizhang.domain.registers.values.protected_numbers import JOINT, LOCAL, open_protected, read_protected
from taizhang.domain.registers.values.written_texts import find_written, is_given, is_month, is_same, written_key
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import IdNumber, mask_numbers
from taizhang.kernel.text.names import normal_name

NUMBER = "id_number"
BIRTH = "born_on"
BIRTH_MONTH = "born_month_only"
WORDS = (FieldType.TEXT, FieldType.CHOICE)
# The details that an applicant has, each with the types of the fields that can hold it.
TYPES: Mapping[str, Collection[FieldType]] = {
    "name": (FieldType.TEXT,),
    NUMBER: (FieldType.IDENTITY, FieldType.TEXT),
    "phone": (FieldType.PHONE, FieldType.TEXT),
    "address": (FieldType.TEXT,),
    BIRTH: (FieldType.DAY,),
    "sex": WORDS,
    **{name: WORDS for name, detail in PLAIN_DETAILS.items() if isinstance(detail.input, Text | Choice)},
}
EMPTY = {name: getattr(PersonDetails(""), name) for name in TYPES}
CODE_LISTS = {name: detail.input for name, detail in PLAIN_DETAILS.items() if isinstance(detail.input, Choice)}
SEXES = {str(sex.label): sex for sex in (Sex.MALE, Sex.FEMALE)}

Values = Mapping[str, Any]


def map_person_fields(definition: RegisterDefinition) -> dict[str, FieldDefinition]:
    """Return the fields that hold details of the person, by the names of the details; the key can be the name."""
    fields = dict(definition.typed_fields)
    if definition.key in fields and definition.key not in TYPES:
        fields.setdefault("name", fields[definition.key])
    return {name: fields[name] for name, types in TYPES.items() if name in fields and fields[name].type in types}


def read_details(definition: RegisterDefinition, values: Values, names: Collection[str] = TYPES) -> dict[str, Any]:
    """Return what stored values say of some details, as `PersonDetails` has them; empty ones are left out."""
    fields = map_person_fields(definition).items()
    given = {name: field for name, field in fields if name in names and values.get(field.code) is not None}
    details = {name: _read_detail(name, field, values[field.code]) for name, field in given.items()}
    if BIRTH in details:
        details[BIRTH_MONTH] = is_month(find_written(values, BIRTH))
    return details


def _read_detail(name: str, field: FieldDefinition, value: Any) -> Any:
    if name == BIRTH:
        return date.fromisoformat(str(value))
    if field.type in PROTECTED:  # Of several telephone numbers, the roster takes the first complete one.
        return min(open_protected(value).split(JOINT), key=lambda number: bool(LOCAL.fullmatch(number)))
    text = print_value(field, value) if field.type is FieldType.CHOICE else str(value)
    if name == "sex":
        return SEXES.get(text, Sex.UNKNOWN)
    if name in CODE_LISTS:
        return _read_code(CODE_LISTS[name], field, text)
    return normal_name(text) if name == "name" else text


def _read_code(choice: Choice, field: FieldDefinition, text: str) -> str:
    codes = {**choice.also, **{word: code for code, word in choice.options.items()}}
    if code := codes.get("".join(text.split())):
        return code
    raise Refused(
        N_("“{text}” is not an option of “{field}”."),
        N_("Choose one of: {known}."),
        code="registers.option",
        text=mask_numbers(text)[:40],
        field=field.label,
        known=list(choice.options.values()),
    )


def get_detail(person: Person, name: str) -> Any:
    """Return a detail of a person in clear."""
    return reveal(getattr(person, name)) if name in SEALED_ITEMS else getattr(person, name)


def write_details(
    definition: RegisterDefinition, values: Values, person: Person, names: Collection[str] = TYPES
) -> dict[str, Any]:
    """Return the changes after which values agree with some details of a person; another spelling may stay.

    What the roster encrypts never goes into a field that is stored in clear.
    """
    changes: dict[str, Any] = {}
    for name, field in map_person_fields(definition).items():
        if name not in names or (name in SEALED_ITEMS and field.type not in PROTECTED):
            continue
        detail = get_detail(person, name)
        if not _agrees(name, field, values.get(field.code), detail):
            changes[field.code] = None if detail == EMPTY[name] else _write_detail(name, field, detail)
    if changes.get(BIRTH) and person.born_month_only:
        changes[written_key(BIRTH)] = {"text": f"{person.born_on:%Y-%m}"}
    return changes


def _agrees(name: str, field: FieldDefinition, value: Any, detail: Any) -> bool:
    with suppress(Refused):
        return bool(detail == (EMPTY[name] if value is None else _read_detail(name, field, value)))
    return False


def _write_detail(name: str, field: FieldDefinition, detail: Any) -> Any:
    if field.type in PROTECTED:
        return read_protected(field, detail, date.max)
    text = str(Sex(detail).label if name == "sex" else detail)
    if name in CODE_LISTS:
        text = CODE_LISTS[name].options[detail]
    if field.type is FieldType.CHOICE:
        return next((code for code, label in field.options.items() if label.zh == text), None)
    return text


def complete_from_number(definition: RegisterDefinition, changes: Values, stored: Values) -> dict[str, Any]:
    """Add to changes the birthday and sex that the identity number says, unless somebody has entered others."""
    fields = map_person_fields(definition)
    number = changes.get(NUMBER, stored.get(NUMBER))
    if not (number and NUMBER in fields and fields[NUMBER].type in PROTECTED):
        return dict(changes)
    changed = {
        name for name in (NUMBER, BIRTH, "sex") if is_given(changes, name) and not is_same(stored, changes, name)
    }
    if not changed:
        return dict(changes)
    parsed = IdNumber.parse(open_protected(number), on=date.max, allow_fictional=True)
    # What is stored beside an earlier number has followed from that number.
    typed = {} if stored.get(NUMBER) else read_details(definition, stored, {BIRTH, "sex"} - changed)
    typed |= read_details(definition, changes, changed - {NUMBER})
    if typed.get(BIRTH_MONTH) and typed[BIRTH] == parsed.born_on.replace(day=1):
        del typed[BIRTH]
    completed = dict(changes)
    for name, detail in ((BIRTH, parsed.born_on), ("sex", int(parsed.sex))):
        if name in fields and name not in typed:
            completed[name] = _write_detail(name, fields[name], detail)
            completed.pop(written_key(name), None)
    return completed
