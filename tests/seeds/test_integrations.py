"""The demo's channel and key can be looked at, but not used."""

from taizhang.domain.access.models import Key
from taizhang.domain.notices.models import Connector
from taizhang.seeds import TODAY, integrations
from taizhang.seeds.steps import run_steps
from tests.support.scenarios.district import district


def test_the_channel_is_off_and_has_no_address_and_the_key_is_revoked(db):
    district()
    for _run in range(2):
        list(run_steps(integrations.list_steps(), in_use=False))
    assert Connector.objects.get().target == ""
    assert not Connector.objects.on().exists()
    assert Key.objects.count() == 1
    assert not Key.objects.in_force(TODAY).exists()
