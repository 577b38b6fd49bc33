"""Send one valid request to every endpoint, about rows that exist."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.db import transaction
from django.http import HttpResponse

from taizhang.config.wsgi import application
from taizhang.domain.access.actions.keys import CreatedKey
from taizhang.web.api.endpoint import Endpoint
from taizhang.web.api.routes import ENDPOINTS
from tests.web.api.everything import Everything
from tests.web.api.openapi_schema_helpers import (
    build_body,
    build_headers,
    build_path_parameters,
    choose_key,
    operations,
)
from tests.web.api.programs import Program


@dataclass(frozen=True)
class Exchange:
    """A request as Schemathesis describes it, the key that sent it, and its response."""

    call: Endpoint
    case: Any
    key: CreatedKey
    response: Any

    def build_address(self, query: dict | None = None, **path_parameters: str) -> str:
        path = re.sub(r"{\w+:", "{", self.call.path).format(**{**self.case.path_parameters, **path_parameters})
        return f"{path}?{urlencode(self.case.query if query is None else query)}"

    def repeat(self, key: CreatedKey, /, **path_parameters: str) -> HttpResponse:
        """Send the request again, with another key or about another row."""
        address = self.build_address(**path_parameters)
        if self.call.reads:
            return Program(key).get(address)
        with rolled_back():
            return Program(key).send(self.call.method, address, self.case.body, media=self.call.media, if_match="*")


def call_every_endpoint(there: Everything) -> Iterator[Exchange]:
    for call in ENDPOINTS:
        case = operations()[call.name].Case(
            path_parameters=build_path_parameters(call, there),
            query=there.asked.get(call.name, {}),
            **({} if call.reads else {"body": build_body(call, there), "media_type": call.media}),
        )
        with rolled_back():
            response = case.call(headers=build_headers(call, there), app=application)
        yield Exchange(call, case, choose_key(call, there), response)


@contextmanager
def rolled_back() -> Iterator[None]:
    with transaction.atomic():
        yield
        transaction.set_rollback(True)
