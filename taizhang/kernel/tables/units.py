"""Find the units of a table's numbers, mainly of money, in its cells, its headings and the lines above it."""

import re
import unicodedata
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from functools import lru_cache
from itertools import chain

from taizhang.kernel.tables.vocabulary import choices, plain_heading, row_words

FOREIGN = ("美元", "欧元", "港元", "港币", "日元", "英镑", "澳元", "加元", "韩元", "卢布", "USD", "EUR", "HKD")
MEASURES = ("人次", "人", "户", "个", "件", "次", "家", "平方米", "亩", "吨", "米", "只", "头", "株", "册", "份")
SCALE = "[十百千]?[万亿]"
UNIT = re.compile(  # 元 and 万 are units only as separate words, and not in 单元, 万达 or 万人.
    rf"(?:{SCALE})?(?:{'|'.join(FOREIGN)})|(?:{SCALE}|[十百千])[元圆]|百分比|%"
    rf"|(?:(?<![单多纪公状])[元圆]|人民币|{SCALE})(?:(?=[整每计])|(?![一-鿿]))"
)
SPELLINGS = str.maketrans("萬億圓", "万亿圆")
IN_YUAN = re.compile("人民币(?=[十百千万亿元])")  # 人民币万元 means 万元.
SPACED = re.compile(r"(?<=[单金十百千万亿]) (?=[位额万亿元])")
LINE = re.compile(r"(?:单位|金额|以)(?:均?[为是]|[ :以])*(?=(.{1,20}))")
SEPARATED = re.compile("[、,;/和及 ]")
BRACKETED = re.compile(r"[(\[〔【](.{1,20}?)[)\]〕】]")
COUNTED = re.compile(rf"({SCALE}|千(?![米克瓦伏卡]))?(?:{'|'.join(MEASURES)}|[元圆]|$)")
LISTED = re.compile(r"(?<=、)[^\W\d]{1,4}(?![\w:])")
PERCENT = "%"
RATE = re.compile("(?:率|占比|比重|比例|增幅|降幅|涨幅|增速)$")  # The endings of the headings of rates.
AMOUNT = re.compile("(?:额|投资|资金|费|补助|补贴|收入|支出|预算|款|产值|利润)$")
NO_AMOUNT = re.compile("(?:增减|增长|同比|环比|比|[人户个次件天]数|数量|面积|年限)$")
# Words in the labels of numbers that must not be added up, such as shares, ages, prices and ranks.
NOT_ADDED_AMOUNTS = re.compile(r"单价|均价|平均|[人户月日年]均|标准(?:[（(].*)?$")
NOT_ADDED = re.compile(
    rf"[%％率]|比例|占比|比重|[年党工]龄|周岁|岁数|年份|年度$|排名|名次|序号|折扣|{NOT_ADDED_AMOUNTS.pattern}"
)


@lru_cache(maxsize=4096)
def find_unit(text: str) -> str:
    """Return the unit of money or the "%" in a heading, or "" if it has neither. 百万元 is kept distinct from 万元."""
    plain = _plain(text)
    for part in (*BRACKETED.findall(plain), plain.rpartition("/")[2] if "/" in plain else "", plain):
        if match := UNIT.search(part):
            return match[0]
    return ""


def find_scale(heading: str) -> Decimal | None:
    """Return the multiplier of the unit in a heading's brackets, such as 10,000 for 户数（万户）, or None if it has
    none.
    """
    for part in BRACKETED.findall(_plain(heading)):
        if match := COUNTED.fullmatch(part.removeprefix("单位:")):
            return find_factor(f"{match[1] or ''}元")
    return None


def is_unit(text: str) -> bool:
    """Return whether a text is nothing but a unit: 万元, （%）, 户."""
    plain = _plain(text).strip("()[]")
    return bool(UNIT.fullmatch(plain)) or plain in row_words("units")


def list_units_above(lines: Iterable[str]) -> tuple[str, ...]:
    """Return all units named in the lines around a table, as in 单位：万元、%、人 or in brackets after the title."""
    lines = [SPACED.sub("", _normalize(line)) for line in lines]
    labelled = (unit for line in lines for rest in LINE.findall(line) for unit in _list_units(rest, UNIT.match))
    bracketed = (unit for line in lines for part in BRACKETED.findall(line) for unit in _list_units(part))
    units = chain(labelled, bracketed, filter(UNIT.fullmatch, lines))
    return tuple(dict.fromkeys(PERCENT if unit == "百分比" else unit for unit in units))


def find_unit_above(lines: Iterable[str]) -> str:
    """Return the first unit of money named in the lines around a table, or ""."""
    return next(filter(_is_money, list_units_above(lines)), "")


def choose_unit(heading: str, named: Sequence[str]) -> str:
    """Return the unit, among those `named` around a table, that certainly applies to the column `heading`, or ""."""
    words = plain_heading(heading)
    money = list(filter(_is_money, named))
    if RATE.search(words):
        return PERCENT if PERCENT in named else ""
    if list(named) == [PERCENT]:
        return "" if AMOUNT.search(words) or NO_AMOUNT.search(words) or find_scale(heading) is not None else PERCENT
    if len(money) != 1 or find_scale(heading) is not None:
        return ""
    return money[0] if AMOUNT.search(words) or (len(named) == 1 and not NO_AMOUNT.search(words)) else ""


def _list_units(text: str, match: Callable[[str], re.Match[str] | None] = UNIT.fullmatch) -> list[str]:
    """Return the units in a list such as 万元、公里. If one is known, any short word after 、 also counts as a unit."""
    parts = [part.strip(").。") for part in SEPARATED.split(text.strip())]
    units = [unit[0] for part in parts if part and (unit := match(part) or COUNTED.fullmatch(part))]
    return [*units, *(word for word in LISTED.findall(text) if not match(word))] if units else []


def _is_money(unit: str) -> bool:
    return unit != PERCENT and UNIT.fullmatch(unit) is not None


@lru_cache(maxsize=100)
def find_factor(unit: str) -> Decimal | None:
    """Return how many yuan one `unit` is, or None for a foreign currency or anything that is not a unit of money."""
    yuan = f"{re.sub('元|圆|人民币', '', unit)}元"
    factor = None if unit in ("", "%") or unit.endswith(FOREIGN) else choices("money_units").get(yuan)
    return None if factor is None else Decimal(factor)


def _normalize(text: str) -> str:
    return IN_YUAN.sub("", " ".join(unicodedata.normalize("NFKC", text).translate(SPELLINGS).split()))


def _plain(text: str) -> str:
    return _normalize("".join(text.split()))
