"""Merging or withdrawing a record of a person concerns only that person's lines, marks and scores."""

import pytest

from taizhang.domain.orgs.actions.merges import preview_merge
from taizhang.domain.orgs.models import Person
from taizhang.modules.appraisal.merging import APPRAISALS, MARKS
from taizhang.modules.appraisal.models import Appraisal, AppraisalLine, MemberScore
from tests.domain.orgs.merges.merging import merge, undo
from tests.modules.appraisal.appraised_branches import ABSENT, Branches, with_shown_scores
from tests.support.factories import orgs
from tests.support.factories.orgs import SEED

pytestmark = pytest.mark.slow


@pytest.fixture
def branches(db, demo_day) -> Branches:
    return with_shown_scores()


def add_line(sheet: Appraisal, person: Person) -> None:
    sheet.lines.create(person=person, number=99, name=person.name, is_probationary=False, takes_part=True)


def list_lines() -> set[tuple]:
    return set(AppraisalLine.objects.values_list("appraisal", "person", "grade"))


def test_the_kept_record_gets_the_lines_and_answers_of_the_duplicate_but_no_answer_to_its_own_objection(branches):
    def list_answerers():
        return dict(MemberScore.objects.exclude(objection="").values_list("person__name", "answered_by"))

    survivor = Person.objects.get(name="HJ1党员3")
    duplicate = orgs.person(branches.town.first, name=survivor.name)
    secretary = branches.town.secretary.person
    lines = list_lines()
    for sheet in (branches.sheet, branches.other_sheet):
        add_line(sheet, duplicate)
    answerers = {"HJ1党员3": duplicate, "HJ1党员4": duplicate, "HJ1党员5": survivor, "王师傅": secretary}
    for name, answerer in answerers.items():
        MemberScore.objects.filter(person=branches.people[name]).update(objection="少记一次", answered_by=answerer)

    merged = merge(duplicate, survivor)
    assert list_lines() == lines | {(branches.other_sheet.pk, survivor.pk, "")}
    assert list_answerers() == {
        "HJ1党员3": duplicate.pk,
        "HJ1党员4": survivor.pk,
        "HJ1党员5": survivor.pk,
        "王师傅": secretary.pk,
    }
    undo(merged)
    assert duplicate.appraisal_lines.count() == 2


def test_only_a_persons_own_grade_or_mark_prevents_withdrawing_their_record(branches):
    def preview(name):
        return preview_merge(Person.objects.get(name=name), None, SEED)

    graded_and_marked, absent = preview("HJ1党员1"), preview(ABSENT)
    assert [len(graded_and_marked.facts[topic.what]) for topic in (APPRAISALS, MARKS)] == [1, 1]
    assert absent.facts.keys().isdisjoint({APPRAISALS.what, MARKS.what})
    assert [outcome.moves[APPRAISALS.what] for outcome in (graded_and_marked, absent)] == [0, 1]
