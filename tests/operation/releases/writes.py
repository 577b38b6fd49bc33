"""Send the write requests of the API, and describe their effects.

The identifiers of the rows that a request concerns differ in each run, and so are recorded as `VARIABLE`.
"""

import json
import re
from collections.abc import Mapping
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

VARIABLE = "*"
VARYING = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d{4}-\d\d-\d\dT[\d:.]+(Z|\+[\d:]+)|[0-9a-f]{64}")
NUMBERED = re.compile(r"(\bT|branch|党员)\d+|第\d+党小组")  # by the factories, which count on from test to test
# Warnings, packed files, shuffled papers, and the catalogue of sources, which may grow.
IGNORED_FIELDS = ("warning", "content", "seed", "questions[].answers", "sources[]")
WAITING = "api.waiting"
ENDPOINTS_BY_NAME = {endpoint.name: endpoint for endpoint in ENDPOINTS}


def describe_writes(samples: Mapping[str, Sample], keys: Mapping[str, CreatedKey]) -> dict[str, Answer]:
    """Send each sample as each part in the cast, and describe the request and the effects of those that are accepted.

    Only the first effect of a sample is given in full. Each further one has the values in which it differs.
    """
    writes: dict[str, Answer] = {}
    for name, sample in samples.items():
        endpoint = _get_endpoint(name)
        effects = {part: _send(endpoint, sample, keys[part]) for part in sorted(keys)}
        accepted = {part: effect for part, effect in effects.items() if effect["status"] in (200, 201)}
        assert accepted, f"Nobody's request to {name} is accepted: {effects}"
        first, *others = accepted
        request = {"query": _hide_identifiers(sample.query), "body": _hide_identifiers(sample.body)}
        writes[name] = {
            "request": f"{endpoint.method} {_format_path(endpoint)}",
            **{key: value for key, value in request.items() if value},
            "accepted from": list(accepted),
            **accepted[first],
        }
        for part in others:
            for key in sorted(accepted[first].keys() | accepted[part].keys()):
                if accepted[part].get(key) != accepted[first].get(key):
                    writes[name][f"{key} for {part}"] = accepted[part].get(key)
    return writes


def _send(endpoint: Endpoint, sample: Sample, key: CreatedKey) -> Answer:
    """Send a request, describe its effect, and roll it back."""
    address = f"{_format_path(endpoint).format(**sample.arguments)}?{urlencode(sample.query)}"
    program = Program(key, language="zh-hans")
    with transaction.atomic():
        last = last_entry_number()
        response = program.send(endpoint.method, address, sample.body, media=endpoint.media, if_match="*")
        verbs = sorted(set(AuditEntry.objects.filter(number__gt=last).values_list("verb", flat=True)))
        transaction.set_rollback(True)
    answer = response.json()
    effect = {"status": response.status_code, "waits": WAITING in answer.get("warning_codes", ()), "verbs": verbs}
    return effect | _describe_values(answer)


def _format_path(endpoint: Endpoint) -> str:
    return re.sub(r"{\w+:", "{", endpoint.path)


def _get_endpoint(sample_name: str) -> Endpoint:
    return ENDPOINTS_BY_NAME[sample_name.partition(":")[0]]


def _describe_values(answer: dict[str, Any]) -> Answer:
    """List the values of each field of an answer, in an order that does not depend on identifiers."""
    values: dict[str, list[str]] = {}
    for path, value in flatten(answer, ""):
        if not isinstance(value, dict | list) and not path.startswith(IGNORED_FIELDS):
            text = NUMBERED.sub(VARIABLE, VARYING.sub(VARIABLE, json.dumps(value, ensure_ascii=False)))
            values.setdefault(VARYING.sub(VARIABLE, f".{path}"), []).append(text)
    return {path: abridge(sorted(text.strip('"') for text in texts)) for path, texts in sorted(values.items())}


def _hide_identifiers(value: Any) -> Any:
    """Replace identifiers and files."""
    if isinstance(value, dict):
        return {_hide_identifiers(name): _hide_identifiers(part) for name, part in value.items()}
    if isinstance(value, list):
        return [_hide_identifiers(part) for part in value]
    if isinstance(value, str):
        return NUMBERED.sub(VARIABLE, VARYING.sub(VARIABLE, value))
    return VARIABLE if isinstance(value, bytes) or VARYING.fullmatch(str(value)) else value
