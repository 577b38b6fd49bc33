"""Read the fields of a definition file: their types, and what they may hold.

`read_fields` reads each field by itself. `check_sums` and `check_sensitive` run later, on the whole definition.
Problems are logged on the `Cursor`, and not raised (see `files.py`).

People fill in a field (it is `typed`) unless it has a `formula`, shows a `known` fact about the organisation, or is the
`sum_of` another register. Formulas are added in a second pass, so until then `field.typed` is true even for a
calculated field.
"""

from dataclasses import replace
from decimal import Decimal

from taizhang.core.reasons import GENERAL_REASON
from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.duties.packfile.sections import read_code
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import (
    CHOICE_TYPES,
    KNOWN,
    LARGEST,
    NUMBERS,
    PROTECTED,
    SEVERAL,
    FieldDefinition,
    SumOf,
)
from taizhang.domain.registers.definitions.fillers import read_filler
from taizhang.domain.registers.definitions.reader.parts import (
    list_entries,
    read_code_of,
    read_decimal,
    read_flag,
    read_label,
)
from taizhang.domain.registers.definitions.reader.references import read_among
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.kernel.errors import N_
from taizhang.kernel.tables.units import find_factor

MOST_FIELDS = 120
MOST_NAMED = 1000
LONGEST_LABEL = 200
LONGEST_UNIT = 20
MEASURED = NUMBERS | {FieldType.DURATION}
OF_NUMBERS = ("unit", "summed")
OF_FORMS = ("asked", "asked_because", "hint")
OPTIONAL = ("options", "required", "required_from", "formula", "known", "filled_by", "least", "most", "register")


def read_fields(place: Cursor) -> dict[str, FieldDefinition]:
    """Read the fields of entries or of log rows, without their formulas."""
    entries = list_entries(place)
    if not 1 <= len(entries) <= MOST_FIELDS:
        rule = N_("There are {count} fields here.")
        remedy = N_("Define 1 to {most} fields.")
        place.problem(rule, remedy, code="fields", count=len(entries), most=MOST_FIELDS)
    return {read_code_of(entry): _read_field(entry) for entry in entries}


def _read_field(place: Cursor) -> FieldDefinition:
    place.keys("type", "label", optional=(*OPTIONAL, *OF_NUMBERS, "sum_of", "among", "party", "filled_from", *OF_FORMS))
    name = place.at("type").choice(list(FieldType))
    # An unknown type has been logged. Text stands in for it, so that reading can continue.
    kind = FieldType(name) if name in list(FieldType) else FieldType.TEXT
    options = {cursor.path.rpartition(".")[2]: cursor for cursor in list_entries(place.at("options"))}
    # This catches both a choice without options and options on any other type.
    if (kind in CHOICE_TYPES) is not bool(options):
        rule = N_("A choice needs options; other fields have none.")
        place.problem(rule, N_("Add them, or change the type."), code="options")
    later = place.at("required_from")
    reason = place.at("asked_because")
    field = FieldDefinition(
        code=place.path.rpartition(".")[2],
        type=kind,
        label=read_label(place.at("label"), LONGEST_LABEL),
        options={code: read_label(cursor, LONGEST_LABEL, beside=["retired"]) for code, cursor in options.items()},
        retired=frozenset(code for code, cursor in options.items() if read_flag(cursor.at("retired"))),
        required=read_flag(place.at("required")),
        required_from=later.text(40) if later.given else "",
        known=_read_known(place.at("known"), kind),
        sum_of=_read_sum(place.at("sum_of")),
        filled_by=read_filler(place.at("filled_by")),
        register=_read_register(place, kind),
        filled_from=place.at("filled_from").text(40) if place.at("filled_from").given else "",
        among=read_among(place.at("among")),
        asked=not place.at("asked").given or place.at("asked").flag(),
        asked_because=reason.text(GENERAL_REASON.max_length).strip() if reason.given else "",
        hint=read_label(place.at("hint"), LONGEST_LABEL) if place.at("hint").given else None,
    )
    if kind in PROTECTED | {FieldType.ENTRY, FieldType.MOMENT} and place.at("formula").given:
        rule = N_("A field of the type {type} cannot be calculated.")
        place.problem(rule, N_("Change the type of the field."), code="formula", type=kind.value)
    return _read_limits(place, _read_unit(place, field))


