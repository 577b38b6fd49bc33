"""A district with two branches, and stored rows about them, which are faster to make than by their actions."""

from dataclasses import dataclass, replace
from datetime import date, datetime, time
from functools import cache
from uuid import UUID, uuid4

import pytest

from taizhang.core.actor import Actor
from taizhang.domain.assessments.actions.assessments import (
    close_period,
)
from taizhang.domain.assessments.actions.marks import MarkEntry, give_mark
from taizhang.domain.assessments.actions.objections import (
    ObjectionEntry,
    raise_objection,
)
from taizhang.domain.assessments.actions.overrides import (
    OverrideEntry,
    propose_override,
)
from taizhang.domain.assessments.models import (
    Assessment,
    Deviation,
    Objection,
    Override,
    Result,
    ReviewMeeting,
    ReviewReport,
    ReviewStage,
    SchemeVersion,
    Stage,
)
from taizhang.domain.assessments.schemefile.file import load_scheme
from taizhang.domain.duties.models import Duty, Fulfilment, Standard, Waiver
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Organization, Person, Placement
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import POINT
from tests.domain.assessments.quarter import Q1, SMALL
from tests.support.factories import assessments
from tests.support.factories.duties import pack, people, stand
from tests.support.factories.orgs import NOW

# Of the objection period.
LAST_DAY = date(2018, 6, 7)
DAY_AFTER = date(2018, 6, 8)
OFFICER = Actor("孙丽", NOW, UUID(int=1))
COLLEAGUE = Actor("单国强", NOW, UUID(int=2))
SECRETARY = Actor("周建华", NOW, UUID(int=3))


def on(day: date, actor: Actor = OFFICER) -> Actor:
    return actor.later(datetime.combine(day, time(10), NOW.tzinfo))


@cache
def load_content() -> dict:
    return dict(load_scheme(SMALL).content)


@dataclass
class Office:
    """A district with two branches, and the scheme that judges them."""

    district: Organization
    place: Placement
    other: Organization
    scheme: SchemeVersion
    top: Placement

    @property
    def branch(self) -> Organization:
        return self.place.organization

    def assess(self, stage: Stage = Stage.PREVIEW, **values) -> Assessment:
        """Store the first quarter at a stage, with 92.4 points for each branch."""
        values = {"scheme": self.scheme, "objections_until": LAST_DAY, **values}
        assessment = assessments.assessment(organization=self.district, stage=stage, **values)
        for organization in (self.branch, self.other):
            assessments.result(assessment, organization)
        return assessment

    def store(self, period: str = "2018-Q1", **values) -> Assessment:
        """Store an assessment without results: a preview, unless it has a time of publication."""
        stage = Stage.PUBLISHED if values.get("published_at") else Stage.PREVIEW
        values = {"organization": self.district, "scheme": self.scheme, "stage": stage, **values}
        return assessments.assessment(period=period, **values)

    def close(self, period: Period = Q1, by: Actor = OFFICER, **values) -> Assessment:
        return close_period(office=self.district, period=period, by=by, **values)

    def add_street(self) -> Placement:
        return stand("S", Kind.STREET, self.top)

    def add_member(self) -> Actor:
        return replace(SECRETARY, person_id=people(self.place, 1)[0].pk)

    def mark(self, by: Actor = OFFICER, **changes):
        return give_mark(entry=replace(MarkEntry(self.branch, Q1, "mark:visit", 85, 100, "现场查看"), **changes), by=by)

    def propose(self, assessment: Assessment, by: Actor = OFFICER, **values):
        entry = OverrideEntry(Deviation.OVERRIDE, "集体研究", self.branch, **values)
        return propose_override(assessment=assessment, entry=entry, by=by)

    def object_to(self, assessment: Assessment, by: Actor = SECRETARY, node: str = "visit"):
        return raise_objection(assessment=assessment, entry=ObjectionEntry(self.branch, "走访当天停电", node), by=by)


