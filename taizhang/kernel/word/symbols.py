"""Translate the characters of symbol fonts, which show a tick where the file stores a letter."""

import re
from string import digits

UNKNOWN = "\ufffd"  # Stands for a symbol or a formula that cannot be written as text.
PRIVATE_AREA = 0xF000  # Word adds this to the code of a symbol (ECMA-376, 17.3.3.30).
CODE = re.compile(r"[0-9A-Fa-f]{1,4}")
CIRCLED = "①②③④⑤⑥⑦⑧⑨⑩"
# By font and code. Ticks, crosses and boxes of several shapes are all read as the usual one.
FONTS: dict[str, dict[int, str]] = {
    "wingdings": {
        0xFB: "×",
        0xFC: "√",
        0xFD: "☒",
        0xFE: "☑",
        0x78: "☒",
        **dict.fromkeys((0x6F, 0x70, 0x71, 0x72, 0xA8), "□"),
        0x6C: "●",
        0x6E: "■",
        0x75: "◆",
        0x9F: "•",
        0xA1: "○",
        0xAB: "★",
        0xDF: "←",
        0xE0: "→",
        **dict(enumerate(CIRCLED, 0x81)),
    },
    "wingdings 2": {
        0x4F: "×",
        0x50: "√",
        0x52: "☑",
        0x98: "●",
        0x99: "○",
        0xA2: "■",
        0xA3: "□",
        **dict.fromkeys((0x51, 0x53, 0x54), "☒"),
        **dict.fromkeys(range(0xCD, 0xD4), "×"),
        **dict(enumerate(CIRCLED, 0x6A)),
    },
    "wingdings 3": {},
    "webdings": {0x61: "√", 0x63: "□", 0x72: "×"},
    "symbol": {
        **{ord(sign): sign for sign in f"{digits}!#%&()+,./:;<=>?[]_{{|}}"},
        0x2D: "−",
        0xA3: "≤",
        0xA5: "∞",
        0xAC: "←",
        0xAE: "→",
        0xB0: "°",
        0xB1: "±",
        0xB3: "≥",
        0xB4: "×",
        0xB7: "•",
        0xB8: "÷",
        0xB9: "≠",
        0xBB: "≈",
        0xBC: "…",
        0xD6: "√",
        0xDA: "∨",
        **dict(enumerate("αβχδεφγηιϕκλμνοπθρστυϖωξψζ", ord("a"))),
    },
}


def read_symbol(font: str, code: str) -> str:
    """Return the Unicode character for a w:sym element's `font` and hexadecimal `code`, or `UNKNOWN`."""
    if not CODE.fullmatch(code):
        return UNKNOWN
    return _translate(FONTS.get(font.lower(), {}), int(code, 16))


def translate_symbols(font: str, text: str) -> str:
    """Convert text in a symbol font such as Wingdings to the Unicode characters that it displays.

    Chinese characters stay, because Word shows them in another font.
    """
    signs = FONTS.get(font.lower())
    if signs is None:
        return text
    return "".join(_translate(signs, ord(sign)) if _is_in_font(ord(sign)) else sign for sign in text)


def _is_in_font(code: int) -> bool:
    return code < 0x100 or code >> 8 == PRIVATE_AREA >> 8


def _translate(signs: dict[int, str], code: int) -> str:
    code = code - PRIVATE_AREA if code >= PRIVATE_AREA else code
    return " " if code == ord(" ") else signs.get(code, UNKNOWN)
