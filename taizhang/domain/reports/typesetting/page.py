"""Define the page of GB/T 9704-2012 and break lines that are too long for it."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from math import ceil

from taizhang.domain.reports.typesetting.face import Face

POINT = 25.4 / 72  # mm

# mm, A4.
WIDTH = 210
HEIGHT = 297
# mm, 天头 and 订口.
TOP = 37
LEFT = 28
# mm, 版心.
TEXT_WIDTH = 156
TEXT_HEIGHT = 225
# mm.
RIGHT = WIDTH - LEFT - TEXT_WIDTH
BOTTOM = HEIGHT - TOP - TEXT_HEIGHT

# Of a page, of a line.
LINES = 22
CHARACTERS = 28
PITCH = 28.95  # pt from line to line
TRACKING = -0.25  # pt between characters

# pt of plain minutes, which the standard does not govern: 四号, with closer lines.
COMPACT_BODY = 14
COMPACT_PITCH = 22

# pt: 三号, 二号, 四号.
BODY = 16
TITLE = 22
IMPRINT = 14
MARK_BELOW_TOP = 35  # mm from the top of the text to the red mark; of minutes too
LETTER_MARK = 30  # mm from the top of the page to the mark of a letter
# mm: its double rules, and how far the first is below the mark.
LETTER_RULE = 170
LETTER_RULE_BELOW = 4
LETTER_FOOT = 20  # mm from the second to the bottom of the page
LETTER_NUMBER_BELOW = 14  # pt from the first to the number: 7/8 of a character
SEAL = 4  # characters from the day below a seal to the edge
RED_LINE_BELOW = 4  # mm from the number to the red line
FOOT_BELOW = 7  # mm from the text to the number of the page
FOOTER = 9  # pt of the line below the page number, which the standard does not know
BULLETIN_MARK = 40  # pt of a bulletin's name; its head leaves 17 lines of the first page to the text
TABLE_LINE = TEXT_WIDTH / POINT / 12  # Chinese characters in a line of a table, which is set in 12 pt
CELL_EDGES = 8 / 12  # what the edges of a cell take of it
TITLE_WIDTH = int(TEXT_WIDTH / POINT / TITLE)  # Chinese characters per line
# Common terms in titles of these offices; a line never ends inside one of them.
TITLE_WORDS = re.compile(
    r"[0-9A-Za-z.〔〕]+[年月日号期届次]?|第[一二三四五六七八九十0-9]+[季年月周期届次]度?|《[^》]{1,12}》|“[^”]{1,10}”"
    r"|党(?:委会?|支部|组织?|员|建|课|费|内|务)|基层|工作|考核|情况|通报|通知|报告|要点|方案|办法|规定|意见|检查|督查|整改|落实"
    r"|会议|纪要|制度|组织生活|主题|活动日?|学习|教育|全面|提升|开展|关于|进一步|加强|推进|社区|街道|机关|农村|标准化?|规范化?|信息|系统"
    r"|党群|服务|中心|阵地|定级|奖补|（草稿）"
)
ISSUER = re.compile(r"[^《“]{4,}?(?:委员会|党组|党委|工委|支部|办公室)(?=关于)")  # at the beginning of a title
ZERO_WIDTH_SPACE = "\u200b"  # a space of no width: a line may end there
# Lines may end between these characters of Chinese, Japanese and Korean, and between pictures, anyway.
UNBROKEN_WORD = re.compile(r"[^\s\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3\uf900-\ufaff\U0001f000-\U0003ffff]+")
WIDE_LETTERS = frozenset("mwMW@%—…")


FANGSONG = Face("仿宋_GB2312", "FandolFang R", "FandolFang-Regular.otf", "仿宋")
KAITI = Face("楷体_GB2312", "FandolKai", "FandolKai-Regular.otf", "楷体")
HEITI = Face("黑体", "FandolHei", "FandolHei-Regular.otf")
SONGTI = Face("宋体", "Fandol Digits", "FandolDigits-Regular.otf")  # for the numbers of pages
XIAOBIAOSONG = Face("方正小标宋简体", "FandolSong", "FandolSong-Bold.otf", "华文中宋")
FACES = (FANGSONG, KAITI, HEITI, XIAOBIAOSONG)


def break_title(title: str) -> list[str]:
    """Split a title into lines; if its author did so, keep those. The issuer has a line of its own."""
    if "\n" in title or title_width(title) <= TITLE_WIDTH:
        return [line.strip() for line in title.splitlines() if line.strip()]
    if issuer := ISSUER.match(title):  # Word widens the subject's line by a little space around each number.
        return [*break_title(issuer[0]), *_break_evenly(title[issuer.end() :], TITLE_WIDTH - 1)]
    return _break_evenly(title, TITLE_WIDTH)


def _break_evenly(title: str, room: int) -> list[str]:
    needed = ceil(title_width(title) / room)
    lines = []
    rest = title
    for lines_left in range(needed, 1, -1):
        place = _find_break(rest, title_width(rest) / lines_left)
        lines.append(rest[:place])
        rest = rest[place:]
    return [*lines, rest]


def _find_break(text: str, width: float) -> int:
    """Find the place nearest to a width that cuts no word and overfills no line."""
    inside_words = {place for word in TITLE_WORDS.finditer(text) for place in range(word.start() + 1, word.end())}
    places = [place for place in range(1, len(text)) if title_width(text[:place]) <= TITLE_WIDTH]
    free = [place for place in places if place not in inside_words and text[place] not in "的、，）》”"]
    return min(free or places, key=lambda place: abs(title_width(text[:place]) - width))


def title_width(text: str) -> float:
    """Return a text's width in Chinese characters."""
    return sum(0.5 if sign.isascii() else 1 for sign in text)


def measure_cells(shares: Sequence[int]) -> list[float]:
    """Return how many Chinese characters fit into a line of each column of a table."""
    return [TABLE_LINE * share / sum(shares) - CELL_EDGES for share in shares]


def fit_size(text: str, size: float) -> float:
    """Return a size in pt, or the largest whole one below it in which a text fits into one line."""
    return min(size, int(TEXT_WIDTH / POINT / max(1, text_width(text))))


def allow_breaks(text: str, room: float) -> str:
    """Add places to break to each word that is wider than a line of so many Chinese characters."""
    return UNBROKEN_WORD.sub(lambda word: _add_breaks(word[0]) if text_width(word[0]) > room else word[0], text)


def text_width(text: str) -> float:
    """Return a text's greatest width in Chinese characters."""
    return sum(1 if sign in WIDE_LETTERS or not sign.isascii() else 0.75 if sign.isupper() else 0.55 for sign in text)


def _add_breaks(word: str) -> str:
    """Add a place to break before each character, but not between a letter and its marks."""
    return "".join(sign if unicodedata.category(sign)[0] in "MC" else ZERO_WIDTH_SPACE + sign for sign in word)[1:]
