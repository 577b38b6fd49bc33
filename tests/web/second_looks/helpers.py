"""Constants and steps that several test files share."""

from django.test import RequestFactory

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.web.ui import clock
from taizhang.web.ui.pages import Gate, PageRequest, prepare_request
from tests.support.scenarios.district import actor, gathering


def approve(cast, by, *, doubted=True, **changes):
    record = gathering(cast, topics=() if doubted else ("学习党章",), **changes)
    approve_records(submission_ids=[record.submission_id], by=actor(by))
    return record


def judge(browser, record, verdict, because=""):
    return browser.post(f"/samples/waiting/{record.pk}/verdict/", {"verdict": verdict, "round": 1, "because": because})


def request_of(account, **query) -> PageRequest:
    """A request for a page of samples, with which a test calls a lookup directly."""
    request = RequestFactory().get("/", query)
    request.user = policy.find_account(account.pk, clock.today())
    return prepare_request(request, Gate(Permission.SAMPLES_VIEW))
