"""Describe what a read request answers.

A request is a user name and an address, with a space between them.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from hashlib import sha256
from io import BytesIO
from types import NoneType
from typing import Any

from django.db import transaction
from django.test import Client, override_settings
from python_calamine import CalamineWorkbook

from taizhang.domain.access.models import Account
from tests.web.signed import browser_of

Answer = dict[str, Any]

SUMMED = ("/api/v1/indicators/table", "/api/v1/measures")
# The sentences of messages may be reworded, and an upgrade adds to the audit trail, which has its own hashes.
FREE_CELLS = re.compile(r"column 1 of 消息|column \d+ of 审计日志")
MAX_TEXT_LENGTH = 600  # characters
JSON_TYPES = {dict: "object", list: "list", str: "text", int: "number", float: "number", bool: "flag", NoneType: "null"}


class Reader:
    """Sends requests as their users. Each is rolled back, because some downloads are audited."""

    def __init__(self) -> None:
        self.clients: dict[str, Client] = {}

    def ask(self, request: str) -> Answer:
        """Describe the answer to a request."""
        username, address = request.split(" ", 1)
        if username not in self.clients:
            self.clients[username] = browser_of(Account.objects.get(username=username))
        with override_settings(API_PER_MINUTE=10**6), transaction.atomic():
            answer = _describe(self.clients[username], address)
            transaction.set_rollback(True)
        return answer


def omit_repeated_fields(answers: Mapping[str, Answer]) -> dict[str, Answer]:
    """Keep each list of fields only in the first of the requests to one path that are answered with it."""
    seen = set()
    shortened: dict[str, Answer] = {}
    for request in sorted(answers):
        path = request.split(" ")[1].partition("?")[0]
        shortened[request] = {}
        for key, value in answers[request].items():
            if not key.startswith("fields") or (path, key, str(value)) not in seen:
                shortened[request][key] = value
                seen.add((path, key, str(value)))
    return shortened


def abridge(values: Iterable[str]) -> str:
    """Join values into one text, or into its hash if it is long."""
    text = "|".join(values)
    return text if len(text) <= MAX_TEXT_LENGTH else f"sha256:{sha256(text.encode()).hexdigest()[:16]}"


def _describe(client: Client, address: str) -> Answer:
    response = client.get(address, follow=True)
    answer = {"status": response.status_code}
    content_type = response.headers.get("Content-Type", "")
    if "problem+json" in content_type:
        return answer | {"code": response.json()["code"]}
    if "spreadsheet" in content_type:
        return answer | _describe_workbook(response.getvalue(), address)
    if "json" not in content_type or address.endswith("openapi.json"):
        return answer
    parts = [response.json()]
    while "items" in parts[-1] and parts[-1].get("next"):
        parts.append(client.get(parts[-1]["next"]).json())
    return answer | _describe_json(parts, is_summed=address.startswith(SUMMED))


def _describe_json(parts: list[Any], *, is_summed: bool) -> Answer:
    """List the fields with their types, and count the rows of the outermost lists over all parts of an answer."""
    types = defaultdict(set)
    numbers = Counter()
    for path, value in (item for part in parts for item in flatten(part, "")):
        types[path].add(JSON_TYPES[type(value)])
        if isinstance(value, list) and "[]" not in path:
            numbers[f"rows of {path}"] += len(value)
        elif type(value) in (int, float) and is_summed:
            numbers[f"sum of {path}"] += value
    fields = defaultdict(list)
    for path in sorted(types.keys() - {""}):
        parent, _dot, name = path.rpartition(".")
        fields[f"fields of {parent}" if parent else "fields"].append(f"{name}:{'|'.join(sorted(types[path]))}")
    answer = {key: round(number, 4) for key, number in sorted(numbers.items())}
    return answer | {key: " ".join(names) for key, names in fields.items()}


def flatten(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    yield path, value
    if isinstance(value, dict):
        for name, part in value.items():
            yield from flatten(part, f"{path}.{name}".removeprefix("."))
    elif isinstance(value, list):
        for part in value:
            yield from flatten(part, f"{path}[]")


def _describe_workbook(content: bytes, address: str) -> Answer:
    """List the sheets, and of each its headings by position, its number of rows and its cells."""
    book = CalamineWorkbook.from_filelike(BytesIO(content))
    answer: Answer = {"sheets": book.sheet_names}
    for name in book.sheet_names:
        rows = [
            list(map(str, row))
            for row in book.get_sheet_by_name(name, load_merged_cells=False).to_python(skip_empty_area=False)
        ]
        # A title or a note fills one cell. Only the yearly return has several rows of headings.
        wide = [number for number, row in enumerate(rows[:5], 1) if sum(map(bool, row)) > 1]
        for number in wide[: 3 if "return.xlsx" in address else 1]:
            answer[f"row {number} of {name}"] = rows[number - 1]
        if "layout=lines" in address:  # Its rows are what other workbooks have as columns.
            answer[f"lines of {name}"] = [row[1] for row in rows]
        else:
            answer[f"rows of {name}"] = len(rows)
        for number, cells in enumerate(zip(*rows, strict=True), 1):
            if not FREE_CELLS.fullmatch(key := f"column {number} of {name}"):
                answer[key] = abridge(cells)
    return answer
