"""Choose the wording of a language, and convert between simplified and traditional characters.

OpenCC's "s2tw" is used: the character forms taught in Taiwan, which readers in Hong Kong know too, with every word
left as it is. Its siblings fit less: "s2t" writes forms that are never printed (裏, 爲, 羣), and "s2twp" also
replaces words (信息 by 資訊), which would change the wording of a regulation. Names of people and organisations
are never translated; only searches compare them in simplified characters.
"""

from functools import cache, lru_cache
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from opencc import OpenCC

VARIANT = "s2tw"
TRADITIONAL = frozenset({"zh-hant", "zh-tw", "zh-hk", "zh-mo"})
# Corrections where OpenCC differs from usage in Party work, and the traditional quotation marks.
CORRECTED = {
    "臺賬": "台賬",  # The word for a ledger keeps the simple character.
    "平臺": "平台",
    "衝正": "沖正",  # Here 冲正 means a reversal in a ledger, and 冲 does not mean to charge.
    "批覆": "批復",  # As 批复 is used in the Regulations on official documents.
    "“": "「",
    "”": "」",
    "‘": "『",
    "’": "』",
}


def is_traditional(lang: str) -> bool:
    """Return whether a language uses traditional characters."""
    return lang.lower().replace("_", "-") in TRADITIONAL


@lru_cache(maxsize=8192)
def traditional(text: str) -> str:
    """Convert a text to traditional characters."""
    converted = str(_converter().convert(text))
    for wrong, right in CORRECTED.items():
        converted = converted.replace(wrong, right)
    return converted


@cache
def _converter() -> OpenCC:
    from opencc import OpenCC  # Imported late, so that its dictionaries are read only when needed.

    return OpenCC(VARIANT)


def simplified(text: str) -> str:
    """Convert a text to simplified characters one by one, so that a substring still matches after conversion."""
    return text if text.isascii() else text.translate(_simplified_characters())


@cache
def _simplified_characters() -> dict[int, str]:
    from opencc import OpenCC

    characters = [chr(sign) for signs in (range(0x3400, 0x4DC0), range(0x4E00, 0xA000)) for sign in signs]
    pairs = zip(characters, str(OpenCC("t2s").convert("\n".join(characters))).split("\n"), strict=True)
    return {ord(before): after for before, after in pairs if before != after}


def localize(lang: str, *, zh: str, en: str) -> str:
    """Choose the wording for a language code; any code that begins with "zh" is Chinese, every other English.

    For readers of traditional characters the Chinese is converted, so it must hold no name of a person or organisation.
    """
    if not lang.lower().startswith("zh"):
        return en
    return traditional(zh) if is_traditional(lang) else zh


def ordinal(number: int) -> str:
    """Format an ordinal: 1st, 2nd, 3rd, 11th, 16th, 31st."""
    if number % 100 in (11, 12, 13):
        return f"{number}th"
    return f"{number}{ {1: 'st', 2: 'nd', 3: 'rd'}.get(number % 10, 'th') }"


def plural(number: int, noun: str) -> str:
    """Format a count: "1 day", "3 days"."""
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"
