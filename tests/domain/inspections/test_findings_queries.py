"""Which findings are late, due or counted on a day, and which office deals with them."""

from datetime import date
from types import SimpleNamespace

import pytest

from taizhang.domain.inspections.findings.actions.findings import (
    accept_rectification,
    return_rectification,
    withdraw_finding,
)
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification
from taizhang.domain.inspections.findings.responsible_office import find_responsible_office
from taizhang.domain.inspections.findings.watch import build_watch
from taizhang.domain.inspections.models import Finding
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.kernel.periods import Period
from tests.domain.inspections.helpers import read_indicators
from tests.domain.inspections.supervision import AFTER, LAST, by
from tests.support.factories import duties, inspections, orgs
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow

JULY = date(2018, 7, 20)


def june(day: int) -> date:
    return date(2018, 6, day)


@pytest.fixture
@built_once
def findings(cast):
    """Findings of 31 May at the first branch. All but `returned` are due on 20 June."""
    duties.pack()
    visit = inspections.visited(cast.first)
    made = SimpleNamespace(
        unanswered=inspections.finding(visit, LAST, "A1"),
        punctual=inspections.finding(visit, LAST, "A2"),
        late=inspections.finding(visit, LAST, "A3"),
        withdrawn=inspections.finding(visit, LAST, "A4"),
        returned=inspections.finding(visit, JULY, "A5"),
    )
    for finding, day in ((made.punctual, 10), (made.returned, 11), (made.late, 25)):
        inspections.undertaken(finding, cast.secretary.person)
        submit_rectification(finding=finding, words="已补记", by=by(cast.recorder, june(day)))
    return_rectification(finding=made.returned, because="缺5月", by=by(cast.district_officer, june(12)))
    withdraw_finding(finding=made.withdrawn, because="看错了年份", by=by(cast.district_officer, june(22)))
    accept_rectification(finding=made.punctual, by=by(cast.district_officer, june(23)))
    return made


def test_a_finding_is_late_if_its_correction_was_not_submitted_by_its_last_day(findings):
    day_after = Finding.objects.past_due(AFTER)
    assert set(day_after) == {findings.unanswered, findings.punctual, findings.late, findings.withdrawn}
    assert set(day_after.filter(is_unanswered=True)) == {findings.unanswered, findings.late, findings.withdrawn}

    # An acceptance after the last day is not the fault of the branch.
    end_of_june = Finding.objects.past_due(june(30))
    assert set(end_of_june.filter(is_unanswered=True)) == {findings.unanswered}
    assert set(end_of_june.filter(is_late=True)) == {findings.unanswered, findings.late}
    assert list(Finding.objects.due_in(Period.parse("2018-M07"))) == [findings.returned]


def test_findings_are_counted_in_the_period_of_their_raising_and_in_the_state_of_the_day(cast, findings):
    codes = ("findings.found", "findings.closed", "findings.waiting", "findings.found+state:returned")
    assert read_indicators(cast.district, "2018-Q2", june(5), *codes) == [5, 0, 0, 0]
    assert read_indicators(cast.district, "2018-Q2", june(12), *codes) == [5, 0, 1, 1]
    assert read_indicators(cast.district, "2018-Q2", june(30), *codes) == [4, 1, 1, 1]
    assert read_indicators(cast.district, "2018-Q1", june(30), "findings.found") == [0]


def test_a_demand_follows_only_the_findings_that_it_names_while_they_are_open(cast, findings):
    named = [findings.unanswered.pk, findings.late.pk]
    assert list(build_watch().select_open(named, JULY)) == [(findings.unanswered.pk, cast.first.pk, cast.first.pk)]


def test_after_a_move_the_nearest_office_above_the_organisation_deals_with_its_finding(cast):
    of_branch = inspections.finding(inspections.visited(cast.first))
    of_unit = inspections.finding(inspections.visited(cast.unit))
    Finding.objects.update(office=cast.street)
    west = orgs.street(cast.district)
    move_organization(organization=cast.community, under=west, on=june(1), because="区划调整", by=orgs.SEED)
    assert find_responsible_office(of_branch, orgs.DAY) == cast.street.pk
    assert find_responsible_office(of_branch, june(1)) == west.pk  # The community between them has no office.
    assert find_responsible_office(of_unit, june(1)) == cast.district.pk  # A unit does not deal with its own.
