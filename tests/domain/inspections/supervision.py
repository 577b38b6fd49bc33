"""A district office finds something at the first branch; the cast acts on it."""

from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.inspections.findings.actions.findings import FindingEntry, raise_visit_findings
from taizhang.domain.inspections.findings.actions.rectification import (
    RectificationPlan,
    plan_rectification,
    submit_rectification,
)
from taizhang.domain.inspections.models import Finding, Observation, Visit
from tests.support.factories.inspections import observation, visited
from tests.support.scenarios.people import Cast

MAY = date(2018, 5, 31)
LAST = date(2018, 6, 20)
AFTER = date(2018, 6, 21)


def by(account: Account, on: date = MAY) -> Actor:
    """The account's person, acting on a day."""
    at = datetime.combine(on, time(10), ZoneInfo("Asia/Shanghai"))
    return Actor(account.person.name, at, account.person_id)


def seen(visit: Visit, *items: str) -> list[Observation]:
    """Items that were not met on a visit."""
    return [observation(visit, item, "unmet") for item in items]


def raised(cast: Cast, due_on: date = LAST, **more) -> Finding:
    """Something the district found at the first branch."""
    visit = visited(cast.first)
    entry = FindingEntry(words="缺表决记录", due_on=due_on, observations=(seen(visit, "A1")[0].pk,), **more)
    return raise_visit_findings(visit=visit, entries=[entry], by=by(cast.district_officer))[0]


def undertaken(cast: Cast, **more) -> Finding:
    """The secretary answers for it."""
    entry = RectificationPlan("补记表决情况", cast.secretary.person, "街道党建办")
    return plan_rectification(finding=raised(cast, **more), entry=entry, by=by(cast.secretary))


def handed_in(cast: Cast, by_whom: str = "recorder") -> Finding:
    """The recorder handed in what was done."""
    return submit_rectification(finding=undertaken(cast), words="已补记", by=by(getattr(cast, by_whom)))
