"""A circular of results counts as of their publication, however much later it is drafted."""

from datetime import UTC, datetime, timedelta

import pytest

from taizhang.domain.assessments.models import Assessment, Deviation, Override, Stage
from taizhang.domain.duties.actions.fulfil import fulfil
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.actions.reports import draft_report, refresh_numbers
from taizhang.domain.reports.files import count_changed_numbers
from taizhang.domain.reports.models import Report
from taizhang.domain.reports.typesetting.document import unpack_document
from taizhang.kernel.ids import uuid7
from taizhang.kernel.periods import Period
from tests.domain.assessments.quarter import scheme as small_scheme
from tests.domain.reports.texts import list_texts
from tests.support.factories import assessments, duties, orgs
from tests.support.factories.reports import hand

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


def test_later_entries_are_not_counted_and_only_a_later_correction_is_named(town):
    def override(kind: Deviation, at: datetime) -> None:
        Override.objects.create(
            assessment=Assessment.objects.get(),
            organization=town.first,
            kind=kind,
            because="漏计一次党课",
            proposed_by_id=uuid7(),
            proposed_at=at,
            confirmed_at=at,
        )

    period = Period.parse("2018-Q2")
    enter(town.first, PUBLISHED - HOUR)
    publish(town, period)
    enter(town.second, PUBLISHED + HOUR)
    override(Deviation.CORRECTION, PUBLISHED - HOUR)
    override(Deviation.UNLOCK, PUBLISHED + timedelta(days=5))
    report = draft_report(kind="assessment-circular", office=town.district, period=period, by=hand(at=LATER))
    assert "已完成1项" in read(report) and "更正" not in read(report)
    assert "以上数据截至2019年1月18日。" in read(report)
    assert (report.as_of, count_changed_numbers(report, LATER.date())) == (PUBLISHED, 0)

    override(Deviation.CORRECTION, PUBLISHED + timedelta(days=3))
    text = read(refresh_numbers(report=report, by=hand(at=LATER)))
    assert "等次以2019年1月21日更正后的为准。" in text and "已完成1项" in text
