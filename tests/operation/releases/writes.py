"""Send the write requests of the API, describe their effects, and compare these with the effects in a release.

A request is named by its sender's part in the cast and its sample, with a space between them. The identifiers of
the rows that it concerns differ in each run, and so are recorded as `VARIABLE`.
"""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any
from urllib.parse import urlencode

from django.db import transaction

from taizhang.core.actions import last_entry_number
from taizhang.core.models import AuditEntry
from taizhang.domain.access.actions.keys import CreatedKey
from taizhang.web.api.endpoint import Endpoint
from taizhang.web.api.routes import ENDPOINTS
from tests.operation.releases.answers import Answer, abridge, flatten
from tests.operation.releases.write_samples import Sample
from tests.web.api.programs import Program

Write = dict[str, Any]  # the request under "method", "path", "query" and "body", and its effect under the other keys

VARIABLE = "*"
VARYING = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d{4}-\d\d-\d\dT[\d:.]+(Z|\+[\d:]+)|[0-9a-f]{64}")
NUMBERED = re.compile(r"(\bT|branch|党员)\d+|第\d+党小组")  # by the factories, which count on from test to test
REQUEST_KEYS = ("method", "path", "query", "body")
# Warnings, packed files, shuffled papers, and the catalogue of sources, which may grow.
IGNORED_FIELDS = ("warning", "content", "seed", "questions[].answers", "sources[]")
WAITING = "api.waiting"
ENDPOINTS_BY_NAME = {endpoint.name: endpoint for endpoint in ENDPOINTS}


def format_writes(samples: Mapping[str, Sample], keys: Mapping[str, CreatedKey]) -> str:
    """Write the names of all write operations, and each accepted request on a line."""
    operations = json.dumps(sorted(endpoint.name for endpoint in ENDPOINTS if not endpoint.reads))
    writes = _record_writes(samples, keys)
    lines = ",\n".join(json.dumps({request: write}, ensure_ascii=False)[1:-1] for request, write in writes)
    return f'{{"operations": {operations}, "requests": {{\n{lines}\n}}}}\n'


def send(request: str, write: Write, samples: Mapping[str, Sample], keys: Mapping[str, CreatedKey]) -> Answer:
    """Send a recorded request, describe its effect, and roll it back."""
    part, name = request.split()
    sample = samples[name]
    path = write["path"].format(**sample.arguments)
    query = _fill_in(write["query"], sample.query)
    body = _fill_in(write["body"], sample.body)
    media = _get_endpoint(name).media
    program = Program(keys[part], language="zh-hans")
    with transaction.atomic():
        last = last_entry_number()
        response = program.send(write["method"], f"{path}?{urlencode(query)}", body, media=media, if_match="*")
        verbs = sorted(set(AuditEntry.objects.filter(number__gt=last).values_list("verb", flat=True)))
        transaction.set_rollback(True)
    answer = response.json()
    effect = {"status": response.status_code, "waits": WAITING in answer.get("warning_codes", ()), "verbs": verbs}
    return effect | _describe_values(answer)


def list_lost_effects(released: Write, current: Answer) -> Iterator[str]:
    """Yield the keys of a released effect that has changed otherwise than by further audit entries and fields."""
    for key, before in released.items():
        if key == "verbs":
            if not set(before) <= set(current[key]):
                yield key
        elif key not in REQUEST_KEYS and current.get(key) != before:
            yield key


def _record_writes(samples: Mapping[str, Sample], keys: Mapping[str, CreatedKey]) -> Iterator[tuple[str, Write]]:
    """Send each sample as each part, and yield the requests that are accepted."""
    for name, sample in samples.items():
        endpoint = _get_endpoint(name)
        write = {
            "method": endpoint.method,
            "path": re.sub(r"{\w+:", "{", endpoint.path),
            "query": _hide_identifiers(sample.query),
            "body": _hide_identifiers(sample.body),
        }
        for part in keys:
            effect = send(f"{part} {name}", write, samples, keys)
            if effect["status"] in (200, 201):
                yield f"{part} {name}", write | effect


def _get_endpoint(sample_name: str) -> Endpoint:
    return ENDPOINTS_BY_NAME[sample_name.partition(":")[0]]


def _describe_values(answer: dict[str, Any]) -> Answer:
    """List the values of each field of an answer, in an order that does not depend on identifiers."""
    values: dict[str, list[str]] = {}
    for path, value in flatten(answer, ""):
        if not isinstance(value, dict | list) and not path.startswith(IGNORED_FIELDS):
            text = NUMBERED.sub(VARIABLE, VARYING.sub(VARIABLE, json.dumps(value, ensure_ascii=False)))
            values.setdefault(VARYING.sub(VARIABLE, f".{path}"), []).append(text)
    return {path: abridge(sorted(text.strip('"') for text in texts)) for path, texts in values.items()}


def _hide_identifiers(value: Any) -> Any:
    """Replace identifiers and files."""
    if isinstance(value, dict):
        return {name: _hide_identifiers(part) for name, part in value.items()}
    if isinstance(value, list):
        return [_hide_identifiers(part) for part in value]
    return VARIABLE if isinstance(value, bytes) or VARYING.fullmatch(str(value)) else value


def _fill_in(recorded: Any, current: Any) -> Any:
    """Take the identifiers and files of this run, and everything else from the recorded request."""
    if VARIABLE not in json.dumps(recorded):
        return recorded
    if isinstance(recorded, dict):
        return {name: _fill_in(part, current.get(name)) for name, part in recorded.items()}
    if isinstance(recorded, list):
        return [_fill_in(part, current[place]) for place, part in enumerate(recorded)]
    return current
