"""Define the page of GB/T 9704-2012 and break lines that are too long for it."""

import re
import unicodedata
from collections.abc import Sequence
from math import ceil

from taizhang.domain.reports.typesetting.face import Face

POINT = 25.4 / 72  # Millimetres in a point.

# The size of A4 in millimetres.
WIDTH = 210
HEIGHT = 297
# The top margin (天头) and the binding margin (订口) in millimetres.
TOP = 37
LEFT = 28
# The text area (版心) in millimetres.
TEXT_WIDTH = 156
TEXT_HEIGHT = 225
# The remaining margins in millimetres.
RIGHT = WIDTH - LEFT - TEXT_WIDTH
BOTTOM = HEIGHT - TOP - TEXT_HEIGHT

# Lines on a page, and characters in a line.
LINES = 22
CHARACTERS = 28
PITCH = 28.95  # Points from one line to the next.
TRACKING = -0.25  # Points between characters.

# Font size (四号) and line spacing in points for plain minutes and weekly bulletins. No standard governs them.
COMPACT_BODY = 14
COMPACT_PITCH = 22

# Font sizes in points: 三号, 二号 and 四号.
BODY = 16
TITLE = 22
IMPRINT = 14
MARK_BELOW_TOP = 35  # Millimetres from the top of the text area to the red heading, also in minutes.
LETTER_MARK = 30  # Millimetres from the top of the page to the red heading of a letter.
# In millimetres: the length of a letter's double rules, and the gap between the heading and the upper rule.
LETTER_RULE = 170
LETTER_RULE_BELOW = 4
LETTER_FOOT = 20  # Millimetres from the lower rule to the bottom of the page.
LETTER_NUMBER_BELOW = 14  # Points from the upper rule to the number, which is 7/8 of a character.
SEAL = 4  # Characters between the date under a seal and the right edge of the text.
RED_LINE_BELOW = 4  # Millimetres from the document number to the red line.
FOOT_BELOW = 7  # Millimetres from the text area to the page number.
FOOTER = 9  # The font size of the line below the page number, which the standard does not define.
BULLETIN_MARK = 40  # The font size of a bulletin's name. It leaves 17 lines of the first page for the text.
TABLE_LINE = TEXT_WIDTH / POINT / 12  # Chinese characters in a line of a table, which is set in 12 pt.
CELL_EDGES = 8 / 12  # The width that a cell's padding takes, in characters.
TITLE_WIDTH = int(TEXT_WIDTH / POINT / TITLE)  # Chinese characters in a line of a title.
# Common terms in titles of these offices; a line never ends inside one of them.
TITLE_WORDS = re.compile(
    r"[0-9A-Za-z.〔〕]+[年月日号期届次]?|第[一二三四五六七八九十0-9]+[季年月周期届次]度?|《[^》]{1,12}》|“[^”]{1,10}”"
    r"|党(?:委会?|支部|组织?|员|建|课|费|内|务)|基层|工作|考核|情况|通报|通知|报告|要点|方案|办法|规定|意见|检查|督查|整改|落实"
    r"|会议|纪要|制度|组织生活|主题|活动日?|学习|教育|全面|提升|开展|关于|进一步|加强|推进|社区|街道|机关|农村|标准化?|规范化?|信息|系统"
    r"|党群|服务|中心|阵地|定级|奖补|（草稿）"
    r"|(?:(?<=关于)|(?<=同意))\w{2,4}同志|第[一二三四五六七八九十]+党?支部|支部|总支|委员会?|中共|书记|同志|同意|成立|分设|并入"
    r"|撤销|请示|批复|备案|补选|选举|结果|（已撤回）"
)
# The issuer's name at the beginning of a title.
ISSUER = re.compile(r"[^《“]{4,}?(?:委员会|党组|党委|工委|支部|办公室)(?=关于)")
# A title breaks up to this many characters from the even place, if it can thus break beside a common term.
MOST_SHIFT = 3
NAME_ENDINGS = ("社区", "街道")  # These terms belong to the name before them.
ZERO_WIDTH_SPACE = "\u200b"  # An invisible place where a line may break.
# A word without places to break. Lines may already break between Chinese, Japanese and Korean characters and between
# emoji.
UNBROKEN_WORD = re.compile(r"[^\s\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3\uf900-\ufaff\U0001f000-\U0003ffff]+")
WIDE_LETTERS = frozenset("mwMW@%—…")


