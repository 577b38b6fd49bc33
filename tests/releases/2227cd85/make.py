"""Make the district of this folder. Run it with the code of the commit that names the folder, from that checkout.

The data folder holds the restored district of the previous version. This script adds what is new, and saves it here.
"""

import json
import lzma
import os
import subprocess
import sys
import tarfile
from datetime import UTC, date, datetime
from pathlib import Path

HERE = Path(__file__).parent
os.environ.update(TAIZHANG_TODAY="2018-05-31", TAIZHANG_DEMO="0", TAIZHANG_HOSTS="testserver")
sys.path.insert(0, str(Path.cwd()))

from taizhang.config import cli
from taizhang.config.data_folder import KEY_LENGTHS, find_data_folder
from taizhang.config.postgres_binaries import find_binaries
from taizhang.config.postgres_server import OWNER_ROLE, PostgresServer, ensure_running
from taizhang.config.processes import run_taizhang

ensure_running(find_data_folder())
run_taizhang("static")
cli.prepare()

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.assignments.actions.answers import answer_assignment
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Organization
from taizhang.domain.records.actions.evidence import keep
from taizhang.domain.records.actions.records import submit_record
from taizhang.domain.records.entry import RecordEntry
from taizhang.kernel.ids import uuid7
from tests.domain.records.helpers import marked_picture
from tests.operation.releases import reading
from tests.support.factories.assignments import assignment, duty_of
from tests.support.factories.records import Upload

PAGES = json.loads((HERE.parent / "44b4a501" / "expected.json").read_text("utf-8"))["pages"]
DAY = date(2018, 5, 31)
MOMENT = datetime(2018, 5, 31, 9, tzinfo=UTC)
DISTRICT_OFFICER = "chenhaogui"
NEVER_FILLED = {
    *("account_emailaddress", "account_emailconfirmation", "auth_group", "auth_group_permissions"),
    *("socialaccount_socialapp", "socialaccount_socialtoken"),
}


def record_without_topics(branch: Organization, by: Actor) -> None:
    """Submit a committee meeting without topics, which cannot count."""
    entry = RecordEntry(organization_id=branch.pk, institutions=("L02",), title="支部委员会例会", held_on=DAY)
    record = submit_record(entry=entry, by=by)
    assert record.unshown_cause
    PAGES.append([DISTRICT_OFFICER, f"/records/{record.pk}/", ""])


def record_with_photograph(branch: Organization, by: Actor) -> None:
    """Submit a committee meeting with a photograph that has a camera's tags."""
    draft_id = uuid7()
    upload = Upload("会议记录.jpg", marked_picture("JPEG", "CameraMarker"))
    photograph = keep(upload=upload, organization=branch, draft_id=draft_id, by=by)
    entry = RecordEntry(
        organization_id=branch.pk,
        institutions=("L02",),
        title="支部委员会例会",
        held_on=DAY,
        draft_id=draft_id,
        evidence_ids=(photograph.pk,),
    )
    record = submit_record(entry=entry, by=by)
    PAGES.append([DISTRICT_OFFICER, f"/records/{record.pk}/", ""])
    PAGES.append([DISTRICT_OFFICER, f"/records/{record.pk}/evidence/{photograph.pk}/", photograph.served_sha256])


def ask_and_answer(branch: Organization, by: Actor) -> None:
    """Give an assignment that wants a written answer, and answer it."""
    office = Organization.objects.get(code="410103")
    given = assignment(office, branch, text="请报困难党员人数", due_on=date(2018, 6, 8), wants_words=True, by=by)
    answer_assignment(duty=duty_of(given, branch), words="共3人", by=by)
    PAGES.append([DISTRICT_OFFICER, f"/assignments/{given.pk}/", ""])


def save_district() -> None:
    """Save the database, the uploaded files and the keys."""
    folder = find_data_folder()
    dump = [find_binaries() / "pg_dump", "--no-comments", PostgresServer(folder).dsn(OWNER_ROLE)]
    text = subprocess.run(dump, check=True, capture_output=True).stdout
    # An older server does not know this one setting.
    lines = (line for line in text.splitlines(True) if not line.startswith(b"SET transaction_timeout"))
    (HERE / "district.sql.xz").write_bytes(lzma.compress(b"".join(lines), preset=9 | lzma.PRESET_EXTREME))
    with tarfile.open(HERE / "files.tar.xz", "w:xz", preset=9) as archive:
        archive.add(folder / "files", "files")
    with tarfile.open(HERE / "keys.tar.xz", "w:xz") as archive:
        for name in KEY_LENGTHS:
            archive.add(folder / "keys" / name, f"keys/{name}")


def save_expectations(rows: dict[str, int]) -> None:
    """Save what this version says about the district."""
    expected = {"rows": rows, **reading.said(DAY), "pages": PAGES}
    # Opening a sensitive entry adds to the audit trail, so it comes last.
    assert [(address, status) for address, status, *_rest in reading.opened(PAGES) if status != 200] == []
    (HERE / "expected.json").write_text(json.dumps(expected, ensure_ascii=False, indent=1) + "\n", "utf-8")


if __name__ == "__main__":
    person = Account.objects.get(username=DISTRICT_OFFICER).person
    officer = Actor(person.name, MOMENT, person.pk)
    owed = Duty.objects.filter(institution="L02", due_on=DAY, claims=None, fulfilment=None, waiver=None)
    first, second = (duty.organization for duty in owed.order_by("organization__code")[:2])
    record_without_topics(first, officer)
    record_with_photograph(second, officer)
    ask_and_answer(first, officer)
    rows = reading.rows()
    empty = {name for name, count in rows.items() if not count} - NEVER_FILLED
    assert not empty, empty
    save_district()
    save_expectations(rows)
