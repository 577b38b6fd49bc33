"""Readers of English meet no Chinese, readers of Chinese no English, those of traditional signs no simplified ones."""

import re
from collections.abc import Iterator

from taizhang.kernel.language import traditional
from taizhang.web.ui.formats import PERIOD_CODE
from tests.everywhere.crawls.pages.crawl import ENGLISH, TRADITIONAL, Crawl, Visit
from tests.web.languages import TAGS
from tests.web.languages.reading import WIDE, names, read, without

# Signs of the product that are the same in every language.
SIGNS = {"台", "简", "繁", "EN"}
# What is typed or cited as it stands, whatever the reader's language.
LITERAL = [
    "2027-02-05 至 2027-02-11 休 春节",
    "国办发明电〔2017〕12号",
    "国家档案局令第8号",
    "督办通知书〔2018〕1号",
    "第1期",
    "台账60分，实地督查40分",
    "本季度任务的完成情况，按制度清单权重",
    "督查评分，满分为评分表总分",
    "主要看下级党组织的任务完成情况和本级的审核",
    "下级各党组织应完成任务的完成比例",
    "报送本级的记录在7天内通过或退回的比例；不承担审核的不计此项",
    "本级应完成任务的完成比例",
    "上级对本级的实地评分",
    "以实施“基层党建全面提升年”行动为抓手，明确一个提升主题、健全三项机制、实施六大工程，形成全区党建“136”总体工作思路。",
    "学习报告",
    "领学原文",
    "中国共产党党员教育管理工作条例 第二十五条",
    "互联网政务应用安全管理规定",
]
TYPED = re.compile(r"休|上班|按周")
DEFINITION = "register: "  # how the YAML of a register begins
APART = ("/gallery/",)  # made of invented rows, for those who build; not served outside of development
ALONE = ("/field/",)  # without the site around it: what works without a signal cannot ask for another language
SENTENCE = re.compile(r"[A-Za-z]{2,}(?:,? [A-Za-z]{2,}){2,}")  # three words that nobody translated


def check_language(crawl: Crawl) -> Iterator[str]:
    typed = [*LITERAL, *names()]
    for visit in crawl.visits:
        if visit.is_html and not visit.address.startswith("/api/v1/"):
            yield from (f"{visit} lacks {mark}" for mark in _list_missing_marks(visit))
            yield from (f"{visit} says {text!r}" for text in _list_foreign_texts(visit, typed))


def _list_missing_marks(visit: Visit) -> list[str]:
    """List what a page fails to say about its own language and, unless it stands alone, about the others."""
    tag = TAGS[visit.language]
    offered = ('action="/language/"', f'value="{visit.language}" lang="{tag}" aria-pressed="true"')
    marks = (f'<html lang="{tag}"', *(() if visit.address.startswith(ALONE) else offered))
    return [mark for mark in marks if visit.is_whole_page and mark not in visit.response.text]


def _list_foreign_texts(visit: Visit, typed: list[str]) -> Iterator[str]:
    """Yield the texts in another language that nobody typed, and those with the code of a period."""
    for text in () if visit.address.startswith(APART) else read(visit.response.text):
        is_suspect = text not in SIGNS and not text.startswith(DEFINITION) and _is_foreign(text, visit.language)
        if PERIOD_CODE.search(text) or (is_suspect and _is_foreign(without(text, typed), visit.language)):
            yield text


def _is_foreign(text: str, language: str) -> bool:
    if language == ENGLISH:
        return bool(WIDE.search(TYPED.sub("", text)))
    return bool(SENTENCE.search(text)) or (language == TRADITIONAL and traditional(text) != text)
