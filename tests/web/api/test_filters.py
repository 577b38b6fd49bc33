"""Every filter that the description offers does something: what is asked reaches the database, or is refused."""

import re
from functools import cache
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.web.api.endpoint import PARTS, list_parameters
from taizhang.web.api.routes import ENDPOINTS
from tests.support.snapshots import once_built
from tests.web.api.everything import TODAY, Everything, everything
from tests.web.api.programs import Program, new

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("everything")]  # One process builds it, once.
LISTS = [call for call in ENDPOINTS if call.reads and (call.asks is not None or call.more)]
THEN = "2018-05-02"
# All duties of this month are due by today, its last day, so the limit shows only in a longer period.
ASKED_WITH = {("duties", "counted"): {"period": "2018"}}
SAMPLES = {
    "boolean": "true",
    "integer": "2017",
    "date": THEN,
    "uuid": new(),
    "date-time": "2018-05-02T02:00:00Z",
}


def sample(schema: dict) -> str:
    """Something that may be asked."""
    if "enum" in schema:
        return schema["enum"][-1]
    if schema["type"] == "array":
        return sample(schema["items"])
    return (
        "2018-M04" if "(M(" in schema.get("pattern", "") else SAMPLES.get(schema.get("format", schema["type"]), "HJ1")
    )


@pytest.fixture
def there(db, settings, tmp_path) -> Everything:
    settings.TODAY = TODAY
    settings.MEDIA_ROOT = tmp_path
    return once_built("everything", everything)


def test_every_filter_that_is_offered_is_heard_and_an_empty_one_is_no_filter(there):
    for call in LISTS:
        program, where, given, plain = prepare(there, call)
        empty = dict.fromkeys(list_parameters(call), "")
        assert program.get(address(where, empty | given)).json() == plain.json(), call.name
        offered = {name: schema for name, schema in list_parameters(call).items() if name not in {*PARTS, "on"}}
        assert list_unheard(program, where, given, offered) == [], call.name


def prepare(there: Everything, call) -> tuple[Program, str, dict, Any]:
    """A program that may read a list, the address of the list, what must be asked along, and the answer to that."""
    known = there.where.get(call.name) or there.where.get(call.path.partition("/")[0], {})
    where = re.sub(r"{\w+:", "{", call.path).format(**known)
    given = there.asked.get(call.name, {})
    answers = ((one, one.get(address(where, given))) for one in map(Program, there.keys.values()))
    return next((one, where, given, answer) for one, answer in answers if answer.status_code == 200)


def list_unheard(program: Program, where: str, given: dict, offered: dict) -> list[str]:
    """List the filters that change neither what the database is asked nor what is answered."""

    @cache
    def ask(url: str) -> tuple[bytes, set[str]]:
        with CaptureQueriesContext(connection) as queries:
            answer = program.get(url)
        return answer.content, {query["sql"] for query in queries.captured_queries}

    def is_heard(name: str) -> bool:
        asked = given | ASKED_WITH.get((where, name), {})
        before, earlier_queries = ask(address(where, {key: each for key, each in asked.items() if key != name}))
        after, queries = ask(address(where, {**asked, name: sample(offered[name])}))
        return after != before or not queries <= earlier_queries

    return [name for name in offered if not is_heard(name)]


def address(where: str, asked: dict) -> str:
    return f"{where}?{'&'.join(f'{name}={value}' for name, value in asked.items())}"
