"""Sheets filled in people's own words give the record that they mean."""

import json
from datetime import date, time

import pytest

from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.records.actions import paper
from taizhang.domain.records.models import Activity
from taizhang.domain.records.paper.blanks import build_single_blank
from tests.domain.records.paper.filling import Hand, book_of, sent
from tests.domain.refusals import refused
from tests.support.factories import records as made

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 5, 16)


@pytest.fixture
def branch(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return made.branch(9)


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


@pytest.mark.parametrize("words", [["未到", "没来", "缺"], ["Ｘ", "×", "9"]])
def test_whoever_is_marked_as_missing_was_absent_and_not_on_leave(branch, filled, words):
    assert [presence for presence, _reason in mark_members(branch, filled, words)] == ["absent"] * 3


def test_a_reason_is_leave(branch, filled):
    reasons = {"2": "事假", "因公出差": "因公出差", "请假：看孩子": "请假：看孩子", "住院": "住院"}
    assert mark_members(branch, filled, reasons) == [("leave", reason) for reason in reasons.values()]


def test_none_is_no_guest_no_topic_and_no_decision(branch, filled):
    book, hand = filled
    hand.put("议题2", "无")
    hand.put("列席人员", "无")
    hand.below("决议", "无", right=1)
    hand.below("责任人", "/")
    hand.below("完成期限", "—")
    hand.put("主讲人", "无")
    record = entered(branch, book)
    assert (record.topics, record.guest_names, record.lecturer) == (["学习党的十九大精神"], [], "")
    assert not record.decisions.exists()


@pytest.mark.parametrize("name", ["B1党员2", "B1党 员2", "B1党员2同志", "Ｂ1党员2 书记"])
def test_the_chair_is_found_however_the_name_is_written(branch, filled, name):
    book, hand = filled
    hand.put("主持人", name)
    assert entered(branch, book).chair.name == "B1党员2"


def test_days_and_times_are_read_as_people_write_them(branch, filled):
    book, hand = filled
    hand.put("日期", "2018年5月15日（星期二）")
    hand.put("开始时间", "下午3点")
    hand.put("结束时间", "16时30分")
    record = entered(branch, book)
    assert (record.held_on, record.starts_at, record.ends_at) == (date(2018, 5, 15), time(15), time(16, 30))


def test_a_hidden_sheet_that_a_program_added_is_passed_over(branch, filled):
    book, _hand = filled
    added = book.create_sheet("WpsReserved_CellImgList")
    added["A1"] = "x"
    added.sheet_state = "veryHidden"
    assert entered(branch, book).topics == ["学习党的十九大精神"]


def test_an_empty_line_that_was_removed_takes_nothing_with_it(branch, filled):
    book, hand = filled
    hand.sheet.merged_cells.ranges.clear()  # this program would leave them where they were
    hand.sheet.delete_rows(hand.find("议题4")[0])
    assert entered(branch, book).topics == ["学习党的十九大精神"]


def made_earlier(sheet) -> None:
    """Take away what tells a sheet's own texts: those of earlier versions have none."""
    mark, _space, rest = sheet["A1"].value.partition(" ")
    sheet["A1"] = f"{mark} {json.dumps({**json.loads(rest), 'printed': []})}"


@pytest.mark.parametrize("earlier", [False, True])
@pytest.mark.parametrize(("label", "text"), [("地点", "地点：村部会议室"), ("议题3", "学习党章"), ("2", "修活动室")])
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


def test_names_on_the_line_for_signatures_are_no_mistake(branch, filled):
    book, hand = filled
    cell = hand.sheet.cell(*hand.find("主持人（签字）："))
    cell.value = "主持人（签字）：B1党员0"
    assert entered(branch, book).topics == ["学习党的十九大精神"]


def test_a_theme_is_found_by_its_name_and_people_served_may_have_a_unit(branch, filled):
    book, hand = filled
    hand.put("活动主题", "愚公 精神")
    hand.put("服务群众人次", "35人次")
    record = entered(branch, book)
    assert (record.theme, record.served) == ("yugong", 35)


@pytest.mark.parametrize(("box", "text"), [("议题2", "讨论发展党员"), ("B1党员4", "住院"), ("B1党员3", "出席")])
def test_a_sheet_that_is_sent_again_says_whether_it_differs_from_its_record(branch, filled, box, text):
    def differs() -> bool:
        return paper.upload_sheets(uploads=[sent(book)], where=WholeTree(), by=branch.recorder).seen[0]["differs"]

    book, hand = filled
    hand.put("B1党员3", "因公出差")
    entered(branch, book)
    assert not differs()
    hand.put(box, text)
    assert differs()
