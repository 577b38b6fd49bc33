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
from taizhang.config.postgres.binaries import find_binaries
from taizhang.config.postgres.server import OWNER_ROLE, PostgresServer, ensure_running
from taizhang.config.processes import run_taizhang

ensure_running(find_data_folder())
run_taizhang("static")
cli.prepare()

from taizhang.core.actor import Actor
from taizhang.domain.access.models import Account
from taizhang.domain.registers.actions.entries.entries import change_entry
from taizhang.domain.registers.models import Entry
from tests.operation.releases import reading

PAGES = json.loads((HERE.parent / "9672c66a" / "expected.json").read_text("utf-8"))["pages"]
DAY = date(2018, 5, 31)
MOMENT = datetime(2018, 5, 31, 9, tzinfo=UTC)
DISTRICT_OFFICER = "chenhaogui"
NEVER_FILLED = {
    *("account_emailaddress", "account_emailconfirmation", "auth_group", "auth_group_permissions"),
    *("socialaccount_socialapp", "socialaccount_socialtoken"),
}


def find_actor(username: str) -> Actor:
    """Return a user who acts on the last day of the district."""
    person = Account.objects.get(username=username).person
    return Actor(person.name, MOMENT, person.pk)


def correct_finished_entry(officer: Actor) -> None:
    """Correct an entry that a step has finished, with a reason and without one."""
    entries = Entry.objects.standing().select_related("register").order_by("register_code", "year", "serial")
    entry = next(
        entry
        for entry in entries
        if entry.step in entry.register.definition.finishing_steps and not entry.register.definition.is_guarded
        if "name" in entry.values and not entry.register.definition.sensitive
    )
    name = entry.values["name"]
    change_entry(entry=entry, values={"name": f"{name}（一期）"}, because="与立项文件的名称不符", by=officer)
    change_entry(entry=entry, values={"name": f"{name}（第一期）"}, by=officer)
    PAGES.append([DISTRICT_OFFICER, f"/registers/entries/{entry.pk}/", ""])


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
    correct_finished_entry(find_actor(DISTRICT_OFFICER))
    rows = reading.rows()
    empty = {name for name, count in rows.items() if not count} - NEVER_FILLED
    assert not empty, empty
    save_district()
    save_expectations(rows)
