"""A document's demand goes once to each unit that has rows, and ends by itself with the last of them."""

from datetime import date, timedelta

import pytest

from taizhang.core.verification.row_comparison import compare_rows
from taizhang.domain.assignments.actions.demands import merge_demands, recheck_demands, withdraw_demands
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
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = pytest.mark.slow


def theme_day(organization) -> Duty:
    return Duty.objects.get(organization=organization, institution="L05", occurrence="2018-M05")


def list_owing(assignment: Assignment) -> set:
    return {recipient.duty.organization for recipient in assignment.recipients.owing(DAY)}


def test_each_unit_directly_below_owes_one_duty_while_it_has_open_rows(town):
    rows = [theme_day(branch) for branch in (town.first, town.second, town.unit_branch)]
    given = demand(town.district, "duties", rows, text="要" * 400)
    counts = {recipient.duty.organization: recipient.rows.count() for recipient in given.recipients.all()}
    assert counts == {town.street: 2, town.unit: 1}
    assert demand(town.district, "duties", rows, id=given.pk, text="要" * 400) == given
    assert given.recipients.count() == 2

    # Another office asks for its own rows only, whatever the district has asked.
    assert demand(town.street, "duties", [rows[2]]) is None
    assert list_owing(demand(town.street, "duties", [rows[1]])) == {town.community}

    # It ends with its last row and comes back when that is undone.
    waive_duty(duty=rows[1], because="整体外出", by=SEED)
    assert list_owing(given) == {town.street, town.unit}
    gathering(town, at=NOW)
    assert list_owing(given) == {town.unit}
    assert demand(town.district, "duties", [rows[0]]) is None
    withdraw_waiver(duty=theme_day(town.second), because="免除有误", by=SEED)
    assert list_owing(given) == {town.street, town.unit}
    assert list(compare_rows()) == []


def test_a_review_that_was_done_before_the_issue_comes_back_to_its_reviewer(town):
    records = [gathering(town), gathering(town, of=town.second)]
    reviewer = actor(town.street_officer, NOW)
    approve_records(submission_ids=[records[0].submission_id], by=reviewer)
    recipient = demand(town.street, "reviews", records).recipients.get()
    undo_approvals(submission_ids=[records[0].submission_id], because="点错了", by=reviewer)
    assert recipient.rows.filter(is_open=True).count() == 2


def test_a_review_lies_with_its_reviewer_which_may_be_the_office_itself(town):
    record = gathering(town)
    given = [demand(office, "reviews", [record]) for office in (town.district, town.street)]
    assert [list_owing(assignment) for assignment in given] == [{town.street}, {town.street}]
    reviewer = actor(town.street_officer, NOW)
    approve_records(submission_ids=[record.submission_id], by=reviewer)
    assert [list_owing(assignment) for assignment in given] == [set(), set()]
    undo_approvals(submission_ids=[record.submission_id], because="点错了", by=reviewer)
    assert list_owing(given[0]) == {town.street}


def test_a_street_cannot_end_the_districts_demand_by_dropping_its_rows(town, settings):
    settings.TODAY = DAY
    finding = inspections.finding(inspections.visited(town.first))
    demand(town.district, "findings", [finding])
    demand(town.district, "duties", [theme_day(town.first)])
    demand(town.street, "duties", [theme_day(town.second)])
    page = browser_of(town.street_officer).get(f"/duties/{theme_day(town.first).pk}/").text
    assert "已列入上级文件的工作要求" in page and "/waiver/" not in page
    for account, outcome in ((town.street_officer, "duties.assigned-by-others"), (town.district_officer, ACCEPTED)):
        values = {"because": "不再办理", "by": actor(account, NOW)}
        assert attempt(waive_duty, duty=theme_day(town.first), **values) == outcome
        assert attempt(withdraw_finding, finding=finding, **values) == outcome
    by = actor(town.street_officer, NOW)
    assert attempt(waive_duty, duty=theme_day(town.second), because="整体外出", by=by) == ACCEPTED


def test_a_demand_about_a_finding_comes_back_when_its_rectification_is_returned(town):
    finding = inspections.finding(inspections.visited(town.first))
    given = demand(town.district, "findings", [finding])
    submit_rectification(finding=inspections.undertaken(finding), words="已全部补记", by=SEED)
    assert not list_owing(given)
    return_rectification(finding=finding, because="仍有缺漏", by=SEED)
    assert list_owing(given) == {town.street}


