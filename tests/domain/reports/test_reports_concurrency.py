"""Colleagues draft their office's reports at the same time."""

from functools import partial
from threading import Barrier

import pytest

from taizhang.core.actions import action
from taizhang.domain.reports.models import Report
from tests.domain.duties.actions_concurrency_helpers import at_once
from tests.support.factories import records
from tests.support.factories import reports as make

pytestmark = pytest.mark.slow


def test_drafts_of_different_kinds_do_not_wait_for_each_other_and_one_kind_is_drafted_once(own_database):
    branch = records.branch()
    drafted = Barrier(2, timeout=30)

    @action
    def draft_and_wait(kind: str) -> Report:
        report = make.report(branch, kind=kind)
        drafted.wait()
        return report

    at_once(partial(draft_and_wait, "monthly-report"), partial(draft_and_wait, "key-items"))
    assert Report.objects.count() == 2
    begin = partial(make.report, branch, kind="regular-meeting")
    assert at_once(begin, begin) == [Report.objects.get(kind="regular-meeting")] * 2
