"""A circular of results counts as of their publication, however much later it is drafted."""

from datetime import UTC, datetime, timedelta

import pytest
from django.contrib.messages import get_messages
from django.urls import reverse

from taizhang.domain.assessments.models import Assessment, Deviation, Override, Stage
from taizhang.domain.duties.actions.fulfil import fulfil
from taizhang.domain.duties.actions.seals import JudgedScope, seal_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.actions.reports import approve_report, draft_report, refresh_numbers, sign_report
from taizhang.domain.reports.files import build_proof_sheet, count_changed_numbers
from taizhang.domain.reports.models import Report
from taizhang.domain.reports.typesetting.document import unpack_document
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.domain.assessments.quarter import scheme as small_scheme
from tests.domain.reports.texts import list_texts
from tests.support.factories import assessments, duties, orgs
from tests.support.factories.reports import hand
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PUBLISHED = datetime(2019, 1, 18, 2, tzinfo=UTC)
LATER = datetime(2019, 4, 10, 2, tzinfo=UTC)
HOUR = timedelta(hours=1)


def publish(town, period: Period, at: datetime = PUBLISHED, **scheme) -> None:
    """Let the district publish a grade for the first branch."""
    version = small_scheme(period_kind=period.kind.value, **scheme)
    assessment = assessments.assessment(scheme=version, period=str(period), stage=Stage.PUBLISHED, published_at=at)
    assessments.result(assessment, town.first, path=placement(town.first, orgs.DAY).path)


def enter(branch, at: datetime) -> None:
    """Meet a branch's theme day of May by an entry at some moment."""
    duty = Duty.objects.get(organization=branch, institution="L05", due_on__month=5)
    fulfil(claims=[duties.claimed(duty, at=at)], by=duties.actor(at=at))


def read(report: Report) -> str:
    return "".join(list_texts(unpack_document(report.content)))


@pytest.mark.parametrize(
    ("prefix", "code", "is_locked"),
    [("", "2018-Q2", False), ("", "2018-Q2", True), ("half-year-", "2018-H1", False), ("yearly-", "2018", True)],
)
def test_what_is_entered_after_the_publication_is_not_counted(town, prefix, code, is_locked):
    period = Period.parse(code)
    enter(town.first, PUBLISHED - HOUR)
    publish(town, period)
    enter(town.second, PUBLISHED + HOUR)
    if is_locked:
        by = hand(at=PUBLISHED + 2 * HOUR)
        seal_duties(office=town.district, period=period, label="考核", source_id=uuid7(), judged=JudgedScope(), by=by)
    report = draft_report(kind=f"{prefix}assessment-circular", office=town.district, period=period, by=hand(at=LATER))
    assert "已完成1项" in read(report)
    assert "以上数据截至2019年1月18日。" in read(report)
    assert report.as_of == PUBLISHED
    assert count_changed_numbers(report, LATER.date()) == 0


def test_the_last_publication_of_several_schemes_counts_and_a_signed_circular_stays(town):
    period = Period.parse("2018-Q2")
    publish(town, period)
    enter(town.first, PUBLISHED + HOUR)
    report = draft_report(kind="assessment-circular", office=town.district, period=period, by=hand(at=LATER))
    assert "完成率0.0%" in read(report)
    publish(town, period, PUBLISHED + timedelta(days=2), code="stars", overlay=True)
    report = refresh_numbers(report=report, by=hand(at=LATER))
    report = sign_report(report=approve_report(report=report, by=hand(at=LATER)), by=hand(at=LATER))
    assert "已完成1项" in read(report)
    assert "截至2019年1月20日" in read(report)
    assert "截至2019-01-20 10:00" in "".join(list_texts(build_proof_sheet(report)))


@pytest.mark.parametrize(
    ("kind", "confirmed_at", "is_named"),
    [
        (Deviation.CORRECTION, PUBLISHED + timedelta(days=3), True),
        (Deviation.CORRECTION, PUBLISHED - HOUR, False),
        (Deviation.UNLOCK, PUBLISHED + timedelta(days=3), False),
    ],
)
def test_a_correction_after_the_publication_is_named_and_brings_in_no_late_entries(town, kind, confirmed_at, is_named):
    period = Period.parse("2018-Q2")
    publish(town, period)
    enter(town.second, PUBLISHED + HOUR)
    Override.objects.create(
        assessment=Assessment.objects.get(),
        organization=town.first,
        kind=kind,
        because="漏计一次党课",
        proposed_by_id=uuid7(),
        proposed_at=confirmed_at,
        confirmed_at=confirmed_at,
    )
    text = read(draft_report(kind="assessment-circular", office=town.district, period=period, by=hand(at=LATER)))
    assert ("更正" in text) == ("等次以2019年1月21日更正后的为准。" in text) == is_named
    assert "完成率0.0%" in text
    assert "截至2019年1月18日" in text


def test_a_circular_that_is_drafted_months_later_is_a_new_draft_in_the_inbox(town, settings):
    settings.TODAY = LATER.date()
    publish(town, Period.parse("2018-Q2"))
    browser = browser_of(town.district_officer)
    form = {"kind": "assessment-circular", "organization": town.district.code, "period": "2018-Q2"}
    answer = browser.post(reverse("reports:new"), form)
    report = Report.objects.get()
    assert "已打开现有" not in "".join(map(str, get_messages(answer.wsgi_request)))
    assert "2019年1月18日" in browser.get(report.get_absolute_url()).content.decode()
    assert report.get_absolute_url() in browser.get("/inbox/").content.decode()
