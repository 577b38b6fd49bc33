"""Parse, validate and mask identity numbers, telephone numbers, credit codes and division codes."""

import re
import unicodedata
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from operator import mul
from urllib.parse import parse_qsl

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.language import localize
from taizhang.kernel.text.characters import normalize_code, strip_hidden_characters

ALPHABET = "0123456789ABCDEFGHJKLMNPQRTUWXY"
_CREDIT_FORM = re.compile(f"[1-9A-HJ-NPQRTUWXY][1-9A-HJ-NPQRTUWXY][0-9]{{6}}[{ALPHABET}]{{10}}")
_CREDIT_WEIGHTS = (1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28)
_ORGANIZATION_WEIGHTS = (3, 7, 9, 10, 5, 8, 4, 2)
_ABSENT = frozenset("IOSVZ")
_PROVINCE_RUNS = ((11, 15), (21, 23), (31, 37), (41, 46), (50, 54), (61, 65), (71, 71), (81, 82))
PROVINCES = frozenset(str(code) for first, last in _PROVINCE_RUNS for code in range(first, last + 1))
_LENGTHS = (2, 4, 6, 9, 12)
_DIGITS = re.compile(r"[0-9]+")
_ID_FORM = re.compile(r"[0-9]{17}[0-9X]")
_ID_WEIGHTS = (7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2)
_CHECK_DIGITS = "10X98765432"
_EARLIEST = date(1900, 1, 1)
_FICTIONAL_REGION = "99"
_OF_TAIWAN = "83"  # Residence permits of people from Taiwan (国办发〔2018〕81号, article 3). No division has this code.
# Foreign permanent residents since December 2023. Their province and three digits for their country follow.
_OF_FOREIGNERS = "9"
_PEOPLE_A_DAY = 500
_MOBILE = re.compile(r"1[3-9][0-9]{9}")
_LANDLINE = re.compile(r"(010|02[0-9]|0[3-9][0-9]{2})([2-9][0-9]{6,7})")
_FICTIONAL_PHONE = re.compile(r"129[0-9]{8}")
_MASKED = re.compile(r"[0-9*]{17}[0-9X*]")
_FEWEST_HIDDEN = 4
_SHOWN_FIRST = 3
_SHOWN_LAST = 4
# Match whole words only, because IDs, hashes and division codes have long runs of digits too.
_ID = re.compile(
    r"(?<![0-9A-Za-z-])[1-9][0-9]{5}(?:18|19|20)[0-9]{2}(?:0[1-9]|1[0-2])(?:0[1-9]|[12][0-9]|3[01])[0-9]{3}[0-9Xx]"
    r"(?![0-9A-Za-z-])"
)
_ELEVEN_DIGITS = re.compile(r"[0-9]{11}")  # Both kinds of number contain these, and few other texts do.
_MOBILE_IN_TEXT = re.compile(r"(?<![0-9A-Za-z.-])1[2-9][0-9]{9}(?![0-9A-Za-z-])")
# The same numbers as people type them into a search, in groups, and landlines with their area code.
_TYPED_NUMBER = re.compile(
    r"(?<![0-9A-Za-z])(?:"
    r"[1-9][0-9]{5}[ -]?(?:18|19|20)[0-9]{2}[ -]?[01][0-9][0-3][0-9][ -]?[0-9]{3}[0-9Xx]"
    r"|(?:86)?1[2-9][0-9][ -]?[0-9]{4}[ -]?[0-9]{4}"
    r"|0[1-9][0-9]{1,2}[ -][2-9][0-9]{6,7}"
    r")(?![0-9A-Za-z])"
)


