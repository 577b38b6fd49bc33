"""Every endpoint passes the checks in `api/`."""

import pytest

from tests.everywhere.crawls.api.crawl import call_every_endpoint
from tests.everywhere.crawls.api.description import check_description
from tests.everywhere.crawls.api.filters import check_filters
from tests.everywhere.crawls.api.missing_rows import check_missing_rows
from tests.everywhere.crawls.api.scopes import check_narrow_keys, check_sessions
from tests.web.api.openapi_schema_helpers import one_transaction as one_transaction
from tests.web.api.openapi_schema_helpers import there as there

pytestmark = pytest.mark.slow
CHECKS = (check_description, check_sessions, check_missing_rows, check_filters, check_narrow_keys)


def test_every_endpoint_passes_every_check(there, settings):
    settings.API_PER_MINUTE = 100_000
    exchanges = list(call_every_endpoint(there))
    faults = [fault for check in CHECKS for fault in check(exchanges)]
    assert not faults, "\n".join(faults)
