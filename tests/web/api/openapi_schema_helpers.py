"""Build requests from the OpenAPI description, for the crawl of the API and for generated requests."""

import io
import re
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
import schemathesis
from django.core.signals import request_finished, request_started
from django.db import close_old_connections
from schemathesis.checks import CHECKS, load_all_checks

from taizhang.domain.access.actions.keys import CreatedKey
from taizhang.domain.imports.files import storage
from taizhang.web.api.endpoint import Endpoint
from taizhang.web.api.openapi import describe_api
from taizhang.web.api.routes import ENDPOINTS
from tests.support.factories.filling import blank_form
from tests.support.snapshots import once_built
from tests.web.api.everything import BECAUSE, LISTED, TODAY, Everything, everything
from tests.web.api.programs import OF_BRANCHES, Program, new

NAMES = (
    *("not_a_server_error", "status_code_conformance", "content_type_conformance", "response_headers_conformance"),
    *("response_schema_conformance", "negative_data_rejection", "unsupported_method"),
)
ROOMS = sorted({call.path.partition("/")[0] for call in ENDPOINTS})
load_all_checks()
ALL = CHECKS.get_by_names(NAMES)


@pytest.fixture
def there(db, settings, tmp_path) -> Everything:
    """What is there to be found; built once a process."""
    settings.TODAY = TODAY
    settings.MEDIA_ROOT = tmp_path
    storage.keep(io.BytesIO(LISTED))  # of the import that waits: files are of this test, rows may be of another
    storage.keep(io.BytesIO(blank_form()))
    return once_built("everything", everything)


@pytest.fixture(autouse=True)
def one_transaction() -> Iterator[None]:
    """Requests leave the connection of the test open, as those of Django's own client do."""
    for signal in (request_started, request_finished):
        signal.disconnect(close_old_connections)
    yield
    for signal in (request_started, request_finished):
        signal.connect(close_old_connections)


@cache
def operations() -> dict[str, Any]:
    """What the description offers, by the name of the call."""
    schema = schemathesis.openapi.from_dict(describe_api())
    found = [one.ok() for one in schema.get_all_operations()]
    return {one.definition.raw["operationId"]: one for one in found}


def calls(room: str) -> list[Endpoint]:
    """The calls below one address."""
    return [call for call in ENDPOINTS if call.path.partition("/")[0] == room]


def build_path_parameters(call: Endpoint, there: Everything) -> dict[str, Any]:
    known = there.where.get(call.name) or there.where.get(call.path.partition("/")[0], {})
    return {name: known[name] for name in re.findall(r"{(?:\w+:)?(\w+)}", call.path)}


def build_body(call: Endpoint, there: Everything) -> Any:
    return there.sent.get(call.name) or {"id": new(), "because": BECAUSE}


def choose_key(call: Endpoint, there: Everything) -> CreatedKey:
    """Choose the key of the program that records, or of the one that reviews and sees everything."""
    return there.keys["recorder" if call.permission in OF_BRANCHES else "district_officer"]


def build_headers(call: Endpoint, there: Everything) -> dict[str, str]:
    return {**Program(choose_key(call, there)).headers, "If-Match": "*"}
