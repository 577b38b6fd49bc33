"""A number is read as people type it, and written as GB/T 9704-2012 (7.2.5) wants it."""

import pytest

from taizhang.kernel.text.document_numbers import DocumentNumber, read_document_number, read_issue_number


@pytest.mark.parametrize(
    "typed",
    [
        "二七发〔2018〕20号",
        "二七发[2018]20号",
        "二七发（2018）20号",
        "二七发(2018)第20号",
        "二七发【2018】020号",
        "二七发［２０１８］２０号",
        "二七发﹝2018﹞20",
        " 二七发 〔2018年〕 第 20 号\u200b",
    ],
)
def test_every_usual_spelling_is_the_same_number(typed):
    assert str(read_document_number(typed)) == "二七发〔2018〕20号"


def test_a_part_of_a_number_is_read_without_inventing_the_rest():
    assert read_document_number("第20号") == DocumentNumber("", 0, 20)
    assert read_document_number("[2018]20") == DocumentNumber("", 2018, 20)


@pytest.mark.parametrize(
    "typed",
    ["", "二七发", "二七发〔18〕20号", "二七发〔2018〕0号", "二七发〔2018〕2 0号", "二七发201820号", "<b>〔2018〕1号"],
)
def test_anything_else_is_no_number(typed):
    assert read_document_number(typed) is None


def test_an_issue_may_also_have_its_place_among_all_issues():
    read = [read_issue_number(typed) for typed in ("５", "第05期", "第5期 (总第65期)", "5号", "第0期")]
    assert [number and str(number) for number in read] == ["第5期", "第5期", "第5期（总第65期）", None, None]
