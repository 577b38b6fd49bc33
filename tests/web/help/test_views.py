"""Help by question and by post, the tour that is put away, and the rule where the question arises."""

import re
from itertools import cycle

import pytest
from django.test import Client

from taizhang.domain.preferences.models import Tour
from taizhang.web.help.topics import load_posts, load_topics
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow
OFFER = "data-tour-start"


def read(client: Client, address: str) -> str:
    return client.get(address, follow=True).content.decode()


def test_whoever_cannot_sign_in_finds_help(cast):
    assert "/help/sign-in/" in read(Client(), "/accounts/login/")
    assert "连续输错五次" in read(Client(), "/help/sign-in/")
    for address in ("/help/dues/", "/help/rules/dues/"):
        assert "基数5,001元的应交75.02元" in read(Client(), address)


def test_every_topic_and_guide_opens_for_everybody(cast):
    client = Client()
    guides = [f"/help/{kind}/{each.code}/" for kind in ("guides", "tours") for each in load_posts()]
    for address, language in zip([*(each.url for each in load_topics()), *guides], cycle(("zh-hans", "zh-hant", "en"))):
        client.cookies["django_language"] = language
        assert client.get(address).status_code == 200, (address, language)


def test_what_is_not_there_is_said(cast):
    for address in ("/help/nothing/", "/help/rules/nothing/", "/help/guides/nobody/", "/help/tours/nobody/"):
        page = Client().get(address)
        assert page.status_code == 404
        assert "没有关于" in page.content.decode()


def test_the_questions_of_my_post_come_first(cast):
    page = read(browser_of(cast.street_officer), "/help/")
    assert page.index("/help/review/") < page.index("其他问题") < page.index("/help/vote/")


def test_help_is_searched_in_the_words_of_the_reader(cast):
    client = browser_of(cast.secretary)
    for words, language, found in (
        ("退回", "zh-hans", "/help/returned/"),
        ("更正积分", "zh-hans", "/help/points/"),
        ("紅燒肉", "zh-hant", ""),
        ("記錄失實", "zh-hant", "/help/rules/false-records/"),
        ("undo", "en", "/help/decided/"),
        ("轉接", "zh-hant", "/help/rules/transfers/"),
    ):
        client.cookies["django_language"] = language
        page = read(client, f"/help/?q={words}")
        assert (found or 'class="tz-empty') in page, words


def test_institutions_are_found_too_by_who_may_read_the_pack(cast):
    assert "/help/institutions/L06/" in read(browser_of(cast.secretary), "/help/?q=批评和自我批评")
    assert "/help/institutions/L06/" not in read(Client(), "/help/?q=批评和自我批评")


def test_odd_searches_are_harmless(cast):
    for words in ("%", "<script>", "'", "a" * 3000, "\u202e"):
        assert Client().get("/help/", {"q": words}).status_code == 200
    assert "<script>alert" not in read(Client(), "/help/?q=<script>alert(1)</script>")


def test_a_user_puts_the_tour_away_and_takes_it_out_again_and_it_concerns_nobody_else(cast):
    client = browser_of(cast.secretary)
    for _time in range(2):
        client.post("/help/tours/secretary/ending/")
    assert Tour.objects.count() == 1
    assert OFFER not in read(client, "/")
    assert OFFER in read(browser_of(cast.other_secretary), "/")
    client.post("/help/tours/secretary/beginning/")
    assert OFFER in read(client, "/")


def test_without_a_script_the_steps_are_a_page(cast):
    page = read(Client(), "/help/tours/secretary/")
    assert page.count("<li>") >= 6
    assert "登记组织生活" in page


def test_a_stranger_puts_nothing_away(cast):
    assert Client().post("/help/tours/secretary/ending/").status_code == 302
    assert not Tour.objects.exists()


def test_each_institution_tells_rule_source_and_example(cast):
    client = browser_of(cast.member)
    for code in [f"L{number:02}" for number in range(1, 20)]:
        part = client.get(f"/help/institutions/{code}/", headers={"hx-request": "true"}).content.decode()
        assert "<html" not in part, code
        assert re.search('tz-help-example">示例', part), code
        assert "来源：" in part, code
    assert "<html" in read(client, "/help/institutions/L05/")


def test_an_institution_that_is_not_in_the_pack_is_said(cast):
    assert browser_of(cast.member).get("/help/institutions/L99/").status_code == 404
