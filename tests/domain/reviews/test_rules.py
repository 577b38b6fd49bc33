"""Who may move a submission, with what reason, and what counts as the same submission."""

from datetime import date, datetime
from uuid import uuid4

import pytest

from taizhang.domain.access.authority import Authority
from taizhang.domain.access.roles import Permission
from taizhang.domain.reviews.actions.submit import Entry, submit, submit_many
from taizhang.domain.reviews.actions.transitions import apply_move, apply_moves
from taizhang.domain.reviews.models import Submission
from taizhang.domain.reviews.rules import check_reason, find_next_state
from taizhang.kernel.workflow import Move, State
from tests.domain.refusals import refused
from tests.support.factories.duties import stand
from tests.support.factories.orgs import NOW
from tests.support.factories.reviews import person, submission


@pytest.fixture
def subject(db) -> dict:
    """What names one record, its branch and its reviewer."""
    places = {"organization_id": stand("B").organization_id, "reviewer_id": stand("S").organization_id}
    return {"subject_kind": "activity", "subject_id": uuid4(), **places}


@pytest.mark.parametrize(
    ("state", "move"),
    [
        (State.SUBMITTED, Move.APPROVE),
        (State.SUBMITTED, Move.RETURN),
        (State.APPROVED, Move.REOPEN),
        (State.RETURNED, Move.RECALL),
    ],
)
def test_the_submitter_makes_no_move_of_the_reviewer(state, move):
    recorder = person()
    with refused("reviews.own"):
        find_next_state(
            Submission(state=state, submitted_by_id=recorder.person_id),
            move,
            "缺名单",
            Authority(recorder, Permission.RECORDS_REVIEW),
        )


def test_the_submitter_can_withdraw():
    recorder = person()
    waiting = Submission(state=State.SUBMITTED, submitted_by_id=recorder.person_id)
    assert (
        find_next_state(waiting, Move.WITHDRAW, "", Authority(recorder, Permission.RECORDS_REVIEW)) == State.WITHDRAWN
    )


def test_a_reason_has_at_most_1000_characters():
    check_reason(Move.RETURN, "改" * 1000)
    with refused("reviews.reason-length"):
        check_reason(Move.RETURN, "改" * 1001)


@pytest.mark.parametrize("move", [Move.RETURN, Move.REOPEN])
def test_a_batch_is_not_returned_or_reopened_without_a_reason(db, move):
    with refused("reviews.reason"):
        apply_moves(submission_ids=[uuid4()], move=move, by=person())


def test_a_second_person_cannot_submit_what_is_waiting(subject):
    submit(**subject, by=person())
    with refused("workflow.impossible"):
        submit(**subject, by=person("李小川"))


@pytest.mark.parametrize("other", [{"subject_kind": "register_step"}, {"subject_id": uuid4()}], ids=["kind", "id"])
def test_a_subject_of_another_kind_or_identifier_has_its_own_submission(subject, other):
    recorder = person()
    assert submit(**subject, by=recorder).pk != submit(**subject | other, by=recorder).pk


def test_a_batch_that_names_a_subject_twice_is_refused(subject):
    with refused("reviews.known"):
        submit_many(entries=[Entry(**subject), Entry(**subject)], by=person())


def test_a_submission_is_late_from_the_eighth_day_until_it_is_decided(db):
    waiting = submission(by=person(at=datetime(2018, 5, 10, 23, tzinfo=NOW.tzinfo)))
    reviewer = person("李审核", datetime(2018, 5, 20, tzinfo=NOW.tzinfo))
    apply_move(submission_id=waiting.pk, move=Move.APPROVE, by=reviewer)
    assert [Submission.objects.late_on(date(2018, 5, day)).count() for day in (17, 18, 19, 20)] == [0, 1, 1, 0]
