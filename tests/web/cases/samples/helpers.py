"""Constants and steps that several test files share."""

from taizhang.domain.records.actions.reviews import approve_records
from tests.support.scenarios.district import actor, gathering


def approve(cast, by, *, doubted=True, **changes):
    record = gathering(cast, topics=() if doubted else ("学习党章",), **changes)
    approve_records(submission_ids=[record.submission_id], by=actor(by))
    return record


def judge(browser, record, verdict, because=""):
    return browser.post(f"/samples/waiting/{record.pk}/verdict/", {"verdict": verdict, "round": 1, "because": because})
