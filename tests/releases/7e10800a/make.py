"""Make the district of this folder. Run it with the code of the commit that names the folder, from that checkout.

The data folder holds the restored district of the previous version. This script adds what is new, and saves it here.
"""

import json
import lzma
import os
import subprocess
import sys
import tarfile
from datetime import date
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

from taizhang.domain.duties.actions.judgements import judge_duties
from taizhang.domain.duties.judgements import JudgementKind
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Organization
from taizhang.domain.records.models import Activity
from taizhang.kernel.ids import uuid7
from tests.factories import assignments, cases, inspections, orgs
from tests.releases import reading

PAGES = json.loads((HERE.parent / "50adb888" / "expected.json").read_text("utf-8"))["pages"]
DAY = date(2018, 5, 31)
DISTRICT_OFFICER = "chenhaogui"
NEVER_FILLED = {
    *("account_emailaddress", "account_emailconfirmation", "auth_group", "auth_group_permissions"),
    *("socialaccount_socialapp", "socialaccount_socialtoken"),
}


def judge_a_branch(district: Organization) -> None:
    """Find a record false, and let offices decide other matters of its branch."""
    record = Activity.objects.filter(submission__state="approved", claims__isnull=False).latest("held_on", "id")
    finding = inspections.untrue_finding(district, record)
    inspections.finding_objection(finding)
    cases.verdict_objection(cases.quarter_look(record.organization))
    orgs.exemption_decision(record.organization)
    duty = Duty.objects.unfinished().filter(institution="L01", judgements=None).latest("due_on", "id")
    judge_duties(
        duty_ids=[duty.pk], kind=JudgementKind.WAIVER_PENDING, source_id=uuid7(), because="洪水灾害", by=orgs.SEED
    )
    PAGES.append([DISTRICT_OFFICER, f"/findings/{finding.pk}/", ""])
    PAGES.append([DISTRICT_OFFICER, f"/duties/{duty.pk}/", ""])


def repeat_a_demand(district: Organization) -> None:
    """Let two bulletins ask for the same reviews."""
    for _bulletin in range(2):
        assignments.demand(district, "reviews", Activity.objects.waiting())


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
    root = Organization.objects.get(code="410103")
    judge_a_branch(root)
    repeat_a_demand(root)
    rows = reading.rows()
    empty = {name for name, count in rows.items() if not count} - NEVER_FILLED
    assert not empty, empty
    save_district()
    save_expectations(rows)