def _read_unit(place: Cursor, field: FieldDefinition) -> FieldDefinition:
    """Return `field` with its `unit` and `summed` keys read: how the number is written, and whether it is totalled."""
    if not any(place.at(key).given for key in OF_NUMBERS):
        return field
    if field.type not in MEASURED:
        rule = N_("“unit” and “summed” are for numbers and durations.")
        place.problem(rule, N_("Remove them, or change the type."), code="unit")
    unit = place.at("unit").text(LONGEST_UNIT) if place.at("unit").given else ""
    if unit and field.type is FieldType.MONEY and find_factor(unit) is None:
        rule = N_("“{name}” is not a unit of yuan.")
        place.at("unit").problem(rule, N_("Write 元 or 万元, or use the type decimal."), code="unit", name=unit)
    # The key has three states: absent sets only `summed`, true also sets `always_summed`, and false sets neither.
    always = read_flag(place.at("summed"))
    return replace(field, unit=unit, summed=always or not place.at("summed").given, always_summed=always)


def _read_register(place: Cursor, kind: FieldType) -> str:
    """Read the code of the register to which a field of the type `entry` links, or return "" for other fields."""
    target = place.at("register")
    if target.given is not (kind is FieldType.ENTRY):
        rule = N_("A field of the type entry names its “register”; other fields do not.")
        place.problem(rule, N_("Add the code of the register, or change the type."), code="register")
    return read_code(target) if target.given else ""


def _read_limits(place: Cursor, field: FieldDefinition) -> FieldDefinition:
    """Return `field` with its `least` and `most` limits read and validated."""
    if not (place.at("least").given or place.at("most").given):
        return field
    if field.type not in NUMBERS | SEVERAL or not field.typed or place.at("formula").given:
        rule = N_("“least” and “most” are for numbers, people and choices that are filled in.")
        place.problem(rule, N_("Remove them. For a calculated field, write a check."), code="limits")
        return field
    least, most = (_read_limit(place.at(key), field.type) for key in ("least", "most"))
    if least is not None and most is not None and least > most:
        place.problem(N_("“least” is greater than “most”."), N_("Correct one of them."), code="limits")
    return replace(field, least=least, most=most)


def _read_limit(place: Cursor, kind: FieldType) -> Decimal | None:
    """Read a `least` or `most` key. For a field with several people or options, it limits how many are chosen."""
    if not place.given:
        return None
    if kind in SEVERAL:
        return Decimal(place.whole(1, MOST_NAMED))
    if kind is FieldType.WHOLE:
        return Decimal(place.whole(-LARGEST, LARGEST))
    limit = read_decimal(place)
    if limit.is_finite() and -LARGEST <= limit <= LARGEST:
        return limit
    place.problem(N_("This must be a number."), N_("Write it as 0.75."), code="number")
    return None


def _read_known(place: Cursor, kind: FieldType) -> str:
    """Read the code of the known fact that a field shows, and log a problem if the field's type does not match."""
    if not place.given:
        return ""
    code = place.choice(KNOWN)
    if code in KNOWN and kind is not KNOWN[code]:
        rule = N_("“{name}” has the type {type}.")
        place.problem(rule, N_("Change the type of the field."), code="known", name=code, type=KNOWN[code].value)
    return code


def _read_sum(place: Cursor) -> SumOf | None:
    """Read a field's `sum_of` key, which names a measure of another register that may not be published yet."""
    if not place.given:
        return None
    place.keys("register", "measure", "year_of")
    return SumOf(read_code(place.at("register")), place.at("measure").text(40), place.at("year_of").text(40))


def check_sums(root: Cursor, definition: RegisterDefinition) -> None:
    """Log a problem for each misplaced `sum_of`.

    It is allowed only on a plain number field of an entry, in a register whose period is a year.
    """
    period = definition.fields.get(definition.period)
    has_year = period is not None and period.type is FieldType.WHOLE
    misplaced = [
        root.at("fields").at(code)
        for code, field in definition.fields.items()
        if field.sum_of and (not has_year or field.type not in NUMBERS or field.formula or field.known)
    ]
    for log in definition.logs.values():
        place = root.at("logs").at(log.code).at("fields")
        misplaced += [place.at(code) for code, field in log.fields.items() if field.sum_of]
    for place in misplaced:
        rule = N_("“sum_of” is for a number of an entry, in a register whose “period” is a year.")
        place.at("sum_of").problem(rule, N_("Remove it, or name a field of the type whole as the period."), code="sum")


def check_sensitive(root: Cursor, definition: RegisterDefinition) -> None:
    """Log a problem if the register has a field for identity numbers but is not marked `sensitive`."""
    parts = (definition.fields, *(log.fields for log in definition.logs.values()))
    numbers = [field for fields in parts for field in fields.values() if field.type is FieldType.IDENTITY]
    if numbers and not definition.sensitive:
        rule = N_("“{field}” holds identity numbers.")
        remedy = N_("Add “sensitive: true”.")
        root.at("sensitive").problem(rule, remedy, code="sensitive", field=numbers[0].label)
