"""Constants and steps that several test files share."""

from django.db import connection
from django.test.utils import CaptureQueriesContext

from tests.web.api.programs import Program


def asked(program: Program, where: str) -> int:
    program.get(where)
    with CaptureQueriesContext(connection) as queries:
        assert program.get(where).status_code == 200, where
    return len(queries)
