"""Readers of English meet no Chinese, readers of Chinese no English, those of traditional signs no simplified ones."""

import re
from collections.abc import Iterator

import pytest
from django.test import Client

from taizhang.domain.access.models import Account
from taizhang.kernel.language import traditional
from taizhang.web.ui.formats import PERIOD_CODE
from tests.everywhere.authorization.world import World, world
from tests.journeys.browser.pages import doors
from tests.journeys.browser.personal_pages import furnish
from tests.support.scenarios.district import browser_of
from tests.web.languages import TAGS
from tests.web.languages.helpers import NOUNS
from tests.web.languages.reading import WIDE, names, read, without
from tests.web.query_counts_helpers import pages

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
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
    "互联网政务应用安全管理规定",
]
TYPED = re.compile(r"休|上班|按周")
APART = {"/gallery/"}  # made of invented rows, for those who build; not served outside of development
ALONE = {"/field/"}  # without the site around it: what works without a signal cannot ask for another language
READ_EVERYWHERE = ("zh-hant", "en")  # Traditional Chinese is converted from simplified, so it has the same faults.
SENTENCE = re.compile(r"[A-Za-z]{2,}(?:,? [A-Za-z]{2,}){2,}")  # three words that nobody translated


def opened(there: World) -> Iterator[tuple[str, Client]]:
    """Every page with an address of its own and one of each noun, with the browser of somebody who may open it."""
    browsers: dict[Account | None, Client] = {None: Client()}
    for address, account in [*pages(there.cast).items(), *((one.url, one.account) for one in doors(there, *NOUNS))]:
        if account not in browsers:
            browsers[account] = browser_of(account)
        yield address, browsers[account]


def in_each_language(there: World) -> Iterator[tuple[str, str, str]]:
    """The address, the language and the text of every page; files are none, nor is what says no."""
    for address, client in opened(there):
        if address.startswith("/api/v1/"):
            continue
        for language in TAGS if address == "/" else READ_EVERYWHERE:
            client.cookies["django_language"] = language
            page = client.get(address, follow=True)
            if page.streaming or page.status_code != 200 or "html" not in page.headers.get("Content-Type", ""):
                break
            yield address, language, page.content.decode()


def unsaid(html: str, language: str, alone: bool) -> list[str]:
    """What a page fails to say about its own language and, unless it stands alone, the others."""
    offered = ('action="/language/"', f'value="{language}" lang="{TAGS[language]}" aria-pressed="true"')
    signs = (f'<html lang="{TAGS[language]}"', *(() if alone else offered))
    return [sign for sign in signs if "<html" in html and sign not in html]


def foreign(text: str, language: str) -> bool:
    """Whether a reader of the language meets another one in the text."""
    if language == "en":
        return bool(WIDE.search(TYPED.sub("", text)))
    return bool(SENTENCE.search(text)) or (language == "zh-hant" and traditional(text) != text)


def test_every_page_says_its_language_offers_the_others_and_speaks_no_other(demo_day, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    there = world()
    furnish(there)
    answers = list(in_each_language(there))  # before what was typed is gathered: opening a page may make more of it
    known = [*LITERAL, *names()]
    found = {}
    for address, language, html in answers:
        wrong = unsaid(html, language, address in ALONE)
        if address not in APART:
            texts = read(html)
            said = [text for text in texts if text not in SIGNS and foreign(text, language)]
            wrong += [text for text in texts if PERIOD_CODE.search(text)]
            wrong += [text for text in said if foreign(without(text, known), language)]
        found[f"{address} {language}"] = wrong
    assert len(found) > len(READ_EVERYWHERE) * (30 + len(NOUNS))
    assert {page: wrong for page, wrong in found.items() if wrong} == {}
