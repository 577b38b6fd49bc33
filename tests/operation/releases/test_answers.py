"""The read requests of the API and the exports are answered as the record says, in the district of one format."""

from collections.abc import Iterator

import pytest

from tests.operation.releases.answer_requests import find_answers, list_offers
from tests.operation.releases.answers import Reader, omit_repeated_fields
from tests.operation.releases.districts import open_district
from tests.support.plugins.record import Record

pytestmark = pytest.mark.slow
FORMAT = 25  # A later format would change the rows of the record, and so hide the changes of the code.


@pytest.fixture(scope="module")
def district(django_db_setup, django_db_blocker, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    with django_db_blocker.unblock(), open_district(FORMAT, tmp_path_factory.mktemp("home")):
        yield


def test_every_read_request_is_answered_as_recorded(district: None, programs_record: Record) -> None:
    """Only a renewal searches for requests, which is slow. A new endpoint, parameter or export asks for one."""
    export_routes = set(programs_record.list_headings("exports"))
    programs_record.compare("addresses", list_offers(export_routes))
    if programs_record.is_renewing:
        answers = find_answers(export_routes)
    else:
        reader = Reader()
        answers = {request: reader.ask(request) for request in programs_record.list_headings("reads")}
    programs_record.compare("reads", omit_repeated_fields(answers))
