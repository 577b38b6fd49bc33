"""The rows of a form are right, or the user is asked."""

from datetime import date

import pytest

from taizhang.domain.filling.selections import describe_rows
from taizhang.domain.filling.summary import list_proposed_samples
from taizhang.domain.orgs.actions.memberships import end_membership
from taizhang.domain.orgs.actions.people import PersonEntry
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.registers.actions.arrivals import IncomingLetter, register_arrival
from tests.domain.filling.clerks import Desk
from tests.support.factories import orgs
from tests.support.factories.filling import blank_form
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import entry, register, step_taken

pytestmark = pytest.mark.slow
PEOPLE = ("姓名", "性别")
JOINING = "register.joining-the-party"


def test_a_title_a_file_name_or_the_headings_raise_the_question_with_the_likely_answer_first(town):
    register("joining-the-party")
    register("transfers")
    for title, name, headings, first in (
        ("拟吸收预备党员名单", "1.xlsx", PEOPLE, f"{JOINING}+stage+发展对象"),
        ("", "去世党员.xlsx", PEOPLE, "members.died"),
        ("", "1.xlsx", ("姓名", "转入单位"), "register.transfers+stage+办理中或已转出"),
        ("参加抗洪党员名册", "1.xlsx", PEOPLE, "-"),
        ("困难党员信息表", "1.xlsx", PEOPLE, "-"),
        ("优秀支部书记名单", "1.xlsx", PEOPLE, "-"),
        ("学习明细表", "1.xlsx", ("学习时间", "主办方", "是否结业"), "-"),
        ("", "1.xlsx", ("姓名", "鞋码", "身高"), "members"),
        ("软弱涣散党组织名单", "1.xlsx", ("党支部", "书记"), "-"),
    ):
        assert Desk(town.secretary, blank_form(headings, title=title), name=name).questions["rows"][0] == first
    assert Desk(town.secretary, blank_form(PEOPLE, title="某某镇2018年党员花名册")).filling.is_ready


def test_one_answer_lists_the_activists_with_the_days_of_their_steps(town):
    joining = register("joining-the-party")
    day = date(2018, 3, 1)
    for name, steps in (("林申", ["applied"]), ("林积", ["applied", "talked", "chosen"])):
        applicant = entry(joining, town.first, day, name=name, born_on="1990-06-01")
        for step in steps:
            step_taken(applicant, step, day)
    form = blank_form(["姓名", "年龄", "申请入党年月"], [()], title="入党积极分子名册")
    desk = Desk(town.secretary, form, {"rows": f"{JOINING}+stage+入党积极分子"})
    assert desk.rows() == [("林积", 27, "2018-03")]
    assert describe_rows(desk.filling.parts[0], desk.filling.dialogue) == "One activist in each row; people in all: 1."
    counted = Desk(town.secretary, blank_form(["党支部", "入党申请人"], [()]), {"likely": "yes"})
    assert counted.rows()[0][1] == 1


def test_a_committee_is_listed_by_rank_without_those_below_it(town):
    form = blank_form(["职务", "姓名"], [()], title="委员名册")
    answers = {"rows": "members+own_committee", "likely": "yes"}
    assert Desk(town.street_officer, form, answers).filling.row_count == 0
    assert [row[0] for row in Desk(town.secretary, form, answers).rows()] == ["书记", "组织委员", "宣传委员"]


def test_a_member_who_died_is_named_as_such_and_is_listed_among_the_deaths(town):
    person = orgs.person(town.first, name="周建国")
    end_membership(person=person, on=date(2018, 4, 3), ground=Ending.DIED, because="病故", by=SEED)
    form = blank_form(PEOPLE, [["周建国"]])
    desk = Desk(town.secretary, form)
    assert "“周建国” in row 4 is no longer a member here (死亡, " in desk.told
    assert desk.rows() == [("周建国", None)]
    assert "死亡" not in Desk(town.other_secretary, form).told
    deaths = blank_form(["姓名", "去世年月"], [()], title="2018年去世党员名单")
    assert Desk(town.secretary, deaths, {"rows": "members.died"}).rows() == [("周建国", "2018-04")]


def test_the_rows_of_a_form_without_a_title_are_shared_only_under_its_file_name(town):
    form = blank_form(PEOPLE, title="")
    Desk(town.secretary, form, {"rows": "members+committee"}, name="4月支委.xlsx").write()
    assert Desk(town.secretary, form, name="5月支委.xlsx").filling.row_count == 3
    assert Desk(town.secretary, form, name="党员名册.xlsx").filling.row_count == 9


def test_a_form_about_one_month_lists_only_the_letters_of_transfer_of_that_month(town):
    transfers = register("transfers")
    for month, name in ((4, "林四"), (5, "林五")):
        day = date(2018, month, 2)
        member = str(orgs.person(town.first, name=name).pk)
        step_taken(entry(transfers, town.first, day, name=f"第{month}号", member=member, to="外区党委"), "letter", day)
    newcomer = PersonEntry(name="林来", organization=town.first, starts_on=day)
    register_arrival(register=transfers, letter=IncomingLetter("临7号", "外区党委"), person=newcomer, by=orgs.SEED)
    form = blank_form(["姓名", "转入单位", "是否有回执"], [()], title="2018年5月转出党员名单")
    desk = Desk(town.secretary, form, {"rows": "register.transfers+stage+办理中或已转出"})
    assert desk.rows() == [("林五", "外区党委", "否")]


def test_the_rows_and_sample_values_are_shown_before_unmarked_examples_are_replaced(town):
    filling = Desk(town.secretary, blank_form([*PEOPLE, "党籍状态"], [["王老师", "男", "在册"]])).filling
    assert describe_rows(filling.parts[0], filling.dialogue).endswith("examples are replaced: 9.")
    assert list_proposed_samples(filling.columns[2][1]) == ["正常"] * 3


def test_a_street_lists_the_committees_of_its_branches_in_the_words_of_the_form(town):
    def add_list(sheet):
        sheet.data_validation("B4", {"validate": "list", "source": ["支部书记", "支部副书记", "组织委员", "宣传委员"]})

    form = blank_form(["姓名", "职务（留空默认为委员）"], [()], title="支部委员会成员名单", prepare=add_list)
    desk = Desk(town.street_officer, form)
    proposals = desk.answer({"rows": desk.questions["rows"][0]}).filling.dialogue.proposals
    assert [row[1] for row in desk.answer(proposals).rows()[1:]] == ["支部书记", "组织委员", "宣传委员", "支部书记"]
    assert desk.answer({**proposals, desk.filling.columns[1][1].key: "-"}).rows()[1] == ("周建华", None)


def test_a_title_about_an_open_step_lists_those_who_await_it_with_their_deadline(town):
    joining = register("joining-the-party")
    day = date(2018, 3, 1)
    for name, steps in (("林申", ["applied"]), ("林谈", ["applied", "talked"])):
        applicant = entry(joining, town.first, day, name=name, born_on="1990-06-01")
        for step in steps:
            step_taken(applicant, step, day)
    desk = Desk(town.secretary, blank_form(["姓名", "谈话截止年月"], [()], title="未谈话入党申请人名单"))
    assert desk.answer({"rows": desk.questions["rows"][0], "likely": "yes"}).rows() == [("林申", "2018-04")]
    assert Desk(town.secretary, blank_form(PEOPLE, title="未培训发展对象名单")).questions["rows"][0] == "-"
