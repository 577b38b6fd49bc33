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
from taizhang.domain.inspections.findings.actions.rectification import (
    RectificationPlan,
    plan_rectification,
    submit_rectification,
)
from taizhang.domain.inspections.models import Letter
from tests.domain.inspections.supervision import AFTER, LAST, by, raised, undertaken
from tests.everywhere.refusals.speech import refused_in_chinese

pytestmark = pytest.mark.slow
LATER = AFTER + timedelta(days=14)


def letter(town, finding, rung: int = 1, signer=None) -> Letter:
    entry = LetterEntry(rung, "补记表决情况", LATER, (signer or town.leader).person)
    return issue_letter(finding=finding, entry=entry, by=by(town.district_officer, AFTER))


def test_a_finding_needs_an_observation_and_each_step_of_its_rectification_needs_the_one_before(town):
    officer = by(town.district_officer)
    later = by(town.district_officer, AFTER)
    finding = raised(town)
    with refused_in_chinese("findings.nothing-seen"):
        raise_visit_findings(visit=finding.visit, entries=[FindingEntry(words="听说没有开会", due_on=LAST)], by=officer)
    with refused_in_chinese("findings.unplanned"):
        submit_rectification(finding=finding, words="改好了", by=by(town.recorder))
    with refused_in_chinese("findings.state"):
        accept_rectification(finding=finding, by=officer)
    with refused_in_chinese("findings.no-rectification", saying="2018年6月20日"):
        deduct_points(finding=finding, clause="finding", by=officer)

    plan = RectificationPlan("补记表决情况", town.secretary.person, "街道党建办")
    plan_rectification(finding=finding, entry=plan, by=by(town.secretary))
    finding = submit_rectification(finding=finding, words="已补记", by=by(town.recorder))
    with refused_in_chinese("findings.own"):
        accept_rectification(finding=finding, by=by(town.secretary))
    with refused_in_chinese("reviews.own"):
        accept_rectification(finding=finding, by=by(town.recorder))

    recheck = RecheckEntry(LAST, holds=False, words="又没有记表决")
    with refused_in_chinese("findings.state"):
        store_recheck(finding=finding, entry=recheck, by=later)
    accept_rectification(finding=finding, by=officer)
    with refused_in_chinese("findings.no-day"):
        store_recheck(finding=finding, entry=recheck, by=later)


def test_a_letter_follows_help_and_the_last_day_skips_no_rung_and_concerns_only_what_is_open(town):
    later = by(town.district_officer, AFTER)
    finding = undertaken(town)
    with refused_in_chinese("findings.help-first"):  # The light of the branch is red by then.
        letter(town, finding)
    offer_help(organization=town.first.pk, by=later)
    with refused_in_chinese("letters.early", saying="2018年6月20日"):
        entry = LetterEntry(1, "补记表决情况", LATER, town.leader.person)
        issue_letter(finding=finding, entry=entry, by=by(town.district_officer))
    with refused_in_chinese("letters.skipped", saying="督办通知书"):
        letter(town, finding, 3)
    with refused_in_chinese("letters.own"):
        letter(town, finding, signer=town.district_officer)

    sent = letter(town, finding)
    recall_letter(letter=sent, because="发错了", by=later)
    with refused_in_chinese("letters.recalled", saying="孙丽"):
        answer_letter(letter=sent, words="收到", by=by(town.secretary, AFTER))
    submit_rectification(finding=finding, words="已补记", by=by(town.recorder, AFTER))
    with refused_in_chinese("letters.waits"):
        letter(town, finding)
    accept_rectification(finding=finding, by=later)
    with refused_in_chinese("letters.settled"):
        letter(town, finding)
