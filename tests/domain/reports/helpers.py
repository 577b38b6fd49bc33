"""Constants and steps that several test files share."""

from datetime import UTC, datetime

from taizhang.domain.assessments.models import Stage
from taizhang.domain.orgs.names import placement
from taizhang.domain.reports.actions.reports import draft_report
from taizhang.domain.reports.models import Report
from taizhang.domain.reports.typesetting.document import unpack_document
from taizhang.kernel.periods import Period
from tests.domain.assessments.quarter import scheme as small_scheme
from tests.domain.reports.texts import list_texts
from tests.support.factories import assessments, orgs
from tests.support.factories.reports import hand

JANUARY = datetime(2019, 1, 8, 2, tzinfo=UTC)


def write(office, kind: str = "yearly-report", period: str = "2018", at: datetime = JANUARY) -> Report:
    return draft_report(kind=kind, office=office, period=Period.parse(period), by=hand(at=at))


def read(report: Report) -> str:
    return "".join(list_texts(unpack_document(report.content)))


def publish(period: str, *branches, **scheme) -> None:
    """Let the district publish a period in which some branches got the best grade."""
    assessment = assessments.assessment(
        scheme=small_scheme(**scheme), period=period, stage=Stage.PUBLISHED, published_at=JANUARY
    )
    for branch in branches:
        assessments.result(assessment, branch, path=placement(branch, orgs.DAY).path)