def build_office() -> Office:
    Person.objects.bulk_create(Person(id=actor.person_id, name=actor.name) for actor in (OFFICER, COLLEAGUE, SECRETARY))
    top = stand("D", Kind.DISTRICT)
    scheme = assessments.scheme_version(content=load_content())
    return Office(top.organization, stand("B1", under=top), stand("B2", under=top).organization, scheme, top)


@pytest.fixture
def office(db) -> Office:
    return build_office()


@pytest.fixture
def office_with_rules(db) -> Office:
    """The same under the default rule pack, so that it can owe duties."""
    pack()
    return build_office()


def at(month: int, day: int, year: int = 2018) -> datetime:
    return datetime(year, month, day, 10, tzinfo=NOW.tzinfo)


def add_scheme(code: str, period: str = "quarter", *, overlay: bool = False, **values) -> SchemeVersion:
    """Store the small scheme under another code."""
    content = {**load_content(), "scheme": code, "period": period, "overlay": overlay, **values.pop("content", {})}
    return assessments.scheme_version(code=code, period_kind=period, overlay=overlay, content=content, **values)


def judge(assessment: Assessment, organization: Organization, points: int = 92, **values) -> Result:
    """Store a result of an organisation at its place."""
    path = organization.placements.latest("starts_on").path
    return assessments.result(assessment, organization, path=path, units=points * POINT, **values)


def uphold(assessment: Assessment, organization: Organization, **values) -> Objection:
    """Store an answered objection."""
    values = {"upheld": True, "answer": "核实属实", "answered_at": NOW, "by_id": SECRETARY.person_id, **values}
    return assessments.objection(assessment, organization, **values)


def propose(assessment: Assessment, organization: Organization | None, kind: Deviation, **values) -> Override:
    """Store a special decision that waits for its second person."""
    return assessments.override(assessment, organization=organization, kind=kind, **values)


def decide(assessment: Assessment, organization: Organization | None, kind: Deviation, **values) -> Override:
    """Store a special decision that was confirmed."""
    return propose(assessment, organization, kind, **{"confirmed_by_id": uuid4(), "confirmed_at": NOW, **values})


def owe(organization: Organization, month: str = "2018-M03", institution: str = "L05", **values) -> Duty:
    """Store a duty that is due at the end of a month. One without an institution follows from a decision."""
    period = Period.parse(month)
    source = {"standard": Standard.objects.get(code=institution)} if institution else {"source_id": uuid4()}
    days = dict.fromkeys(("first_on", "starts_on", "warn_on"), period.first)
    days |= dict.fromkeys(("last_on", "due_on", "grace_until"), period.last)
    values = {"closes_on": date(2018, 12, 31), "issued_at": on(period.first).at, **source, **days, **values}
    return Duty.objects.create(organization=organization, institution=institution, occurrence=month, **values)


def meet(duty: Duty, day: date | None = None) -> Duty:
    """Store that a duty was met and entered on a day, by default when it was due."""
    day = day or duty.due_on
    days = {"held_on": day, "recorded_on": day, "learnt_at": on(day).at}
    Fulfilment.objects.create(duty=duty, source_kind="activity", source_id=uuid4(), **days)
    return duty


def waive(duty: Duty, moment: datetime = NOW, **values) -> Duty:
    """Store the waiver of a duty."""
    Waiver.objects.create(duty=duty, because="受灾停办", at=moment, **values)
    return duty


def store_meeting(holder: Organization, *reporting: Organization, **values) -> ReviewMeeting:
    """Store a review meeting for 2018 with empty reports; it is closed if it has a time of closing."""
    state = {"stage": ReviewStage.CLOSED, "ballots": 3} if "closed_at" in values else {}
    values = {"year": 2018, "held_on": NOW.date(), "called_at": NOW, **state, **values}
    meeting = ReviewMeeting.objects.create(organization=holder, **values)
    ReviewReport.objects.bulk_create(ReviewReport(meeting=meeting, organization=each) for each in reporting)
    return meeting
