"""A document's demand goes once to each unit that has rows, and ends by itself with the last of them."""

from datetime import date, timedelta

import pytest

from taizhang.core.row_comparison import compare_rows
from taizhang.domain.assignments.actions.demands import follow_demands, merge_demands, withdraw_demands
from taizhang.domain.assignments.demands import find_owed_demands
from taizhang.domain.assignments.models import Assignment, WatchedRow
from taizhang.domain.duties.actions.waivers import waive_duty, withdraw_waiver
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import calculate_lights_of, find_open_duties
from taizhang.domain.inspections.findings.actions.findings import return_rectification, withdraw_finding
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification
from taizhang.domain.orgs.actions.admissions import admit_person
from taizhang.domain.orgs.actions.memberships import confirm_member
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.actions.people import PersonEntry, register_person
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.decisions import close_decision
from taizhang.domain.records.actions.records import withdraw_record
from taizhang.domain.records.actions.reviews import approve_records, undo_approvals
from taizhang.kernel.ids import uuid7
from tests.modules.attempts import ACCEPTED, attempt
from tests.support.factories import inspections, orgs
from tests.support.factories.assignments import demand
from tests.support.factories.orgs import DAY, FOUNDED, NOW, SEED
from tests.support.scenarios.district import actor, browser_of, district, gathering

pytestmark = pytest.mark.slow


@pytest.fixture
def cast(db):
    return district()


def theme_day(organization) -> Duty:
    return Duty.objects.get(organization=organization, institution="L05", occurrence="2018-M05")


def list_owing(assignment: Assignment) -> set:
    return {recipient.duty.organization for recipient in assignment.recipients.owing(DAY)}


def test_each_unit_directly_below_gets_one_duty_for_its_rows(cast):
    rows = [theme_day(branch) for branch in (cast.first, cast.second, cast.unit_branch)]
    given = demand(cast.district, "duties", rows, text="要" * 400)
    counts = {recipient.duty.organization: recipient.rows.count() for recipient in given.recipients.all()}
    assert counts == {cast.street: 2, cast.unit: 1}
    assert {recipient.duty.title for recipient in given.recipients.all()} == {"补齐未登记的任务记录"}
    assert demand(cast.district, "duties", rows, id=given.pk, text="要" * 400) == given
    assert given.recipients.count() == 2


def test_rows_that_are_dealt_with_covered_or_elsewhere_are_left_out(cast):
    gathering(cast)
    assert demand(cast.district, "duties", [theme_day(cast.first)]) is None
    assert demand(cast.street, "duties", [theme_day(cast.unit_branch)]) is None
    demand(cast.district, "duties", [theme_day(cast.second)])
    monthly = demand(cast.district, "duties", [theme_day(cast.second), theme_day(cast.unit_branch)])
    assert list_owing(monthly) == {cast.unit}
    assert list_owing(demand(cast.street, "duties", [theme_day(cast.second)])) == {cast.community}


def test_it_ends_with_its_last_row_and_comes_back_when_that_is_undone(cast):
    given = demand(cast.district, "duties", [theme_day(cast.first), theme_day(cast.second)])
    waive_duty(duty=theme_day(cast.second), because="整体外出", by=SEED)
    assert list_owing(given) == {cast.street}
    record = gathering(cast, at=NOW)
    assert list_owing(given) == set()
    withdraw_record(activity=record, by=actor(cast.secretary, NOW))
    assert list_owing(given) == {cast.street}
    gathering(cast, at=NOW, held_on=date(2018, 5, 20))
    assert list_owing(given) == set()
    withdraw_waiver(duty=theme_day(cast.second), because="免除有误", by=SEED)
    assert list_owing(given) == {cast.street}
    assert list(compare_rows()) == []


def test_a_row_that_was_dealt_with_before_the_issue_is_asked_for_once_if_that_is_undone(cast):
    record = gathering(cast)
    rows = [theme_day(cast.first), theme_day(cast.second)]
    given = demand(cast.district, "duties", rows)
    demand(cast.district, "duties", [theme_day(cast.first), theme_day(cast.joint)])
    asked = WatchedRow.objects.filter(is_open=True).values_list("recipient__assignment", "row_id")
    assert not asked.filter(organization=cast.first)
    withdraw_record(activity=record, by=actor(cast.secretary, NOW))
    assert list(asked.filter(organization=cast.first)) == [(given.pk, rows[0].pk)]
    assert list(compare_rows()) == []


