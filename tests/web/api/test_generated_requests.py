"""A machine tries all that the description allows, and what it forbids: nothing fails, nothing else is answered."""

from typing import Any
from urllib.parse import parse_qsl, urlsplit

import pytest
from django.db import transaction
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from hypothesis.internal.conjecture import providers
from hypothesis.internal.constants_ast import Constants
from schemathesis import GenerationMode
from schemathesis.checks import CHECKS

from taizhang.config.wsgi import application
from taizhang.web.api.endpoint import Endpoint
from tests.web.api.everything import Everything
from tests.web.api.openapi_schema_helpers import (
    ALL,
    ROOMS,
    build_body,
    build_headers,
    build_path_parameters,
    calls,
    operations,
)
from tests.web.api.openapi_schema_helpers import one_transaction as one_transaction
from tests.web.api.openapi_schema_helpers import there as there

pytestmark = pytest.mark.release
EACH = 4  # examples of every call, allowed and forbidden
MODES = (GenerationMode.POSITIVE, GenerationMode.NEGATIVE)
# What an address or a body must name of what is there, so that the rest of it is looked at too.
REAL = {"organization": "410103010", "under": "410103010", "on": "2018-05-17", "period": "2018", "year": 2018}
ABOUT = ("organization", "under", "to", "into", "person", "people", "item")
NAMED = frozenset({*ABOUT, "institutions", "held_on", "on", "rule", "happened_on"})
REJECTION = CHECKS.get_one("negative_data_rejection")
QUIET = settings(
    max_examples=EACH,
    derandomize=True,
    database=None,
    deadline=None,
    phases=(Phase.explicit, Phase.generate),
    suppress_health_check=list(HealthCheck),
)


@pytest.fixture(autouse=True)
def no_literals(monkeypatch) -> None:
    """Nothing is drawn from the words of our own source: to read and sift them takes a third of the time."""
    monkeypatch.setattr(providers, "_get_local_constants", Constants)


@pytest.mark.parametrize("room", ROOMS)
def test_whatever_is_sent_is_answered_as_described(room, there):
    for call in calls(room):
        for mode in MODES:
            with transaction.atomic():
                _try(call, mode, there)
                transaction.set_rollback(True)


def _has_empty_filter(answer: Any) -> bool:
    """Whether a parameter was sent without a value, which its schema forbids and `allowEmptyValue` allows."""
    query = parse_qsl(urlsplit(answer.request.url).query, keep_blank_values=True)
    return any(not value.strip() for _name, value in query)


def _try(call: Endpoint, mode: GenerationMode, there: Everything) -> None:
    """Whatever the description allows or forbids, about what is there and what is not."""

    def attempt(case: Any, real: bool) -> None:
        real = real and not (call.matched and mode is GenerationMode.NEGATIVE)  # A valid header could undo the fault.
        if real and mode is GenerationMode.POSITIVE:
            _name(case, call, there)
        headers = build_headers(call, there)
        if call.matched and not real:  # The case brings this header, or leaves it out on purpose.
            headers.pop("If-Match")
        answer = case.call(headers=headers, app=application)
        unread = answer.status_code == 413  # too large to be looked at, whatever else is wrong with it
        lenient = unread or (call.reads and _has_empty_filter(answer))
        case.validate_response(answer, checks=[one for one in ALL if not lenient or one is not REJECTION])

    strategy = operations()[call.name].as_strategy(generation_mode=mode)
    QUIET(given(case=strategy, real=st.booleans())(attempt))()


def _name(case: Any, call: Endpoint, there: Everything) -> None:
    """Let a case be about something that is there."""
    case.path_parameters.update(build_path_parameters(call, there))
    sent = build_body(call, there)
    if isinstance(sent, bytes):
        case.body = sent
    elif isinstance(case.body, dict):
        case.body |= {name: sent[name] for name in NAMED & sent.keys()}
    query = {name: REAL.get(name, value) for name, value in (case.query or {}).items()}
    case.query = {name: value for name, value in query.items() if name not in ("after", "before")}
    case.query |= there.asked.get(call.name, {})
