"""What no finding, rectification or letter may be: told in Chinese with rule and remedy, and nothing half-written."""

from datetime import timedelta

import pytest

from taizhang.domain.cases.actions.support import offer_help
from taizhang.domain.inspections.findings.actions.escalation import (
    LetterEntry,
    answer_letter,
    deduct_points,
    issue_letter,
    recall_letter,
)
from taizhang.domain.inspections.findings.actions.findings import (
    FindingEntry,
    RecheckEntry,
    accept_rectification,
    raise_visit_findings,
    store_recheck,
)
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification
from taizhang.domain.inspections.models import Letter
from tests.domain.inspections.supervision import AFTER, LAST, by, handed_in, raised, undertaken
from tests.everywhere.refusals.speech import refused_in_chinese
from tests.support.factories.inspections import visited

pytestmark = pytest.mark.slow
LATER = AFTER + timedelta(days=14)


@pytest.fixture
def helped(cast):
    """The light of the first branch is red by then, and it was offered help."""
    offer_help(organization=cast.first.pk, by=by(cast.district_officer, AFTER))
    return cast


def letter(cast, finding, rung: int = 1, signer=None) -> Letter:
    entry = LetterEntry(rung, "补记表决情况", LATER, (signer or cast.leader).person)
    return issue_letter(finding=finding, entry=entry, by=by(cast.district_officer, AFTER))


def test_a_finding_without_an_observation(cast):
    visit = visited(cast.first)
    entry = FindingEntry(words="听说没有开会", due_on=LAST)
    with refused_in_chinese("findings.nothing-seen", saying="依据"):
        raise_visit_findings(visit=visit, entries=[entry], by=by(cast.district_officer))


def test_a_rectification_accepted_by_who_answers_for_it_or_handed_it_in(cast):
    finding = handed_in(cast)
    with refused_in_chinese("findings.own"):
        accept_rectification(finding=finding, by=by(cast.secretary))
    with refused_in_chinese("reviews.own"):
        accept_rectification(finding=finding, by=by(cast.recorder))


def test_a_rectification_handed_in_without_a_plan_or_accepted_before_it_was_handed_in(cast):
    finding = raised(cast)
    with refused_in_chinese("findings.unplanned"):
        submit_rectification(finding=finding, words="改好了", by=by(cast.recorder))
    with refused_in_chinese("findings.state", saying="待制定整改措施"):
        accept_rectification(finding=finding, by=by(cast.district_officer))


def test_a_deduction_without_a_rectification(cast):
    finding = raised(cast)
    with refused_in_chinese("findings.no-rectification", saying="2018年6月20日"):
        deduct_points(finding=finding, clause="finding", by=by(cast.district_officer))


def test_a_letter_to_a_red_branch_that_nobody_helped(cast):
    finding = undertaken(cast)
    with refused_in_chinese("findings.help-first", saying="先帮扶"):
        letter(cast, finding)


def test_a_letter_too_early_or_skipping_a_rung_or_signed_by_who_wrote_it(helped):
    cast = helped
    finding = undertaken(helped)
    with refused_in_chinese("letters.early", saying="2018年6月20日"):
        entry = LetterEntry(1, "补记表决情况", LATER, cast.leader.person)
        issue_letter(finding=finding, entry=entry, by=by(cast.district_officer))
    with refused_in_chinese("letters.skipped", saying="督办通知书"):
        letter(cast, finding, 3)
    with refused_in_chinese("letters.own"):
        letter(cast, finding, signer=cast.district_officer)


def test_a_letter_about_what_is_settled_and_an_answer_to_one_that_was_recalled(helped):
    cast = helped
    sent = letter(helped, undertaken(helped))
    recall_letter(letter=sent, because="发错了", by=by(cast.district_officer, AFTER))
    with refused_in_chinese("letters.recalled", saying="孙丽"):
        answer_letter(letter=sent, words="收到", by=by(cast.secretary, AFTER))
    submit_rectification(finding=sent.finding, words="已补记", by=by(cast.recorder, AFTER))
    with refused_in_chinese("letters.waits"):
        letter(cast, sent.finding)
    accept_rectification(finding=sent.finding, by=by(cast.district_officer, AFTER))
    with refused_in_chinese("letters.settled"):
        letter(cast, sent.finding)


def test_what_came_back_without_a_day_and_a_recheck_of_what_nobody_accepted(cast):
    finding = handed_in(cast)
    entry = RecheckEntry(LAST, holds=False, words="又没有记表决")
    with refused_in_chinese("findings.state", saying="待验收"):
        store_recheck(finding=finding, entry=entry, by=by(cast.district_officer, AFTER))
    accept_rectification(finding=finding, by=by(cast.district_officer))
    with refused_in_chinese("findings.no-day"):
        store_recheck(finding=finding, entry=entry, by=by(cast.district_officer, AFTER))