def test_a_review_that_was_done_before_the_issue_comes_back_to_its_reviewer(cast):
    records = [gathering(cast), gathering(cast, of=cast.second)]
    reviewer = actor(cast.street_officer, NOW)
    approve_records(submission_ids=[records[0].submission_id], by=reviewer)
    recipient = demand(cast.street, "reviews", records).recipients.get()
    undo_approvals(submission_ids=[records[0].submission_id], because="点错了", by=reviewer)
    assert recipient.rows.filter(is_open=True).count() == 2


def test_a_review_lies_with_its_reviewer_which_may_be_the_office_itself(cast):
    record = gathering(cast)
    given = [demand(office, "reviews", [record]) for office in (cast.district, cast.street)]
    assert [list_owing(assignment) for assignment in given] == [{cast.street}, {cast.street}]
    reviewer = actor(cast.street_officer, NOW)
    approve_records(submission_ids=[record.submission_id], by=reviewer)
    assert [list_owing(assignment) for assignment in given] == [set(), set()]
    undo_approvals(submission_ids=[record.submission_id], because="点错了", by=reviewer)
    assert list_owing(given[0]) == {cast.street}


def test_a_street_cannot_end_the_districts_demand_by_dropping_its_rows(cast, settings):
    settings.TODAY = DAY
    finding = inspections.finding(inspections.visited(cast.first))
    demand(cast.district, "findings", [finding])
    demand(cast.district, "duties", [theme_day(cast.first)])
    demand(cast.street, "duties", [theme_day(cast.second)])
    page = browser_of(cast.street_officer).get(f"/duties/{theme_day(cast.first).pk}/").text
    assert "已列入上级文件的工作要求" in page and "/waiver/" not in page
    for account, outcome in ((cast.street_officer, "duties.assigned-by-others"), (cast.district_officer, ACCEPTED)):
        values = {"because": "不再办理", "by": actor(account, NOW)}
        assert attempt(waive_duty, duty=theme_day(cast.first), **values) == outcome
        assert attempt(withdraw_finding, finding=finding, **values) == outcome
    by = actor(cast.street_officer, NOW)
    assert attempt(waive_duty, duty=theme_day(cast.second), because="整体外出", by=by) == ACCEPTED


def test_a_finding_is_dealt_with_while_its_correction_is_submitted_or_once_it_is_withdrawn(db):
    finding = inspections.undertaken()
    given = demand(orgs.district(), "findings", [finding])
    submit_rectification(finding=finding, words="已全部补记", by=SEED)
    assert not list_owing(given)
    return_rectification(finding=finding, because="仍有缺漏", due_on=inspections.JULY, by=SEED)
    assert list_owing(given)
    withdraw_finding(finding=finding, because="记录有误", by=SEED)
    assert not list_owing(given)


def test_a_probation_is_dealt_with_by_the_confirmation(cast):
    person = register_person(entry=PersonEntry("何小燕", None, starts_on=FOUNDED), by=SEED)
    membership = admit_person(person=person, organization=cast.first, on=date(2017, 4, 1), by=SEED)
    given = demand(cast.district, "probations", [membership])
    assert list_owing(given) == {cast.street}
    confirm_member(person=person, on=DAY, by=SEED)
    assert not list_owing(given)


def test_an_election_is_dealt_with_once_the_term_is_no_longer_overdue(db):
    late = orgs.branch()
    timely = orgs.branch()
    for branch, year in ((late, 2014), (timely, 2017)):
        update_description(organization=branch, facts={"elected_on": date(year, 1, 10)}, by=SEED)
    places = Placement.objects.filter(organization__in=[late, timely])
    given = demand(orgs.district(), "elections", places)
    assert [row.organization for row in given.recipients.get().rows.filter(is_open=True)] == [late]
    update_description(organization=late, facts={"elected_on": date(2018, 5, 20)}, by=SEED)
    assert not list_owing(given)


