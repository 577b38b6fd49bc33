"""The self-report: what the ledger says of a year, as known on a day, each sentence the number of its list."""

from datetime import UTC, date, datetime

import pytest

from taizhang.domain.assessments.self_reports import ReportSentence, draw_self_report, read_self_report
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty, Seal
from taizhang.domain.duties.packs import pack_in_force
from taizhang.domain.orgs.actions.placements import merge_organizations
from taizhang.domain.orgs.models import Organization
from taizhang.domain.points.balances import organization_balance
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.web.assessments.review_meetings.views.reports import source_url
from tests.support.scenarios.district import actor, browser_of, district, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MAY = date(2018, 5, 31)


@pytest.fixture
def town(db, settings):
    settings.TODAY = MAY
    return district()


def said(organization: Organization, year: int = 2018, on: date = MAY) -> dict[str, dict]:
    """The values of each sentence by its code; of several alike those of the first."""
    found: dict[str, dict] = {}
    for one in draw_self_report(organization, year, on).sentences:
        found.setdefault(one.code, dict(one.values))
    return found


def test_what_was_due_is_counted_and_what_is_left_is_named(town):
    due = Duty.objects.filter(organization=town.first, due_on__lte=MAY, standard__isnull=False)
    values = said(town.first)
    assert values["duties"]["owed"] == due.count() > 0
    assert values["duties"]["met"] == 0
    assert values["left"]["missing"] > 0


def test_what_is_not_due_yet_is_no_fault(town):
    before = said(town.first, on=date(2018, 4, 10))
    assert before.get("duties", {"owed": 0})["owed"] < said(town.first)["duties"]["owed"]


def test_an_approved_gathering_is_told_with_who_came_and_with_its_points(town):
    record = gathering(town)
    approve_records(submission_ids=[record.submission_id], by=actor(town.street_officer))
    values = said(town.first)
    assert values["gatherings"] == {"gatherings": 1}
    assert values["attendance"] == {"expected": record.expected, "present": record.present}
    assert values["duties"]["met"] == 1
    assert values["points"]["points"] > 0


def test_a_gathering_that_awaits_review_adds_no_attendances(town):
    approved = gathering(town)
    approve_records(submission_ids=[approved.submission_id], by=actor(town.street_officer))
    gathering(town, "L04", title="党课")
    assert said(town.first)["attendance"] == {"expected": approved.expected, "present": approved.present}


def test_the_points_of_a_committee_are_its_own(town):
    approve_records(submission_ids=[gathering(town).submission_id], by=actor(town.street_officer))
    own = organization_balance(town.community.pk, 2018, MAY).total
    assert said(town.community)["points"]["points"] == own < said(town.first)["points"]["points"]


def test_collecting_dues_is_no_gathering_in_the_report_or_behind_its_link(town):
    dues = next(rule.code for rule in pack_in_force(MAY).institutions if rule.asks == "dues")
    records = [gathering(town, title="参观纪念馆"), gathering(town, dues, title="收缴五月党费")]
    approve_records(submission_ids=[record.submission_id for record in records], by=actor(town.street_officer))
    assert said(town.first)["gatherings"] == {"gatherings": 1}
    page = browser_of(town.secretary).get(source_url(ReportSentence("gatherings", {}), town.first.code, 2018, MAY)).text
    assert "参观纪念馆" in page and "收缴五月党费" not in page


def test_a_committee_keeps_the_gatherings_and_waivers_of_a_branch_that_was_merged(town):
    by = actor(town.street_officer)
    approve_records(submission_ids=[gathering(town).submission_id], by=by)
    waive_duty(duty=Duty.objects.unfinished().filter(organization=town.first, due_on=MAY)[0], because="抗洪救灾", by=by)
    merge_organizations(organization=town.first, into=town.second, on=date(2018, 6, 1), because="党员人数不足", by=by)
    values = said(town.community, on=date(2018, 6, 2))
    assert (values["gatherings"], values["waived"]) == ({"gatherings": 1}, {"waived": 1})


def test_a_report_about_a_locked_year_leaves_out_what_was_approved_after_the_lock(town):
    record = gathering(town)
    later = date(2019, 1, 20)
    before = said(town.first, on=later)
    approve_records(
        submission_ids=[record.submission_id], by=actor(town.street_officer, datetime(2019, 1, 9, tzinfo=UTC))
    )
    assert said(town.first, on=later)["gatherings"] == {"gatherings": 1}
    Seal.objects.create(
        organization=town.district,
        first_on=date(2018, 1, 1),
        last_on=date(2018, 12, 31),
        categories="ABCD",
        source_id=town.district.pk,
        at=datetime(2019, 1, 5, tzinfo=UTC),
    )
    assert said(town.first, on=later) == before


def test_a_committee_reports_on_all_below_it(town):
    below = [said(each)["duties"]["owed"] for each in (town.first, town.second)]
    assert said(town.community)["duties"]["owed"] >= sum(below)


def test_a_year_of_which_nothing_is_known_says_nothing(town):
    for year in (2016, 2019):
        assert draw_self_report(town.first, year, MAY).sentences == ()
        assert draw_self_report(town.first, year, MAY).text() == ""


def test_what_was_kept_reads_as_it_was_drawn(town):
    report = draw_self_report(town.first, 2018, MAY)
    assert [one.words() for one in read_self_report(report.as_json())] == [one.words() for one in report.sentences]
    assert "{" not in report.text()
