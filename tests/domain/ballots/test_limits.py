"""The limits of a ballot: how many may vote, how few stay anonymous, and that other ballots are left alone."""

import re

import pytest
from django.db import IntegrityError, transaction

from taizhang.domain.ballots.actions.holding import (
    cancel_ballot,
    close_ballot,
    enter_paper_count,
    issue_codes,
    limit_ballot,
    open_ballot,
    reopen_ballot,
    void_code,
)
from taizhang.domain.ballots.actions.voting import vote_by_code, vote_by_link
from taizhang.domain.ballots.codes import generate_code, hash_code
from taizhang.domain.ballots.models import Ballot, Count
from taizhang.domain.ballots.queries import (
    count_turnout,
    has_voted,
    list_items,
    read_all_results,
    read_paper_count,
    read_results,
)
from taizhang.domain.orgs.models import Organization
from taizhang.domain.orgs.secrets import blind_index
from taizhang.kernel.voting.ballots import Choice, Marks, PaperCount
from tests.domain.refusals import refused
from tests.support.factories import ballots
from tests.support.factories.duties import stand
from tests.support.factories.orgs import SEED

GOOD = {"work": Choice(("good",))}


@pytest.fixture
def branch(db) -> Organization:
    return stand("B").organization


def prepare(branch: Organization, **values) -> Ballot:
    return ballots.ballot(organization=branch, **{"items": [ballots.GRADE], **values})


def hold(branch: Organization, phones: int = 0, papers: int = 0, **values) -> Ballot:
    """Open a ballot in which phones vote "good" and valid papers "poor"; one further paper is spoilt."""
    ballot = open_ballot(ballot=prepare(branch, **values), by=SEED)
    if papers:
        count = PaperCount(papers + 1, papers + 1, 1, {"work": Marks({"poor": papers})})
        enter_paper_count(ballot=ballot, count=count, by=SEED)
    for number in range(phones):
        vote_by_link(ballot=ballot, device=f"phone {number}", choices=GOOD)
    return ballot


def test_a_code_has_sixteen_signs_in_groups_of_four():
    assert re.fullmatch(r"[A-Z2-7]{4}(-[A-Z2-7]{4}){3}", generate_code())


@pytest.mark.parametrize("typed", ["OIBA-2345", "oiba 2345", "018A2345", "ＯＩＢＡ－２３４５"])
def test_a_code_has_one_stored_hash_however_it_is_typed(typed):
    assert hash_code(typed) == blind_index("panelOIBA2345")


@pytest.mark.parametrize(("entitled", "places"), [(4, 0), (4, 5), (None, 1001)])
def test_no_codes_and_more_codes_than_voters_are_refused(branch, entitled, places):
    with refused("ballots.codes"):
        issue_codes(ballot=prepare(branch, entitled=entitled), places=places, by=SEED)


@pytest.mark.parametrize(("entitled", "places"), [(4, 1), (4, 4), (None, 1000)])
def test_every_voter_can_have_a_code(branch, entitled, places):
    assert len(set(issue_codes(ballot=prepare(branch, entitled=entitled), places=places, by=SEED))) == places


def test_a_void_code_cannot_vote_and_the_others_can(branch):
    ballot = prepare(branch)
    void, valid = issue_codes(ballot=ballot, places=["left", "stayed"], by=SEED)
    void_code(ballot=ballot, place="left", by=SEED)
    open_ballot(ballot=ballot, by=SEED)
    with refused("ballots.code.unknown"):
        vote_by_code(code=void, choices=GOOD)
    vote_by_code(code=valid, choices=GOOD)
    assert count_turnout(ballot).online == 1


def test_a_ballot_needs_questions_that_differ(branch):
    with refused("ballots.empty"):
        open_ballot(ballot=prepare(branch, items=[]), by=SEED)
    with refused("ballots.twice"):
        prepare(branch, items=[ballots.GRADE, ballots.GRADE])


def test_the_limit_cannot_fall_below_the_phones_and_papers_that_are_out(branch):
    ballot = hold(branch, phones=1, papers=3)
    with refused("ballots.more-than-entitled"):
        limit_ballot(ballot=ballot, entitled=4, by=SEED)
    assert limit_ballot(ballot=ballot, entitled=5, by=SEED).entitled == 5


def test_the_last_entitled_voter_can_vote_and_nobody_after(branch):
    ballot = hold(branch, phones=1, papers=3, entitled=5)
    with refused("ballots.full"):
        vote_by_link(ballot=ballot, device="late phone", choices=GOOD)