def test_a_row_that_moves_to_another_unit_is_no_longer_asked_of_the_first(cast):
    given = demand(cast.district, "duties", [theme_day(cast.joint)])
    move_organization(organization=cast.joint, under=cast.unit, on=DAY, because="调整隶属关系", by=SEED)
    assert not list_owing(given)
    assert list_owing(demand(cast.district, "duties", [theme_day(cast.joint)])) == {cast.unit}


def test_the_nightly_job_ends_a_demand_whose_rows_are_out_of_reach(cast):
    duty = theme_day(cast.first)
    demand(cast.district, "duties", [duty], due_on=date(2019, 1, 10))
    last_day = NOW + (duty.closes_on - DAY)
    assert [follow_demands(by=SEED.later(at)) for at in (last_day, last_day + timedelta(days=1))] == [0, 1]


def test_a_recall_leaves_what_is_done_and_frees_the_other_rows(cast):
    rows = [theme_day(cast.first), theme_day(cast.unit_branch)]
    given = demand(cast.district, "duties", rows)
    record = gathering(cast, at=NOW)
    for _time in range(2):
        withdraw_demands(report_id=given.source_id, because="数据有误", by=SEED)
    withdraw_record(activity=record, by=actor(cast.secretary, NOW))
    outcomes = Duty.objects.filter(source_id=given.pk).with_progress(DAY).values_list("organization", "stood")
    assert dict(outcomes) == {cast.street.pk: "done", cast.unit.pk: "waived"}
    assert list_owing(demand(cast.district, "duties", rows)) == {cast.street, cast.unit}


def test_it_is_closed_neither_by_a_click_nor_by_a_record_and_leaves_the_light_alone(cast):
    before = calculate_lights_of([cast.joint.pk], DAY)[cast.joint.pk]
    duty = demand(cast.street, "duties", [theme_day(cast.joint)], due_on=DAY).recipients.get().duty
    assert attempt(close_decision, duty=duty, done_on=DAY, words="已办", by=SEED) == "duties.reminder"
    assert duty not in find_open_duties(DAY)
    assert attempt(gathering, cast, of=cast.joint, decision_duty_ids=(duty.pk,)) == "records.unknown-duty"
    assert calculate_lights_of([cast.joint.pk], DAY)[cast.joint.pk].own_duties == before.own_duties
    assert not duty.presses(DAY)


def read_owed(unit) -> list:
    """Read the last day, the number of repetitions and the organisations with open rows of each demand."""
    return [
        (owed.duty.due_on.day, owed.repetitions.count(), {row.organization for row in owed.rows.filter(is_open=True)})
        for owed in find_owed_demands(DAY).filter(duty__organization=unit)
    ]


def test_a_repetition_keeps_the_first_day_and_each_recall_takes_only_its_own_part(cast):
    branches = {uuid7(): branch for branch in (cast.first, cast.second, cast.joint)}
    for day, (key, branch) in enumerate(branches.items(), 10):
        demand(cast.district, "duties", [theme_day(branch)], report_id=key, due_on=date(2018, 6, day))
    assert read_owed(cast.street) == [(10, 2, set(branches.values()))]
    first, _second, third = branches
    withdraw_demands(report_id=first, because="数据有误", by=SEED)
    assert read_owed(cast.street) == [(11, 1, {cast.second, cast.joint})]
    withdraw_demands(report_id=third, because="数据有误", by=SEED)
    assert read_owed(cast.street) == [(11, 0, {cast.second})]
    assert list(compare_rows()) == []


def test_a_demand_that_is_owed_twice_is_merged_into_the_older_one_for_good(cast, settings):
    settings.TODAY = DAY
    demand(cast.district, "duties", [theme_day(cast.first)])
    record = gathering(cast, at=NOW)
    later = demand(cast.district, "duties", [theme_day(cast.second)], due_on=date(2018, 6, 20))
    withdraw_record(activity=record, by=actor(cast.secretary, NOW))
    merge_demands(by=SEED)
    move_organization(organization=cast.joint, under=cast.unit, on=DAY, because="调整隶属关系", by=SEED)
    assert read_owed(cast.street) == [(10, 1, {cast.first, cast.second})]
    assert "已并入此前要求" in browser_of(cast.district_officer).get(f"/assignments/{later.pk}/").text
    assert list(compare_rows()) == []
