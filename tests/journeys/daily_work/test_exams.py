"""An office sets an exam from a Word file, and a member practises what was wrong."""

import re
from io import BytesIO

import pytest
from docx import Document

pytestmark = [pytest.mark.browser, pytest.mark.slow]
LINES = ("1.支部党员大会一般多久召开一次？（B）", "A.每月 B.每季度", "2.党费按月交纳。（√）")


def build_word_file() -> bytes:
    document = Document()
    file = BytesIO()
    for line in LINES:
        document.add_paragraph(line)
    document.save(file)
    return file.getvalue()


def test_an_exam_is_set_from_word_and_its_wrong_answers_are_practised(hand):
    hand.become("liangdong")
    hand.open_from_menu("学习培训")
    hand.tap("从 Word 创建考试")
    hand.attach(hand.page.locator("input[type=file]"), "六月测试.docx", build_word_file())
    hand.expect_text("共2道题，每题分值相同，满分100分")
    hand.tap("发布考试")
    hand.expect_text("60分（满分100），答对2题即合格")
    hand.took_at_most(clicks=6)

    key = hand.page.url.split("/")[-2]
    hand.become("tianyulin", f"/exams/mine/{key}/")
    hand.tap("开始答题")
    hand.expect_text(re.compile(r"还剩\d+分钟"))
    for step in (hand.page.get_by_label("每月"), "下一题", hand.page.get_by_label("正确"), "检查并交卷", "交卷"):
        hand.tap(step)
    hand.expect_text("答对1题")

    hand.start_counting()
    for step in ("再练错题", hand.page.get_by_label("每季度"), "核对答案"):
        hand.tap(step)
    hand.expect_text("回答正确")
    hand.took_at_most(clicks=3)