def test_a_phone_votes_once_in_each_ballot(branch):
    ballot = hold(branch, phones=1)
    other = hold(branch)
    assert has_voted(ballot, "phone 0")
    assert not has_voted(ballot, "phone 1")
    assert not has_voted(other, "phone 0")
    with refused("ballots.device.used"):
        vote_by_link(ballot=ballot, device="phone 0", choices=GOOD)
    vote_by_link(ballot=other, device="phone 0", choices=GOOD)


@pytest.mark.parametrize(
    ("phones", "papers", "minimum", "votes"),
    [(3, 0, 3, {"good": 3}), (0, 3, 3, {"poor": 3}), (3, 2, 5, {"good": 3, "poor": 2})],
)
def test_a_ballot_closes_with_exactly_its_minimum_of_valid_answers(branch, phones, papers, minimum, votes):
    ballot = close_ballot(ballot=hold(branch, phones, papers, minimum=minimum), by=SEED)
    assert (ballot.valid, read_results(ballot)["work"].marks) == (minimum, Marks(votes))


@pytest.mark.parametrize(("phones", "papers", "minimum"), [(0, 0, 3), (0, 2, 3), (3, 1, 5), (2, 3, 3)])
def test_a_ballot_does_not_close_while_single_answers_could_be_worked_out(branch, phones, papers, minimum):
    ballot = hold(branch, phones, papers, minimum=minimum)
    with refused("ballots.too-few"):
        close_ballot(ballot=ballot, by=SEED)


def test_too_few_papers_are_discarded_for_good(branch):
    ballot = close_ballot(ballot=hold(branch, papers=2), discard_few=True, by=SEED)
    assert (ballot.valid, ballot.discarded, Count.objects.get().votes) == (0, 2, {})
    with refused("ballots.reopening"):
        reopen_ballot(ballot=ballot, by=SEED)


def test_a_ballot_with_votes_by_phone_is_neither_reopened_nor_voted_in_after_the_close(branch):
    ballot = close_ballot(ballot=hold(branch, phones=3), by=SEED)
    with refused("ballots.reopening"):
        reopen_ballot(ballot=ballot, by=SEED)
    with refused("ballots.stage"):
        vote_by_link(ballot=ballot, device="late phone", choices=GOOD)


def test_abstentions_do_not_count_towards_the_minimum_of_a_question(branch):
    result = read_results(ballots.counted(branch, ballots.GRADE, Marks({"good": 2}, abstained=1)))["work"]
    assert (result.asked, result.answered, result.marks) == (3, 2, None)


@pytest.mark.parametrize("change", [{"asked": 4}, {"votes": {"poor": 4}}])
def test_a_count_that_does_not_match_the_papers_is_not_published(branch, change):
    ballot = hold(branch, papers=3)
    Count.objects.filter(on_paper=True).update(**change)
    with refused("ballots.tampered"):
        close_ballot(ballot=ballot, by=SEED)


def test_no_step_of_a_ballot_changes_the_counts_of_another(branch):
    other = hold(branch, phones=1, papers=4)
    counts = Count.objects.filter(question__ballot=other).order_by("on_paper").values_list("on_paper", "votes")
    ballot = reopen_ballot(ballot=close_ballot(ballot=hold(branch, papers=3), by=SEED), by=SEED)
    vote_by_link(ballot=ballot, device="phone 0", choices=GOOD)
    assert Count.objects.get(question__ballot=ballot, on_paper=False).votes == {"good": 1}
    cancel_ballot(ballot=ballot, by=SEED)
    assert list(counts) == [(False, {"good": 1}), (True, {"poor": 4})]


def test_a_ballot_shows_nothing_of_another(branch):
    ballots.counted(branch, ballots.COMMITTEE, Marks({"a": 3}))
    hold(branch, phones=1, papers=3)
    ballot = hold(branch)
    assert list_items(ballot) == [ballots.GRADE]
    assert count_turnout(ballot).online == 0
    assert read_paper_count(ballot) is None
    assert read_all_results([ballot.pk]) == {}


@pytest.mark.parametrize(
    "change", [{"handed_out": 3, "returned": 4}, {"handed_out": 3, "returned": 2, "spoilt": 3}, {"stage": "closed"}]
)
def test_the_database_refuses_an_impossible_ballot(branch, change):
    prepare(branch)
    with pytest.raises(IntegrityError), transaction.atomic():
        Ballot.objects.update(**change)


def test_the_database_counts_a_question_in_one_row(branch):
    question = hold(branch).questions.get()
    with pytest.raises(IntegrityError, match="a_question_is_counted_in_one_row"), transaction.atomic():
        Count.objects.create(question=question)