@dataclass(frozen=True, order=True)
class CreditCode:
    """A unified social credit code (统一社会信用代码) of 18 characters.

    Its parts are the registering authority, the kind, the division, an organisation code (GB 11714) and a check
    character.
    """

    code: str

    @classmethod
    def parse(cls, text: str) -> CreditCode:
        """Parse a credit code, ignoring separators, and refuse a malformed one.

        A wrong check character is not refused, but reported by `warning`.
        """
        text = normalize_code(text)
        _require_letters(text)
        if _CREDIT_FORM.fullmatch(text) is None:
            raise Refused(
                N_("“{text}” is not a unified social credit code."),
                N_("Enter 18 characters: two for the authority and kind, six digits for the division, ten more."),
                code="identity.credit_code",
                text=text,
            )
        return cls(text)

    @property
    def region(self) -> str:
        """The six-digit division of the registering authority; 100000 is the whole country."""
        return self.code[2:8]

    @property
    def organization_code(self) -> str:
        """The nine characters of GB 11714 within the code."""
        return self.code[8:17]

    @property
    def warning(self) -> Refused | None:
        """A warning if a check character is wrong, or else None.

        It is shown but not raised, because some early genuine codes fail the check.
        """
        if self.code[17] == _check(self.code) and self.organization_code[8] == _organization_check(self.code[8:16]):
            return None
        return Refused(
            N_("The check character of {text} does not match the other characters."),
            N_("Compare it with the certificate. Some early codes are like this. If it matches, you can keep it."),
            code="identity.credit_code_check",
            text=self.code,
        )

    def __str__(self) -> str:
        return self.code


def _require_letters(text: str) -> None:
    absent = sorted(_ABSENT & set(text))
    if absent:
        raise Refused(
            N_("A unified social credit code cannot contain the letters {letters}."),
            N_(
                "These letters are easy to confuse. Check whether I, O, S and Z should be 1, 0, 5 and 2, and "
                "whether V should be U."
            ),
            code="identity.credit_code_letters",
            letters=absent,
        )


def _check(code: str) -> str:
    total = sum(weight * ALPHABET.index(character) for weight, character in zip(_CREDIT_WEIGHTS, code, strict=False))
    return ALPHABET[-total % 31]


def _organization_check(body: str) -> str:
    """Calculate the GB 11714 check character of an organisation code, in which letters count from A = 10."""
    total = sum(weight * int(character, 36) for weight, character in zip(_ORGANIZATION_WEIGHTS, body, strict=True))
    return "0123456789X"[-total % 11]


class Level(StrEnum):
    """The levels of administrative divisions, from the highest to the lowest."""

    PROVINCE = "province"
    CITY = "city"
    COUNTY = "county"
    STREET = "street"
    VILLAGE = "village"


@dataclass(frozen=True, order=True)
class Region:
    """An administrative division, identified by its shortest code.

    For example, 41 is Henan, 4101 Zhengzhou and 410103 Erqi. A street has 9 digits, and a village 12.
    """

    code: str

    @classmethod
    def parse(cls, text: str) -> Region:
        """Parse a division code of 2, 4, 6, 9 or 12 digits, dropping padding zeros, so that 410000 becomes 41."""
        text = normalize_code(text)
        if _DIGITS.fullmatch(text) is None or len(text) not in _LENGTHS:
            raise Refused(
                N_("“{text}” is not a division code."),
                N_("Enter 2, 4, 6, 9 or 12 digits, for example 410103."),
                code="identity.region",
                text=text,
            )
        if text[:2] not in PROVINCES:
            raise Refused(
                N_("No province has the code {province}."),
                N_("Check the first two digits; 41 is Henan."),
                code="identity.province",
                province=text[:2],
            )
        return cls(_shortest(text))

    @property
    def level(self) -> Level:
        return list(Level)[_LENGTHS.index(len(self.code))]

    @property
    def parent(self) -> Region | None:
        """The division right above; None for a province."""
        place = _LENGTHS.index(len(self.code))
        return Region(_shortest(self.code[: _LENGTHS[place - 1]])) if place else None

    def contains(self, other: Region) -> bool:
        """Return whether the administrative division `other` is this one or lies within it."""
        return other.code.startswith(self.code)

    def __str__(self) -> str:
        return self.code


def _shortest(code: str) -> str:
    for shorter, longer in zip(_LENGTHS[-2::-1], _LENGTHS[:0:-1], strict=True):
        if len(code) == longer and set(code[shorter:]) == {"0"}:
            code = code[:shorter]
    return code


class Sex(StrEnum):
    """A person's sex, with the codes of GB/T 2261.1."""

    UNKNOWN = "0"
    MALE = "1"
    FEMALE = "2"
    UNSTATED = "9"

    def words(self, lang: str) -> str:
        """Return the name of the sex in the language `lang`."""
        zh, en = {"0": ("未知", "unknown"), "1": ("男", "male"), "2": ("女", "female"), "9": ("未说明", "not stated")}[
            self
        ]
        return localize(lang, zh=zh, en=en)


