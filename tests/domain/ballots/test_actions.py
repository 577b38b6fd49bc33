"""A ballot from its codes to its results: on phones, on paper, and both."""

import pytest
from django.db import connection, models

from taizhang.core.comparisons import load_comparisons
from taizhang.core.models import AuditDigest, AuditEntry
from taizhang.core.verification.row_comparison import compare_rows
from taizhang.domain.ballots.actions.holding import (
    cancel_ballot,
    close_ballot,
    enter_paper_count,
    issue_codes,
    open_ballot,
    reopen_ballot,
    set_questions,
)
from taizhang.domain.ballots.actions.voting import vote_by_code, vote_by_link
from taizhang.domain.ballots.comparisons import compare_ballots
from taizhang.domain.ballots.models import Ballot, Count, Entitlement
from taizhang.domain.ballots.queries import Turnout, count_turnout, read_paper_count, read_results
from taizhang.kernel.errors import Refused
from taizhang.kernel.voting.ballots import Choice, Marks, PaperCount
from tests.support.factories import ballots as make
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CHOICES = {"work": Choice(("good",)), "seats": Choice(("a",), ("丁一",))}
PAPERS = PaperCount(5, 4, 1, {"work": Marks({"good": 3}), "seats": Marks({"a": 3}, {"丁一": 3})})


def refusal(act, **values) -> str:
    with pytest.raises(Refused) as refused:
        act(**values)
    return refused.value.code.removeprefix("ballots.")


def opened(codes: int = 4, votes: int = 0, **more):
    ballot = make.ballot(**more)
    issued = issue_codes(ballot=ballot, places=codes, by=SEED)
    ballot = open_ballot(ballot=ballot, by=SEED)
    for code in issued[:votes]:
        vote_by_code(code=code, choices=CHOICES)
    return ballot, issued


def stored(ballot) -> list:
    rows = Count.objects.filter(question__ballot=ballot).order_by("question__position")
    return list(rows.values_list("on_paper", "asked", "votes", "write_ins", "abstained"))


def test_phones_and_paper_make_the_same_rows_which_are_read_only_after_the_close():
    by_phone, _codes = opened(votes=3)
    on_paper = open_ballot(ballot=make.ballot(organization=by_phone.organization), by=SEED)
    enter_paper_count(ballot=on_paper, count=PAPERS, by=SEED)
    assert (read_results(by_phone), count_turnout(by_phone)) == ({}, Turnout(codes=4, online=3))
    by_phone, on_paper = (close_ballot(ballot=ballot, by=SEED) for ballot in (by_phone, on_paper))
    assert (
        stored(by_phone) == stored(on_paper) == [(False, 3, {"good": 3}, {}, 0), (False, 3, {"a": 3}, {"丁一": 3}, 0)]
    )
    assert read_results(by_phone)["seats"].votes("a") == by_phone.valid == on_paper.valid == 3
    assert not Entitlement.objects.exists()
    assert not [row for row in compare_rows() if row.what == "anonymous ballot"]


def test_a_code_votes_once_wholly_and_only_while_the_ballot_is_open():
    ballot = make.ballot()
    (void,) = issue_codes(ballot=ballot, places=1, by=SEED)
    code, other = issue_codes(ballot=ballot, places=2, by=SEED)
    assert refusal(vote_by_code, code=code, choices=CHOICES) == "not-open"
    open_ballot(ballot=ballot, by=SEED)
    assert refusal(issue_codes, ballot=ballot, places=9, by=SEED) == "stage"
    assert refusal(set_questions, ballot=ballot, items=[make.GRADE], by=SEED) == "stage"
    assert refusal(vote_by_code, code=void, choices=CHOICES) == "code.unknown"
    assert refusal(vote_by_code, code=code, choices={"work": Choice()}) == "incomplete"
    assert refusal(vote_by_code, code=code, choices=CHOICES | {"seats": Choice(("a", "b", "c"))}) == "too-many"
    vote_by_code(code=code.lower().replace("-", " "), choices=CHOICES)
    assert refusal(vote_by_code, code=code, choices=CHOICES) == "code.used"
    assert [row[1] for row in stored(ballot)] == [1, 1]
    cancel_ballot(ballot=ballot, by=SEED)
    assert refusal(vote_by_code, code=other, choices=CHOICES) == "code.unknown"
    assert stored(ballot) == []


def test_a_vote_leaves_no_entry_no_digest_no_time_and_rewrites_every_count():
    ballot, codes = opened()
    traces = AuditEntry.objects.count(), AuditDigest.objects.count()
    with connection.cursor() as cursor:
        before = set(cursor.execute("SELECT ctid::text FROM ballots_count").fetchall())
        vote_by_code(code=codes[0], choices=CHOICES)
        vote_by_link(ballot=ballot, device="phone", choices={"work": Choice(), "seats": Choice()})
        after = set(cursor.execute("SELECT ctid::text FROM ballots_count").fetchall())
    assert (len(after), before & after) == (2, set())
    assert (AuditEntry.objects.count(), AuditDigest.objects.count()) == traces
    for model in (Count, Entitlement):
        assert not [field for field in model._meta.fields if isinstance(field, models.DateField)]
        assert {row.pk.version for row in model.objects.all()} == {4}


