"""An encrypted backup file that version 0.25.0 wrote is restored with its key file.

The other tests of backups read only what the same code has written, and so would miss a change of the format.
"""

from collections.abc import Iterator

import pytest

from taizhang.config.backups.sources import open_source
from taizhang.core.comparisons import find_discrepancies
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.records.evidence import store
from taizhang.domain.records.models import Evidence
from tests.operation.releases import reading
from tests.operation.releases.districts import open_backup
from tests.operation.releases.stored import STORED_RELEASES

pytestmark = pytest.mark.slow
FOLDER = STORED_RELEASES / "backup"
ROWS = {"orgs_organization": 5, "orgs_person": 4, "orgs_post": 3, "duties_duty": 12, "records_evidence": 1}


@pytest.fixture(scope="module", autouse=True)
def restored(django_db_setup, django_db_blocker, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    home = tmp_path_factory.mktemp("home")
    source = open_source(FOLDER / "0.25.0.backup", FOLDER / "0.25.0.keys", home)
    with django_db_blocker.unblock(), open_backup(source, "backup_file", home):
        yield


def test_its_rows_are_there_and_match_the_audit_trail() -> None:
    rows = reading.rows()
    assert {table: rows[table] for table in ROWS} == ROWS
    assert list(find_discrepancies()) == []


def test_its_uploaded_file_is_there() -> None:
    evidence = Evidence.objects.get(name="签到.txt")
    assert store.get_stored_path(evidence.sha256).read_text("utf-8") == "到会九人"


def test_its_encrypted_value_opens() -> None:
    assert reveal(Person.objects.get(name="周启明").id_number) == "999999197001010025"
