"""Detect and remove full-width and invisible characters in typed or pasted text."""

import re
import unicodedata

from taizhang.kernel.errors import N_, Refused, Word

_FULL_WIDTH = range(0xFF01, 0xFF5F)
# Characters that change the reading direction, so that a text looks different (Unicode Technical Report 36).
_TURNING = {*range(0x202A, 0x202F), *range(0x2066, 0x206A)}
# Characters of no width that only come with pasted text. The joiners U+200C and U+200D stay: emoji need them.
_INVISIBLE = {0x00AD, 0x061C, 0x180E, 0x200B, 0x200E, 0x200F, *range(0x2060, 0x2065), 0xFEFF, *range(0xFFF9, 0xFFFC)}
# Control characters (category Cc), except the three that people type: tab, line feed, carriage return.
_CONTROLLING = {*range(0x20), *range(0x7F, 0xA0)} - {0x09, 0x0A, 0x0D}
_COMMANDS, _WIDTHLESS, _UNSEEN = (
    re.compile("[" + "".join(rf"\u{sign:04x}" for sign in sorted(code_points)) + "]")
    for code_points in (_TURNING | _CONTROLLING, _INVISIBLE, _TURNING | _CONTROLLING | _INVISIBLE)
)
_AROUND_DIGITS = re.compile(r"[\s'\"‘’“”`.,·_()/-]+")
_AS_NUMBER = re.compile(r"([0-9]+)\.([0-9]*)(?:[Ee]\+?([0-9]{1,2}))?")


def full_width(text: str) -> str:
    """Return the distinct full-width characters of `text`, in order of appearance."""
    return "".join(dict.fromkeys(character for character in text if ord(character) in _FULL_WIDTH))


def refuse_full_width(text: str) -> None:
    """Refuse a text with full-width characters, naming only these (the text itself may be personal data)."""
    characters = full_width(text)
    if characters:
        raise Refused(
            N_("A code cannot contain full-width characters: {found}."),
            N_("Switch the keyboard to half width and type {wanted} instead."),
            code="characters.full_width",
            found=characters,
            wanted=unicodedata.normalize("NFKC", characters),
        )


def strip_hidden_characters(text: str) -> str:
    """Remove zero-width characters, control characters and those that change the reading direction."""
    return _UNSEEN.sub("", text)


def strip_zero_width(text: str) -> str:
    """Remove the zero-width characters that come with pasted text."""
    return _WIDTHLESS.sub("", text)


def refuse_hidden_characters(text: str, field: str | Word = "") -> None:
    """Refuse a text with control characters or ones that change the reading direction, naming their code points."""
    if not _COMMANDS.search(text):
        return
    code_points = dict.fromkeys(f"U+{ord(character):04X}" for character in _COMMANDS.findall(text))
    if field:
        raise Refused(
            N_("“{field}” contains invisible characters that change how it reads: {found}."),
            N_("Type it by hand instead of pasting it."),
            code="characters.unseen",
            field=field,
            found=list(code_points),
        )
    raise Refused(
        N_("The text contains invisible characters that change how it reads: {found}."),
        N_("Type it by hand instead of pasting it."),
        code="characters.unseen",
        found=list(code_points),
    )


def normalize_code(text: str) -> str:
    """Normalise a typed code: half width and upper case, without spaces, separators or invisible characters.

    Use it for codes with a check digit or a fixed format, in which separators mean nothing.
    """
    plain = unicodedata.normalize("NFKC", strip_hidden_characters(text)).strip()
    # A spreadsheet turned the code into a number. Restore it only if no digit was lost.
    if match := _AS_NUMBER.fullmatch(plain):
        digits = match[1] + match[2]
        exponent = int(match[3] or len(match[1]) - 1)
        if len(digits.rstrip("0")) <= exponent + 1 <= len(digits):
            return digits[: exponent + 1]
    return _AROUND_DIGITS.sub("", plain).upper()
