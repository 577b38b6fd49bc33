"""Sheets filled in people's own words give the record that they mean."""

import json
from datetime import date, time

import pytest

from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.records.actions import paper
from taizhang.domain.records.models import Activity
from taizhang.domain.records.paper.blanks import build_single_blank
from tests.domain.records.paper.filling import Hand, book_of, sent
from tests.domain.refusals import refused
from tests.support.factories import records as made
from tests.support.snapshots import once_built

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 16)


@pytest.fixture
def branch(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return once_built("branch on paper", made.branch)


@pytest.fixture
def filled(branch):
    book = book_of(build_single_blank(branch.place, ["L05"], DAY))
    hand = Hand(book.worksheets[0])
    hand.put("议题1", "学习党的十九大精神")
    return book, hand


def entered(branch, book) -> Activity:
    upload = paper.upload_sheets(uploads=[sent(book)], where=WholeTree(), by=branch.recorder)
    assert [each["wrong"] for each in upload.seen] == [[]]
    paper.submit_sheets(upload=upload, where=WholeTree(), by=branch.recorder)
    return Activity.objects.get()


def test_whoever_is_marked_as_there_in_any_word_was_there(branch, filled):
    book, hand = filled
    for number, word in enumerate(["出席", "已到", "签到", "V", "○", "对", "√", "无", "参 加"]):
        hand.put(f"B1党员{number}", word, nth=2 if number == 0 else 1)  # the first stands there as chair too
    record = entered(branch, book)
    assert (record.expected, record.present) == (9, 9)


def mark_members(branch, filled, words) -> list[tuple[str, str]]:
    """Enter a sheet with a word beside each of some members; return the presence and the reason of each."""
    book, hand = filled
    names = [f"B1党员{number}" for number in range(3, 3 + len(words))]
    for name, word in zip(names, words, strict=True):
        hand.put(name, word)
    lines = entered(branch, book).attendances.values_list("presence", "reason")
    return [lines.get(person__name=name) for name in names]


def test_whoever_is_marked_as_missing_was_absent_and_a_reason_is_leave(branch, filled):
    marks = mark_members(branch, filled, ["未到", "Ｘ", "9", "2", "因公出差", "请假：看孩子"])
    assert [presence for presence, _reason in marks[:3]] == ["absent"] * 3
    assert marks[3:] == [("leave", "事假"), ("leave", "因公出差"), ("leave", "请假：看孩子")]

    # A sheet that is sent again says whether it differs from its record.
    book, hand = filled
    for word, differs in (("未到", False), ("出席", True)):
        hand.put("B1党员3", word)
        upload = paper.upload_sheets(uploads=[sent(book)], where=WholeTree(), by=branch.recorder)
        assert upload.seen[0]["differs"] == differs


def made_earlier(sheet) -> None:
    """Take away what tells a sheet's own texts: those of earlier versions have none."""
    mark, _space, rest = sheet["A1"].value.partition(" ")
    sheet["A1"] = f"{mark} {json.dumps({**json.loads(rest), 'printed': []})}"


@pytest.mark.parametrize(("label", "text", "earlier"), [("地点", "地点：村部会议室", False), ("2", "修活动室", True)])
def test_what_is_written_over_a_label_is_not_lost_without_a_word(branch, filled, label, text, earlier):
    book, hand = filled
    if earlier:
        made_earlier(hand.sheet)
        paper.upload_sheets(uploads=[sent(book)], where=WholeTree(), by=branch.recorder)  # as it is, it is taken
    cell = hand.sheet.cell(*hand.find(label))
    cell.value = text
    with refused("paper.outside") as refusal:
        paper.upload_sheets(uploads=[sent(book)], where=WholeTree(), by=branch.recorder)
    assert cell.coordinate in refusal.value.sentence()


def test_who_is_written_into_a_free_place_of_the_roll_is_not_lost(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    branch = made.branch(7)
    book = book_of(build_single_blank(branch.place, ["L05"], DAY))
    hand = Hand(book.worksheets[0])
    row, column = hand.find("B1党员6")
    hand.sheet.cell(row, column + 2).value = "王新"
    with refused("paper.outside") as refusal:
        paper.upload_sheets(uploads=[sent(book)], where=WholeTree(), by=branch.recorder)
    assert f"D{row}" in refusal.value.sentence()


def test_boxes_are_read_as_people_write_them_and_a_programs_hidden_sheet_is_passed_over(branch, filled):
    book, hand = filled
    hand.put("活动主题", "愚公 精神")
    hand.put("服务群众人次", "35人次")
    hand.put("日期", "2018年5月15日（星期二）")
    hand.put("开始时间", "下午3点")
    hand.put("结束时间", "16时30分")
    hand.put("主持人", "Ｂ1党员2 书记")
    for box in ("议题2", "列席人员", "主讲人"):
        hand.put(box, "无")
    hand.below("决议", "无", right=1)
    hand.below("责任人", "/")
    hand.sheet.cell(*hand.find("主持人（签字）：")).value = "主持人（签字）：B1党员0"
    added = book.create_sheet("WpsReserved_CellImgList")
    added["A1"] = "x"
    added.sheet_state = "veryHidden"

    record = entered(branch, book)
    assert (record.theme, record.served, record.chair.name) == ("yugong", 35, "B1党员2")
    assert (record.held_on, record.starts_at, record.ends_at) == (date(2018, 5, 15), time(15), time(16, 30))
    assert (record.topics, record.guest_names, record.lecturer) == (["学习党的十九大精神"], [], "")
    assert not record.decisions.exists()
