"""Questions that a roster raises: asked once for a whole column or file, answered, remembered."""

from datetime import date

import pytest

from taizhang.domain.imports.actions.import_runs import apply_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import Membership, Person
from tests.domain.imports.helpers import HEADS, PEOPLE, answered, found_huaihe
from tests.domain.imports.offering import numbers, offer, sheet
from tests.domain.refusals import refused
from tests.support.factories.access import actor
from tests.support.factories.orgs import SEED, id_number

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def huaihe(committed, files):
    found_huaihe(committed)


def test_what_the_file_does_not_say_is_asked_once_for_all():
    people = [*([*each[:2], "2017-07-01"] for each in PEOPLE), ["赵丁", id_number(49), "1998.07"]]
    run = offer(sheet([["党员名册"], HEADS, *people])).run
    assert numbers(run) == (0, 0, 0, 0)
    assert [(question["key"], question["rows"]) for question in run.questions] == [("branch", 4)]
    with refused("imports.questions"):
        apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)

    run = answered(run, branch="HH-02").run
    assert [question["key"] for question in run.questions] == ["standing"]
    run = answered(run, standing="probationary").run
    assert (numbers(run), run.questions) == ((4, 0, 0, 0), [])
    apply_import(run=run, where=WholeTree(), by=SEED, fictional=True)

    # Whoever joined years ago is never probationary, and a month stays a month.
    held = Membership.objects.filter(organization__code="HH-02").values_list("person__name", "standing")
    assert dict(held) == {**dict.fromkeys(("赵甲", "赵乙", "赵丙"), "probationary"), "赵丁": "formal"}
    person = Person.objects.get(name="赵丁")
    assert (person.joined_on, person.joined_month_only) == (date(1998, 7, 1), True)


def test_a_word_is_remembered_for_the_same_user_and_a_branch_is_only_proposed(committed):
    """第二支部 in the next roster of this layout may be that of another community."""

    def roster(people):
        return sheet([[*HEADS, "人员类别", "所在支部"], *([*each, "在册", "第二支部"] for each in people)])

    answers = {"word:standing:在册": "formal", "branch:第二支部": "HH-02"}
    run = offer(roster(PEOPLE)).run
    assert {question["key"]: question["rows"] for question in run.questions} == dict.fromkeys(answers, 3)
    apply_import(run=answered(run, **answers).run, where=WholeTree(), by=SEED, fictional=True)

    others = [[f"钱{sign}", id_number(serial), "2001-07-01"] for serial, sign in enumerate("甲乙丙", start=50)]
    (question,) = offer(roster(others)).run.questions
    assert (question["key"], question["proposed"]) == ("branch:第二支部", "HH-02")
    of_another = offer(roster(others), by=actor(committed.district_officer)).run
    assert {question["key"] for question in of_another.questions} == answers.keys()