def test_a_question_that_too_few_were_asked_or_answered_shows_no_marks():
    ballot = make.ballot()
    codes = issue_codes(ballot=ballot, places=["own", "second", "third"], by=SEED)
    open_ballot(ballot=ballot, skipped={"own": ["work"]}, by=SEED)
    assert refusal(vote_by_code, code=codes[0], choices=CHOICES) == "question.unknown"
    vote_by_code(code=codes[0], choices={"seats": Choice(("b",))})
    for code in codes[1:]:
        vote_by_code(code=code, choices=CHOICES)
    work, seats = read_results(close_ballot(ballot=ballot, by=SEED)).values()
    assert (work.answered, work.marks, work.votes("good")) == (2, None, 0)
    assert seats.marks == Marks({"a": 2, "b": 1}, {"丁一": 2})


def test_a_few_votes_by_phone_cannot_be_found_by_subtracting_the_paper_count():
    ballot, _codes = opened(votes=2)
    assert refusal(close_ballot, ballot=ballot, by=SEED) == "too-few"
    enter_paper_count(ballot=ballot, count=PAPERS, by=SEED)
    assert refusal(close_ballot, ballot=ballot, by=SEED) == "too-few"
    ballot = close_ballot(ballot=ballot, discard_few=True, by=SEED)
    assert (ballot.valid, ballot.discarded, read_results(ballot)["work"].votes("good")) == (3, 2, 3)
    assert refusal(reopen_ballot, ballot=ballot, by=SEED) == "reopening"


def test_a_paper_count_is_corrected_not_added_even_after_the_close():
    ballot = open_ballot(ballot=make.ballot(), by=SEED)
    enter_paper_count(ballot=ballot, count=PAPERS, by=SEED)
    ballot = reopen_ballot(ballot=close_ballot(ballot=ballot, by=SEED), by=SEED)
    assert read_paper_count(ballot) == PAPERS
    corrected = PaperCount(5, 4, 1, {**PAPERS.marks, "work": Marks({"good": 2, "poor": 1})})
    enter_paper_count(ballot=ballot, count=corrected, by=SEED)
    assert read_results(close_ballot(ballot=ballot, by=SEED))["work"].marks == Marks({"good": 2, "poor": 1})


def test_phones_and_papers_together_are_no_more_than_those_entitled():
    ballot, codes = opened(codes=8, votes=3, entitled=8)
    too_many = PaperCount(6, 4, 1, PAPERS.marks)
    assert refusal(enter_paper_count, ballot=ballot, count=too_many, by=SEED) == "more-than-entitled"
    enter_paper_count(ballot=ballot, count=PAPERS, by=SEED)
    assert refusal(vote_by_code, code=codes[3], choices=CHOICES) == "full"
    assert read_results(close_ballot(ballot=ballot, by=SEED))["work"].votes("good") == 6


def test_counts_changed_past_the_program_are_not_published():
    ballot, _codes = opened(votes=3)
    Count.objects.filter(question__key="work").update(votes={"good": 9})
    assert refusal(close_ballot, ballot=ballot, by=SEED) == "tampered"


@pytest.mark.parametrize("change", [{"votes": {"poor": 3}}, {"abstained": 1}, {"write_ins": {"方圆": 3}}, None])
def test_counts_that_are_changed_or_deleted_after_the_close_are_reported(change):
    ballot = close_ballot(ballot=opened(votes=3)[0], by=SEED)
    assert list(compare_ballots()) == []
    counts = Count.objects.filter(question__key="work")
    counts.update(**change) if change else counts.delete()
    assert [discrepancy.key for discrepancy in load_comparisons()["ballots"]()] == [str(ballot.pk)]


def test_a_corrected_count_and_a_ballot_that_was_closed_without_a_hash_verify():
    ballot = open_ballot(ballot=make.ballot(), by=SEED)
    enter_paper_count(ballot=ballot, count=PAPERS, by=SEED)
    reopen_ballot(ballot=close_ballot(ballot=ballot, by=SEED), by=SEED)
    enter_paper_count(ballot=ballot, count=PaperCount(3, 3, 0, PAPERS.marks | {"work": Marks({"poor": 3})}), by=SEED)
    assert list(compare_ballots()) == []  # The hash of the earlier close does not hold while it is open again.
    close_ballot(ballot=ballot, by=SEED)
    older = open_ballot(ballot=make.ballot(organization=ballot.organization), by=SEED)
    Ballot.objects.filter(pk=older.pk).update(stage="closed", closed_at=SEED.at)
    assert list(compare_ballots()) == []