@dataclass(frozen=True, repr=False)
class IdNumber:
    """A valid Chinese identity number. `str` and `repr` are masked, and `number` has all the digits."""

    number: str

    @classmethod
    def parse(cls, text: str, *, on: date | None = None, allow_fictional: bool = False) -> IdNumber:
        """Parse an identity number, ignoring separators. Refuse a wrong format, region, birth date or check digit.

        A refusal never repeats the number. The birth date must not be after `on`, by default today. `allow_fictional`
        accepts the non-existent regions that demonstration data uses.
        """
        text = normalize_code(text)
        _require_form(text)
        _require_region(text, allow_fictional)
        _require_birthday(text, on or date.today())
        if text[17] != _check_digit(text):
            raise Refused(
                N_("The last character of the identity number does not match the first 17."),
                N_("Compare it with the identity card. One of the characters is wrong."),
                code="identity.check_digit",
            )
        return cls(text)

    @classmethod
    def fictional(cls, born_on: date, serial: int, sex: Sex, region: str = "999999") -> IdNumber:
        """Build an identity number that nobody can have, since no region begins with 99. `serial` is 0 to 499."""
        if not region.startswith(_FICTIONAL_REGION) or len(region) != 6 or sex not in (Sex.MALE, Sex.FEMALE):
            raise Refused(
                N_("An invented identity number needs a six-digit region code starting with 99, and a sex."),
                N_("Use the region code 999999."),
                code="identity.fictional_region",
            )
        if not 0 <= serial < _PEOPLE_A_DAY:
            raise Refused(
                N_("You can invent up to {most} numbers for the same date of birth and sex."),
                N_("Use a serial number from 0 to 499, or another region code starting with 99."),
                code="identity.fictional_serial",
                most=_PEOPLE_A_DAY,
            )
        body = f"{region}{born_on:%Y%m%d}{2 * serial + (sex is Sex.MALE):03d}"
        return cls(body + _check_digit(body))

    @property
    def born_on(self) -> date:
        return date(int(self.number[6:10]), int(self.number[10:12]), int(self.number[12:14]))

    @property
    def sex(self) -> Sex:
        """The sex: an odd sequence number is male."""
        return Sex.MALE if int(self.number[16]) % 2 else Sex.FEMALE

    @property
    def region(self) -> str:
        """The six-digit code of the region that first issued the number, or of the province for a foreign resident."""
        return f"{self.number[1:3]}0000" if _is_foreign_resident(self.number) else self.number[:6]

    @property
    def masked(self) -> str:
        """The number as lists show it: 110***********002X."""
        return f"{self.number[:3]}{'*' * 11}{self.number[-4:]}"

    def __str__(self) -> str:
        return self.masked

    def __repr__(self) -> str:
        return f"IdNumber({self.masked})"


@dataclass(frozen=True, slots=True)
class MaskedNumber:
    """A partly hidden identity number, such as 110***********002X or 110101********1234."""

    shown: str

    @classmethod
    def find(cls, text: str) -> MaskedNumber | None:
        """Parse a masked identity number, or return None if `text` is not one."""
        plain = normalize_code(text.replace("＊", "*"))
        return cls(plain) if _MASKED.fullmatch(plain) and plain.count("*") >= _FEWEST_HIDDEN else None

    def may_be(self, number: str) -> bool:
        """Check whether the complete `number` matches the visible characters."""
        pairs = zip(self.shown, number, strict=False)
        return len(number) == len(self.shown) and all(shown in ("*", actual) for shown, actual in pairs)


def _check_digit(number: str) -> str:
    total = sum(map(mul, _ID_WEIGHTS, map(int, number), strict=False))
    return _CHECK_DIGITS[total % 11]


def _require_form(text: str) -> None:
    if re.fullmatch(r"[0-9]{15}", text):
        raise Refused(
            N_("15-digit identity numbers have not been in use since 2013."),
            N_("Enter the 18-character number on the current card."),
            code="identity.old_number",
        )
    if _ID_FORM.fullmatch(text) is None:
        raise Refused(
            N_(
                "An identity number has 17 digits followed by a digit or X. This one has {length} characters or "
                "contains other characters."
            ),
            N_("Enter it as on the card, without spaces. In a spreadsheet, format the cell as text."),
            code="identity.form",
            length=len(text),
        )


