"""What runs by the clock is registered, at the hour meant, and can run against the database."""

from datetime import datetime, timedelta, timezone
from types import SimpleNamespace
from unittest.mock import AsyncMock

import croniter
import pytest

from taizhang.config import jobs
from taizhang.domain.access.models import Grant, Key
from taizhang.domain.access.roles import Role
from tests.support.factories import access

pytestmark = pytest.mark.slow
SHANGHAI = timezone(timedelta(hours=8))


NIGHTLY = {"issue_duties", "deduct_misses", "offer_help", "verify_audit", "clear_what_is_due", "sweep_notices"}


def test_jobs_of_the_night_run_just_after_midnight_in_shanghai() -> None:
    noon = datetime(2018, 5, 16, 12, tzinfo=SHANGHAI)
    registry = {name.rsplit(".", 1)[-1]: one for (name, _), one in jobs.app.periodic_registry.periodic_tasks.items()}
    assert registry.keys() >= NIGHTLY
    for name in NIGHTLY:
        first = croniter.croniter(registry[name].cron, noon.timestamp()).get_next(float)
        assert datetime.fromtimestamp(first, SHANGHAI).isoformat()[:14] == "2018-05-17T00:"


@pytest.mark.django_db
def test_a_nightly_job_clears_what_is_due(settings) -> None:
    key = access.key()
    settings.TODAY = key.expires_on
    jobs.clear_what_is_due(timestamp=0)
    assert list(Key.objects.all()) == [key]
    settings.TODAY = key.expires_on + timedelta(days=3000)
    jobs.clear_what_is_due(timestamp=0)
    assert not Key.objects.exists()


def test_the_nightly_reading_passes_what_is_whole_and_fails_when_a_row_was_changed(own_database: str) -> None:
    grant = access.grant()
    jobs.verify_audit(timestamp=0)
    Grant.objects.filter(pk=grant.pk).update(role=Role.DISTRICT_OFFICE)
    with pytest.raises(RuntimeError, match="1 stored rows differ"):
        jobs.verify_audit(timestamp=0)


def test_jobs_that_ended_two_weeks_ago_are_cleared_however_they_ended() -> None:
    manager = SimpleNamespace(delete_old_jobs=AsyncMock())
    clearing = jobs.clear_jobs.func(SimpleNamespace(app=SimpleNamespace(job_manager=manager)), timestamp=0)
    with pytest.raises(StopIteration):  # it ends without waiting, so it needs no event loop
        clearing.send(None)
    manager.delete_old_jobs.assert_awaited_once_with(
        nb_hours=336, include_failed=True, include_cancelled=True, include_aborted=True
    )
