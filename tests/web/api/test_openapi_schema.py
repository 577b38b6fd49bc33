"""Every endpoint answers a valid request as its OpenAPI description says."""

from typing import Any

import pytest
from django.db import transaction

from taizhang.config.wsgi import application
from taizhang.web.api.endpoint import Endpoint
from taizhang.web.api.routes import ENDPOINTS
from tests.web.api.everything import Everything
from tests.web.api.openapi_schema_helpers import ALL, build_body, build_headers, build_path_parameters, operations
from tests.web.api.openapi_schema_helpers import one_transaction as one_transaction
from tests.web.api.openapi_schema_helpers import there as there

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("everything")]  # One process builds it, once.


def test_every_call_is_answered_as_described_about_something_that_is_there(there):
    for call in ENDPOINTS:
        with transaction.atomic():
            answer = _well(call, there)
            transaction.set_rollback(True)
        assert answer.status_code in (200, 201), (call.name, answer.text)
        said = answer.json()
        assert said.get("items", True), f"{call.name} tells of nothing"


def _well(call: Endpoint, there: Everything) -> Any:
    """The answer to a call that names what is there and says what is asked for."""
    case = operations()[call.name].Case(
        path_parameters=build_path_parameters(call, there),
        query=there.asked.get(call.name, {}),
        **({} if call.reads else {"body": build_body(call, there), "media_type": call.media}),
    )
    answer = case.call(headers=build_headers(call, there), app=application)
    case.validate_response(answer, checks=ALL)
    return answer
