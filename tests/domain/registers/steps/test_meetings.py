"""Which records of meetings can be chosen for a step, and when the numbers of a meeting on paper are doubted."""

from datetime import date, timedelta

import pytest

from taizhang.core.safeguards.doubts import collect_doubts
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Membership, Organization, Post
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.records.models import Activity, FalseRecord
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.steps.meetings.choices import find_records, is_named, list_candidates, read_choice
from taizhang.domain.registers.steps.meetings.facts import MeetingCount
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.ids import uuid7
from taizhang.kernel.workflow import State
from tests.domain.registers.helpers import state
from tests.domain.registers.stored_rows import store_entry, store_register, store_step
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY, SEED
from tests.support.factories.register_examples.definitions import define

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MARCH = date(2018, 3, 15)
APRIL = date(2018, 4, 15)
MAY = date(2018, 5, 15)
ASSEMBLY = "L01"
COMMITTEE = "L02"
THEME_DAY = "L05"
STEPS = """
steps:
  proposed: {label: {zh: 提议}, meeting: {kinds: [L02], without_committee: [L01]}}
  resolved: {label: {zh: 决议}, meeting: {kinds: [L01], vote: true, quorum: {num: 1, den: 2, op: ">"}}}
  announced: {label: {zh: 通报}, meeting: {kinds: [L01]}}
"""


@pytest.fixture
def matters(cast) -> Register:
    return store_register(define(rest=STEPS))


def hold(title: str, branch: Organization, kind: str, on: date = APRIL, expected: int = 5) -> Activity:
    """Store the record of a meeting that waits for its review."""
    about = {"subject_kind": "activity", "subject_id": uuid7(), "organization": branch, "reviewer": branch}
    submission = Submission.objects.create(state=State.SUBMITTED, submitted_at=SEED.at, **about)
    facts = {"title": title, "institutions": [kind], "held_on": on, "expected": expected, "present": expected}
    return Activity.objects.create(organization=branch, submission=submission, recorded_at=SEED.at, **facts)


def list_titles(matter, step: str) -> set[str]:
    return {record.title for record in find_records(state(matter), matter.register.definition.steps[step])}


def test_a_step_takes_a_true_record_of_its_own_branch_and_kind_with_a_roll_for_its_quorum(cast, matters):
    matter = store_entry(matters, cast.first, "村道硬化")
    hold("assembly", cast.first, ASSEMBLY)
    hold("without a roll", cast.first, ASSEMBLY, expected=0)
    hold("theme day", cast.first, THEME_DAY)
    hold("of another branch", cast.second, ASSEMBLY)
    FalseRecord.objects.create(activity=hold("false", cast.first, ASSEMBLY), finding_id=uuid7(), at=SEED.at)

    assert list_titles(matter, "resolved") == {"assembly"}
    assert list_titles(matter, "announced") == {"assembly", "without a roll"}


def test_an_assembly_stands_in_for_the_committee_only_on_days_on_which_the_branch_had_none(cast, matters):
    matter = store_entry(matters, cast.second, "村道硬化")
    for last_day in (APRIL, None):
        commissioner = {"person": orgs.person(cast.second), "organization": cast.second, "kind": PostKind.COMMISSIONER}
        Post.objects.create(starts_on=MARCH + timedelta(days=1), ends_on=last_day, **commissioner)
    hold("committee", cast.second, COMMITTEE)
    for title, day in (("assembly before", MARCH), ("assembly meanwhile", APRIL), ("assembly with a vacancy", MAY)):
        hold(title, cast.second, ASSEMBLY, day)

    assert list_titles(matter, "proposed") == {"committee", "assembly before"}


def test_only_meetings_since_the_steps_before_are_offered(cast, matters):
    matter = store_entry(matters, cast.first, "村道硬化")
    store_step(matter, "resolved", APRIL)
    for day in (MARCH, APRIL, MAY, date(2018, 6, 1)):
        hold("党员大会", cast.first, ASSEMBLY, day)

    candidates = list_candidates(state(matter), matters.definition.steps["announced"], Activity.objects.all())
    assert [candidate.facts.held_on for candidate in candidates] == [MAY, APRIL]


def test_a_question_does_not_name_an_entry_if_it_means_a_longer_name_of_the_same_list(cast, matters):
    case = state(store_entry(matters, cast.first, "李明"))
    store_entry(matters, cast.first, "李明华")
    store_entry(matters, cast.first, "明")
    store_entry(matters, cast.second, "李明同")
    store_entry(store_register(define(code="other")), cast.first, "李明为")

    assert not is_named(case, "接收李明华")
    assert is_named(case, "接收李明同志")
    assert is_named(case, "接收李明为预备党员")


def test_too_many_or_far_too_few_voters_for_a_branch_are_doubted_if_its_roster_reaches_back(cast, matters):
    matter = state(store_entry(matters, cast.second, "村道硬化"))

    def list_doubts(voters: int) -> list[tuple[str, int]]:
        count = MeetingCount(expected=voters, present=voters, yes=voters)
        with collect_doubts() as doubts:
            read_choice(matter, matters.definition.steps["resolved"], count, DAY)
        return [(doubt.code, doubt.values["members"]) for doubt in doubts]

    assert list_doubts(4) == list_doubts(2) == []
    assert list_doubts(1) == [("registers.meeting.voters", 4)]
    assert list_doubts(5) == [("registers.meeting.voters", 4)]

    # A roster of probationers alone has only the admissions that were entered afterwards.
    Membership.objects.filter(organization=cast.second).update(standing=Standing.PROBATIONARY)
    assert list_doubts(5) == []
