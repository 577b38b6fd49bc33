"""Identity and telephone numbers in values: checked, stored encrypted behind their masked form, and found again."""

import re
from collections.abc import Iterable
from datetime import date
from typing import Any

from taizhang.domain.imports.cells import CellParser
from taizhang.domain.orgs import secrets
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import SEALED, FieldDefinition, mask_protected
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import IdNumber, check_phone, mask_phone
from taizhang.kernel.tables.cells import cell_text
from taizhang.kernel.tables.vocabulary import choices, plain_word
from taizhang.kernel.text.characters import normalize_code, strip_hidden_characters

JOINT = "、"  # between the telephone numbers of one value
MOST_PHONES = 3
BETWEEN = re.compile(r"[/、,，;；\n]|(?<=[0-9]{11})\s+")
LOCAL = re.compile(r"[2-9][0-9]{6,7}")  # a landline without its area code, as the lists of one town have it
DIGITS = re.compile(r"\d(?:[\s.\-－]?\d){5,}[Xx]?")
STAR = re.compile(r"[*＊]")
STORED = re.compile(rf"[0-9X*{JOINT}]+{re.escape(SEALED + secrets.SCHEME)}:")


def read_protected(field: FieldDefinition, given: Any, on: date, kept: Iterable[str] = ()) -> str | None:
    """Return a number as it is stored; a masked one stands for the one among `kept` that is shown so.

    The same number is always stored alike, so values are compared without being opened.
    """
    text = strip_hidden_characters(cell_text(given))
    if plain_word(text) in choices("nothing"):
        return None
    if field.type is FieldType.PHONE:
        parts = [_read_phone(field, part, kept) for part in BETWEEN.split(text) if part.strip()]
        if not 0 < len(phones := dict.fromkeys(parts)) <= MOST_PHONES:
            rule = N_("“{field}” takes up to {most} numbers.")
            remedy = N_("Keep the most important ones.")
            raise Refused(rule, remedy, code="registers.phones", field=field.label, most=MOST_PHONES)
        return _seal(JOINT.join(phones), JOINT.join(map(mask_phone, phones)))
    if is_masked(text):
        return _choose(field, {stored for stored in kept if is_shown_as(stored, text)})
    number = CellParser(on, fictional=True).id_number(given)
    return _seal(number.number, number.masked) if isinstance(number, IdNumber) else _choose(field, set())


def _read_phone(field: FieldDefinition, text: str, kept: Iterable[str]) -> str:
    if is_masked(text):
        phones = (phone for stored in kept for phone in open_protected(stored).split(JOINT))
        return _choose(field, {phone for phone in phones if mask_phone(phone) == _normalize(text)})
    plain = normalize_code(text)
    return plain if LOCAL.fullmatch(plain) else check_phone(text, allow_fictional=True)


def _choose(field: FieldDefinition, meant: set[str]) -> str:
    if len(meant) == 1:
        return meant.pop()
    raise refuse_masked(field)


def refuse_masked(field: FieldDefinition) -> Refused:
    """Return the refusal of a masked number that does not say which is meant."""
    return Refused(
        N_("The number in “{field}” is masked, and it is not the one that this entry has."),
        N_("Enter the whole number."),
        code="registers.masked",
        field=field.label,
    )


def _seal(number: str, masked: str) -> str:
    return f"{masked}{SEALED}{secrets.seal_alike(number)}"


def _normalize(text: str) -> str:
    return "".join(STAR.sub("*", text).upper().split())


def is_masked(given: Any) -> bool:
    """Return whether a cell has a number of which digits are hidden."""
    return isinstance(given, str) and STAR.search(given) is not None and any(map(str.isdecimal, given))


def is_shown_as(stored: str, text: str) -> bool:
    """Return whether a text is exactly what pages show of a stored number; more digits would let it be guessed."""
    return mask_protected(stored) == _normalize(text)


def mask_written(text: str) -> str:
    """Mask the numbers in a cell, also one with spaces or a mistake in it."""
    parts = [part.strip() for part in BETWEEN.split(text) if part.strip()]
    return JOINT.join(part if is_masked(part) or part.isalpha() else mask_phone(normalize_code(part)) for part in parts)


def mask_digits(text: str) -> str:
    """Mask every longer row of digits in a text and leave its words: 138****5678（儿子）."""
    return DIGITS.sub(lambda match: mask_phone(normalize_code(match[0])), text)


def is_encrypted(value: Any) -> bool:
    """Return whether a stored value is an encrypted number."""
    return isinstance(value, str) and STORED.match(value) is not None


def open_protected(stored: str) -> str:
    """Return the whole number; only actions that record who looks, and why, show it."""
    return secrets.reveal(stored.partition(SEALED)[2]) if is_encrypted(stored) else stored
