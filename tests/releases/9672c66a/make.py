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

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.assessments.models import Objection
from taizhang.domain.cases.actions.objections import (
    answer_verdict_objection,
    object_to_verdict,
    withdraw_verdict_objection,
)
from taizhang.domain.cases.models import SecondLook
from taizhang.domain.inspections.findings.actions.objections import answer_finding_objection, object_to_finding
from taizhang.domain.orgs.models import Organization
from taizhang.domain.records.models import Activity
from tests.operation.releases import reading
from tests.support.factories import assessments, inspections

PAGES = json.loads((HERE.parent / "2227cd85" / "expected.json").read_text("utf-8"))["pages"]
DAY = date(2018, 5, 31)
MOMENT = datetime(2018, 5, 31, 9, tzinfo=UTC)
DISTRICT_OFFICER = "chenhaogui"
LONG_TEXT = "会议确已召开，有记录本为证。" * 100
LONG_ANSWER = "已核对记录本并走访党员。" * 100
NEVER_FILLED = {
    *("account_emailaddress", "account_emailconfirmation", "auth_group", "auth_group_permissions"),
    *("socialaccount_socialapp", "socialaccount_socialtoken"),
}


def find_actor(username: str) -> Actor:
    """Return a user who acts on the last day of the district."""
    person = Account.objects.get(username=username).person
    return Actor(person.name, MOMENT, person.pk)


@action
def store_objection_to_score(*, by: Actor) -> None:
    """Store a withdrawn objection. The only assessment is locked, so it cannot be raised in the usual way."""
    earlier = Objection.objects.get()
    author = {"by_id": by.person_id, "by_name": by.name, "at": earlier.at, "withdrawn_at": earlier.at}
    objection = assessments.objection(earlier.assessment, earlier.organization, text=LONG_TEXT, **author)
    note(Note("assessments.withdraw", objection, by))
    PAGES.append([DISTRICT_OFFICER, f"/scores/objections/{objection.pk}/", ""])


def object_to_second_look(objector: Actor, officer: Actor) -> None:
    """Withdraw one objection to a verdict, and dismiss another."""
    look = SecondLook.objects.get()
    withdraw_verdict_objection(objection=object_to_verdict(look=look, words="点错了", by=objector), by=objector)
    objection = object_to_verdict(look=look, words=LONG_TEXT, by=objector)
    answer_verdict_objection(objection=objection, upheld=False, words=LONG_ANSWER, by=officer)
    PAGES.append([DISTRICT_OFFICER, f"/records/{look.activity_id}/", ""])


def object_to_false_record(objector: Actor, officer: Actor) -> None:
    """Find a record false, and uphold the objection to that."""
    records = Activity.objects.filter(submission__state="approved", claims__isnull=False, second_looks=None)
    record = records.filter(organization=SecondLook.objects.get().organization_id).latest("held_on", "id")
    finding = inspections.untrue_finding(Organization.objects.get(code="410103"), record)
    object_to_finding(finding=finding, words=LONG_TEXT, by=objector)
    answer_finding_objection(finding=finding, upheld=True, because=LONG_ANSWER, by=officer)
    PAGES.append([DISTRICT_OFFICER, f"/findings/{finding.pk}/", ""])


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
    store_objection_to_score(by=find_actor("liuzhen"))
    object_to_second_look(find_actor("wangyan"), find_actor(DISTRICT_OFFICER))
    object_to_false_record(find_actor("wangyan"), find_actor(DISTRICT_OFFICER))
    rows = reading.rows()
    empty = {name for name, count in rows.items() if not count} - NEVER_FILLED
    assert not empty, empty
    save_district()
    save_expectations(rows)