def test_a_probation_is_dealt_with_by_the_confirmation(town):
    person = register_person(entry=PersonEntry("何小燕", None, starts_on=FOUNDED), by=SEED)
    membership = admit_person(person=person, organization=town.first, on=date(2017, 4, 1), by=SEED)
    given = demand(town.district, "probations", [membership])
    assert list_owing(given) == {town.street}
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


def test_a_recall_leaves_what_is_done_and_frees_the_other_rows(town):
    rows = [theme_day(town.first), theme_day(town.unit_branch)]
    given = demand(town.district, "duties", rows)
    record = gathering(town, at=NOW)
    for _time in range(2):
        withdraw_demands(report_id=given.source_id, because="数据有误", by=SEED)
    withdraw_record(activity=record, by=actor(town.secretary, NOW))
    outcomes = Duty.objects.filter(source_id=given.pk).with_progress(DAY).values_list("organization", "stood")
    assert dict(outcomes) == {town.street.pk: "done", town.unit.pk: "waived"}
    assert list_owing(demand(town.district, "duties", rows)) == {town.street, town.unit}


def test_only_its_rows_end_it_and_it_leaves_the_light_alone(town):
    before = calculate_lights_of([town.joint.pk], DAY)[town.joint.pk]
    duty = demand(town.street, "duties", [theme_day(town.joint)], due_on=DAY).recipients.get().duty
    assert attempt(close_decision, duty=duty, done_on=DAY, words="已办", by=SEED) == "duties.reminder"
    assert duty not in find_open_duties(DAY)
    assert attempt(gathering, town, of=town.joint, decision_duty_ids=(duty.pk,)) == "records.unknown-duty"
    assert calculate_lights_of([town.joint.pk], DAY)[town.joint.pk].own_duties == before.own_duties
    assert not duty.presses(DAY)

    # The nightly job ends it once its row cannot be met any more.
    row = theme_day(town.first)
    demand(town.district, "duties", [row], due_on=date(2019, 1, 10))
    last_day = NOW + (row.closes_on - DAY)
    recheck_demands(by=SEED.later(last_day))
    assert WatchedRow.objects.get(row_id=row.pk).is_open
    recheck_demands(by=SEED.later(last_day + timedelta(days=1)))
    assert not WatchedRow.objects.get(row_id=row.pk).is_open


def read_owed(unit) -> list:
    """Read the last day, the number of repetitions and the organisations with open rows of each demand."""
    return [
        (owed.duty.due_on.day, owed.repetitions.count(), {row.organization for row in owed.rows.filter(is_open=True)})
        for owed in find_owed_demands(DAY).filter(duty__organization=unit)
    ]


def test_a_repetition_keeps_the_first_day_and_each_recall_takes_only_its_own_part(town):
    branches = {uuid7(): branch for branch in (town.first, town.second, town.joint)}
    for day, (key, branch) in enumerate(branches.items(), 10):
        demand(town.district, "duties", [theme_day(branch)], report_id=key, due_on=date(2018, 6, day))
    assert read_owed(town.street) == [(10, 2, set(branches.values()))]
    first, _second, third = branches
    withdraw_demands(report_id=first, because="数据有误", by=SEED)
    assert read_owed(town.street) == [(11, 1, {town.second, town.joint})]
    withdraw_demands(report_id=third, because="数据有误", by=SEED)
    assert read_owed(town.street) == [(11, 0, {town.second})]
    assert list(compare_rows()) == []


def test_a_demand_that_is_owed_twice_is_merged_into_the_older_one_for_good(town, settings):
    settings.TODAY = DAY
    demand(town.district, "duties", [theme_day(town.first)])
    record = gathering(town, at=NOW)
    later = demand(town.district, "duties", [theme_day(town.second)], due_on=date(2018, 6, 20))
    withdraw_record(activity=record, by=actor(town.secretary, NOW))
    merge_demands(by=SEED)
    move_organization(organization=town.joint, under=town.unit, on=DAY, because="调整隶属关系", by=SEED)
    assert read_owed(town.street) == [(10, 1, {town.first, town.second})]
    assert "已并入此前要求" in browser_of(town.district_officer).get(f"/assignments/{later.pk}/").text
    assert list(compare_rows()) == []
