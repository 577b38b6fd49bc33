"""The states in columns that are not imported are one question, whatever the kind of import."""

import io
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.records.models import Activity
from tests.domain.imports.offering import offer, sheet
from tests.domain.refusals import refused
from tests.support.factories.orgs import SEED, id_number
from tests.support.scenarios.district import actor

pytestmark = pytest.mark.slow
HEADS = ["党组织", "会议日期", "会议类型", "会议主题", "完成情况", "删除时间"]
BRANCH = "汇金社区第一支部"


def meetings(*cells: list, first_day: int = 1) -> io.BytesIO:
    """A list with a meeting for each pair of last cells."""
    rows = ([BRANCH, date(2018, 5, day), "党员大会", f"议题{day}", *last] for day, last in enumerate(cells, first_day))
    return sheet([HEADS, *rows])


def list_codes(run: ImportRun) -> dict[str, str]:
    (question,) = (question for question in run.questions if question["key"] == "leave-out")
    return {label: code for code, label in question["options"][1:]}


def test_the_page_asks_once_and_remembers_the_answer_until_a_new_value_appears(town, enter):
    def send(file: io.BytesIO) -> ImportRun:
        upload = SimpleUploadedFile("会议.xlsx", file.getvalue())
        client.post("/settings/?view=imports", {"kind": "meetings", "file": upload})
        return ImportRun.objects.get(state="previewed")

    def answer(run: ImportRun, **data) -> None:
        client.post(f"/imports/{run.pk}/answers/", {"key": "leave-out", **data})
        run.refresh_from_db()

    def store(run: ImportRun) -> None:
        import_runs.apply_in_transaction(run=run, where=WholeTree(), by=by)

    client = enter(town.street_officer)
    by = actor(town.street_officer, SEED.at)
    run = send(meetings(["已完成"], ["未完成"], ["已完成", "2018.5.9"], ["已完成"]))
    codes = list_codes(run)
    assert list(codes) == ["完成情况：未完成（1行）", "完成情况：已完成（3行）", "删除时间：填有日期（1行）"]
    assert "完成情况：未完成（1行）" in client.get(f"/imports/{run.pk}/").content.decode()
    with refused("imports.questions"):
        store(run)
    unfinished, finished, deleted = codes.values()
    answer(run, ticked=["keep", finished])
    assert run.added == 1
    answer(run, ticked=["keep", finished], answer="keep")
    assert run.added == 4
    answer(run, ticked=["keep", unfinished, deleted])
    store(run)
    assert sorted(Activity.objects.values_list("held_on__day", flat=True)) == [1, 4]

    # A month without these values does not forget them.
    store(send(meetings(["已完成"], first_day=10)))
    run = send(meetings(["未完成"], ["已完成"], first_day=12))
    assert (run.added, run.open_questions) == (1, [])
    store(run)
    (question,) = send(meetings(["未完成"], ["作废"], first_day=20)).open_questions
    assert (question["key"], question["proposed"]) == ("leave-out", unfinished)


def test_a_program_must_answer_too(town):
    def send(**answers: str) -> ImportRun:
        run = offer(meetings(["未完成"]), "meetings").run
        return import_runs.answer(run=run, answers=answers, where=WholeTree(), by=SEED).run

    run = offer(meetings(["未完成"]), "meetings").run
    (code,) = list_codes(run).values()
    with refused("imports.questions"):
        import_runs.apply_in_transaction(run=run, where=WholeTree(), by=SEED)
    import_runs.apply_in_transaction(run=send(**{"leave-out": "keep"}), where=WholeTree(), by=SEED)
    assert "未完成" not in str(ImportRun.objects.get(state="applied").questions)
    left_out = send(**{"leave-out": code, "gone": "keep"})
    assert (left_out.added, left_out.unchanged, left_out.refused, left_out.open_questions) == (0, 0, [], [])
    with refused("imports.correction"):
        send(**{"leave-out": "未完成"})


def test_protected_columns_and_remarks_with_their_own_question_are_not_shown(town):
    heads = ["姓名", "身份证号", "入党时间", "所在支部", "是否删除", "紧急联系人电话", "去向", "留言"]
    cells = [["是", "不详", "", ""], ["否", "", "已去世", ""], ["否", "", "", "找12900000001"], ["否", "", "", ""]]
    names = "甲乙丙丁"
    rows = ([f"赵{name}", id_number(70 + place), "1998.07", BRANCH, *cells[place]] for place, name in enumerate(names))
    run = offer(sheet([heads, *rows])).run
    assert [question["key"] for question in run.open_questions] == ["remarks", "leave-out"]
    assert list(list_codes(run)) == ["是否删除：是（1行）", "是否删除：否（3行）"]