FANGSONG = Face("仿宋_GB2312", "FandolFang R", "FandolFang-Regular.otf", "仿宋")
KAITI = Face("楷体_GB2312", "FandolKai", "FandolKai-Regular.otf", "楷体")
HEITI = Face("黑体", "FandolHei", "FandolHei-Regular.otf")
SONGTI = Face("宋体", "Fandol Digits", "FandolDigits-Regular.otf")  # For page numbers.
XIAOBIAOSONG = Face("方正小标宋简体", "FandolSong", "FandolSong-Bold.otf", "华文中宋")
FACES = (FANGSONG, KAITI, HEITI, XIAOBIAOSONG)


def break_title(title: str) -> list[str]:
    """Split a document's title into lines, keeping any line breaks that its author typed.

    In a long title, the issuer's name gets a line of its own.
    """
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
        place = _find_break(rest, title_width(rest) / lines_left, room * (lines_left - 1))
        lines.append(rest[:place])
        rest = rest[place:]
    return [*lines, rest]


def _find_break(text: str, width: float, room_left: int) -> int:
    """Find the index at which to break a title: nearest to `width`, but not inside a word or past the line's end.

    A place beside a common term is preferred, because any other may be inside a name. The rest must then fit into the
    following lines, which hold `room_left` characters.
    """
    words = list(TITLE_WORDS.finditer(text))
    inside_words = {place for word in words for place in range(word.start() + 1, word.end())}
    edges = {place for word in words for place in word.span() if not text.startswith(NAME_ENDINGS, place)}
    places = [place for place in range(1, len(text)) if title_width(text[:place]) <= TITLE_WIDTH]
    free = [place for place in places if place not in inside_words and text[place] not in "的、，）》”"]
    near = [place for place in free if place in edges and abs(title_width(text[:place]) - width) <= MOST_SHIFT]
    preferred = [place for place in near if title_width(text[place:]) <= room_left]
    return min(preferred or free or places, key=lambda place: abs(title_width(text[:place]) - width))


def title_width(text: str) -> float:
    """Return a text's width in Chinese characters."""
    return sum(0.5 if sign.isascii() else 1 for sign in text)


def measure_cells(shares: Sequence[int]) -> list[float]:
    """Return how many Chinese characters fit into a line of each column of a table."""
    return [TABLE_LINE * share / sum(shares) - CELL_EDGES for share in shares]


def fit_size(text: str, size: float) -> float:
    """Return the font size `size`, or the largest smaller whole size at which `text` fits on one line."""
    return min(size, int(TEXT_WIDTH / POINT / max(1, text_width(text))))


def allow_breaks(text: str, room: float) -> str:
    """Insert zero-width spaces into each word that is wider than `room` Chinese characters, so that it can wrap."""
    return UNBROKEN_WORD.sub(lambda word: _add_breaks(word[0]) if text_width(word[0]) > room else word[0], text)


def text_width(text: str) -> float:
    """Estimate the width of `text` in Chinese characters, erring on the wide side."""
    return sum(1 if sign in WIDE_LETTERS or not sign.isascii() else 0.75 if sign.isupper() else 0.55 for sign in text)


def _add_breaks(word: str) -> str:
    """Insert a zero-width space between the characters of `word`, but not before a combining mark."""
    return "".join(sign if unicodedata.category(sign)[0] in "MC" else ZERO_WIDTH_SPACE + sign for sign in word)[1:]
