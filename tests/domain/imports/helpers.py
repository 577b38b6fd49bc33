"""Constants and steps that several test files share."""

import io
from pathlib import Path

import openpyxl

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.imports.corrections import workbooks
from taizhang.domain.imports.files.storage import pack_files
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import ImportRun
from tests.domain.imports.offering import offer, sheet
from tests.support.factories.orgs import SEED, id_number, organization

GIVEN = {"where": WholeTree(), "by": SEED, "fictional": True}
FILES = Path(__file__).parent / "files"
FIRST = "淮河社区第一支部"
SECOND = "淮河社区第二支部"
HEADS = ["姓名", "公民身份号码", "入党日期"]
PEOPLE = [[f"赵{sign}", id_number(serial), "2001-07-01"] for serial, sign in enumerate("甲乙丙", start=40)]


def offered(files: dict[str, list[list[str]]], **answers: str):
    """The preview of some workbooks, after answers if there are any."""
    file = pack_files([(f"{name}.xlsx", sheet(rows, name="Sheet1")) for name, rows in files.items()])
    seen = import_runs.preview(kind="district", file=file, name="表", **GIVEN)
    return import_runs.answer(run=seen.run, answers=answers, **GIVEN) if answers else seen


def apply(run: ImportRun) -> ImportRun:
    return import_runs.apply_in_transaction(run=run, where=WholeTree(), by=SEED, fictional=True)


def answer_and_apply(run: ImportRun, answer: str) -> ImportRun:
    [question] = run.questions
    given = {"where": WholeTree(), "by": SEED, "fictional": True}
    answered = import_runs.answer(run=run, answers={question["key"]: answer}, **given).run
    return import_runs.apply_in_transaction(run=answered, **given)


def found_huaihe(cast) -> None:
    """The two branches that the files are about."""
    for number, name in enumerate((FIRST, SECOND), start=1):
        organization(Kind.BRANCH, under=cast.community, name=f"中共{name}委员会", short_name=name, code=f"HH-0{number}")


def seen(name: str):
    with (FILES / name).open("rb") as file:
        return offer(file, name=name)


def answered(run: ImportRun, **answers: str):
    return import_runs.answer(run=run, answers=answers, where=WholeTree(), by=SEED, fictional=True)


def corrections(run) -> io.BytesIO:
    file = io.BytesIO()
    workbooks.corrections(run, file)
    file.seek(0)
    return file


def sent_back(run, change) -> io.BytesIO:
    """The corrections of a run after somebody has worked in their first sheet."""
    book = openpyxl.load_workbook(corrections(run))
    change(book.worksheets[0])
    again = io.BytesIO()
    book.save(again)
    again.seek(0)
    return again
