"""One's own digest and how one is reached: how things stand, and addresses that are nobody else's."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from taizhang.core.actor import Channel, system_actor
from taizhang.core.models import AuditEntry
from taizhang.domain.assessments.actions.review_meetings import (
    ReviewMeetingEntry,
    add_review_report,
    cancel_review_meeting,
    create_review_meeting,
)
from taizhang.domain.assessments.actions.review_reports import submit_self_report
from taizhang.domain.duties.indicators.reminders import list_reminders
from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.actions.digests import make_digests
from taizhang.domain.notices.digests import DigestReaders, collect_digests
from taizhang.domain.notices.models import Address, Contact, Delivery, Digest, Notice
from taizhang.domain.notices.models.delivery import Door
from taizhang.domain.orgs.names import placement
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.records.actions.reviews import approve_records, send_back_record
from taizhang.web.notices.digests import list_digest_sources
from taizhang.web.notices.problems import list_problems
from tests.support.factories import duties, notices
from tests.support.scenarios.district import actor, browser_of, district, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NOW = datetime(2018, 5, 31, 10, tzinfo=ZoneInfo("Asia/Shanghai"))


@pytest.fixture
def cast(db, demo_day):
    cast = district()
    Notice.objects.all().delete()  # of the rules that were published for it
    return cast


def text_of(response) -> str:
    return response.content.decode()


def lines(account=None) -> dict:
    """What everyone would be told, or one, besides the problems of an office."""
    sources = [source for source in list_digest_sources() if source is not list_problems]
    return {
        person: [line.spoken() for line in content.lines]
        for person, content in collect_digests(DigestReaders(NOW, account), sources).items()
    }


def test_who_records_is_told_what_is_owed_and_members_are_not(cast):
    told = lines()
    assert any("汇金一支部：" in line and "任务" in line for line in told[cast.secretary.person_id])
    assert told[cast.recorder.person_id] == told[cast.secretary.person_id]
    assert not {cast.member.person_id, cast.leader.person_id, cast.system_admin.person_id} & told.keys()


@pytest.mark.parametrize("on", [date(2018, 5, 28), date(2018, 6, 25), date(2019, 3, 25)])
def test_reminders_count_the_own_duties_that_can_still_be_met(cast, on):
    gathering(cast)
    duties.duty(placement(cast.community, on), "L04")
    keys = [cast.community.pk, cast.first.pk, cast.second.pk]
    expected = {key: [0, 0] for key in keys}
    for duty in Duty.objects.filter(organization__in=keys, standard__isnull=False).to_do(on).open(on):
        if duty.due_on <= on + timedelta(days=7):
            expected[duty.organization_id][duty.grace_until >= on] += 1
    assert {place.organization_id: counts for place, *counts in list_reminders(keys, on)} == expected


def test_who_reviews_is_told_what_waits_and_nobody_above(cast):
    gathering(cast)
    told = lines()
    assert told[cast.street_officer.person_id] == ["五里堡街道：待审核记录1条，最长已等待14天"]
    assert cast.district_officer.person_id not in told


def test_who_handed_in_is_told_what_was_returned_and_approved(cast):
    first = gathering(cast)
    second = gathering(cast, "L04", title="党课")
    office = actor(cast.street_officer, NOW)
    send_back_record(submission_id=first.submission_id, because="缺议题", by=office)
    approve_records(submission_ids=[second.submission_id], by=office)
    told = lines()[cast.secretary.person_id]
    assert "退回您修改的记录：1条" in told
    assert "近一周您的记录通过审核：1条" in told
    assert cast.street_officer.person_id not in lines()


def test_a_secretary_is_told_of_the_self_report_that_is_due_until_it_is_handed_in(cast):
    by = actor(cast.street_officer, NOW)
    meeting = create_review_meeting(entry=ReviewMeetingEntry(cast.street, 2018, date(2018, 6, 20), below=False), by=by)
    report = add_review_report(meeting=meeting, organization=cast.first, by=by)
    sentence = "汇金一支部：2018年度述职报告尚未提交，述职评议会定于2018年6月20日召开"
    told = {person: own.count(sentence) for person, own in lines().items() if sentence in own}
    assert told == {cast.secretary.person_id: 1}
    page = browser_of(cast.secretary).get("/me/digest/").content.decode()
    assert f"/review-meetings/reports/{report.pk}/self-report/" in page
    made = make_digests(now=NOW, sources=list_digest_sources(), by=system_actor(NOW, Channel.JOB))
    assert made and not Delivery.objects.exists()  # within the digest of the week, never by itself
    submit_self_report(report=report, text="按月过好组织生活。", by=actor(cast.secretary, NOW))
    assert sentence not in lines()[cast.secretary.person_id]


def test_nobody_is_told_of_a_report_months_ahead_or_of_a_meeting_that_was_called_off(cast):
    by = actor(cast.street_officer, NOW)
    far = create_review_meeting(entry=ReviewMeetingEntry(cast.street, 2018, date(2018, 7, 20), below=False), by=by)
    add_review_report(meeting=far, organization=cast.first, by=by)
    assert not [line for own in lines().values() for line in own if "述职" in line]
    cancel_review_meeting(meeting=far, because="改期", by=by)
    near = create_review_meeting(entry=ReviewMeetingEntry(cast.street, 2018, date(2018, 6, 20), below=False), by=by)
    add_review_report(meeting=near, organization=cast.first, by=by)
    assert len([line for own in lines().values() for line in own if "述职" in line]) == 1
    cancel_review_meeting(meeting=near, because="改期", by=by)
    assert not [line for own in lines().values() for line in own if "述职" in line]


def test_the_preview_says_what_the_digest_would(cast):
    gathering(cast)
    digests = lines()
    for account in (cast.secretary, cast.street_officer, cast.member, cast.district_officer, cast.system_admin):
        assert lines(account).get(account.person_id) == digests.get(account.person_id), account.username


def test_the_page_shows_it_and_when_it_comes(cast):
    page = text_of(browser_of(cast.secretary).get("/me/digest/"))
    assert "汇金一支部：" in page
    assert "下一份将于2018年6月4日" in page.replace(" ", "")


def test_who_has_nothing_to_be_told_reads_so(cast):
    assert "无相关事项时不发送摘要" in text_of(browser_of(cast.member).get("/me/digest/"))


def test_the_digests_of_everyone_ask_as_often_for_many_as_for_one(cast, django_assert_max_num_queries):
    gathering(cast)
    # The district and the street are surveyed once each: a query for their units, and one for each group of indicators.
    with django_assert_max_num_queries(45 + 2 * 10):
        made = make_digests(now=NOW, sources=list_digest_sources(), by=system_actor(NOW, Channel.JOB))
    assert made == Digest.objects.count() == 6


def test_addresses_are_kept_sealed_and_out_of_the_trail(cast):
    mail = notices.connector(Door.EMAIL, name="邮件")
    browser = browser_of(cast.secretary)
    typed = {"weekday": "3", f"to_{mail.pk}": " zhou@example.org ", f"on_{mail.pk}": "on"}
    assert "今后按此方式通知您" in text_of(browser.post("/me/contact/", typed, follow=True))
    address = Address.objects.get()
    assert reveal(address.sealed) == "zhou@example.org"
    assert "zhou@" not in address.sealed
    assert Contact.objects.get().weekday == 3
    entry = AuditEntry.objects.get(verb="contacts.set")
    assert "zhou@" not in f"{entry.subject_label}{entry.details}"
    assert "zhou@example.org" in text_of(browser.get("/me/contact/"))
    assert "zhou@example.org" not in text_of(browser_of(cast.recorder).get("/me/contact/"))


def test_emptied_it_is_deleted(cast):
    mail = notices.connector(Door.EMAIL)
    notices.address(cast.secretary.person, mail)
    browser_of(cast.secretary).post("/me/contact/", {"weekday": "1", f"to_{mail.pk}": ""})
    assert Address.objects.count() == 0


def test_a_wrong_address_is_refused_and_nothing_is_kept(cast):
    mail = notices.connector(Door.EMAIL)
    page = text_of(browser_of(cast.secretary).post("/me/contact/", {"weekday": "2", f"to_{mail.pk}": "zhou"}))
    assert "无法通过此渠道送达" in page
    assert (Address.objects.count(), Contact.objects.count()) == (0, 0)


def test_a_digest_comes_on_a_weekday(cast):
    for weekday in ("0", "6", "x", ""):
        browser_of(cast.secretary).post("/me/contact/", {"weekday": weekday})
        assert Contact.objects.count() == 0, weekday


def test_the_message_names_nothing_that_somebody_wrote(cast):
    mail = notices.connector(Door.EMAIL)
    notices.address(cast.secretary.person, mail)
    first = gathering(cast)
    send_back_record(
        submission_id=first.submission_id, because="王师傅病假材料不全", by=actor(cast.street_officer, NOW)
    )
    make_digests(now=NOW, sources=list_digest_sources(), by=system_actor(NOW, Channel.JOB))
    delivery = Delivery.objects.get()
    assert "退回您修改的记录：1条" in delivery.text
    assert "王师傅" not in delivery.subject + delivery.text
