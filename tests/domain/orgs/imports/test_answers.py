"""Questions that a roster raises: asked once for a whole column or file, answered, remembered."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.import_runs import apply_import
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import Membership, Person
from tests.domain.orgs.imports.helpers import FIRST, HEADS, PEOPLE, answered, found_huaihe, seen
from tests.domain.orgs.imports.offering import numbers, offer, sheet
from tests.domain.refusals import refused
from tests.support.factories.orgs import SEED, id_number

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def huaihe(committed, files):
    found_huaihe(committed)


def test_a_month_stays_a_month():
    run = seen("roster-months.xlsx").run
    apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)
    person = Person.objects.get(name="张三")
    assert (person.joined_on, person.joined_month_only) == (date(1998, 7, 1), True)


def test_what_the_file_does_not_say_is_asked_once_for_all():
    people = [[*each[:2], "2017-07-01"] for each in PEOPLE]
    run = offer(sheet([["党员名册"], HEADS, *people])).run
    assert numbers(run) == (0, 0, 0, 0)
    assert [question["key"] for question in run.questions] == ["branch"]
    assert "3 people" in run.questions[0]["text"]
    with refused("imports.questions"):
        apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)
    run = answered(run, branch="HH-02").run
    assert [question["key"] for question in run.questions] == ["standing"]
    run = answered(run, standing="probationary").run
    assert (numbers(run), run.questions) == ((3, 0, 0, 0), [])
    apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)
    assert set(Membership.objects.filter(organization__code="HH-02").values_list("standing", flat=True)) == {
        "probationary"
    }


def test_whoever_joined_years_ago_is_never_probationary():
    people = [["赵甲", id_number(40), "1988-07-01"], ["赵乙", id_number(41), "2017-09-01"]]
    run = answered(offer(sheet([["党员名册"], HEADS, *people])).run, branch="HH-02").run
    (question,) = run.questions
    assert question["example"] == "赵乙"
    apply_import(run=answered(run, standing="probationary").run, where=WholeTree(), by=SEED, fictional=True)
    held = Membership.objects.filter(organization__code="HH-02").values_list("person__name", "standing")
    assert dict(held) == {"赵甲": "formal", "赵乙": "probationary"}


def test_a_word_of_the_offices_own_is_asked_once_and_remembered_for_the_next_file():
    def roster(people):
        return sheet([[*HEADS, "人员类别", "所在支部"], *([*each, "在册", FIRST] for each in people)])

    run = offer(roster(PEOPLE)).run
    (question,) = run.questions
    assert (question["key"], question["rows"]) == ("word:standing:在册", 3)
    assert ["formal", "正式党员"] in question["options"]
    run = answered(run, **{"word:standing:在册": "formal"}).run
    apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)
    others = [[f"钱{sign}", id_number(serial), "2001-07-01"] for serial, sign in enumerate("甲乙丙", start=50)]
    again = offer(roster(others)).run
    assert (numbers(again), again.questions) == ((3, 0, 0, 0), [])


def test_the_branch_of_the_last_file_is_proposed_and_never_taken_for_granted():
    """第一支部 in the next roster of this layout may be that of another community."""

    def roster(people):
        return sheet([[*HEADS, "人员类别", "所在支部"], *([*each, "正式党员", "第二支部"] for each in people)])

    run = answered(offer(roster(PEOPLE)).run, **{"branch:第二支部": "HH-02"}).run
    apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)
    again = offer(roster([["钱甲", id_number(50), "2001-07-01"]])).run
    (question,) = again.questions
    assert (question["key"], question["proposed"], again.added) == ("branch:第二支部", "HH-02", 0)