def _require_region(text: str, allow_fictional: bool) -> None:
    if text.startswith(_FICTIONAL_REGION) and allow_fictional:
        return
    if text.startswith(_FICTIONAL_REGION):
        raise Refused(
            N_("This identity number is invented: no division has a code starting with 99."),
            N_("Enter the number on the person's card."),
            code="identity.fictional",
        )
    if text[:2] not in PROVINCES and not text.startswith(_OF_TAIWAN) and not _is_foreign_resident(text):
        Region.parse(text[:6])


def _is_foreign_resident(number: str) -> bool:
    return number.startswith(_OF_FOREIGNERS) and number[1:3] in PROVINCES


def _require_birthday(text: str, on: date) -> None:
    try:
        born_on = date(int(text[6:10]), int(text[10:12]), int(text[12:14]))
    except ValueError:
        raise _no_birthday(text) from None
    if not _EARLIEST <= born_on <= on:
        raise _no_birthday(text)


def _no_birthday(text: str) -> Refused:
    return Refused(
        N_("The date of birth in the identity number, {year}-{month}-{day}, is not possible."),
        N_("Check characters 7 to 14 against the card."),
        code="identity.birthday",
        year=text[6:10],
        month=text[10:12],
        day=text[12:14],
    )


def check_phone(text: str, *, allow_fictional: bool = False) -> str:
    """Validate and normalise a mobile number, or a landline with its area code such as 0371-62345678.

    Spaces, hyphens, brackets and a leading +86 are ignored. `allow_fictional` accepts numbers beginning with 129, which
    no network has.
    """
    plain = re.sub(r"^(?:\+|00)?86(?=1[0-9]{10}$|0)", "", normalize_code(text))
    if _MOBILE.fullmatch(plain) or (allow_fictional and _FICTIONAL_PHONE.fullmatch(plain)):
        return plain
    landline = _LANDLINE.fullmatch(plain)
    if landline:
        return f"{landline[1]}-{landline[2]}"
    raise Refused(
        N_("This is not a mainland telephone number."),
        N_(
            "Enter an 11-digit mobile number starting with 13 to 19, or a landline number with its area code, "
            "for example 0371-62345678."
        ),
        code="identity.phone",
    )


def mask_phone(phone: str) -> str:
    """Mask a number for lists: 138****5678; a short one shows only its last two characters."""
    hidden = len(phone) - _SHOWN_FIRST - _SHOWN_LAST
    if hidden < _SHOWN_LAST:
        return "*" * max(len(phone) - 2, 0) + phone[-2:]
    return phone[:_SHOWN_FIRST] + "*" * hidden + phone[-_SHOWN_LAST:]


def fictional_phone(serial: int) -> str:
    """Build a mobile number no network has: 129 and an eight-digit serial."""
    if not 0 <= serial < 10**8:
        raise Refused(
            N_("The serial number for an invented telephone number must be below 100 million."),
            N_("Use a smaller serial number."),
            code="identity.fictional_phone",
        )
    return f"129{serial:08d}"


def mask_numbers(text: str) -> str:
    """Mask every identity number and mobile number in a text: 110***********002X, 138****5678."""
    if not _ELEVEN_DIGITS.search(text):
        return text
    text = _ID.sub(lambda match: f"{match[0][:3]}{'*' * 11}{match[0][-4:]}", text)
    return _MOBILE_IN_TEXT.sub(lambda match: mask_phone(match[0]), text)


def hide_personal_numbers(text: str) -> str:
    """Replace each identity or telephone number by an ellipsis, also one in groups of digits or in full width."""
    hidden, count = _TYPED_NUMBER.subn("…", unicodedata.normalize("NFKC", strip_hidden_characters(text)))
    return hidden if count else text


def has_personal_number(text: str) -> bool:
    """Check whether a text contains a whole identity or telephone number."""
    return hide_personal_numbers(text) != text


def is_personal_query(query: str) -> bool:
    """Check whether a URL's query string contains an identity or telephone number.

    The parameter `organization` is ignored, because an organisation's code can look like such a number.
    """
    return any(has_personal_number(value) for name, value in parse_qsl(query) if name != "organization")
