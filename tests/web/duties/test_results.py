"""A duty that has a result of its own is met only with it, in either order, and its pages say what is missing."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.utils.html import strip_tags

from taizhang.domain.assessments.actions.review_meetings import close_voting
from taizhang.domain.assessments.actions.review_reports import cast_ballot, find_ballot, find_voting_seat
from taizhang.domain.assessments.models import ReviewGrade
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.seals import JudgedScope, seal_duties
from taizhang.domain.duties.models import Duty, Fulfilment
from taizhang.domain.duties.timeliness import Timeliness, with_timeliness
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.actions.posts import appoint_person
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.records.actions.facts import follow_all_facts
from taizhang.domain.records.actions.records import withdraw_record
from taizhang.domain.records.actions.reviews import approve_records, undo_approvals
from taizhang.domain.records.claims import IN_DOUBT
from taizhang.domain.reports.actions.reports import draft_report
from taizhang.domain.reports.typesetting.document import unpack_document
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from taizhang.modules.appraisal.actions.sheets import announce_grades
from tests.domain.assessments import reviewed
from tests.domain.reports.texts import list_texts
from tests.support.factories import appraisal, duties
from tests.support.factories.reports import hand
from tests.support.scenarios.district import actor, browser_of, district, gathering
from tests.support.scenarios.people import Cast
from tests.support.snapshots import once_built

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
DAY = date(2018, 12, 10)
NOW = datetime(2018, 12, 11, 2, tzinfo=UTC)
LATER = NOW + timedelta(days=5)
AFTER_DEADLINE = datetime(2019, 2, 20, 2, tzinfo=UTC)
YEAR = Period.of_year(2018)
LAST_ELECTION = date(2015, 12, 20)


@pytest.fixture
def town(settings) -> Cast:
    """The cast in December, when the term of the first branch ends."""
    settings.TODAY = LATER.date()
    return once_built("district with the duties of December", _build_town)


def _build_town() -> Cast:
    cast = district()
    update_description(organization=cast.first, facts={"elected_on": LAST_ELECTION}, by=actor(cast.street_officer))
    appoint_person(
        person=cast.member.person, organization=cast.street, kind=PostKind.SECRETARY, starts_on=DAY, by=hand(at=NOW)
    )
    first = date(2018, 12, 1)
    issue_duties(period=Period.parse("2018-M12"), on=first, by=duties.actor(at=datetime(2018, 12, 1, tzinfo=UTC)))
    return cast


def submit(town, code: str, **changes):
    return gathering(town, code, **{"held_on": DAY, "at": NOW} | changes)


def approve(town, record, at: datetime = NOW):
    approve_records(submission_ids=[record.submission_id], by=actor(town.district_officer, at))
    return record


def announce(town, record, year: int = 2018, at: datetime = LATER) -> None:
    sheet = appraisal.appraisal(record, year)
    appraisal.fill_in(sheet)
    announce_grades(appraisal=sheet, by=actor(town.secretary, at))


def is_met(record, on: date | None = None) -> bool:
    return Duty.objects.filter(pk=record.claims.get().duty_id).met(on).exists()


def list_in_doubt(record) -> set[str]:
    return set(record.claims.filter(IN_DOUBT).values_list("duty__institution", flat=True))


def find_timeliness(record) -> str:
    return with_timeliness(record.duties, AFTER_DEADLINE.date()).get().timeliness


def meet_as_earlier_versions_did(record) -> None:
    duty = record.claims.get().duty
    days = {"held_on": DAY, "recorded_on": NOW.date(), "learnt_at": NOW}
    Fulfilment.objects.create(duty=duty, source_kind="activity", source_id=record.pk, **days)


def test_grades_after_the_approval_meet_the_duty_from_their_day_on(town):
    record = approve(town, submit(town, "L07"))
    assert not is_met(record)
    appraisal.fill_in(appraisal.appraisal(record))
    follow_all_facts(by=duties.actor(at=NOW))
    assert not is_met(record)
    announce(town, record)
    assert is_met(record, LATER.date())
    assert not is_met(record, NOW.date())
    fulfilment = Fulfilment.objects.get(source_id=record.pk)
    assert (fulfilment.held_on, fulfilment.by_name) == (DAY, town.district_officer.person.name)


@pytest.mark.parametrize("year", [2017, 2018])
def test_grades_before_the_approval_meet_the_duty_with_it(town, year):
    record = submit(town, "L07")
    announce(town, record, year)
    assert not is_met(record)
    assert is_met(approve(town, record))


@pytest.mark.parametrize(("at", "expected"), [(LATER, Timeliness.ON_TIME), (AFTER_DEADLINE, Timeliness.ENTERED_LATE)])
@pytest.mark.parametrize("is_approved_first", [True, False])
def test_the_day_of_the_grades_decides_whether_a_punctual_record_is_late(town, is_approved_first, at, expected):
    record = submit(town, "L07", topics=("评议党员",))
    if is_approved_first:
        approve(town, record)
    announce(town, record, at=at)
    if not is_approved_first:
        approve(town, record, AFTER_DEADLINE)
    approve(town, submit(town, "L07", topics=("评议党员",), held_on=NOW.date()), AFTER_DEADLINE)
    assert find_timeliness(record) == expected


@pytest.mark.parametrize("is_approved_first", [True, False])
def test_grades_show_the_appraisal_of_an_empty_record_but_not_its_other_kinds(town, is_approved_first):
    record = gathering(town, "L06", "L07", held_on=DAY, topics=(), at=NOW)
    if is_approved_first:
        assert list_in_doubt(approve(town, record)) == {"L06", "L07"}
    announce(town, record)
    if not is_approved_first:
        approve(town, record)
    assert list_in_doubt(record) == {"L06"}
    assert [duty.institution for duty in record.duties.met()] == ["L07"]


def test_the_other_duties_of_the_record_do_not_wait(town):
    record = approve(town, gathering(town, "L06", "L07", held_on=DAY, at=NOW))
    assert list(record.duties.met().values_list("institution", flat=True)) == ["L06"]


def test_the_grades_of_another_branch_do_not_count(town):
    announce(town, submit(town, "L07"))
    assert not is_met(approve(town, submit(town, "L07", of=town.second)))


def test_withdrawn_grades_reopen_the_duty_until_their_record_is_submitted_again(town):
    graded = submit(town, "L07")
    announce(town, graded)
    other = approve(town, submit(town, "L07", title="民主评议党员大会"))
    assert is_met(other)
    withdraw_record(activity=graded, by=actor(town.secretary, LATER))
    assert not is_met(other)
    submit(town, "L07", id=graded.pk, at=LATER)
    assert is_met(other)


def test_a_locked_duty_is_not_reopened(town):
    graded = submit(town, "L07")
    announce(town, graded)
    other = approve(town, submit(town, "L07", title="民主评议党员大会"))
    by = hand(at=datetime(2019, 2, 1, tzinfo=UTC))
    seal_duties(office=town.district, period=YEAR, label="考核", source_id=uuid7(), judged=JudgedScope(), by=by)
    withdraw_record(activity=graded, by=actor(town.secretary, by.at))
    assert is_met(other)


def test_a_duty_that_was_met_without_its_result_stays_met(town):
    record = approve(town, submit(town, "L07"))
    meet_as_earlier_versions_did(record)
    second = approve(town, submit(town, "L07", title="民主评议党员大会"))
    undo_approvals(submission_ids=[second.submission_id], because="重复", by=actor(town.district_officer, LATER))
    withdraw_record(activity=second, by=actor(town.secretary, LATER))
    follow_all_facts(by=duties.actor(at=LATER))
    assert is_met(record)


@pytest.mark.parametrize(
    ("code", "missing", "address"),
    [("L07", "公布党员评议等次后", "/appraisals/new/{record}/"), ("L15", "登记选举结果，或", "/elections/new/")],
)
@pytest.mark.parametrize("today", [LATER.date(), date(2019, 2, 20)])
def test_the_pages_say_what_is_missing_and_lead_to_it(town, settings, code, missing, address, today):
    settings.TODAY = today
    record = approve(town, submit(town, code))
    duty_id = record.claims.get().duty_id
    browser = browser_of(town.secretary)
    for page in (f"/duties/{duty_id}/", "/inbox/", f"/records/{record.pk}/"):
        text = browser.get(page).text
        assert missing in text, page
        assert address.format(record=record.pk) in text, page
        assert f"duty={duty_id}" not in text, page
    assert browser.get("/inbox/").text.count(f"/appraisals/new/{record.pk}/") == (code == "L07")
    query = {"organization": town.first.code, "since": YEAR.first, "until": YEAR.last, "institution": code}
    assert missing in browser.get("/ledger/", {"view": "duties", **query}).text


def test_an_election_held_elsewhere_counts_while_its_day_is_entered(town):
    record = approve(town, submit(town, "L15"))
    assert not is_met(record)
    for day, expected in ((DAY, True), (LAST_ELECTION, False)):
        update_description(organization=town.first, facts={"elected_on": day}, by=actor(town.street_officer, LATER))
        assert is_met(record) == expected


def close_meeting(town, at: datetime = LATER) -> None:
    review = reviewed.voting(town)
    for code in review.codes.values():
        cast_ballot(code=code, grades={report.pk: ReviewGrade.GOOD for report in find_ballot(find_voting_seat(code))})
    close_voting(meeting=review.meeting, by=actor(town.street_officer, at))


def test_only_the_office_that_convenes_it_waits_for_the_review_meeting(town):
    of_branch = approve(town, submit(town, "L18"))
    of_street = approve(town, submit(town, "L18", of=town.street))
    assert is_met(of_branch)
    assert not is_met(of_street)
    close_meeting(town)
    assert is_met(of_street)


def test_a_meeting_that_is_closed_after_the_deadline_is_late_only_for_its_office(town):
    of_street = approve(town, submit(town, "L18", of=town.street))
    of_branch = submit(town, "L18")
    close_meeting(town, AFTER_DEADLINE)
    approve(town, of_branch, AFTER_DEADLINE)
    assert find_timeliness(of_street) == Timeliness.ENTERED_LATE
    assert find_timeliness(of_branch) == Timeliness.ON_TIME


def test_a_review_meeting_shows_the_accounts_of_its_office_and_of_those_whom_it_heard(town):
    records = [approve(town, submit(town, "L18", of=of, topics=())) for of in (town.street, town.first, town.joint)]
    assert [list_in_doubt(record) for record in records] == [{"L18"}] * 3
    close_meeting(town)
    assert [list_in_doubt(record) for record in records] == [set(), set(), {"L18"}]


def test_being_heard_or_having_a_meeting_below_does_not_replace_the_record(town):
    close_meeting(town)
    assert not Duty.objects.filter(institution="L18").met().exists()
    assert is_met(approve(town, submit(town, "L18", of=town.street)))


def test_the_year_end_page_and_the_yearly_report_give_both_numbers(town):
    meet_as_earlier_versions_did(approve(town, submit(town, "L07")))
    for organization in (town.first, town.joint, town.street):
        approve(town, submit(town, "L18", of=organization))
    close_meeting(town)
    page = strip_tags(browser_of(town.district_officer).get("/settings/?view=year-end").text)
    assert "已完成1项，其中0项已登记结果" in page
    assert "已完成3项，其中2项已登记结果" in page
    report = draft_report(kind="yearly-report", office=town.district, period=YEAR, by=hand(at=LATER))
    text = "".join(list_texts(unpack_document(report.content)))
    assert "民主评议党员已完成的1项任务中，0项已在系统中登记结果" in text
    assert "述职评议已完成的3项任务中，2项已在系统中登记结果" in text
