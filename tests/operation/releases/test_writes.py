"""Each write request of the API has the effect that the record says."""

import pytest

from taizhang.domain.imports.files import storage
from taizhang.domain.orgs.models import ImportRun
from tests.operation.releases.write_samples import build_samples
from tests.operation.releases.writes import describe_writes
from tests.support.plugins.record import Record
from tests.web.api.everything import Everything
from tests.web.api.openapi_schema_helpers import one_transaction as one_transaction
from tests.web.api.openapi_schema_helpers import there as there

pytestmark = pytest.mark.slow


def test_every_write_request_has_its_recorded_effect(there: Everything, settings, programs_record: Record) -> None:
    settings.API_PER_MINUTE = 100_000
    samples = build_samples(there)
    for run in ImportRun.objects.exclude(state__in=storage.LIVE):
        storage.forget(run)  # The product does this on commit, to which a test never comes.
    programs_record.compare("writes", describe_writes(samples, there.keys))
