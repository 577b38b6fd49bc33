"""Only a row's own cells decide how far an applicant is, and the preview says which cell does."""

from dataclasses import replace
from datetime import date

import pytest

from taizhang.core.actor import Channel
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.registers.models import Entry
from tests.domain.procedures.applicant_lists import CODE, EARLIER, FIRST, HEADS, SECOND, list_days
from tests.domain.registers.imports.offering import workbook
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import register
from tests.support.scenarios.people import assemble
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ON_THE_PAGE = replace(SEED, channel=Channel.WEB)
APPLICANT = ["孟书瑶", FIRST, "1992.4.17", "2018.3.5", ""]
ACTIVIST = ["杜云川", SECOND, "1988.11.2", "2016.9.1", "2017.3.6"]


@built_once
def assemble_with_register():
    cast = assemble()
    register(CODE)
    return cast


@pytest.fixture(autouse=True)
def cast(db):
    return assemble_with_register()


@pytest.fixture
def preview(cast):
    def read(file, answers=None, by=ON_THE_PAGE):
        file.seek(0)
        given = {"register": CODE, "organization": cast.district.code, **(answers or {})}
        return import_runs.preview(kind="register", file=file, name=file.name, answers=given, where=WholeTree(), by=by)

    return read


def store(seen):
    return import_runs.apply_in_transaction(run=seen.run, where=WholeTree(), by=ON_THE_PAGE)


def list_open(seen) -> dict[str, list[str]]:
    assert seen.run.refused == []
    return {question["key"]: list(dict(question["options"])) for question in seen.run.open_questions}


def list_lines(seen, effect: str) -> list[tuple[str, str, str]]:
    """Return the subject, the first part of the outcome and the ground of each line of the result."""
    lines = seen.results.get(effect, ())
    return [(line.subject, line.outcome.split(" · ")[0], line.ground) for line in lines]


def choose_values(seen, *words: str) -> dict[str, str]:
    (question,) = (question for question in seen.run.questions if question["key"] == "leave-out")
    return {"leave-out": ",".join(code for code, label in question["options"] if any(w in label for w in words))}


@pytest.mark.parametrize(
    "above",
    [
        ["说明：转为正式党员后不再列入本表。"],
        ["基本情况", "", "", "第一阶段：申请", "第二阶段：预备党员"],
        ["2018年发展对象推荐人选名单"],
        ["可接收入党积极分子"],
    ],
)
def test_a_line_above_the_table_is_a_proposal_that_can_be_denied(preview, above):
    file = workbook(["发展党员工作台账"], above, HEADS[:5], APPLICANT, ACTIVIST)
    for by in (SEED, ON_THE_PAGE):
        assert list_open(preview(file, by=by)) == {"titled": ["yes", "no"]}
    members = Membership.objects.count()
    seen = preview(file, {"titled": "no", "unlisted": "enter"})
    assert list_lines(seen, "new") == [
        ("孟书瑶", "入党申请人", "申请入党时间 2018-03-05"),
        ("杜云川", "入党积极分子", "确定为积极分子时间 2017-03-06"),
    ]
    store(seen)
    assert (set(Entry.objects.values_list("step", flat=True)), Membership.objects.count()) == (
        {"applied", "chosen"},
        members,
    )


def test_sheets_that_are_named_after_stages_are_confirmed_once(preview):
    file = workbook(入党积极分子=[HEADS[:5], APPLICANT, ACTIVIST], 预备党员=[HEADS[:3], ["宋清和", FIRST, "1991.2.3"]])
    (question,) = preview(file).run.questions
    assert (question["example"], list(dict(question["options"]))) == ("孟书瑶、宋清和", ["yes", "no", "each"])
    assert list(list_open(preview(file, {"titled": "each", "titled:预备党员": "no"}))) == ["titled:入党积极分子"]
    assert list_open(preview(file, {"titled": "no"})) == {"no-stage": ["keep", "skip"]}
    assert preview(file, {"titled": "no", "no-stage": "skip"}).run.added == 2
    assert list(list_open(preview(file, by=SEED))) == ["titled"]
    seen = preview(file, {"titled": "yes", "unlisted": "enter"})
    assert list_lines(seen, "new")[2:] == [
        ("宋清和", "预备党员", "标题“预备党员”"),
        ("宋清和", "作为预备党员加入党员名册", "已答复“已经审批”"),
    ]
    store(seen)
    again = preview(file)
    assert (again.run.questions, again.run.unchanged) == ([], 3)


