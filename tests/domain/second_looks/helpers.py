"""Rows that several test files store directly, without the actions that lead to them."""

from datetime import datetime
from uuid import uuid4

from taizhang.domain.cases.models import Reading, Sample, SampleDraw
from taizhang.domain.duties.models import Seal
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.records.models import Activity
from taizhang.kernel.periods import Period
from tests.support.factories.cases import AT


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
