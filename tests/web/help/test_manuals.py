"""A manual has every topic of its post once, from the first sign-in to the end of the year, with pictures."""

import lxml.html
import pytest
from django.test import Client

from taizhang.web.help.chapters import load_chapters
from taizhang.web.help.manuals import PICTURE_FOLDER, POSTS_WITH_MANUAL, build_manual
from taizhang.web.help.topics import get_topic, list_topics_for_post
from tools.generate.screenshots import PICTURES


@pytest.mark.parametrize("post", POSTS_WITH_MANUAL)
def test_a_manual_has_every_topic_of_its_post_once(post):
    chapters = build_manual(post)
    codes = [section.topic.code for chapter in chapters for section in chapter.sections]
    assert sorted(codes) == sorted(topic.code for topic in list_topics_for_post(post)), "see chapters.yaml"
    assert (codes[0], chapters[-1].title.zh) == ("first-sign-in", "年底")


def test_every_picture_is_in_a_manual_and_is_taken_by_the_script():
    sections = [section for post in POSTS_WITH_MANUAL for chapter in build_manual(post) for section in chapter.sections]
    shown = {section.picture for section in sections if section.picture}
    taken = {f"manual/{post}/{topic}.webp" for post, topics in PICTURES["manuals"].items() for topic in topics}
    stored = {f"manual/{path.relative_to(PICTURE_FOLDER)}" for path in PICTURE_FOLDER.rglob("*.*")}
    assert shown == taken == stored


def test_the_chapters_name_only_topics_that_exist():
    assert [code for chapter in load_chapters() for code in chapter.topics if not get_topic(code)] == []


def test_a_manual_shows_the_texts_of_the_help_without_signing_in(cast):
    page = lxml.html.fromstring(Client().get("/help/manuals/secretary/").text)
    assert get_topic("record").steps[0].plain() in page.get_element_by_id("record").text_content()
    assert not page.xpath("//*[@id='review']")
    targets = page.xpath("//ol[@class='tz-manual-contents']//a/@href")
    assert {target.removeprefix("#") for target in targets} <= set(page.xpath("//@id"))
    assert "#record" in targets
    assert page.text_content().count("基数5,001元的应交75.02元") == 1


def test_a_post_without_a_manual_is_told_so(cast):
    assert Client().get("/help/manuals/audit_admin/").status_code == 404