def test_details_and_days_on_two_sheets_are_joined_and_unknown_headings_get_proposals(preview):
    people = [
        [*HEADS[:3], "组织身份", "去向"],
        [*APPLICANT[:3], "发展对象", ""],
        [*ACTIVIST[:3], "积极分子", ""],
        ["韩雪松", FIRST, "1985.10.3", "积极分子", "已去世"],
    ]
    days = [
        ["姓名", "入团时间", "申请入党时间", "约谈时间", "确定为积极分子时间", "党校培训结业时间", "培养联系人"],
        ["杜云川", "2003.5.4", "2016.9.1", "2016.9.20", "2017.3.6", ""],
        ["孟书瑶", "2007.5.4", "2016.3.7", "2016.3.21", "2016.10.10", "2018.4.20"],
        ["韩雪松", "2000.5.4", "2016.3.7", "2016.3.21", "2016.10.10", ""],
    ]
    file = workbook(人员=people, 时间=days, 联系人=[["姓名", "职务"], ["周建华", "书记"]])
    seen = preview(file)
    proposed = {key: options[0] for key, options in list_open(seen).items() if key != "leave-out"}
    assert proposed == {
        "meaning:人员!D1": "case:stage",
        "meaning:时间!D1": "step:talked",
        "meaning:时间!F1": "step:schooled",
    }
    seen = preview(file, proposed | choose_values(seen, "已去世"))
    assert ("孟书瑶", "发展对象", "组织身份 发展对象") in list_lines(seen, "new")
    store(seen)
    assert set(Entry.objects.values_list("name", "organization__code", "step")) == {
        ("孟书瑶", "HJ1", "schooled"),
        ("杜云川", "HJ2", "chosen"),
    }
    assert list_days("杜云川")["talked"] == date(2016, 9, 20)
    assert Person.objects.get(name="杜云川").born_on == date(1988, 11, 2)

    twice = workbook(
        人员=[HEADS[:3], ["许望舒", FIRST], ["许望舒", SECOND]], 时间=[days[0][::2], ["许望舒", "2016.9.1"]]
    )
    assert [(fault["sheet"], fault["row"]) for fault in preview(twice).run.refused] == [("时间", 2)]


def test_the_next_list_corrects_days_and_names_and_ends_the_cases_that_it_ends(preview):
    heads = [*HEADS[:7], "备注"]
    leaving = ["韩雪松", FIRST, "1985.10.3", *EARLIER, ""]
    member = ["宋清和", FIRST, "1991.2.3", *EARLIER, "2018.1.9"]
    store(preview(workbook(heads, APPLICANT, ACTIVIST, leaving, member), {"unlisted": "enter"}))
    before = set(Entry.objects.values_list("name", "step"))

    renamed = ["孟书遥", *APPLICANT[1:]]
    file = workbook(heads, renamed, [*ACTIVIST[:4], "2017.3.16"], [*leaving, "本人放弃"], [*member, "已转出"])
    answers = choose_values(preview(file), "本人放弃", "已转出")
    asked = list_open(preview(file, answers))
    assert list(asked) == ["person:2", "changed-days", "ended"]
    answers |= {"person:2": asked["person:2"][0], "changed-days": "correct", "ended": "withdrawn"}
    seen = preview(file, answers)
    assert seen.run.questions == []
    assert list_lines(seen, "ended") == [("韩雪松", "本人撤回申请", "已选择不导入该行。")]
    assert [line[0] for line in list_lines(seen, "unchanged")] == ["宋清和"]
    run = store(seen)
    assert dict(Entry.objects.values_list("name", "step")) == {
        "孟书遥": "applied",
        "杜云川": "chosen",
        "韩雪松": "withdrawn",
        "宋清和": "filed",
    }
    assert list_days("杜云川")["chosen"] == date(2017, 3, 16)
    assert not Person.objects.filter(name="孟书瑶").exists()
    undo_import(run=run, by=SEED)
    assert set(Entry.objects.values_list("name", "step")) == before
    assert list_days("杜云川")["chosen"] == date(2017, 3, 6)
