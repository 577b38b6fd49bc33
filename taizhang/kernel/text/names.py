"""Normalise a person's name for storing and comparing, however it was typed, pasted or exported."""

import re
import unicodedata

from taizhang.kernel.text.characters import strip_zero_width

DOT = "·"  # U+00B7, which separates the parts of a transcribed name such as 古丽米热·艾合买提.
_DOTS = "•‧∙⋅・･˙⸱\u0387"

# Registers from the time of GBK hold rare characters at the private-use code points U+E815 to U+E864. GB 18030 has
# since mapped the same bytes, FE50 to FEA0, to these Unicode characters, in order (GB 18030-2022, as in glibc).
_FORMERLY_PRIVATE = (
    "⺁𠂇𠂉𠃌⺄㑳㑇⺈⺋龴㖞㘚㘎⺌⺗㥮㤘龵㧏㧟㩳㧐龶龷㭎㱮㳠⺧𡗗龸⺪䁖䅟⺮䌷⺳⺶⺷𢦏䎱"
    "䎬⺻䏝䓖䙡䙌龹䜣䜩䝼䞍⻊䥇䥺䥽䦂䦃䦅䦆䦟䦛䦷䦶龺𤇾䲣䲟䲠䲡䱷䲢䴓䴔䴕䴖䴗䴘䴙䶮龻"
)
# Text from a PDF may hold radicals instead of ordinary characters. These are the ideographs of U+2E81 to U+2EF3 in
# order, without the unassigned U+2E9A (Unicode Character Database, EquivalentUnifiedIdeograph.txt). NFKC converts only
# the Kangxi radicals.
_IDEOGRAPHS_OF_RADICALS = (
    "厂乛乚乙亻冂𠘨刀刂卜㔾小小兀尣尢𡯂巳幺彑彐忄心扌攵旡日月歺母民氵氺灬爫爫丬牛犭王𤴔目示礻𥫗糹纟罓罒㓁冗𦉫羊𦍌𦍋耂肀"
    "聿肉𦥑艹艹艹虎衤覀西见角𧢲讠贝𧾷车辶辶辶邑钅長镸长门𨸏阝雨青韦页风飞食𩙿飠饣𩠐马骨鬼鱼鸟卤麦黄黾斉齐歯齿竜龙龜亀龟"
)
_PRIVATE = dict(zip(range(0xE815, 0xE865), _FORMERLY_PRIVATE, strict=True))
_RADICALS = [sign for sign in range(0x2E81, 0x2EF4) if sign != 0x2E9A]
_PLAIN = {**dict(zip(_RADICALS, _IDEOGRAPHS_OF_RADICALS, strict=True)), **dict.fromkeys(map(ord, _DOTS), DOT)}

# Chinese characters, including private-use ones, which old registers have only in Chinese names.
_CHINESE = r"[々〇\u3400-\u4dbf\u4e00-\u9fff\ue000-\uf8ff\uf900-\ufaff\U00020000-\U0003ffff]"
_ORDINARY = re.compile(r"[\u4e00-\u9fff]*")  # Characters that need no normalisation.
_SELECTORS = re.compile(rf"(?<={_CHINESE})[\u200c\u200d\ufe00-\ufe0f\U000e0100-\U000e01ef]+")
_FULL_STOPS = re.compile(rf"(?<={_CHINESE})\s*[.。]\s*(?={_CHINESE})")
_SPACES = re.compile(rf"(?<={_CHINESE})\s+(?={_CHINESE})")
_AROUND_DOTS = re.compile(rf"\s*{DOT}[\s{DOT}]*")


def without_private(text: str) -> str:
    """Replace GBK's private-use characters with the standard Unicode characters that have since been assigned."""
    return text.translate(_PRIVATE)


def normal_name(text: str) -> str:
    """Normalise a person's name, so that different ways of typing the same name compare equal.

    Middle dots become “·” without spaces, and spaces between Chinese characters are removed. Full-width and
    compatibility forms, radicals and former private-use characters become ordinary characters. Traditional characters
    stay as written.
    """
    if _ORDINARY.fullmatch(text):
        return text
    text = without_private(strip_zero_width(text)).translate(_PLAIN)
    text = _SELECTORS.sub("", unicodedata.normalize("NFKC", text))
    text = _AROUND_DOTS.sub(DOT, _FULL_STOPS.sub(DOT, _SPACES.sub("", text)))
    return " ".join(text.split()).strip(DOT)
