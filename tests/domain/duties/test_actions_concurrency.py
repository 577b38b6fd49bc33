"""Two at once, on connections of their own."""

from datetime import date

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.packs import publish_pack
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty, Pack, Waiver
from tests.domain.duties.actions_concurrency_helpers import at_once
from tests.support.factories.duties import MAY, actor, duty, pack, pack_file, stand

pytestmark = pytest.mark.slow


def test_a_period_issued_by_two_at_once_is_issued_once(own_database):
    pack()
    for number in range(20):
        stand(f"B{number}")
    act = lambda: issue_duties(period=MAY, on=date(2018, 5, 1), by=actor())  # noqa: E731
    first, second = sorted(at_once(act, act), key=lambda issued: issued.existing)
    assert (first.existing, second.created) == (0, 0)
    assert first.created == second.existing == Duty.objects.count() > 0


def test_a_version_published_by_two_at_once_is_published_once(own_database):
    file = pack_file()
    other = pack_file(title={"zh": "另一个", "en": "Another"})
    heard = at_once(lambda: publish_pack(pack_file=file, by=actor()), lambda: publish_pack(pack_file=other, by=actor()))
    assert "duties.pack-version" in heard
    assert Pack.objects.count() == 1
    assert AuditEntry.objects.filter(verb="packs.publish").count() == 1


def test_a_duty_waived_by_two_at_once_is_waived_once(own_database):
    owed = duty()
    heard = at_once(
        lambda: waive_duty(duty=owed, because="抢险", by=actor("王主任")),
        lambda: waive_duty(duty=owed, because="防汛", by=actor("李主任")),
    )
    assert "duties.waived" in heard
    assert Waiver.objects.count() == 1
