"""Rows that several test files store directly, without the actions that lead to them."""

from datetime import datetime
from uuid import uuid4

from taizhang.domain.cases.kinds import CaseKind, CaseMove, CaseState
from taizhang.domain.cases.models import Case, CaseStep, Reading, Sample, SampleDraw
from taizhang.domain.duties.models import Seal
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.records.models import Activity
from taizhang.kernel.periods import Period
from tests.support.factories.cases import AT


def store_case(office: Organization, subject: str, at: datetime = AT, **columns) -> Case:
    """An open complaint, unless the columns say otherwise."""
    usual = {"kind": CaseKind.COMPLAINT, "year": at.year, "due_on": at.date(), "shared_on": at.date()}
    serial = Case.objects.count() + 1
    case = Case.objects.create(office=office, subject=subject, serial=serial, filed_at=at, **(usual | columns))
    store_step(case, CaseMove.FILED, at)
    return case


def store_offer(to: Organization, office: Organization, subject: str, at: datetime = AT, **columns) -> Case:
    """An open offer of help, of the month of a moment."""
    return store_case(office, subject, at, kind=CaseKind.SUPPORT, organization=to, month=f"{at:%Y-M%m}", **columns)


def store_step(case: Case, move: CaseMove, at: datetime = AT, **columns) -> CaseStep:
    return CaseStep.objects.create(case=case, move=move, at=at, **columns)


def list_subjects(cases) -> set[str]:
    return {case.subject for case in cases}


def list_open() -> set[str]:
    """The subjects of the cases that wait for an answer."""
    return list_subjects(Case.objects.standing().in_state(CaseState.OPEN))


def store_sample(record: Activity, month: str = "2018-M04") -> Sample:
    """A record that the draw of a month took from the street of the cast."""
    drawn = {"seed": "5eed", "percent": 5, "population": {"410103010": []}, "drawn_at": AT}
    draw, _is_new = SampleDraw.objects.get_or_create(month=month, defaults=drawn)
    return Sample.objects.create(draw=draw, activity=record, organization_id=record.organization_id, street="410103010")


def store_reading_of(person: Person | None, sample: Sample, at: datetime = AT, **columns) -> Reading:
    return Reading.objects.create(draw=sample.draw, sample=sample, person=person, assigned_at=at, **columns)


def store_seal(office: Organization, period: str, at: datetime) -> Seal:
    """The lock of a period below an office."""
    days = Period.parse(period)
    return Seal.objects.create(
        organization=office, categories="ABCD", first_on=days.first, last_on=days.last, source_id=uuid4(), at=at
    )
