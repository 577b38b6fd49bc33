"""Constants and steps that several test files share."""

from datetime import date

from django.test import RequestFactory

from taizhang.domain.access.roles import Permission
from taizhang.domain.inspections.findings.actions import findings
from taizhang.domain.inspections.findings.actions.false_records import name_false_records
from taizhang.domain.inspections.models import Shortfall
from taizhang.domain.records.actions.doubts import DoubtAnswer
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.ids import uuid7
from taizhang.web.ui.pages import Gate, prepare_request
from tests.support.scenarios.district import MOMENT, actor

TYPED = {"organization": "HJ1", "title": "主题党日", "held_on": "2018-05-16", "institutions": ["L05"]}
TODAY = MOMENT.date()
NEW = "/records/new/?organization=HJ1"


def begun(client, key=None) -> str:
    """A gathering that is being recorded; the address of its code's page."""
    key = key or uuid7()
    answer = client.post(f"/records/drafts/{key}/check-in/", TYPED | {"id": str(key)})
    assert answer.status_code == 303, answer.content.decode()
    return answer.headers["Location"]


def approve(cast, record):
    answer = DoubtAnswer("已电话核实。", accepts_all_kinds=True)
    approve_records(submission_ids=[record.submission_id], answer=answer, by=actor(cast.street_officer))
    record.refresh_from_db()
    return record


def find_false(cast, record):
    seen = {"came_to_light": "records", "seen_on": TODAY, "seen_by": "区委组织部", "account": "走访党员时发现"}
    source = findings.FindingSource(organization=cast.first, office=cast.street, **seen)
    entry = findings.FindingEntry(
        words="活动未开展", due_on=date(2018, 6, 30), institution="L05", shortfall=Shortfall.NOT_TRUE
    )
    finding = findings.raise_reported_finding(entry=entry, sighting=source, by=actor(cast.street_officer))
    name_false_records(finding=finding, record_ids=[record.pk], by=actor(cast.street_officer))
    return finding


def typed(key=None, **changes):
    """What the secretary sends of a theme day at which everyone was."""
    values = {
        "id": str(key or uuid7()),
        "organization": "HJ1",
        "institutions": ["L05"],
        "title": "学习党的十九大精神",
        "held_on": "2018-05-16",
        "topics": "学习报告\n研究楼道灯",
    }
    return {**values, **changes}


def opened(client, address=NEW):
    """The form, after the redirect that gives it its identifier."""
    return client.get(address, follow=True)


def request_of(account, **query):
    """The request of a user who reads records, for what a page calls without rendering the page."""
    request = RequestFactory().get("/", query)
    request.user = account
    return prepare_request(request, Gate(Permission.RECORDS_VIEW))
